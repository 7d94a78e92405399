/** Reads all that clients can see of one member's znodes, for the replication tests. */
import {
  type Acl,
  type Bytes,
  ErrorCode,
  type Reply,
  type Request,
  type Stat,
} from '../../../../spec/vocabulary/index.js'
import { formatAcl, formatError } from '../../../compare/traces/format-event.js'

/** A field is missing if its read has failed. */
export interface ZnodeFields extends Partial<Stat> {
  readonly data?: Bytes
  readonly children?: readonly string[]
  readonly acl?: readonly string[] | undefined
  readonly error?: string
}

/** Znodes by path. */
export type MemberTree = ReadonlyMap<string, ZnodeFields>

export const fieldsOf = (
  data: Bytes | null,
  stat: Stat,
  children: readonly string[],
  acl: readonly Acl[] | undefined,
): ZnodeFields => ({
  data: data ?? new Uint8Array(),
  children: children.toSorted(),
  acl: acl?.map(formatAcl),
  ...stat,
})

/** @param known paths to read even if no parent lists them, since a member may keep a deleted znode only in its table of paths */
export async function readMemberTree(
  ask: (request: Request) => Promise<Reply>,
  root: string,
  known: Iterable<string>,
  hasAcls: boolean,
): Promise<MemberTree> {
  const found = new Map<string, ZnodeFields>()
  const visited = new Set<string>()
  const visit = async (path: string): Promise<void> => {
    if (visited.has(path)) return
    visited.add(path)
    const { err, result } = await ask({ op: 'getData', path, watch: false })
    if (err === ErrorCode.NoNode) return
    if (result?.op !== 'getData') return void found.set(path, { error: formatError(err) })
    const [listed, guarded] = await Promise.all([
      ask({ op: 'getChildren', path, watch: false }),
      hasAcls ? ask({ op: 'getACL', path }) : undefined,
    ])
    const children = listed.result?.op === 'getChildren' ? listed.result.children : []
    const acl = guarded?.result?.op === 'getACL' ? guarded.result.acl : undefined
    if (path !== root) found.set(path, fieldsOf(result.data, result.stat, children, acl))
    await Promise.all(children.map((name) => visit(`${path}/${name}`)))
  }
  await Promise.all([root, ...known].map(visit))
  return found
}
