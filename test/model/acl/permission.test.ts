/** The machine of a request's permission, compared with the tree's model and with the server. */
// runner: computes
import test from 'ava'
import { permissionMachine } from '../../../spec/acl/permission-machine.js'
import { apacheSettings, defaultSettings } from '../../../spec/tree/default-settings.js'
import { emptyTree, evaluate } from '../../../spec/tree/tree-model.js'
import {
  type Acl,
  ErrorCode,
  extensions,
  type Id,
  operations,
  operationsWith,
  Perms,
  type Request,
} from '../../../spec/vocabulary/index.js'
import { Bench } from '../../support/bench.js'
import { create, get } from '../../support/requests.js'
import { follow } from '../support/followed-machine.js'
import { TransitionCoverage } from '../support/transition-coverage.js'
import { sampleRequest } from '../../../src/compare/scenario/sample-request.js'

const ann: Id = { scheme: 'digest', id: 'ann:x' }
const path = '/parent/znode'

const treeRequests = operationsWith({ on: 'tree' })
  .filter((op) => op !== 'multi' && op !== 'multiRead' && op !== 'deleteContainer')
  .map((op) => sampleRequest(op, 'flags' in operations[op].request ? '/parent/other' : path))

const acls: readonly (readonly Acl[])[] = [
  [],
  ...[Perms.READ, Perms.WRITE, Perms.CREATE, Perms.DELETE, Perms.ADMIN].map((perms) => [{ perms, id: ann }]),
]

const clients = [
  { identities: [ann], skipAcl: false },
  { identities: [], skipAcl: false },
  { identities: [], skipAcl: true },
  { identities: [{ scheme: 'super', id: '' }], skipAcl: false },
].flatMap(({ identities, skipAcl }) =>
  [defaultSettings, apacheSettings].map((release) => ({
    identities,
    settings: { ...release, extendedTypes: true, skipAcl },
  })),
)

const at = { zxid: 1n, now: 0 }

/** The ACLs are put in directly, because no client can set an empty one. */
function treeWith(parent: readonly Acl[], znode: readonly Acl[]) {
  let tree = emptyTree()
  for (const each of ['/parent', path])
    tree = evaluate(tree, create(each), { sessionId: 1n, identities: [] }, at, defaultSettings).tree
  return new Map(tree)
    .set('/parent', { ...tree.get('/parent')!, acl: parent })
    .set(path, { ...tree.get(path)!, acl: znode })
}

test('ACL-50: the machine ends in NoAuth exactly where the tree answers it, on every transition', (t) => {
  const coverage = new TransitionCoverage()
  const results: Readonly<Record<string, number>> = { permitted: ErrorCode.Ok, NoAuth: ErrorCode.NoAuth }
  for (const [parent, znode] of acls.flatMap((first) => acls.map((second) => [first, second] as const))) {
    const tree = treeWith(parent, znode)
    for (const client of clients)
      for (const request of treeRequests) {
        const machine = follow(permissionMachine, coverage, client)
        machine.send({ type: 'REQUEST', op: request.op, znode, parent })
        const by = { sessionId: 1n, identities: client.identities }
        const { err } = evaluate(tree, request, by, at, client.settings)
        // The sample of an extension may fail a later check.
        const isExcused = extensions.includes(request.op) && err !== ErrorCode.NoAuth
        if (results[machine.state] !== (isExcused ? ErrorCode.Ok : err))
          t.fail(
            `${request.op}: ${machine.state}, but ${err} with ${JSON.stringify({ parent, znode, client })}`,
          )
      }
  }
  t.deepEqual(coverage.missed(permissionMachine), [])
})

test('ACL-50: sync and the requests about watches need no permission, in the machine and on the server', (t) => {
  const locked = [{ perms: Perms.ALL, id: ann }]
  const lists = { relativeZxid: 100n, dataWatches: ['/locked'], existWatches: [], childWatches: [] }
  const requests: readonly Request[] = [
    { op: 'sync', path: '/locked' },
    { op: 'addWatch', path: '/locked', mode: 0 },
    { op: 'checkWatches', path: '/locked', type: 3 },
    { op: 'removeWatches', path: '/locked', type: 3 },
    { op: 'setWatches', ...lists },
    { op: 'setWatches2', ...lists, persistentWatches: [], persistentRecursiveWatches: [] },
  ]
  const bench = new Bench()
  bench.connect(1)
  bench.send(1, 1, create('/locked', 0, locked), get('/locked'), ...requests)
  bench.durable()
  t.deepEqual(bench.errors(1), [ErrorCode.Ok, ErrorCode.NoAuth, ...requests.map(() => ErrorCode.Ok)])
  for (const { op } of requests) {
    const machine = follow(permissionMachine, new TransitionCoverage(), clients[1])
    machine.send({ type: 'REQUEST', op, znode: locked, parent: locked })
    t.is(machine.state, 'permitted', op)
  }
})
