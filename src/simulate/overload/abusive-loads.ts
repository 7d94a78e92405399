/** The workloads with which simulated clients overload a server. All sizes follow the server's limits. */
import {
  AddWatchMode,
  CreateMode,
  type MultiOp,
  openAcl,
  type Request,
} from '../../../spec/vocabulary/index.js'
import type { Random } from '../../base/random/random.js'
import type { Limits } from '../../server/limits.js'

interface DrawInput {
  readonly limits: Limits
  readonly random: Random
}

export interface AbusiveLoad {
  /** The maximum number of clients that one fault starts with this load. */
  readonly max: number
  /** Its first requests, whose replies it reads at once. */
  setUp?(draw: DrawInput): readonly Request[]
  /** The requests that it sends together, whenever all earlier ones are answered. */
  round(draw: DrawInput): readonly Request[]
  readonly reads?: 'slowly' | 'never'
  /** It sends most of a long frame, and then nothing. */
  readonly stallsInFrame?: true
  /** A limit may close its connection, and its session may expire. */
  readonly mayBeClosed?: true
}

/** The number of large znodes that clients share. */
const documents = 32

const times = <T>(count: number, make: (at: number) => T): T[] =>
  Array.from({ length: Math.ceil(count) }, (_, at) => make(at))
const document = (at: number): string => `/document${at % documents}`
/** Data that nearly fills the largest request (`limits.frame` bytes), leaving 100 bytes for the other fields. */
const longData = ({ limits, random }: DrawInput): Buffer =>
  Buffer.alloc(limits.frame - 100, random.below(256))
const get = (path: string) => ({ op: 'getData', path, watch: false }) as const
const set = (path: string, data: Buffer): Request => ({ op: 'setData', path, data, version: -1 })
const create = (
  path: string,
  data: Buffer | null,
  flags: number = CreateMode.persistent,
): MultiOp & { readonly op: 'create' } => ({ op: 'create', path, data, acl: openAcl, flags })
const auth = (at: number): Request => ({
  op: 'auth',
  authType: 0,
  scheme: 'digest',
  auth: Buffer.from(`user${at}:`),
})

const shortWrite = set('/short', Buffer.alloc(1))
const createShort = (): Request[] => [create('/short', null)]
const createDocuments = (draw: DrawInput): Request[] =>
  times(documents, (at) => create(document(at), longData(draw)))
const readDocuments = (): Request[] => times(documents, (at) => get(document(at)))
const watchAll = (): Request[] => [{ op: 'addWatch', path: '/', mode: AddWatchMode.persistentRecursive }]

export const abusiveLoads = {
  idle: { max: 30, round: () => [] },
  oneWrite: { max: 3, setUp: createShort, round: () => [shortWrite] },
  shortReads: { max: 3, setUp: createShort, round: () => times(150, () => get('/short')) },
  shortWrites: { max: 3, setUp: createShort, round: () => times(40, () => shortWrite) },
  longWrites: {
    max: 20,
    round: (draw) => {
      const path = document(draw.random.below(documents))
      return [create(path, null), ...times(3, () => set(path, longData(draw)))]
    },
  },
  readsBehindWrite: {
    max: 3,
    setUp: createDocuments,
    round: () => [shortWrite, ...readDocuments(), shortWrite],
  },
  slowReader: { max: 2, setUp: createDocuments, round: readDocuments, reads: 'slowly' },
  stalledReader: {
    max: 30,
    round: (draw) => {
      const path = document(draw.random.below(documents))
      return [create(path, null), set(path, longData(draw)), get(path), ...readDocuments()]
    },
    reads: 'never',
    mayBeClosed: true,
  },
  multiRead: {
    max: 2,
    setUp: (draw) => times(2, (at) => create(document(at), longData(draw))),
    round: ({ limits }) => [
      { op: 'multiRead', ops: times(Math.min(100, limits.frame / 30), (at) => get(document(at % 2))) },
    ],
  },
  watcher: { max: 6, setUp: watchAll, round: () => [] },
  stalledWatcher: { max: 30, setUp: watchAll, round: () => [], reads: 'never', mayBeClosed: true },
  stalledSender: { max: 24, round: () => [], stallsInFrame: true, mayBeClosed: true },
  ephemerals: {
    max: 2,
    round: ({ limits, random }) => {
      const path = '/'.padEnd(limits.frame / 4, 'e')
      return [
        ...times(1 + random.below(24), () => create(path, null, CreateMode.ephemeralSequential)),
        { op: 'closeSession' },
      ]
    },
  },
  identities: {
    max: 2,
    setUp: ({ limits, random }) => times(random.part() * 2 * limits.identityCount, auth),
    round: () => times(5, () => shortWrite),
    mayBeClosed: true,
  },
  authAcls: {
    max: 2,
    setUp: ({ limits }) => times(limits.identityCount - 1, auth),
    round: ({ limits, random }) => {
      const acl = [{ perms: 31, id: { scheme: 'auth', id: '' } }, ...openAcl]
      const part = { ...create('/owned', null, CreateMode.ephemeralSequential), acl }
      return [
        {
          op: 'multi',
          ops: times(1 + random.below(Math.min(60, Math.floor(limits.frame / 80))), () => part),
        },
        { op: 'closeSession' },
      ]
    },
  },
} satisfies Record<string, AbusiveLoad>

export type AbusiveKind = keyof typeof abusiveLoads
export const abusiveKinds = Object.keys(abusiveLoads) as readonly AbusiveKind[]
