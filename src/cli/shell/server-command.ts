/** What the commands that send requests have in common. */
import type { Request, Result, Stat } from '../../../spec/vocabulary/index.js'
import { absolute } from '../../client/requests-of-api.js'
import { type Command, CommandError, type Given, parseInteger } from './command.js'
import type { Printer } from './printer.js'
import type { ShellClient } from './shell-client.js'
import { formatStat } from './zkcli-format.js'

export interface ServerCommand extends Omit<Command, 'run'> {
  run(call: Call): Promise<unknown>
}

/** A command's arguments, and the means to carry it out. */
export class Call implements Given {
  readonly words: Given['words']
  readonly flags: Given['flags']
  readonly signal: AbortSignal

  constructor(
    private readonly name: string,
    given: Given,
    readonly client: ShellClient,
    readonly printer: Printer,
  ) {
    this.words = given.words
    this.flags = given.flags
    this.signal = given.signal
  }

  /** The first argument, with the chroot. */
  get path(): string {
    return this.resolve(this.words[0])
  }

  /** The value of `-v`, or -1 for any version. */
  get version(): number {
    return parseInteger('-v', this.flags.get('v') ?? '-1', -1, 2 ** 31 - 1)
  }

  /** Adds the chroot. The two commonest typos get the messages of `zkCli.sh`, and the client explains the others. */
  resolve(path: string, isPrefix = false): string {
    if (!path.startsWith('/')) throw new CommandError('Path must start with / character')
    if (path !== '/' && path.endsWith('/') && !isPrefix)
      throw new CommandError('Path must not end with / character')
    return absolute(path, this.client.chroot, this.name, isPrefix)
  }

  /** @typeParam Fields those of the operation's result that the caller reads */
  ask<Fields = unknown>(request: Request): Promise<Result & Fields> {
    return this.client.ask(request, this.signal) as Promise<Result & Fields>
  }

  /** The paths of a znode's children, sorted. */
  async listChildren(path: string, watch = false): Promise<string[]> {
    const { children } = await this.ask<{ children: string[] }>({ op: 'getChildren', path, watch })
    return children.map((name) => `${path === '/' ? '' : path}/${name}`).sort()
  }

  print(lines: readonly string[]): void {
    for (const line of lines) this.printer.line(line)
  }

  printStatIfAsked({ stat }: { readonly stat: Stat }): void {
    if (this.flags.has('s')) this.print(formatStat(stat))
  }
}
