/** The workloads of probes: simulated clients whose latency has deadlines. Sizes follow the server's limits; all znodes are ephemeral. */
import { CreateMode, openAcl, type Request } from '../../../spec/vocabulary/index.js'
import type { Limits } from '../../server/limits.js'

export interface ProbeLoad {
  /** The most clients of one fault. */
  readonly maxCount: number
  /** The most milliseconds between two rounds. */
  readonly maxRest: number
  /** Its first requests, which a thin link doesn't delay. @param path a path that no other client uses */
  setUp(path: string, limits: Limits): readonly Request[]
  /** The requests that it sends together, whenever all earlier ones are answered. */
  round(path: string, limits: Limits): readonly Request[]
  /** The direction in which the client's link has little bandwidth. */
  readonly thinLink?: 'up' | 'down'
  /** It dies right after it has sent its first round. */
  readonly dies?: true
}

const get = (path: string): Request => ({ op: 'getData', path, watch: false })
const set = (path: string, size: number): Request => ({
  op: 'setData',
  path,
  data: Buffer.alloc(size),
  version: -1,
})
const create = (path: string, size = 0): Request => ({
  op: 'create',
  path,
  data: Buffer.alloc(size),
  acl: openAcl,
  flags: CreateMode.ephemeral,
})
const repeat = (count: number, request: Request): Request[] => Array.from({ length: count }, () => request)

const longData = ({ frame }: Limits): number => frame - 100
const longPath = (path: string, { connectionOutput }: Limits): string =>
  path.padEnd(connectionOutput / 2, '-')
/** Enough long znodes to fill the window of proposals. */
const bulkPaths = (path: string, { proposals, frame }: Limits): string[] =>
  Array.from({ length: proposals / frame }, (_, at) => `${path}-${at}`)

type Requests = Pick<ProbeLoad, 'setUp' | 'round'>

const longWrite: Requests = {
  setUp: (path) => [create(path)],
  round: (path, limits) => [set(path, longData(limits))],
}
const longReads: Requests = {
  setUp: (path, limits) => [create(path, longData(limits))],
  round: (path) => repeat(16, get(path)),
}

const loads = {
  shortWriter: {
    maxCount: 4,
    maxRest: 4000,
    setUp: (path) => [create(path)],
    round: (path) => [set(path, 1)],
  },
  bulkWriter: {
    maxCount: 3,
    maxRest: 12_000,
    setUp: (path, limits) => bulkPaths(path, limits).map((each) => create(each)),
    round: (path, limits) => bulkPaths(path, limits).map((each) => set(each, longData(limits))),
  },
  slowUploader: { maxCount: 24, maxRest: 500, ...longWrite, thinLink: 'up' },
  steadyReader: { maxCount: 16, maxRest: 500, ...longReads, thinLink: 'down' },
  // Its pings are behind more requests than a server reads ahead.
  pipeliningReader: {
    maxCount: 2,
    maxRest: 500,
    setUp: (path, limits) => [create(longPath(path, limits), limits.connectionOutput)],
    round: (path, limits) => repeat(64, get(longPath(path, limits))),
    thinLink: 'down',
  },
  dyingWriter: { maxCount: 3, maxRest: 16_000, ...longWrite, dies: true },
  dyingReader: { maxCount: 3, maxRest: 16_000, ...longReads, thinLink: 'down', dies: true },
} satisfies Record<string, ProbeLoad>

export type ProbeKind = keyof typeof loads
export const probeLoads: Readonly<Record<ProbeKind, ProbeLoad>> = loads
export const probeKinds = Object.keys(loads) as readonly ProbeKind[]
