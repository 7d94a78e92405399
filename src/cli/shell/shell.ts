/** Runs the lines of a shell against a backend: a ZooKeeper at an address, or three simulated servers. */
import { hasInvalidBytes, invalidBytes } from '../../base/text/decode-text.js'
import { absolute } from '../../client/requests-of-api.js'
import { ZooKeeperError } from '../../client/zookeeper-error.js'
import { readOwnVersion } from '../own-version.js'
import { UsageError } from '../usage.js'
import {
  type Command,
  CommandError,
  type Failure,
  findCommand,
  type Given,
  isBlank,
  nameOf,
  parseCommand,
  parseInteger,
  splitWords,
} from './command.js'
import { ensembleCommands } from './ensemble-commands.js'
import { escapeControls, type Printer } from './printer.js'
import { quotaCommands } from './quota-commands.js'
import { Call } from './server-command.js'
import { sessionCommands } from './session-commands.js'
import type { ShellClient } from './shell-client.js'
import { znodeCommands } from './znode-commands.js'

export interface Backend {
  readonly prompt: string
  /** The commands that only this backend offers. */
  readonly commands: readonly Command[]
  /** The end of `help`. */
  readonly advice: string
  /** The client that sends the next command. */
  client(): ShellClient
  /** Ends the client's session, and opens another one, by default at the same address. */
  connect(address: string | undefined, signal: AbortSignal): Promise<void>
  /** Runs a command, and prints what it has caused. */
  perform(work: () => Promise<void>): Promise<unknown>
  /** Runs a look-up for the completion, and prints nothing. Returns undefined if it would disturb the session. */
  peek<Found>(lookUp: (client: ShellClient) => Promise<Found>): Promise<Found | undefined>
  close(): Promise<void>
}

export const exitCodeOf = (failure: Failure | undefined): number =>
  failure === undefined ? 0 : failure === 'refused' ? 1 : 2

/** The commands that `history` prints, as in `zkCli.sh`. */
const shownHistory = 11
/** In `help`, a longer usage gets a line of its own. */
const usageWidth = 40

export class Shell {
  /** Whether `quit` was entered. */
  isOver = false
  private readonly commands: readonly Command[]
  /** The lines that were entered. */
  private readonly history: string[] = []
  /** The commands that need no server. */
  private readonly own: readonly Command[] = [
    {
      usage: 'printwatches [STATE]',
      about: 'switch the printing of events on or off',
      run: ({ words }) => this.switchEvents(words.at(0)),
    },
    { usage: 'history', about: 'list the last commands with their numbers', run: () => this.printHistory() },
    { usage: 'redo NUMBER', about: 'repeat one of them', run: (given) => this.redo(given) },
    {
      usage: 'version',
      about: "print the shell's version",
      run: () => this.printer.line(`zoospec shell ${readOwnVersion()}, with the commands of zkCli.sh 3.9`),
    },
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
    const onServer = [...znodeCommands, ...quotaCommands, ...ensembleCommands, ...sessionCommands].map(
      (command): Command => ({
        ...command,
        run: async (given) =>
          void (await command.run(new Call(nameOf(command), given, backend.client(), printer))),
      }),
    )
    const connect: Command = {
      usage: 'connect [ADDRESS]',
      about: 'open a new session, without the identities of addauth',
      run: ({ words, signal }) =>
        backend.connect(words.at(0), signal).catch((error: unknown) => {
          throw error instanceof CommandError ? new CommandError(error.message, 'fatal') : error
        }),
    }
    this.commands = [...onServer, connect, ...backend.commands, ...this.own]
  }

  /**
   * Runs a line, or a command that is already split into words.
   * @returns how it has failed, if it has printed an error
   */
  async run(
    input: string | readonly string[],
    signal: AbortSignal = new AbortController().signal,
  ): Promise<Failure | undefined> {
    if (typeof input === 'string' && isBlank(input)) return undefined
    try {
      if (typeof input === 'string') this.history.push(input)
      await this.execute(typeof input === 'string' ? splitWords(input) : input, signal)
      return undefined
    } catch (error) {
      // The client library throws for invalid arguments, such as a path with an empty name.
      const isOfInput = error instanceof ZooKeeperError || error instanceof UsageError
      if (!isOfInput && !(error instanceof CommandError)) throw error
      this.printer.error(error.message)
      return isOfInput ? 'fatal' : error.failure
    }
  }

  private async execute(words: readonly string[], signal: AbortSignal): Promise<void> {
    if (words.some(hasInvalidBytes))
      throw new CommandError(`${invalidBytes}, or store binary data with set -b`)
    const [name = '', ...args] = words
    const command = findCommand(this.commands, name === 'exit' ? 'quit' : name)
    const given = { ...parseCommand(command, args), signal }
    const work = async () => command.run(given)
    await (this.own.includes(command) ? work() : this.backend.perform(work))
  }

  private switchEvents(state: string | undefined): void {
    const { printer } = this
    if (state === undefined) printer.line(`printwatches is ${printer.showsEvents ? 'on' : 'off'}`)
    else if (state === 'on' || state === 'off') printer.showsEvents = state === 'on'
    else throw new CommandError(`the state must be on or off, found "${state}"`)
  }

  private printHistory(): void {
    const first = Math.max(0, this.history.length - shownHistory)
    for (const [at, line] of this.history.slice(first).entries()) this.printer.line(`${first + at} - ${line}`)
  }

  private redo({ words, signal }: Given): Promise<void> {
    const { history } = this
    if (history.length < 2) throw new CommandError('there is no earlier command')
    const line = history[parseInteger('the number', words[0], 0, history.length - 2)]!
    const repeated = splitWords(line)
    if (repeated[0] === 'redo') throw new CommandError("a redo can't be repeated")
    history[history.length - 1] = line
    return this.execute(repeated, signal)
  }

  /** The candidates for the last word of a line, and that word, as `readline` expects them. */
  async complete(line: string): Promise<[string[], string]> {
    const word = line.split(/[ \t]/).at(-1)!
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
      .flatMap((name) => (name.includes(' ') || escapeControls(name) !== name ? [] : [prefix + name]))
      .sort()
  }

  private help(): void {
    const rows = this.commands.map(({ usage, about }) =>
      usage.length + 2 <= usageWidth
        ? usage.padEnd(usageWidth) + about
        : `${usage}\n${' '.repeat(usageWidth)}${about}`,
    )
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
      throw new CommandError(text.trim().replaceAll('\n', ' '), 'refused')
    this.printer.formatted(text)
  }
}
