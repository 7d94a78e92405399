/** The test requests that clients send in the checker's model `service`, from each fixture of `scenes.ts`. See `spec/variants/README.md`. */
import { digestOf } from '../../../../../spec/acl/identities.js'
import type { Asked } from '../../../../../spec/service/service-events.js'
import type { Samples } from '../../../../../spec/variants/new-requests.js'
import {
  type Acl,
  AddWatchMode,
  type AskedAcl,
  CreateMode,
  type Id,
  type MultiOp,
  OpCode,
  operationOf,
  Perms,
  type Request,
  WatcherType,
} from '../../../../../spec/vocabulary/index.js'

/** Samples of the operations that this file doesn't name. `parts` are those that a multi can have. */
export interface ExtensionSamples {
  readonly requests: readonly Request[]
  readonly parts: readonly MultiOp[]
}

export const bytes = (text: string): Uint8Array => new TextEncoder().encode(text)

export const alice: Id = { scheme: 'digest', id: digestOf(bytes('alice:secret')) }
export const superPassword = bytes('super:secret')

export const isAbsolute = (value: unknown): value is string =>
  typeof value === 'string' && value.startsWith('/')

export const permissions = [Perms.READ, Perms.WRITE, Perms.CREATE, Perms.DELETE, Perms.ADMIN]
export const forAnyone = (perms: number): readonly Acl[] => [{ perms, id: { scheme: 'world', id: 'anyone' } }]
export const onlyFor = (id: Id): readonly Acl[] => [{ perms: Perms.ALL, id }]
const open = forAnyone(Perms.ALL)

/** Each znode gets data of its own, so that a reply shows whose data it has. */
export const create = (path: string, flags: number = CreateMode.persistent) =>
  ({ op: 'create', path, data: bytes(path.toUpperCase().replaceAll('/', '')), acl: open, flags }) as const
export const setAcl = (path: string, acl: readonly AskedAcl[] | null, version = -1): Request => ({
  op: 'setACL',
  path,
  acl,
  version,
})
export const setData = (path: string, version = -1) =>
  ({ op: 'setData', path, data: bytes('new'), version }) as const
export const watch = (op: 'exists' | 'getData' | 'getChildren' | 'getChildren2', path: string) => ({
  op,
  path,
  watch: true,
})
export const addWatch = (path: string, mode: number): Request => ({ op: 'addWatch', path, mode })
export const remove = (path: string, version = -1) => ({ op: 'delete', path, version }) as const
export const check = (path: string, version: number) => ({ op: 'check', path, version }) as const
export const multi = (...ops: readonly MultiOp[]): Request => ({ op: 'multi', ops })
export const auth = (scheme: string, proof: Uint8Array): Request => ({
  op: 'auth',
  authType: 0,
  scheme,
  auth: proof,
})

const quota = '/zookeeper/quota/a'
export const setQuota = (limits: string): readonly Request[] => [
  create(quota),
  { ...create(`${quota}/zookeeper_limits`), data: bytes(limits) },
  create(`${quota}/zookeeper_stats`),
]

/** The znodes of `scenes.ts`, and a missing one. */
export const usualPaths = ['/a', '/a/b', '/a/b/c', '/a/d', '/a/e', '/a/x']

export const onPath = (path: string): readonly Request[] => [
  create(path),
  create(`${path === '/' ? '' : path}/y`),
  remove(path),
  setData(path),
  setAcl(path, forAnyone(Perms.READ)),
  watch('exists', path),
  watch('getData', path),
  watch('getChildren', path),
]

const otherWrites: readonly Request[] = [
  create('/a', CreateMode.ephemeral),
  create('/a/x', CreateMode.ephemeral),
  create('/a/s-', CreateMode.persistentSequential),
  create('/a/s-', CreateMode.ephemeralSequential),
  create('/q/y'),
  { ...create('/a/x'), op: 'create2', data: null },
  { ...create('/a/x', CreateMode.container), op: 'createContainer' },
  { ...create('/a/x', CreateMode.persistentWithTTL), op: 'createTTL', ttl: 1n },
  { ...create('/a/x'), acl: onlyFor({ scheme: 'auth', id: '' }) },
  { ...create('/a/x'), acl: onlyFor(alice) },
  remove('/q/f'),
  ...[0, 1].flatMap((version) => [
    remove('/a/b/c', version),
    setData('/a/b', version),
    setAcl('/a/b', open, version),
    multi(check('/a/b', version), setData('/a')),
  ]),
  check('/a/b', 0),
  multi(create('/a/x'), create('/a/x/y'), setData('/a/x')),
  multi(remove('/a/b/c'), remove('/a/b')),
  multi(remove('/a/b/c'), create('/a/b/c')),
  multi(create('/a/x'), remove('/a/x')),
  multi(setData('/a/b'), setData('/a/b')),
  multi(setData('/a/b'), create('/a/b/x'), create('/a/b/y')),
  multi(create('/a/x'), remove('/a'), setData('/a')),
]

const otherReads: readonly Request[] = [
  ...(['exists', 'getData', 'getChildren'] as const).map((op) => ({ op, path: '/a/b', watch: false })),
  watch('getChildren2', '/a/b'),
  { op: 'getACL', path: '/a/b' },
  { op: 'getAllChildrenNumber', path: '/a' },
  { op: 'getEphemerals', prefixPath: '/a' },
  {
    op: 'multiRead',
    ops: [
      { op: 'getData', path: '/a/b', watch: true },
      { op: 'getChildren', path: '/a', watch: false },
    ],
  },
  { op: 'sync', path: '/a' },
]

const aboutWatches: readonly Request[] = [
  ...Object.values(AddWatchMode).map((mode) => addWatch('/a/b', mode)),
  ...Object.values(WatcherType).flatMap((type) =>
    (['checkWatches', 'removeWatches'] as const).map((op) => ({ op, path: '/a/b', type })),
  ),
]

const aboutSessions: readonly Request[] = [
  auth('digest', bytes('alice:secret')),
  auth('digest', superPassword),
  { op: 'whoAmI' },
  { op: 'ping' },
  { op: 'closeSession' },
]

const invalidIds = [
  { scheme: 'world', id: 'nobody' },
  { scheme: 'digest', id: 'alice' },
  { scheme: 'ip', id: 'host' },
  { scheme: 'ip', id: null },
  { scheme: 'unknown', id: '' },
]

/** Invalid and unusual requests. Their answers hardly depend on the state, so only some scenes have them. */
export const rareRequests: readonly Asked[] = [
  ...['a', '/a/', '/a/\0', '/', '/zookeeper', '/a/x/y'].flatMap((path) => [
    create(path),
    remove(path),
    setData(path),
    setAcl(path, open),
    multi(check(path, 0)),
    watch('exists', path),
  ]),
  ...[null, [], ...invalidIds.map((id) => [{ perms: Perms.ALL, id }])].flatMap((acl) => [
    { ...create('/a/x'), acl },
    setAcl('/a/b', acl),
  ]),
  create('/a/x', 9),
  create('/a/x', CreateMode.persistentWithTTL),
  multi(),
  multi(create('/a/x', CreateMode.persistentWithTTL)),
  addWatch('/a/b', 9),
  { op: 'removeWatches', path: '/a/b', type: 9 },
  auth('ip', bytes('')),
  auth('unknown', bytes('')),
  { op: 'sasl', token: null },
  { op: 'deleteContainer' },
  { op: 'reconfig', joiningServers: null, leavingServers: '1', newMembers: null, curConfigId: -1n },
  ...[OpCode.create, OpCode.getData, OpCode.createSession].map((opcode) => ({
    op: 'malformed' as const,
    opcode,
  })),
]

/** A sample of each of the spec's operations on znodes and watches, for `arguments.ts` to vary. */
export const specSamples: readonly Request[] = [
  create('/a/b/y'),
  { ...create('/a/b/y'), op: 'create2' },
  { ...create('/a/b/y', CreateMode.container), op: 'createContainer' },
  { ...create('/a/b/y', CreateMode.persistentWithTTL), op: 'createTTL', ttl: 1n },
  remove('/a/b/c'),
  setData('/a/b'),
  setAcl('/a/b', open),
  multi(check('/a/b', 0)),
  multi(create('/a/b/y')),
  multi(remove('/a/b/c')),
  multi(setData('/a/b')),
  ...otherReads,
  ...Object.values(AddWatchMode).map((mode) => addWatch('/a/b', mode)),
  { op: 'checkWatches', path: '/a/b', type: WatcherType.any },
  { op: 'removeWatches', path: '/a/b', type: WatcherType.any },
]

/** The operations that need no generated sample. A reconnection sends the last two. */
export const handwrittenOps: ReadonlySet<string> = new Set([
  ...[...specSamples, ...otherWrites, ...aboutSessions, ...rareRequests].map(({ op }) => op),
  'setWatches',
  'setWatches2',
])

/** The requests of the first client. */
export function buildCatalogue(
  extensionSamples: ExtensionSamples,
  samples: Samples = {},
): readonly Request[] {
  const paths = [...usualPaths, ...(samples.paths ?? [])]
  return [
    ...addedRequests(extensionSamples, paths),
    ...withSamples(samples),
    ...paths.flatMap(onPath),
    ...otherWrites,
    ...otherReads,
    ...aboutWatches,
    ...aboutSessions,
  ]
}

/** The requests of every other client. */
export const buildShortCatalogue = (samples: ExtensionSamples): readonly Request[] => [
  ...samples.requests,
  create('/a/s-', CreateMode.ephemeralSequential),
  setData('/a/b'),
  watch('getData', '/a/b'),
  { op: 'closeSession' },
]

/** Each sample, also on every other path. A write is also sent in a multi that succeeds, and in one that fails after it. */
function addedRequests({ requests, parts }: ExtensionSamples, paths: readonly string[]): readonly Request[] {
  return requests.flatMap((sample) => {
    const moved = 'path' in sample ? [...paths, '/', '/zookeeper'].map((path) => ({ ...sample, path })) : []
    const part = sample as MultiOp
    const multis = parts.includes(part) ? [multi(create('/a/b/y'), part), multi(part, check('/', 9))] : []
    const reads =
      operationOf(sample.op)?.partOf === 'multiRead' ? [{ op: 'multiRead', ops: [sample] } as Request] : []
    return [sample, ...moved, ...multis, ...reads]
  })
}

const withSamples = ({ acls = [], data = [], requests = [] }: Samples): readonly Request[] => [
  ...requests,
  ...acls.flatMap((acl) => [{ ...create('/a/x'), acl }, setAcl('/a', acl), setAcl('/a/b', acl)]),
  ...data.flatMap((each) => [
    { ...create('/a/x'), data: each },
    { ...setData('/a/b'), data: each },
  ]),
]
