/** Feeds a shell from a terminal, with history and completion, or from a pipe. */
import { clearLine, createInterface, cursorTo } from 'node:readline'
import { Readable } from 'node:stream'
import { decodeChunks } from '../../base/text/decode-text.js'
import { isBlank, type Shell } from './shell.js'

/** Runs until `quit` or Ctrl-D. Ctrl-C interrupts a command, or discards the line that is being typed. */
export async function readTerminal(shell: Shell): Promise<void> {
  const { stdin: input, stdout: output } = process
  let running: AbortController | undefined
  let completing: Promise<unknown> = Promise.resolve()
  let isClosed = false
  /** The number of lines that are entered but not yet run. Pasting several lines makes them wait. */
  let waiting = 0
  const terminal = createInterface({
    input,
    output,
    historySize: 1000,
    completer(line: string, done: (error: Error | null, found?: [string[], string]) => void) {
      if (running !== undefined) return done(null, [[], line])
      completing = completing.then(() => shell.complete(line)).then((found) => done(null, found), done)
    },
  })
  const prompt = (): void => {
    if (isClosed) return
    terminal.setPrompt(shell.backend.prompt)
    terminal.prompt(/* preserveCursor */ true)
  }
  terminal.on('line', () => waiting++)
  terminal.on('close', () => (isClosed = true))
  terminal.on('SIGINT', () => {
    if (running !== undefined) return running.abort()
    if (terminal.line === '') return shell.printer.line('To leave, press Ctrl-D or enter quit.')
    terminal.write(null, { ctrl: true, name: 'e' })
    terminal.write(null, { ctrl: true, name: 'u' })
  })
  // A watch can fire while a line is being typed.
  shell.printer.around = (write) => {
    if (running !== undefined || isClosed || !output.isTTY) return write()
    cursorTo(output, 0)
    clearLine(output, 0)
    write()
    prompt()
  }
  prompt()
  let wasPrompted = true
  for await (const line of terminal) {
    waiting--
    running = new AbortController()
    if (!wasPrompted) shell.printer.line(shell.backend.prompt + line)
    await completing
    await shell.run(line, running.signal)
    running = undefined
    if (shell.isOver) break
    wasPrompted = waiting === 0
    if (wasPrompted) prompt()
  }
  if (!shell.isOver) output.write('\n')
  terminal.close()
}

/**
 * Runs all lines, also after a failure.
 * @param isEchoed whether each command is printed above its output
 * @returns the highest exit code of the commands
 */
export async function readScript(
  shell: Shell,
  bytes: AsyncIterable<Uint8Array>,
  isEchoed: boolean,
): Promise<number> {
  const input = Readable.from(decodeChunks(bytes, 'the input'))
  let exitCode = 0
  for await (const line of createInterface({ input, crlfDelay: Infinity })) {
    if (isEchoed && !isBlank(line)) shell.printer.line(shell.backend.prompt + line)
    exitCode = Math.max(exitCode, await shell.run(line))
    if (shell.isOver) break
  }
  return exitCode
}
