/** Mistakes that are edited into the spec, where no comparison can notice them. Each kind of contract has one. */
import type { SmallModel } from './find-violation.js'

/** The violated rule, a file of `spec/`, and the edit of its source. The model is `service`, unless one is named. */
type Mistake = readonly [
  rule: string,
  file: string,
  find: string | RegExp,
  replace: string,
  model?: SmallModel,
]

const [checks, order, writes, reads, multi, tree] = [
  'tree/checks',
  'tree/check-order',
  'tree/writes',
  'tree/reads',
  'tree/multi',
  'tree/tree-model',
]
const [sessions, requests, session, acl] = [
  'service/serve-sessions',
  'service/serve-requests',
  'session/session-machine',
  'acl/acl-machine',
]

/** The check of a rule uses another predicate. */
const checking = (rule: string, predicate: string): Mistake => [
  rule,
  order,
  new RegExp(`'\\w+'(?=, '\\w+', '${rule}')`, 'g'),
  `'${predicate}'`,
]

export const mistakes: Readonly<Record<string, Mistake>> = {
  'a detached session takes any password': [
    'SESSION-41',
    session,
    /guard: 'passwordIsRight',\s*(?=target)/,
    '',
    'session',
  ],
  'a prefix of a password is enough': ['SESSION-41', 'session/password', 'a.length === b.length && ', ''],
  'an ended session ignores a handshake': ['SESSION-42', session, /actions: 'refuse',\s*(?=description)/, ''],
  'a connected session refuses to move': [
    'SESSION-43',
    session,
    "guard: 'passwordIsRight'",
    'guard: () => false',
    'session',
  ],
  'a client may be one write ahead': ['SESSION-47', sessions, 'seen > zxid', 'seen > zxid + 1n'],
  'a refusal has the requested timeout': [
    'SESSION-18',
    sessions,
    'id: 0n, timeOut: 0,',
    'id: 0n, timeOut: handshake.request.timeOut,',
  ],
  'identities move with a session': [
    'SESSION-45',
    sessions,
    'newcomer(session.id, handshake)',
    'newcomer(session.id, { ...handshake, certified: [...service.connections.values()].at(-1)?.identities.slice(1) })',
  ],
  'a lost connection touches its session': [
    'SESSION-25',
    sessions,
    'send(gone, session,',
    'send(gone, { ...session, heard: gone.now },',
  ],
  'closeSession is only answered': [
    'SERVICE-57',
    requests,
    'closeSession(rest, session, submodels, reply)',
    'reply(rest)',
  ],
  'a session that was given up still writes': ['SERVICE-58', requests, ' || waiting.isLate', ''],
  'a proof replaces the earlier identities': [
    'ACL-12',
    'service/serve-proofs',
    'auth, from.identities,',
    'auth, [],',
  ],
  'an address counts as an authentication': [
    'WIRE-58',
    requests,
    'enforcedSchemes.includes(scheme)',
    "scheme === 'ip'",
  ],
  'getChildren2 sets no watch': [
    'WATCHER-20',
    requests,
    '&& request.watch)',
    "&& request.watch && request.op !== 'getChildren2')",
  ],
  'WRITE is enough for a notification': [
    'WATCHER-39',
    'watcher/watcher-model',
    'Perms.READ',
    'Perms.READ | Perms.WRITE',
  ],
  'a sync drops watches': [
    'WATCHER-11',
    requests,
    "sendReply(rest, from, success(waiting, service, { op: 'sync'",
    "sendReply({ ...rest, watches: { ...rest.watches, persistent: new Map() } }, from, success(waiting, service, { op: 'sync'",
  ],
  'an unused container is reaped': ['TREE-86', tree, 'longest > 0 && ', ''],
  'a TTL counts from the creation': ['TREE-87', tree, 'BigInt(now - node.mtime)', 'BigInt(now - node.ctime)'],
  'a TTL node that had a child stays': ['TREE-87', tree, 'ttl !== 0n', 'node.cversion === 0'],
  'any parent is reaped with its last child': [
    'SERVICE-60',
    tree,
    'node.ephemeralOwner === containerOwner',
    'ttl === undefined',
  ],
  'TTL nodes end with a session': [
    'TREE-85',
    tree,
    'settings) === session)',
    'settings) === session || (ephemeralOwner < 0n && ephemeralOwner !== containerOwner && !countBelow(tree, path)))',
  ],
  'create needs its znode': checking('TREE-35', 'nodeExists'),
  'create needs DELETE': checking('TREE-36', 'mayDelete'),
  'create overwrites': checking('TREE-38', 'parentExists'),
  'a container has no children': [
    'TREE-39',
    checks,
    'sessionOf(node.ephemeralOwner, asked.settings) !== undefined',
    'node.ephemeralOwner !== 0n',
  ],
  'delete ignores the version': checking('TREE-49', 'nodeExists'),
  'a znode that had a child stays': [
    'TREE-51',
    checks,
    'childrenOf(asked.tree, fields(asked).path).length',
    'nodeOf(asked).cversion',
  ],
  'setData compares the aversion': checking('TREE-58', 'aversionMatches'),
  'setACL compares the version': checking('TREE-64', 'versionMatches'),
  'check needs no READ': checking('TREE-68', 'nodeExists'),
  'exists needs no READ': ['TREE-72', order, "'mayLook'", "'nodeExists'"],
  "a new znode gets its parent's ACL": [
    'TREE-41',
    writes,
    '{ data, acl, owner: ownerOf',
    '{ data, acl: tree.get(parentOf(path)).acl, owner: ownerOf',
  ],
  'a sequence number is one too high': [
    'TREE-42',
    'tree/creation-modes',
    'suffix(parent.cversion)',
    'suffix(parent.cversion + 1)',
  ],
  'a sequential ephemeral is persistent': [
    'TREE-43',
    writes,
    ' || flags === CreateMode.ephemeralSequential',
    '',
  ],
  "a deletion renews its parent's TTL": [
    'TREE-50',
    writes,
    '{ ...parent, pzxid: zxid }',
    '{ ...parent, pzxid: zxid, mtime: node.mtime }',
  ],
  'setData makes a znode persistent': [
    'TREE-59',
    writes,
    '...node, data, version,',
    '...node, data, version, ephemeralOwner: 0n,',
  ],
  'setACL adds to the old ACL': ['TREE-65', writes, '...node, acl,', '...node, acl: [...node.acl, ...acl],'],
  'check renews a TTL': [
    'TREE-69',
    writes,
    "{ tree, err: ErrorCode.Ok, result: { op: 'check' }",
    "{ tree: changed(tree, [request.path, { ...tree.get(request.path), mtime: at.now }]), err: 0, result: { op: 'check' }",
  ],
  'a deletion frees no quota': ['TREE-93', writes, 'counting(after, path, -1,', 'counting(after, path, 0,'],
  'setData answers the old Stat': [
    'TREE-20',
    writes,
    "'setData', stat: statOf(after,",
    "'setData', stat: statOf(tree,",
  ],
  'getACL also answers the data': ['TREE-72', reads, 'op, acl: isAdmin', 'op, data, acl: isAdmin'],
  'getACL hides no digest': ['ACL-51', reads, 'masked(acl)', 'acl'],
  'getData answers one byte': [
    'TREE-73',
    reads,
    '{ op, data, stat }',
    '{ op, data: data && data.slice(0, 1), stat }',
  ],
  'getChildren answers two children': [
    'TREE-74',
    reads,
    'childrenOf(tree, path)',
    'childrenOf(tree, path).slice(0, 2)',
  ],
  'getACL without ADMIN answers no entries': ['TREE-75', reads, 'masked(acl)', '[]'],
  'a znode is its own descendant': ['TREE-76', reads, 'tree.size - 1', 'tree.size'],
  'getEphemerals ignores its prefix': ['TREE-77', reads, 'isAll || path.startsWith(prefix)', 'true'],
  'multiRead answers in reverse': ['TREE-78', reads, 'parts.map(', 'parts.toReversed().map('],
  'a multi notifies of a repeated change once': [
    'TREE-80',
    multi,
    '...made)',
    '...made.filter((one) => !JSON.stringify(changes).includes(JSON.stringify(one))))',
  ],
  'a multi also accepts the versions before it': [
    'TREE-81',
    checks,
    'matches(fields(asked).version, nodeOf(asked)?.version)',
    '[asked.tree, asked.counted].some((tree) => matches(fields(asked).version, tree?.get(fields(asked).path)?.version))',
  ],
  'skipACL is ignored': ['ACL-20', acl, 'settings.skipAcl === true', 'false', 'acl'],
  'the super user is an ordinary one': ['ACL-22', acl, "scheme === 'super'", 'false', 'acl'],
  'only the first entry counts': ['ACL-23', acl, 'asked.acl.some(', 'asked.acl.slice(0, 1).some(', 'acl'],
  'every user is the super user': ['ACL-31', acl, ' === client.settings.superDigest', " !== ''", 'acl'],
  'auth accepts any scheme': ['ACL-33', acl, '!namesEnsemble(scheme, settings)', 'false', 'acl'],
  'world takes any id': ['ACL-41', acl, "id !== 'anyone'", 'false', 'acl'],
}
