/** What the benchmark measures: sizes, each with the kinds of work that can depend on it. */
import { type AskedAcl, type MultiOp, openAcl, type Request } from '../../../spec/vocabulary/index.js'
import type { MeasuredServer } from './measured-server.js'

export type Step = (server: MeasuredServer, n: number) => Promise<unknown>

export interface Size {
  /** What N counts. */
  readonly name: string
  readonly n: number
  /** The larger size is this many times N; 10 by default. */
  readonly factor?: number
  /** Whether the client's processor time and memory count too. */
  readonly includesClient?: true
  /** With more than one, clients use a follower, and the cost is that of all servers. */
  readonly servers?: number
  /** Brings an empty server to the size. */
  readonly build?: Step
  /** They run in this order, and any of them may be left out. */
  readonly rows: readonly Row[]
}

export interface Row {
  /** The kind of work and its name, such as `word wchp`. */
  readonly subject: string
  readonly detail?: string
  /** It runs several times, each time between `before` and `after`, which are not measured. */
  readonly work: Step
  readonly before?: Step
  readonly after?: Step
}

type Extras = Omit<Row, 'subject' | 'work'>
type Requests = (n: number) => readonly Request[]

export const send =
  (requests: Requests, err?: number): Step =>
  (server, n) =>
    server.ask(requests(n), err)

/** A row that is named after its first request. */
export const request = (
  requests: Requests,
  { err, ...extras }: Extras & { readonly err?: number } = {},
): Row => ({
  subject: `request ${requests(1)[0]!.op}`,
  work: send(requests, err),
  ...extras,
})

export const words = (names: string): Row[] =>
  names.split(' ').map((name) => ({ subject: `word ${name}`, work: (server) => server.word(name) }))

export const commands = (names: string, query = ''): Row[] =>
  names.split(' ').map((name) => ({
    subject: `command ${name}`,
    work: (server) => server.http('admin', `/commands/${name}${query}`),
  }))

export const job = (
  name: 'tick' | 'expire' | 'reap' | 'snapshot' | 'purge' | 'sample',
  extras: Extras = {},
): Row => ({
  subject: `job ${name}`,
  work: (server) => server.call(name),
  ...extras,
})

export const times = <Item>(count: number, make: (at: number) => Item): Item[] =>
  Array.from({ length: Math.ceil(count) }, (_, at) => make(at))

export const create = (path: string, flags = 0, acl: readonly AskedAcl[] = openAcl) =>
  ({ op: 'create', path, data: null, acl, flags }) as const

export const remove = (path: string): MultiOp => ({ op: 'delete', path, version: -1 })
export const check = (path: string): MultiOp => ({ op: 'check', path, version: -1 })
export const setData = (path: string, text = ''): MultiOp => ({
  op: 'setData',
  path,
  data: Buffer.from(text),
  version: -1,
})
export const multi = (ops: readonly MultiOp[]): Request => ({ op: 'multi', ops })
export const addWatch = (path: string, mode = 0): Request => ({ op: 'addWatch', path, mode })

export const read = <Op extends 'exists' | 'getData' | 'getChildren' | 'getChildren2'>(
  op: Op,
  path: string,
  watch = false,
) => ({ op, path, watch }) as const

/** Many writes, in multis that fit a frame. */
export const inMultis = (count: number, make: (at: number) => MultiOp): Request[] =>
  times(count / 1000, (part) =>
    multi(times(Math.min(1000, count - 1000 * part), (at) => make(1000 * part + at))),
  )

export const logins = (count: number): Request[] =>
  times(count, (at) => ({ op: 'auth', authType: 0, scheme: 'digest', auth: Buffer.from(`user${at}:secret`) }))

export const setWatches = (paths: readonly string[]) =>
  ({ op: 'setWatches', relativeZxid: 0n, dataWatches: [], existWatches: paths, childWatches: [] }) as const

/** Replaces all connections by a new one, which sends these requests. */
export const anew =
  (requests?: Requests): Step =>
  async (server, n) => {
    await server.reconnect()
    if (requests !== undefined) await server.ask(requests(n))
  }
