/** Checks that a client had the permissions for what its request changed and revealed (ACL-50), whatever the request is called. */
import { permits } from '../../../../spec/acl/acl-model.js'
import { sessionOf } from '../../../../spec/tree/owners.js'
import { parentOf } from '../../../../spec/tree/paths.js'
import type { Change, Settings, Tree } from '../../../../spec/tree/tree-types.js'
import { ErrorCode, type Id, Perms, type Reply, type SessionId } from '../../../../spec/vocabulary/index.js'
import { isSameValue } from '../../../core/machine/same-value.js'
import { formatAcl, formatPerms } from '../format-codes.js'
import { type StepViolation, statement } from '../statements.js'
import type { ServedRequest } from './taken.js'

const needs = {
  creates: { perms: Perms.CREATE, ...statement('TREE-36', 'a creation needs CREATE on the parent') },
  deletes: { perms: Perms.DELETE, ...statement('TREE-47', 'a deletion needs DELETE on the parent') },
  'gives a session': {
    perms: Perms.DELETE,
    ...statement('TREE-47', 'a znode gets a new owner only with DELETE on the parent'),
  },
  writes: { perms: Perms.WRITE, ...statement('TREE-57', 'a change of data needs WRITE') },
  'sets the ACL of': { perms: Perms.ADMIN, ...statement('TREE-63', 'a change of an ACL needs ADMIN') },
  reveals: { perms: Perms.READ, ...statement('TREE-72', 'data and children are shown only with READ') },
  unmasks: { perms: Perms.ADMIN, ...statement('ACL-51', 'digests are shown only with ADMIN') },
  reads: {
    perms: Perms.READ | Perms.ADMIN,
    ...statement('TREE-72', 'a read needs a permission on its znode'),
  },
}

export const permissionStatements = Object.values(needs)

/** The part of a step that the model `tree` has too. */
interface TreeStep {
  readonly before: { readonly tree: Tree; readonly settings: Settings }
  readonly after: { readonly tree: Tree; readonly sessions: { has(id: SessionId): boolean } }
}

/** What a request does to a znode, and the znode whose ACL must permit that. */
export type Access = readonly [does: keyof typeof needs, path: string, guardedBy: string]

/** Reports each access that the ACLs don't allow to the client `by`. @param settings may select a variant's permission check */
export function checkPermissions(
  { before, after }: TreeStep,
  { request, by }: ServedRequest,
  accesses: readonly Access[],
  settings: Settings,
): readonly StepViolation[] {
  return accesses.flatMap(([does, path, guardedBy]) => {
    const { perms, rule, name } = needs[does]
    const [was, is] = [before.tree.get(guardedBy), after.tree.get(guardedBy)]
    // The step can have created the parent too.
    const acl = (does === 'creates' && is?.czxid !== was?.czxid ? is : was)?.acl
    if (acl === undefined || permits(acl, perms, by.identities, settings)) return []
    const found = `${request.op} ${does} ${path} without ${formatPerms(perms)} on ${guardedBy}, whose ACL is ${formatAcl(acl)}`
    return { rule, name, found }
  })
}

/** Derives the write accesses of a request from its effect on the tree. */
export function findWrites(
  { before, after }: TreeStep,
  { request, by }: ServedRequest,
  changes: readonly Change[],
): readonly Access[] {
  if (before.tree === after.tree) return []
  // ACL-60: an ephemeral znode is deleted with its session, without any permission.
  const endsWithSession = (path: string): boolean => {
    const owner = sessionOf(before.tree.get(path)!.ephemeralOwner, before.settings)
    return (
      owner !== undefined &&
      (!after.sessions.has(owner) || (request.op === 'closeSession' && owner === by.sessionId))
    )
  }
  const accesses: Access[] = []
  for (const { type, path } of changes) {
    const parent = parentOf(path) ?? path
    if (type === 'created') accesses.push(['creates', path, parent])
    if (type === 'deleted' && !endsWithSession(path)) accesses.push(['deletes', path, parent])
    if (type === 'dataChanged') accesses.push(['writes', path, path])
  }
  for (const [path, { czxid, acl, ephemeralOwner }] of after.tree) {
    const was = before.tree.get(path)
    if (was?.czxid !== czxid) continue
    if (!isSameValue(was.acl, acl)) accesses.push(['sets the ACL of', path, path])
    // ACL-60: the new owner can delete the znode by closing its session, as the old one could.
    const isTaken = was.ephemeralOwner !== ephemeralOwner && was.ephemeralOwner !== by.sessionId
    if (isTaken && sessionOf(ephemeralOwner, before.settings) !== undefined)
      accesses.push(['gives a session', path, parentOf(path) ?? path])
  }
  return accesses
}

/**
 * Derives a request's read accesses by searching its reply for each znode's data, name and digests. Values that the client sent
 * itself don't count. Data that is copied into a znode that the client may read does.
 */
export function findReads(
  { before, after }: TreeStep,
  { request, by }: ServedRequest,
  reply: Pick<Reply, 'err' | 'result'> | undefined,
  isRead: boolean,
): readonly Access[] {
  if (reply?.err !== ErrorCode.Ok) return []
  const [sentByClient, shown] = [contentOf(request), contentOf(reply.result)]
  const isRevealed = (content: string) => shown.has(content) && !sentByClient.has(content)
  const accesses: Access[] = isRead && 'path' in request ? [['reads', request.path, request.path]] : []
  const copied = contentOf(readableWrites({ before, after }, by))
  const isCopied = (content: string) => copied.has(content) && !sentByClient.has(content)
  const isUnmasked = (id: Id) =>
    id.scheme === 'digest' && isRevealed(id.id) && !by.identities.some((own) => isSameValue(own, id))
  for (const [path, { data, version, acl, ephemeralOwner }] of before.tree) {
    if (acl.some(({ id }) => isUnmasked(id) && hasUniqueId(before.tree, path, id)))
      accesses.push(['unmasks', `a digest of ${path}`, path])
    // Only data of version 0 counts. Later data may be a constant that an earlier request wrote, and this one writes again.
    if (data?.length && version === 0 && isCopied(decode(data)) && hasUniqueData(before.tree, path))
      accesses.push(['reveals', `a copy of the data of ${path}`, path])
    if (data?.length && isRevealed(decode(data)) && hasUniqueData(before.tree, path))
      accesses.push(['reveals', `the data of ${path}`, path])
    // TREE-77: a client may list its own ephemerals, whose paths name their ancestors.
    if (
      path !== '/' &&
      !(request.op === 'getEphemerals' && ownsBelow(before.tree, path, by.sessionId)) &&
      ephemeralOwner !== by.sessionId &&
      isRevealed(nameOf(path)) &&
      hasUniqueName(before.tree, path)
    )
      accesses.push(['reveals', path, parentOf(path)!])
  }
  return accesses
}

const ownsBelow = (tree: Tree, path: string, session: SessionId): boolean =>
  [...tree].some(([other, { ephemeralOwner }]) => ephemeralOwner === session && other.startsWith(`${path}/`))

/** The new data of the znodes that the client may read. */
const readableWrites = ({ before, after }: TreeStep, { identities }: ServedRequest['by']) =>
  [...after.tree]
    .filter(([path, { data }]) => !isSameValue(data, before.tree.get(path)?.data))
    .filter(([, { acl }]) => permits(acl, Perms.READ, identities, before.settings))
    .map(([, { data }]) => data)

const decoder = new TextDecoder()
const decode = (data: Uint8Array): string => decoder.decode(data)
const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

// If two znodes share their data, name or digest, a reply doesn't show which of them it reveals.
const hasUniqueData = (tree: Tree, path: string): boolean =>
  [...tree].every(([other, { data }]) => other === path || !isSameValue(data, tree.get(path)!.data))
const hasUniqueName = (tree: Tree, path: string): boolean =>
  [...tree.keys()].every((other) => other === path || nameOf(other) !== nameOf(path))
const hasUniqueId = (tree: Tree, path: string, id: Id): boolean =>
  [...tree].every(([other, { acl }]) => other === path || !acl.some((entry) => isSameValue(entry.id, id)))

/** The data, the keys, the strings and their segments in a value. */
function contentOf(value: unknown, content = new Set<string>()): ReadonlySet<string> {
  if (value instanceof Uint8Array) content.add(decode(value))
  else if (typeof value === 'string') for (const part of [value, ...value.split('/')]) content.add(part)
  else if (typeof value === 'object' && value !== null)
    for (const item of Symbol.iterator in value ? (value as Iterable<unknown>) : Object.entries(value))
      contentOf(item, content)
  return content
}
