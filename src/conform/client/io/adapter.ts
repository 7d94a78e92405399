/** Runs the adapter, a child process that drives the library under test by lines of JSON ([format](../../../../docs/testing-a-client.md)). */
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { signalGroup, startGroup } from '../../../base/io/process-group.js'
import type { Answer, Call, AdapterOutput } from '../calls.js'
import { clipped } from '../transcript.js'

/** Variables of the environment, by which a case asks for a client that is set up differently. */
export type Settings = Readonly<
  Partial<Record<'ZOOSPEC_READ_ONLY' | 'ZOOSPEC_SASL' | 'ZOOSPEC_TLS_CA', string>>
>

/** The adapter doesn't answer its first call: the client can't be validated. */
export class AdapterFault extends Error {
  override readonly name = 'AdapterFault'
}

/** How many characters of the adapter's standard error are kept. */
const keptOutput = 4000

/** Calls have names and data outside ASCII, and Java reads its input in the locale's encoding. */
function utf8Locale(): Readonly<Record<string, string>> {
  const { LC_ALL, LC_CTYPE, LANG } = process.env
  return /utf-?8/i.test(LC_ALL || LC_CTYPE || LANG || '') ? {} : { LC_ALL: 'C.UTF-8' }
}

export class Adapter {
  /** A call's id is its place here, from 1. `at` is by `performance.now()`. */
  readonly calls: { readonly call: Call; readonly at: number }[] = []
  readonly told: AdapterOutput[] = []
  /** How the program ended; undefined while it runs. */
  ending: string | undefined
  /** What is wrong with the first line that was ignored. */
  strayLine: string | undefined
  /** The same for the first one that resembles an answer or an event, which the case then misses. */
  garbledLine: string | undefined
  private readonly answers = new Map<number, Answer>()
  private readonly child: ReturnType<typeof startGroup>
  private printed = ''
  private lines = 0

  /**
   * @param command with `{servers}` in place of the addresses
   * @param note takes a line for the transcript
   */
  constructor(
    command: string,
    servers: string,
    variables: Settings,
    private readonly note: (line: string) => void,
  ) {
    this.child = startGroup(command.replaceAll('{servers}', servers), {
      hasInput: true,
      variables: { ...utf8Locale(), ...variables },
    })
    const { stdin, stdout, stderr } = this.child
    stdin!.on('error', () => {}) // it has ended
    stderr.on(
      'data',
      (bytes: Buffer) => (this.printed = (this.printed + bytes.toString()).slice(-keptOutput)),
    )
    const output = createInterface({ input: stdout }).on('line', (line) => this.read(line))
    const isRead = once(output, 'close').catch(() => {})
    this.child.on('exit', (code, signal) => {
      signalGroup(this.child, 'SIGKILL')
      // Its last lines can arrive after its exit.
      void Promise.race([isRead, sleep(1000, undefined, { ref: false })]).then(
        () => (this.ending = signal === null ? `exit code ${code}` : signal),
      )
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
    return this.answers.get(id)
  }

  signal(signal: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): void {
    signalGroup(this.child, signal)
  }

  private read(line: string): void {
    this.lines++
    const told = toldBy(line, this.calls.length)
    if (typeof told === 'string') return this.ignore(line, told)
    this.note(`app gets ${clipped(line)}`)
    this.told.push({ ...told, at: performance.now(), date: Date.now() })
    if (told.type === 'answer' && !this.answers.has(told.id)) this.answers.set(told.id, told.answer)
  }

  private ignore(line: string, why: string): void {
    this.note(`ignored: ${clipped(line)}`)
    const problem = `line ${this.lines} of the adapter's output ${why}: ${clipped(line)}`
    this.strayLine ??= problem
    if (/"(id|event|state)":/.test(line)) this.garbledLine ??= problem
  }
}

export const expectedLines =
  'Expected {"id":1,"result":…}, {"id":1,"error":-101}, {"event":"NodeCreated","path":"/a"} or {"state":"SyncConnected"}; everything else belongs on standard error'

type Content<T> = T extends unknown ? Omit<T, 'at' | 'date'> : never

/** What is wrong with the line, as a string, if it can't be read. */
function toldBy(line: string, calls: number): Content<AdapterOutput> | string {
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
