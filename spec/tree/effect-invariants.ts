/** Contracts of requests that succeed: a write stores what was sent and changes nothing else, and a reply shows what is stored. */
import { userSchemesOf } from '../acl/identities.js'
import { statement } from '../notation/invariant.js'
import { isEqual } from '../notation/is-equal.js'
import { type Acl, CreateMode, ErrorCode, type Request } from '../vocabulary/index.js'
import { type Answered, creations, isOneOf, type RequestContract } from './answered.js'
import { containerOwner, sessionOf, ttlOf } from './owners.js'
import { parentOf } from './paths.js'
import { countName, quotaFor } from './quota.js'
import type { Tree, Znode } from './tree-types.js'

/** @param holds also gets the path of the request's znode, which is the reply's for a creation */
const ensures = <Op extends Request['op']>(
  rule: string,
  name: string,
  ops: readonly Op[],
  holds: (answered: Answered<Op>, path: string) => boolean,
): RequestContract =>
  statement(rule, name, (answered) => {
    const { err, request, result } = answered
    if (err !== ErrorCode.Ok || !isOneOf(ops, answered)) return true
    const path = result && 'path' in result ? result.path! : 'path' in request ? request.path : '/'
    // TREE-12 makes the empty path an odd name of the root, and TREE-94 overwrites the data of a quota's counts.
    return path === '' || isCounts(path) || holds(answered, path)
  })

const { ephemeral, ephemeralSequential, persistentSequential, persistentSequentialWithTTL } = CreateMode
const sequentialModes: readonly number[] = [
  persistentSequential,
  ephemeralSequential,
  persistentSequentialWithTTL,
]

const ofWrites: readonly RequestContract[] = [
  ensures(
    'TREE-41',
    'a creation adds a znode with its data and ACL, and nothing else',
    creations,
    (answered, path) => {
      const { before, after, request, at } = answered
      const fresh = {
        data: request.data,
        version: 0,
        cversion: 0,
        aversion: 0,
        mzxid: at.zxid,
        pzxid: at.zxid,
        mtime: at.now,
      }
      const cversion = (before.get(parentOf(path)!)?.cversion ?? 0) + 1
      return (
        has(after.get(path), fresh) &&
        isAsked(after.get(path)!.acl, answered) &&
        changesOnly(answered, parentOf(path)!, { cversion, pzxid: at.zxid }, path)
      )
    },
  ),
  ensures(
    'TREE-42',
    "a sequence number is the parent's count of creations",
    creations,
    ({ before, request }, path) => {
      const count = String(before.get(parentOf(path)!)?.cversion).padStart(10, '0')
      return path === request.path + (sequentialModes.includes(request.flags) ? count : '')
    },
  ),
  ensures(
    'TREE-43',
    'a new znode is of the requested kind',
    creations,
    ({ after, request, by, settings }, path) => {
      const owner = after.get(path)?.ephemeralOwner ?? 0n
      if (request.op === 'createTTL') return ttlOf(owner, settings) === request.ttl
      if (request.op === 'createContainer') return owner === containerOwner
      return (
        owner === (request.flags === ephemeral || request.flags === ephemeralSequential ? by.sessionId : 0n)
      )
    },
  ),
  ensures(
    'TREE-50',
    'a deletion removes its znode, and nothing else',
    ['delete'],
    (answered, path) =>
      !answered.after.has(path) && changesOnly(answered, parentOf(path)!, { pzxid: answered.at.zxid }, path),
  ),
  ensures(
    'TREE-59',
    'setData stores its data under the next version, and nothing else',
    ['setData'],
    (answered, path) => {
      const { before, request, at } = answered
      const version = ((before.get(path)?.version ?? 0) + 1) | 0
      return changesOnly(answered, path, { data: request.data, version, mzxid: at.zxid, mtime: at.now })
    },
  ),
  ensures(
    'TREE-65',
    'setACL stores its ACL under the next aversion, and nothing else',
    ['setACL'],
    (answered, path) => {
      const { acl = [] } = answered.after.get(path) ?? {}
      const aversion = ((answered.before.get(path)?.aversion ?? 0) + 1) | 0
      return isAsked(acl, answered) && changesOnly(answered, path, { acl, aversion })
    },
  ),
  ensures('TREE-69', 'a check changes nothing', ['check'], (answered, path) =>
    changesOnly(answered, path, {}),
  ),
]

const withStat = [
  'create2',
  'createContainer',
  'createTTL',
  'setData',
  'setACL',
  'exists',
  'getData',
  'getChildren2',
  'getACL',
] as const

const ofReplies: readonly RequestContract[] = [
  ensures(
    'TREE-20',
    'a Stat describes its znode after the request',
    withStat,
    ({ after, result, settings }, path) => {
      const znode = after.get(path)
      if (znode === undefined || result === undefined || !('stat' in result)) return false
      const { czxid, mzxid, pzxid, ctime, mtime, version, aversion } = znode
      const numChildren = listChildren(after, path).length
      return has(result.stat, {
        czxid,
        mzxid,
        pzxid,
        ctime,
        mtime,
        version,
        aversion,
        numChildren,
        cversion: 2 * znode.cversion - numChildren,
        dataLength: znode.data?.length ?? 0,
        ephemeralOwner: sessionOf(znode.ephemeralOwner, settings) ?? 0n,
      })
    },
  ),
  ensures('TREE-73', 'getData answers the stored data', ['getData'], ({ before, result }, path) =>
    has(result, { data: before.get(path)?.data }),
  ),
  ensures(
    'TREE-74',
    'getChildren answers each child once',
    ['getChildren', 'getChildren2'],
    ({ before, result }, path) =>
      result !== undefined &&
      'children' in result &&
      isPermutation(result.children, listChildren(before, path)),
  ),
  ensures(
    'TREE-75',
    'getACL answers the stored entries',
    ['getACL'],
    ({ before, result }, path) =>
      result?.op === 'getACL' && isEqual(result.acl.map(withoutHash), before.get(path)?.acl.map(withoutHash)),
  ),
  ensures(
    'TREE-76',
    'getAllChildrenNumber counts each descendant',
    ['getAllChildrenNumber'],
    ({ before, result }, path) => has(result, { totalNumber: listDescendants(before, path).length }),
  ),
  ensures(
    'TREE-77',
    "getEphemerals answers the session's own znodes",
    ['getEphemerals'],
    ({ before, request, by, result }) => {
      const prefix = /^\s*\/?\s*$/.test(request.prefixPath ?? '') ? '/' : request.prefixPath
      const own = [...before.keys()].filter(
        (path) => before.get(path)!.ephemeralOwner === by.sessionId && path.startsWith(prefix),
      )
      return result?.op === 'getEphemerals' && isPermutation(result.ephemerals, own)
    },
  ),
]

export const effectInvariants: readonly RequestContract[] = [...ofWrites, ...ofReplies]

const isCounts = (path: string): boolean => quotaFor(path, countName) !== undefined

const has = (record: object | undefined, fields: object): boolean =>
  record !== undefined &&
  Object.entries(fields).every(([key, value]) => isEqual((record as Record<string, unknown>)[key], value))

/** Whether the znode at `path` gets these fields, and all else stays. `child` and the counts of quotas may change too. */
const changesOnly = (
  { before, after }: Answered,
  path: string,
  fields: Partial<Znode>,
  child?: string,
): boolean =>
  [...before.keys(), ...after.keys()].every(
    (each) =>
      before.get(each) === after.get(each) ||
      each === path ||
      each === child ||
      isCounts(each) ||
      isEqual(before.get(each), after.get(each)),
  ) && isEqual(after.get(path), { ...before.get(path), ...fields })

/** Whether an ACL has exactly the request's entries, with the client's users for `auth` (ACL-44). */
function isAsked(
  stored: readonly Acl[],
  { request, by, settings }: Answered<(typeof creations)[number] | 'setACL'>,
): boolean {
  const users = by.identities.filter(({ scheme }) => userSchemesOf(settings).includes(scheme))
  const asked = (request.acl ?? []).flatMap(({ perms, id }) =>
    (id.scheme === 'auth' ? users : [id]).map((each) => ({ perms, id: each })),
  )
  const covers = (all: readonly object[], some: readonly object[]) =>
    some.every((entry) => all.some((other) => isEqual(entry, other)))
  return covers(asked, stored) && covers(stored, asked)
}

const withoutHash = ({ perms, id: { scheme, id } }: Acl) => [
  perms,
  scheme,
  scheme === 'digest' ? id.split(':')[0] : id,
]

const isPermutation = (one: readonly string[], other: readonly string[]): boolean =>
  isEqual(one.toSorted(), other.toSorted())

/** The paths of a znode's descendants, relative to it. */
function listDescendants(tree: Tree, path: string): readonly string[] {
  const prefix = path === '/' ? path : `${path}/`
  return [...tree.keys()]
    .filter((each) => each !== path && each.startsWith(prefix))
    .map((each) => each.slice(prefix.length))
}

const listChildren = (tree: Tree, path: string): readonly string[] =>
  listDescendants(tree, path).filter((each) => !each.includes('/'))
