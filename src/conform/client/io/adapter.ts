/** The program that drives the client under test: calls and results are lines of JSON ([format](../../../../docs/testing-a-client.md)). */
import { createInterface } from 'node:readline'
import { formatError } from '../../../compare/traces/format-event.js'
import { signalGroup, startGroup } from '../../../base/io/process-group.js'
import { clipped } from '../transcript.js'

/** What the application asks of the client. */
export type Call =
  | { readonly op: 'create'; readonly path: string; readonly data: string; readonly ephemeral: boolean }
  | { readonly op: 'delete'; readonly path: string }
  | { readonly op: 'exists' | 'getData' | 'getChildren'; readonly path: string; readonly watch: boolean }
  | { readonly op: 'setData'; readonly path: string; readonly data: string }
  | { readonly op: 'close' }

/** The error is ZooKeeper's code, or text where the client has no code for it. */
export type Answer =
  | { readonly type: 'result'; readonly result: unknown }
  | { readonly type: 'error'; readonly error: unknown }

/** The name of an error, for reports. */
export const errorOf = ({ error }: Extract<Answer, { readonly type: 'error' }>): string =>
  typeof error === 'number' ? formatError(error) : String(error)

/** What the application is told, in order. */
type Told = (
  | { readonly type: 'answer'; readonly id: number; readonly answer: Answer }
  | { readonly type: 'event'; readonly event: string; readonly path: string }
  | { readonly type: 'state'; readonly state: string }
) & {
  /** By `performance.now()`. */
  readonly at: number
}

/** Variables of the environment, by which a case asks for a client that is set up differently. */
export type Settings = Readonly<
  Partial<Record<'ZOOSPEC_READ_ONLY' | 'ZOOSPEC_SASL' | 'ZOOSPEC_TLS_CA', string>>
>

/** The adapter breaks its format, or can't start: the client can't be judged. */
export class AdapterFault extends Error {
  override readonly name = 'AdapterFault'
}

/** Of its standard error output, in characters. */
const keptOutput = 4000

export class Adapter {
  /** A call's id is its place here, from 1. `at` is by `performance.now()`. */
  readonly calls: { readonly call: Call; readonly at: number }[] = []
  readonly told: Told[] = []
  /** How the program ended; undefined while it runs. */
  ending: string | undefined
  fault: AdapterFault | undefined
  private readonly child: ReturnType<typeof startGroup>
  private printed = ''
  private lines = 0

  /**
   * @param command with `{servers}` in place of the addresses
   * @param note takes a line for the transcript
   */
  constructor(
    command: string,
    servers: readonly string[],
    variables: Settings,
    private readonly note: (line: string) => void,
  ) {
    this.child = startGroup(command.replaceAll('{servers}', servers.join(',')), { hasInput: true, variables })
    const { stdin, stdout, stderr } = this.child
    stdin!.on('error', () => {}) // it has ended
    stderr.on(
      'data',
      (bytes: Buffer) => (this.printed = (this.printed + bytes.toString()).slice(-keptOutput)),
    )
    createInterface({ input: stdout }).on('line', (line) => this.read(line))
    this.child.on('exit', (code, signal) => {
      this.ending = signal === null ? `exit code ${code}` : signal
      signalGroup(this.child, 'SIGKILL')
    })
  }

  /** The end of what it printed on standard error. */
  get output(): string {
    return this.printed.trim()
  }

  /** Sends a call. @returns its id, which the answer has */
  call(call: Call): number {
    const id = this.calls.push({ call, at: performance.now() })
    const line = JSON.stringify({ id, ...call })
    this.note(`app calls ${clipped(line)}`)
    this.child.stdin!.write(`${line}\n`)
    return id
  }

  answerTo(id: number): Answer | undefined {
    for (const told of this.told) if (told.type === 'answer' && told.id === id) return told.answer
    return undefined
  }

  signal(signal: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): void {
    signalGroup(this.child, signal)
  }

  private read(line: string): void {
    this.lines++
    this.note(`app gets ${clipped(line)}`)
    const told = toldBy(line, this.calls.length)
    if (typeof told !== 'string') return void this.told.push({ ...told, at: performance.now() })
    this.fault ??= new AdapterFault(
      `line ${this.lines} of the adapter's output ${told}: ${clipped(line)}\n` +
        'Expected {"id":1,"result":…}, {"id":1,"error":-101}, {"event":"NodeCreated","path":"/a"} or {"state":"SyncConnected"}; everything else belongs on standard error',
    )
  }
}

type Content<T> = T extends unknown ? Omit<T, 'at'> : never

/** What is wrong with the line, as a string, if it can't be read. */
function toldBy(line: string, calls: number): Content<Told> | string {
  let value: unknown
  try {
    value = JSON.parse(line)
  } catch {
    return 'is no JSON'
  }
  if (typeof value !== 'object' || value === null) return 'is no object'
  const { id, result, error, event, path, state } = value as Partial<Record<string, unknown>>
  if (typeof state === 'string') return { type: 'state', state }
  if (typeof event === 'string') return { type: 'event', event, path: typeof path === 'string' ? path : '' }
  if (typeof id !== 'number') return 'has no "id", "event" or "state"'
  if (id < 1 || id > calls) return `answers call ${id}, which was not made`
  if (error !== undefined && error !== null) return { type: 'answer', id, answer: { type: 'error', error } }
  if (result === undefined) return 'has neither "result" nor "error"'
  return { type: 'answer', id, answer: { type: 'result', result } }
}
