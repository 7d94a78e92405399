/** Programs of clients that aim at access control: one branch of the tree, whose ACLs change, and every request on it. */
import * as fc from 'fast-check'
import { type AskedAcl, CreateMode, extensions, type Request } from '../../../spec/vocabulary/index.js'
import { type Action, connect, send } from '../support/lockstep.js'
import { addresses, askedAcl, permissionBits, proof, proofs } from './samples.js'
import { sampleRequest } from '../../../src/compare/scenario/sample-request.js'
import { formatRequest } from '../../../src/compare/traces/format-request.js'

const branch = ['/g', '/g/p', '/g/p/n']
const certified = [{ scheme: 'x509', id: 'CN=ann' }]

/** The super user `root` creates the branch. */
const opening: readonly Action[] = [
  connect('root', { certified: [{ scheme: 'super', id: '' }] }),
  send('root', `multi ${branch.map((path) => `create ${path}`).join('; ')}`),
]

/** ACL-50: every request that names a znode. Those that would change the result of others come last. */
const requestsOn = (path: string): readonly string[] => [
  ...['exists', 'getData', 'getChildren', 'getChildren2'].map((op) => `${op} ${path} watch`),
  ...['getACL', 'getAllChildrenNumber', 'getEphemerals', 'sync', 'addWatch', 'checkWatches'].map(
    (op) => `${op} ${path}`,
  ),
  `multiRead getData ${path}; getChildren ${path}`,
  `multi check ${path}`,
  `multi setData ${path}; create ${path}/m; delete ${path}/m`,
  `setData ${path}`,
  ...['create', 'create2', 'createContainer'].map((op) => `${op} ${path}/x`),
  `delete ${path}/x`,
  `setACL ${path} version=77`,
  ...extensions.map((op) => formatRequest(sampleRequest(op, path))),
  `delete ${path}`,
]

const setAcl = (path: string, acl: readonly AskedAcl[]): Request => ({ op: 'setACL', path, acl, version: -1 })

/** For each znode of the branch and each permission, one program grants only that, and another all but that. */
export const permissionMatrix: readonly (readonly Action[])[] = branch.flatMap((special) =>
  permissionBits.flatMap((bit) =>
    [0, 31].map((usual) => [
      ...opening,
      connect('a'),
      send('a', proof('digest', 'ann:secret')),
      ...branch.map((path) =>
        send(
          'a',
          setAcl(path, [{ perms: path === special ? usual ^ bit : usual, id: { scheme: 'auth', id: '' } }]),
        ),
      ),
      // A read on its own takes another route through the server than one behind a write.
      send('a', ...requestsOn('/g/p/n').slice(0, 2)),
      send('a', 'setData /', ...requestsOn('/g/p/n')),
    ]),
  ),
)

const showIdentities = send(
  'a',
  'whoAmI',
  'getData /g',
  'create /own acl=auth::r',
  'getACL /own',
  'delete /own',
)
const kindsOfProof = [
  proof('digest', 'ann:secret'),
  proof('digest', 'root:secret'),
  proof('ip', ''),
  proof('x509', ''),
]

/** Every pair of proofs, with and without a certificate. A later connection of the session starts anew (SESSION-45). */
export const proofSequences: readonly (readonly Action[])[] = [{}, { certified }].flatMap((origin) =>
  kindsOfProof.flatMap((first) =>
    [...kindsOfProof, proof('digest', 'bob:secret'), proof('digest', null), proof('ensemble', 'west')].map(
      (second) => [
        ...opening,
        send('root', 'setACL /g acl=x509:CN=ann:r'),
        connect('a', origin),
        send('a', first),
        showIdentities,
        // SERVICE-13: the reads wait for the write, and don't profit from the proof behind them.
        send('a', 'setData /', 'getData /g', 'whoAmI', second),
        showIdentities,
        connect('a', { renews: true }),
        showIdentities,
      ],
    ),
  ),
)

const client = fc.constantFrom('a', 'b')
const path = fc.constantFrom(...branch)
const someRequests = (target: string) =>
  fc.array(fc.constantFrom(...requestsOn(target)), { minLength: 1, maxLength: 4 })

/** ACL-61: the requests are checked against the new list while it is still on its way to the disk. */
const restrictThenUse = path.chain((target) =>
  fc
    .tuple(fc.constantFrom('root', 'a', 'b'), askedAcl, someRequests(target), client, someRequests(target))
    .map(([owner, acl, own, other, requests]) => [
      send(owner, setAcl(target, acl), ...own),
      send(other, ...requests),
    ]),
)

/** ACL-60: the end of the session deletes the znode, whatever its parent permits by then. */
const ownThenClose = fc
  .tuple(client, askedAcl, askedAcl)
  .map(([who, acl, ofParent]) => [
    send(who, { op: 'create', path: '/g/e', data: null, acl, flags: CreateMode.ephemeral }, 'getACL /g/e'),
    send('root', setAcl('/g', ofParent)),
    send(who, 'closeSession'),
    send('root', 'getChildren /g'),
    connect(who),
  ])

const prove = fc
  .tuple(client, fc.constantFrom(...proofs))
  .map(([who, request]) => [send(who, request), send(who, 'whoAmI')])

const reconnect = fc
  .tuple(client, fc.constantFrom(...addresses), fc.constantFrom({}, { certified }))
  .map(([who, address, origin]) => [connect(who, { address, renews: true, ...origin })])

export const programs: fc.Arbitrary<readonly Action[]> = fc
  .array(
    fc.oneof(
      { weight: 6, arbitrary: restrictThenUse },
      { weight: 2, arbitrary: prove },
      { weight: 2, arbitrary: reconnect },
      { weight: 1, arbitrary: ownThenClose },
    ),
    { minLength: 2, maxLength: 8 },
  )
  .map((blocks) => [
    ...opening,
    connect('a'),
    send('a', proof('digest', 'ann:secret')),
    connect('b', { address: '10.1.2.3' }),
    ...blocks.flat(),
  ])
