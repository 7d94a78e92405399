/** Runs the lines of a shell against a backend: a ZooKeeper at an address, or three simulated servers. */
import { alignColumns } from '../../base/text/wrap-lines.js'
import { absolute } from '../../client/requests-of-api.js'
import { ZooKeeperError } from '../../client/zookeeper-error.js'
import { UsageError } from '../usage.js'
import { type Command, CommandError, findCommand, nameOf, parseCommand, splitWords } from './command.js'
import { escapeControls, type Printer } from './printer.js'
import type { ShellClient } from './shell-client.js'
import { toCommandError } from './zkcli-format.js'
import { znodeCommands } from './znode-commands.js'

export interface Backend {
  readonly prompt: string
  /** The commands that only this backend offers. */
  readonly commands: readonly Command[]
  /** The end of `help`. */
  readonly advice: string
  /** The client that sends the next command. */
  client(): ShellClient
  /** Runs a command, and prints what it has caused. */
  perform(work: () => Promise<void>): Promise<void>
  /** Runs a look-up for the completion, and prints nothing. Returns undefined if it would disturb the session. */
  peek<Found>(lookUp: (client: ShellClient) => Promise<Found>): Promise<Found | undefined>
  close(): Promise<void>
}

export class Shell {
  /** Whether `quit` was entered. */
  isOver = false
  private readonly commands: readonly Command[]
  /** The commands that need no server. */
  private readonly own: readonly Command[] = [
    {
      usage: 'explain RULE...',
      about: 'look up a rule, an error or a term',
      run: ({ words }) => this.explain(words),
    },
    { usage: 'help', about: 'show this list', run: () => this.help() },
    { usage: 'quit', about: 'leave the shell, as Ctrl-D does', run: () => void (this.isOver = true) },
  ]

  constructor(
    readonly backend: Backend,
    readonly printer: Printer,
  ) {
    this.commands = [...znodeCommands(() => backend.client(), printer), ...backend.commands, ...this.own]
  }

  /**
   * Runs a line, or a command that is already split into words.
   * @returns 0, or the exit code of the error that it has printed
   */
  async run(
    input: string | readonly string[],
    signal: AbortSignal = new AbortController().signal,
  ): Promise<number> {
    try {
      if (typeof input === 'string' && isBlank(input)) return 0
      const [name = '', ...args] = typeof input === 'string' ? splitWords(input) : input
      const command = findCommand(this.commands, name === 'exit' ? 'quit' : name)
      const given = { ...parseCommand(command, args), signal }
      const work = async () => command.run(given)
      await (this.own.includes(command) ? work() : this.backend.perform(work))
      return 0
    } catch (thrown) {
      const error = thrown instanceof ZooKeeperError ? toCommandError(thrown) : thrown
      if (!(error instanceof CommandError || error instanceof UsageError)) throw error
      this.printer.error(error.message)
      return error instanceof CommandError ? error.exitCode : 2
    }
  }

  /** The candidates for the last word of a line, and that word, as `readline` expects them. */
  async complete(line: string): Promise<[string[], string]> {
    const word = line.split(/\s/).at(-1)!
    const isFirst = line.trimStart() === word
    const candidates = isFirst
      ? this.commands.map((each) => `${nameOf(each)} `)
      : await this.listSiblings(word || '/')
    return [candidates.filter((each) => each.startsWith(word)), word]
  }

  private async listSiblings(partialPath: string): Promise<string[]> {
    if (!partialPath.startsWith('/')) return []
    const prefix = partialPath.slice(0, partialPath.lastIndexOf('/') + 1)
    const list = async (client: ShellClient) => {
      const path = absolute(prefix.slice(0, -1) || '/', client.chroot, 'ls')
      return client.ask({ op: 'getChildren', path, watch: false }, new AbortController().signal)
    }
    // A path that can't be listed has no candidates.
    const result = await this.backend.peek((client) => list(client).catch(() => undefined))
    const names = result !== undefined && 'children' in result ? result.children : []
    // A name with a space needs quotes, and `readline` would print control characters as they are.
    return names
      .flatMap((name) => (/\s/.test(name) || escapeControls(name) !== name ? [] : [prefix + name]))
      .sort()
  }

  private help(): void {
    const rows = alignColumns(this.commands.map(({ usage, about }) => [usage, about]))
    const flags =
      '-w sets a one-time watch, and -v requires a version. Except in create, -s also prints the metadata.'
    this.printer.formatted(`${rows.join('\n')}\n\n${flags}\n${this.backend.advice}`)
  }

  private async explain(words: readonly string[]): Promise<void> {
    // The index of the rules is loaded on demand, so that the first prompt appears sooner.
    const { explainFrom, readIndex } = await import('../explain.js')
    let text = ''
    const output = {
      write: (part: string) => void (text += part),
      aside: process.stderr,
      look: this.printer.look,
    }
    if (explainFrom(readIndex(), words, output) !== 0)
      throw new CommandError(text.trim().replaceAll('\n', ' '), 1)
    this.printer.formatted(text)
  }
}

/** Whether a line is empty or a comment. */
export const isBlank = (line: string): boolean => /^\s*(#|$)/.test(line)
