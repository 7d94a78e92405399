/**
 * Numbers the editions of the suites' set of cases. A baseline may lack a case because its release did, or because its user had not
 * selected or written it. `baseline.ts` excuses only the first kind.
 */
import { type Case, isBuiltIn } from '../case.js'
import { titlesOf } from '../earlier-titles.js'

/** JSON reports record it. Raise it when you add cases to any suite, and list them in {@link addedTitles}. */
export const currentEdition = 10

const inMulti = (ops: readonly string[]) => ops.map((op) => `multi ${op}`)
const creations = ['create', 'create2', 'createContainer', 'createTTL']
const allCreations = [...creations, ...inMulti(creations)]
const otherWrites = ['delete', 'setData', 'setACL', ...inMulti(['delete', 'setData', 'check'])]
const watchingReads = ['exists', 'getData', 'getChildren', 'getChildren2']
const otherReads = ['getACL', 'getAllChildrenNumber', 'multiRead getData', 'multiRead getChildren']
const restorers = ['setWatches', 'setWatches2']
const checked = [...allCreations, ...otherWrites, ...watchingReads, ...otherReads, ...restorers]

/** The titles of a case with kinds. */
const withKinds = (title: string, kinds: readonly string[]) =>
  kinds.map((kind) => title.replace('KIND', kind))

/** The titles of the cases that each edition has added. */
const addedTitles: ReadonlyMap<number, readonly string[]> = new Map([
  [
    2,
    [
      'an IPv6 address has eight groups, and a network of them 0 to 128 bits',
      'a long write after a snapshot survives a crash',
      'containers and TTL nodes are reaped after a restart from a log',
      'containers and TTL nodes are reaped after a restart from a snapshot',
      'a restart neither renews nor ends a time to live',
      'a change of data renews a time to live',
      'each part of a multi returns the Stat of its own moment',
      'a read with a watch keeps a persistent watch, except in 3.8',
      'a read with a watch keeps a recursive watch, except in 3.8',
      'the types 4 and 5 remove only their own mode',
      "the type for data removes a read's watch beside a persistent one",
      'the type for data finds a persistent watch only for programs of 3.8',
      'a client that reads its replies slowly, and pings, keeps its session',
      'pending writes see each other, program 2',
      'pending writes see each other, program 4',
      'pending writes see each other, program 6',
      'pending writes see each other, program 8',
      'pending writes see each other, program 10',
      'pending writes see each other, program 12',
      'all state survives a restart from a log',
      'all state survives a restart from a snapshot',
      'all state survives a restart from a last log without a transaction',
      'all state survives a restart from an empty last log',
      'the logs correct the parents of ephemerals whose sessions ended during a snapshot',
      'a client without a server keeps its session for the whole timeout',
      'a new leader restarts the timeout of a session',
    ],
  ],
  [
    3,
    [
      "the name of the server's ensemble is accepted, and adds no identity",
      'an empty name of an ensemble is accepted',
      'the name of another ensemble closes the connection without an answer',
      'a deletion sees that a pending closeSession has deleted the children',
      'the types for data and children each remove half of a persistent watch, for programs of 3.8',
      "setWatches reports no missed change of a znode that the client can't read",
      'a watch whose missed change is withheld is not set again',
      "the parent's ACL hides no missed change of a child",
    ],
  ],
  [
    6,
    [
      'the cversion grows when a child is created, replaced or deleted',
      'the cversion grows with a multi, and with a container',
      'data can shrink, become empty and grow, and keeps every byte',
      'names may differ only in case, or have letters beyond ASCII',
      'getData needs an existing znode and a permission',
      'getChildren needs an existing znode and a permission',
      'getChildren2 needs an existing znode and a permission',
      'getACL needs an existing znode and a permission',
      'a multi fails as a whole if its setData has no znode or a wrong version',
      'a multi fails as a whole if its delete has no znode or a wrong version',
      'a multi fails as a whole if its check has no znode or a wrong version',
      "a session can't create its own ephemeral again, nor can another one",
      "a container or a parent of ephemerals can't be deleted with its children",
      'a lock survives a reconnection, and passes on when its session is closed',
      "an expiry fires the watches of a lock's waiter and of a cache",
      'setWatches reports deleted, replaced and abandoned znodes',
      'setWatches2 reports deleted, replaced and abandoned znodes',
      'several setWatches add up, and their persistent watches fire repeatedly',
      'watches stay when another watcher of their znode leaves',
      'a container stays while it has a child, unlike an emptied one',
      'a lock, its owner and its ACL survive a crash of all servers',
      'a znode lists 5,000 sequential children',
      'a closed session loses 2,500 ephemerals, and each fires its watch',
      'an expired session loses 2,500 ephemerals',
      'setWatches restores 2,500 watches of each kind, or reports what they missed',
      'a multi has 500 parts',
      "the reaping of a closed session's container fires watches like any deletion",
      ...[1, 2, 3, 4].map((nth) => `clients share znodes and watches, program ${nth}`),
      'a znode has 1,000 versions, and data of nearly the longest frame',
      'a path has 40 names and 1,000 characters',
    ],
  ],
  [
    7,
    [
      'a multi without a permission for its last part leaves nothing for later writes',
      'a changed ACL applies to later writes',
      'a znode can be deleted a while after the session of its last child has ended',
      'the versions before and after the right one are wrong',
      "a digest that is nearly the right one is another user's",
    ],
  ],
  [
    8,
    [
      'a ping is answered after the writes before it',
      ...withKinds('KIND refuses an ACL with one invalid entry', allCreations),
      'setACL refuses each kind of invalid entry',
      ...withKinds("a digest's id has two parts, also in KIND and in a multi", creations),
      "a digest's id has two parts, also in setACL",
      'an address has only decimal numbers, and no space',
      ...withKinds('KIND sees the identity that is proved right before it', [...checked, 'whoAmI']),
      "a write doesn't see the identity that is proved right after it",
      ...withKinds('an ACL applies to requests that are sent right after its change, also to KIND', [
        ...creations.map((op) => `${op} and in a multi`),
        ...otherWrites,
      ]),
      ...withKinds('KIND sees the write right before it', [...checked, 'getEphemerals']),
      'closeSession keeps a znode that has just replaced its ephemeral',
      ...withKinds('a watch of KIND fires for the write right after it', [
        ...watchingReads,
        'addWatch',
        ...restorers,
      ]),
      ...withKinds('a watch of KIND can be checked and removed without waiting', ['getData', 'addWatch']),
      'checkWatches and removeWatches see the setWatches or the write right before them',
      'an undefined type is refused, also above the last one',
      'no version below -1 matches',
      "a multi can't set data with all permissions but WRITE",
      ...withKinds('KIND refuses each kind of invalid name, and an empty ACL', allCreations),
      ...withKinds('KIND refuses each kind of invalid name', otherWrites),
      "delete refuses NUL, and a multi's check a path without a slash",
      "a multi refuses a path without a slash, and the deletion of the service's own znodes",
      ...withKinds(
        'KIND refuses negative flags, and in a multi all unknown flags and a path without a slash',
        creations,
      ),
      ...withKinds("KIND can't set a time to live, alone or in a multi", creations),
      'a time to live in a multi has the same bounds',
      ...withKinds(
        'servers that enforce quotas refuse a multi whose KIND or setData exceeds a hard limit',
        creations,
      ),
      ...withKinds('a password of KIND bytes is wrong, although it begins like the right one', ['15', '17']),
      'a request right after a refused handshake gets no reply',
      'a truncated sasl closes the connection',
      'a null token of sasl closes the connection',
      "setWatches2 with any null list can't be read",
      'a null path of setWatches2, among recursive watches is accepted',
      'a null path of setWatches2, in the list data is answered -5',
      ...withKinds('a null path in a KIND is answered -5', ['multi', 'multiRead']),
      ...withKinds('KIND refuses an ACL with a null scheme or a null id', creations),
      'auth right after a handshake proves its identity',
      ...withKinds("a KIND with a read and a write can't be read", ['multi', 'multiRead']),
    ],
  ],
  [
    9,
    [
      'a ping is answered while no other request arrives',
      "a failed multi keeps a sibling's pending deletion",
      ...withKinds('KIND refuses an unknown ACL scheme', ['create', 'multi create']),
      ...withKinds('KIND refuses a missing parent', ['create', 'multi create']),
      ...withKinds('KIND refuses a client without CREATE', ['create', 'multi create']),
      ...withKinds('KIND refuses an existing znode', ['create', 'multi create']),
      ...withKinds('KIND refuses an ephemeral parent', ['create', 'multi create']),
      ...withKinds('KIND refuses a missing parent', ['delete', 'multi delete']),
      ...withKinds('KIND refuses a client without DELETE', ['delete', 'multi delete']),
      ...withKinds('KIND refuses a missing znode', ['delete', 'multi delete']),
      ...withKinds('KIND refuses an outdated version', ['delete', 'multi delete']),
      ...withKinds('KIND refuses a znode with a child', ['delete', 'multi delete']),
      ...withKinds('KIND refuses a missing znode', ['setData', 'multi setData']),
      ...withKinds('KIND refuses a client without WRITE', ['setData', 'multi setData']),
      ...withKinds('KIND refuses an outdated version', ['setData', 'multi setData']),
      'setACL refuses an unknown ACL scheme',
      'setACL refuses a missing znode',
      'setACL refuses a client without ADMIN',
      'setACL refuses an outdated version',
      'multi check refuses a missing znode',
      'multi check refuses a client without READ',
      'multi check refuses an outdated version',
      ...withKinds('KIND refuses a missing znode', [
        'exists',
        'getData',
        'getChildren',
        'getChildren2',
        'getACL',
      ]),
      ...withKinds('KIND refuses a client without READ', ['getData', 'getChildren', 'getChildren2']),
    ],
  ],
  [10, ["a network that ends within a byte compares that byte's leading bits"]],
])

/** The first edition that has a case. A user's own case could run in every edition. */
export function findFirstEdition(each: Case): number {
  const { name, combination } = each
  if (each.kind === 'replication' || name.includes('getEphemerals lists the znodes of create2')) return 7
  if (combination !== undefined) return / (size|settings|closing)=/.test(name) ? 4 : 3
  if (!isBuiltIn(each)) return 1
  const titles = titlesOf(name)
  return [...addedTitles].find(([, added]) => titles.some((title) => added.includes(title)))?.[0] ?? 1
}

/** Before edition 7, the cases with these words needed `create2` or `getEphemerals`. */
const freedTitles = [
  'a crash during writes loses no answered write',
  'without a quorum no write is answered',
  'if all servers crash, they have everything',
  'a session outlives a crash',
  'a session moves away from a server that crashed',
  'a session continues over another server',
  'a wrong password is refused on another server',
]

export const neededOptionalRequest = (each: Case): boolean =>
  isBuiltIn(each) && freedTitles.some((title) => each.name.includes(title))

/** Editions before the fifth don't record their number, but each has added a field to the report. */
export function inferEdition(report: Readonly<Record<string, unknown>>, isFirstFormat: boolean): number {
  if (typeof report['edition'] === 'number') return report['edition']
  if ('classes' in report) return 4
  if ('problems' in report) return 3
  return isFirstFormat ? 1 : 2
}
