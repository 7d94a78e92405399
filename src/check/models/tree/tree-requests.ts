/** The input alphabet of the checker's model `tree`: the valid and invalid requests that its client can send. */
import { sampleRequests } from '../../../../spec/variants/new-requests.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import {
  type Acl,
  CreateMode,
  isTreeRead,
  type MultiOp,
  operationOf,
  operationsWith,
  Perms,
  type Request,
} from '../../../../spec/vocabulary/index.js'
import { withAncestors } from '../../../../spec/watcher/watch-tables.js'
import { sampleRequest } from '../../../compare/scenario/sample-request.js'

const anyone = { scheme: 'world', id: 'anyone' }
const open: readonly Acl[] = [{ perms: 31, id: anyone }]
/** An ACL that allows neither deleting children nor writing data. */
const guarded: readonly Acl[] = [{ perms: Perms.READ | Perms.CREATE | Perms.ADMIN, id: anyone }]

const create = (path: string, flags: number = CreateMode.persistent, acl = open) =>
  ({ op: 'create', path, data: null, acl, flags }) as const
const remove = (path: string, version = -1) => ({ op: 'delete', path, version }) as const
const setData = (path: string, version: number) => ({ op: 'setData', path, data: null, version }) as const
const multi = (...ops: readonly MultiOp[]): Request => ({ op: 'multi', ops })
const setAcl = (path: string, acl: readonly Acl[], version = -1) =>
  ({ op: 'setACL', path, acl, version }) as const
const check = (path: string, version: number) => ({ op: 'check', path, version }) as const
const get = <Op extends string>(op: Op, path: string) => ({ op, path, watch: false })

/** Counterexamples name a request by its index, so the order stays. */
export const basicRequests: readonly Request[] = [
  create('/a'),
  create('/a', CreateMode.persistent, guarded),
  create('/a', CreateMode.ephemeral),
  create('/a/b'),
  create('/a/s-', CreateMode.persistentSequential),
  create('/a/b', CreateMode.persistent, []),
  create('a'),
  create('/a//b'),
  create('/a', 9),
  { op: 'createContainer', path: '/c', data: null, acl: open, flags: CreateMode.container },
  create('/c/d'),
  remove('/a'),
  remove('/a', 1),
  remove('/a/b'),
  remove('/c/d'),
  remove('/zookeeper'),
  setData('/a', -1),
  setData('/a', 0),
  setData('/a/b/', 0),
  setAcl('/a', guarded, 0),
  setAcl('/a', [], 0),
  check('/a', 1),
  { op: 'deleteContainer' },
  multi(create('/a'), setData('/a', 0)),
  multi(create('/a/b'), remove('/a')),
  ...(['exists', 'getData', 'getChildren2'] as const).map((op) => get(op, '/a')),
  { op: 'getACL', path: '/a' },
  { op: 'getAllChildrenNumber', path: '/' },
  { op: 'getEphemerals', prefixPath: '/' },
  ...operationsWith({ on: 'tree', isExtension: true }).map((op) => sampleRequest(op, '/a')),
]

const { READ, WRITE, CREATE, DELETE, ADMIN, ALL } = Perms
const nullId = [{ perms: ALL, id: { scheme: 'digest', id: null } }]
const someData = Uint8Array.of(1)

/** The further samples: they cover every operation, and ACLs that lack just one permission. */
export const furtherRequests: readonly Request[] = [
  ...[READ, WRITE, CREATE, DELETE, ADMIN, READ | ADMIN].map((missing) =>
    create('/a', CreateMode.persistent, [{ perms: ALL - missing, id: anyone }]),
  ),
  create('/a/b', CreateMode.persistent, guarded),
  create('/a/b', CreateMode.ephemeral),
  create('/a/s-', CreateMode.ephemeralSequential),
  create('/a/b/c'),
  create('/a/'),
  create('/a', -1),
  create('/a', CreateMode.persistentSequentialWithTTL),
  { ...create('/a'), op: 'create2', data: someData },
  { ...create('/a'), acl: nullId },
  { ...create('/a'), op: 'createTTL', ttl: 1n },
  { ...create('/a', CreateMode.persistentWithTTL), op: 'createTTL', ttl: 1n },
  remove('/a', 0),
  remove('/c'),
  remove('a'),
  { ...setData('/a', 1), data: someData },
  setData('/a/b', -1),
  setAcl('/a', open),
  setAcl('/a', open, 1),
  setAcl('/a/', open),
  { ...setAcl('/a', open), acl: nullId },
  multi(),
  multi(check('/a', 0), remove('/a')),
  multi(check('/a/', -1)),
  multi(create('/a/b'), create('/a/d')),
  multi(remove('/a'), create('/a')),
  multi(create('/a', 9)),
  get('exists', '/a\0'),
  get('getChildren', '/a'),
  get('getData', '/a/b'),
  { op: 'getAllChildrenNumber', path: '/a' },
  { op: 'getEphemerals', prefixPath: '/a/b' },
  { op: 'multiRead', ops: [get('getData', '/a/b'), get('getChildren', '/a')] },
]

export const isRead = ({ op }: Request, variant: Variant | undefined): boolean =>
  isTreeRead({ op }) || variant?.requests?.[op]?.kind === 'read'

/** A variant's new requests, and the spec's with its sample values. Those that don't concern the tree are left to `service`. */
export function declaredRequests(variant: Variant): readonly Request[] {
  const { paths = [], acls = [], data = [], requests = [] } = variant.samples ?? {}
  const isEvaluated = ({ op }: Request): boolean =>
    operationOf(op)?.on === 'tree' || variant.requests?.[op]?.evaluate !== undefined
  const added = sampleRequests(variant.requests).filter(isEvaluated)
  const parts = added.filter((request) => !isRead(request, variant)) as MultiOp[]
  return [
    ...added,
    ...parts.flatMap((part) => [multi(create('/a/b'), part), multi(part, check('/a', -1))]),
    ...[...new Set(paths.flatMap(withAncestors))].map((path) => create(path)),
    ...paths.flatMap((path) => [
      remove(path),
      setData(path, 0),
      get('getData', path),
      get('getChildren', path),
    ]),
    ...acls.flatMap((acl) => [
      ...['/a', '/a/b', ...paths].map((path) => create(path, CreateMode.persistent, acl)),
      setAcl('/a', acl, 0),
    ]),
    ...data.flatMap((bytes) =>
      [create('/a'), setData('/a', 0)].map((request) => ({ ...request, data: bytes })),
    ),
    ...requests.filter(isEvaluated),
  ]
}
