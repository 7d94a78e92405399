/**
 * A ZooKeeper server as a process, in any language: writes its folder with `zoo.cfg` and `myid`, starts it by a shell's command, and ends it.
 * The process is a group of its own, so that it can be killed like in a crash. It ends with this process at the latest.
 */
import type { ChildProcess } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { signalGroup, startGroup } from './process-group.js'

export interface ServerProcessOptions {
  /**
   * Must stay in the foreground. `{config}` is the server's `zoo.cfg`, `{dir}` its folder, `{port}` its client port, `{sid}` its id. Only a
   * command that begins with `exec` can be stopped by SIGTERM ({@link execCommand}).
   */
  readonly command: string
  readonly folder: string
  /** Its `dataDir`; `data` in the folder by default. */
  readonly dataFolder?: string
  /** Lines of zoo.cfg besides `dataDir` and `clientPort`. */
  readonly settings: readonly string[]
  readonly clientPort: number
  /** A member of an ensemble has one, and a file `myid`. */
  readonly sid?: number
  /** What each start adds to the environment. */
  readonly variables?: () => Readonly<Record<string, string>>
  /** Whether a file `initialize` lets the empty server vote in an ensemble that has had a leader (ELECTION-22). */
  readonly isDeclaredNew?: boolean
  /** Called when the server ends without {@link ServerProcess.kill} or {@link ServerProcess.stop}. */
  readonly onFailure?: (exitCode: number | null) => void
}

/** A shell command that replaces the shell by the program. */
export const execCommand = (...words: readonly string[]): string =>
  `exec ${words.map((word) => `'${word.replaceAll("'", `'\\''`)}'`).join(' ')}`

/** Number of characters of the output that are kept. */
const keptOutput = 4000

export class ServerProcess {
  private child: ChildProcess | undefined
  private ended: Promise<void> = Promise.resolve()
  private printed = ''
  /** The end of the output since the latest start. */
  protected latestOutput = ''
  private readonly command: string

  /** Writes the folder and its files; {@link start} runs the server. */
  constructor(private readonly options: ServerProcessOptions) {
    const { folder, settings, clientPort, sid, command } = options
    const data = this.dataFolder
    const config = join(folder, 'zoo.cfg')
    mkdirSync(data, { recursive: true })
    if (sid !== undefined) writeFileSync(join(data, 'myid'), `${sid}\n`)
    if (options.isDeclaredNew === true) writeFileSync(join(data, 'initialize'), '')
    this.configure(settings)
    const values = { config, dir: folder, port: String(clientPort), sid: String(sid ?? '') }
    this.command = command.replace(
      /\{(config|dir|port|sid)\}/g,
      (_, name: keyof typeof values) => values[name],
    )
  }

  /** Writes zoo.cfg with these lines, for the next start. */
  configure(settings: readonly string[]): void {
    const lines = [...settings, `dataDir=${this.dataFolder}`, `clientPort=${this.clientPort}`]
    writeFileSync(join(this.options.folder, 'zoo.cfg'), `${lines.join('\n')}\n`)
  }

  get dataFolder(): string {
    return this.options.dataFolder ?? join(this.options.folder, 'data')
  }

  get clientPort(): number {
    return this.options.clientPort
  }

  get isRunning(): boolean {
    return this.child !== undefined
  }

  /** The shell's pid; the server is its first child. */
  get pid(): number | undefined {
    return this.child?.pid
  }

  /** The end of the output since the first start. */
  get output(): string {
    return this.printed.trim()
  }

  start(): void {
    if (this.child !== undefined) return
    const { folder, variables } = this.options
    const child = startGroup(this.command, { folder, variables: variables?.() ?? {} })
    this.latestOutput = ''
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (bytes: Buffer) => {
        this.printed = (this.printed + bytes.toString()).slice(-keptOutput)
        this.latestOutput = (this.latestOutput + bytes.toString()).slice(-keptOutput)
      })
    this.ended = new Promise((resolve) => {
      const end = () => {
        signalGroup(child, 'SIGKILL')
        if (this.child === child) this.child = undefined
        resolve()
      }
      child.once('exit', end)
      child.once('error', (error) => {
        this.printed += error.message // it did not even start
        end()
      })
    })
    // All of its output has been read by then.
    child.once('close', (code) => this.options.onFailure?.(code))
    this.child = child
  }

  /** Kills the server. */
  kill(): Promise<void> {
    return this.end('SIGKILL')
  }

  /** Sends SIGTERM and waits for the end. */
  stop(): Promise<void> {
    return this.end('SIGTERM')
  }

  /** Halts the whole process until {@link resume}. */
  pause(): void {
    this.signal('SIGSTOP')
  }

  resume(): void {
    this.signal('SIGCONT')
  }

  private async end(signal: NodeJS.Signals): Promise<void> {
    this.child?.removeAllListeners('close')
    this.signal(signal)
    await this.ended
  }

  private signal(signal: NodeJS.Signals): void {
    if (this.child !== undefined) signalGroup(this.child, signal)
  }
}
