/** Feeds a shell from a terminal, with history and completion, or from a pipe. */
import { clearLine, createInterface, cursorTo } from 'node:readline'
import { PassThrough } from 'node:stream'
import { decodeChunks } from '../../base/text/decode-text.js'
import { LongLineError, splitLines } from '../../base/text/split-lines.js'
import { isBlank } from './command.js'
import { exitCodeOf, type Shell } from './shell.js'

/** Far more than the data that servers accept by default. */
const maxLineLength = 16_000_000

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
  const lines = new PassThrough({ objectMode: true })
  // Node's readline also ends a line at the separators U+2028 and U+2029, which can be part of the data.
  let [lastKey, begun] = ['', '']
  input.prependListener('keypress', (key?: string) => (lastKey = key ?? ''))
  terminal.on('line', (line) => {
    if (/^[\u2028\u2029]$/.test(lastKey)) return void (begun += line + lastKey)
    waiting++
    lines.write(begun + line)
    begun = ''
  })
  terminal.on('close', () => {
    isClosed = true
    lines.end()
  })
  // After Ctrl-Z and fg, readline leaves its input paused.
  terminal.on('SIGCONT', () => (running === undefined ? prompt() : terminal.resume()))
  terminal.on('SIGINT', () => {
    if (running !== undefined) return running.abort()
    begun = ''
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
  for await (const line of lines as AsyncIterable<string>) {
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
 * Runs the lines, also after a refusal, until `quit` or a line that the shell doesn't understand.
 * @param isEchoed whether each command is printed above its output
 * @returns the highest exit code of the commands
 */
export async function readScript(
  shell: Shell,
  bytes: AsyncIterable<Uint8Array>,
  isEchoed: boolean,
): Promise<number> {
  let [exitCode, number] = [0, 0]
  try {
    for await (const line of splitLines(decodeChunks(bytes), maxLineLength)) {
      number++
      if (isEchoed && !isBlank(line)) shell.printer.line(shell.backend.prompt + line)
      const failure = await shell.run(line)
      if (failure === 'fatal') return endScript(shell, number)
      exitCode = Math.max(exitCode, exitCodeOf(failure))
      if (shell.isOver) break
    }
  } catch (error) {
    if (!(error instanceof LongLineError)) throw error
    shell.printer.error(error.message)
    return endScript(shell, error.line)
  }
  return exitCode
}

function endScript({ printer }: Shell, line: number): number {
  printer.error(`The script ends at line ${line}; no later line was run.`)
  return exitCodeOf('fatal')
}
