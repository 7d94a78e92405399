/** The preconditions of znode requests as predicates, such as "the parent exists". `check-order.ts` has their order and error codes. */
import { specAccess } from './access-control.js'
import { fixup } from '../acl/acl-model.js'
import {
  type AskedAcl,
  CreateMode,
  ErrorCode,
  operations,
  operationsWith,
  extensions,
  type Request,
} from '../vocabulary/index.js'
import { createdPath, hasTtlMode } from './creation-modes.js'
import { maxTtl, sessionOf } from './owners.js'
import { isPath, parentOf, specialPaths } from './paths.js'
import { exceedsQuota } from './quota.js'
import { at, childrenOf } from './stat.js'
import type { Asked, At, Check, Znode } from './tree-types.js'

export type { Asked, Check }

/** A request with its tree, client and settings (`Asked`), and the zxid and time at which it runs (`at`). */
export interface Case extends Asked {
  readonly at: At
  /** How the parts of a multi end, if a variant's machine has evaluated them. */
  readonly parts?: 'done' | 'failed' | 'unreadable'
}

/** The fields of requests, for those that have them. */
interface Fields {
  readonly path: string
  readonly version: number
  readonly flags: number
  readonly ttl?: bigint
  readonly acl: readonly AskedAcl[] | null
  readonly data: Uint8Array | null
}
const fields = ({ request }: Asked): Fields => request as unknown as Fields

const is =
  (...ops: readonly Asked['request']['op'][]): Check =>
  ({ request }) =>
    ops.includes(request.op)

const nodeOf = (asked: Asked): Znode | undefined => at(asked.tree, fields(asked).path)
const parentNode = (asked: Asked): Znode | undefined => at(asked.tree, parentOf(fields(asked).path)!)
/** Builds an ACL check (ACL-50) for the operations `ops` and the extensions. If a variant uses it for another one, that is treated as `ops[0]`. */
const may =
  (exists: Check, ...ops: readonly Asked['request']['op'][]): Check =>
  (asked) => {
    const { request, isPermitted = specAccess.isPermitted } = asked
    const own =
      ops.includes(request.op) || extensions.some((op) => op === request.op)
        ? asked
        : { ...asked, request: { ...request, op: ops[0] } as Request }
    return exists(asked) && isPermitted(own)
  }
const matches = (version: number, current: number | undefined): boolean =>
  version === -1 || version === current
const isOfSession = (asked: Asked, node: Znode | undefined): boolean =>
  node !== undefined && sessionOf(node.ephemeralOwner, asked.settings) !== undefined
const hasSlashAndNoNul = ({ path }: Fields): boolean => parentOf(path) !== undefined && !path.includes('\0')

/** The path that a create would make, with its sequence number if it has one. */
const pathToBe = (asked: Asked): string =>
  createdPath(fields(asked).path, fields(asked).flags, parentNode(asked)!)

export const isCreate = is('create', 'create2', 'createContainer', 'createTTL')
export const isDelete = is('delete')
export const isDeleteContainer = is('deleteContainer')
export const isReaping = is('reap')
export const isSetData = is('setData')
export const isSetAcl = is('setACL')
export const isCheck = is('check')
export const isMulti = is('multi')
export const isExists = is('exists')
export const isGetEphemerals = is('getEphemerals')
export const isMultiRead = is('multiRead')
export const isGetData = is('getData')
export const isGetChildren = is('getChildren', 'getChildren2')
export const isGetAcl = is('getACL')

export const flagsAreKnown: Check = (asked) =>
  fields(asked).flags >= CreateMode.persistent &&
  fields(asked).flags <= CreateMode.persistentSequentialWithTTL
export const typeIsEnabled: Check = (asked) =>
  !hasTtlMode(fields(asked).flags) || asked.settings.extendedTypes
export const ttlFitsMode: Check = (asked) => {
  const { flags, ttl } = fields(asked)
  return hasTtlMode(flags) ? ttl !== undefined && ttl >= 1n && ttl <= maxTtl : ttl === undefined
}
export const pathHasParent: Check = (asked) => hasSlashAndNoNul(fields(asked))
export const pathIsDeletable: Check = (asked) =>
  hasSlashAndNoNul(fields(asked)) && !specialPaths.has(fields(asked).path)
/** Whether the path is valid. */
export const pathIsOne: Check = (asked) => isPath(fields(asked).path)
export const pathToBeIsOne: Check = (asked) => isPath(pathToBe(asked))
export const pathHasNoNul: Check = (asked) => !fields(asked).path.includes('\0')

export const aclIsValid: Check = (asked) =>
  'acl' in fixup(fields(asked).acl, asked.by.identities, asked.settings)
/** The first invalid entry has a null id, in a scheme whose ids are checked. */
export const aclLacksAnId: Check = (asked) => {
  const fixed = fixup(fields(asked).acl, asked.by.identities, asked.settings)
  return 'err' in fixed && fixed.err === ErrorCode.MarshallingError
}
export const parentExists: Check = (asked) => parentNode(asked) !== undefined
export const nodeExists: Check = (asked) => nodeOf(asked) !== undefined
export const isNew: Check = (asked) => !asked.tree.has(pathToBe(asked))
export const parentIsNoEphemeral: Check = (asked) => !isOfSession(asked, parentNode(asked))
export const isNoEphemeral: Check = (asked) => !isOfSession(asked, nodeOf(asked))
export const hasNoChildren: Check = (asked) => childrenOf(asked.tree, fields(asked).path).length === 0

export const mayCreate = may(parentExists, 'create', 'create2', 'createContainer', 'createTTL')
export const mayDelete = may(parentExists, 'delete')
export const mayWrite = may(nodeExists, 'setData')
export const mayAdmin = may(nodeExists, 'setACL')
export const mayRead = may(nodeExists, 'check')
const znodeReads = operationsWith({ on: 'tree', kind: 'read' }).filter(
  (op) => 'path' in operations[op].request,
)
export const mayReadIt = may(nodeExists, 'getData', ...znodeReads.filter((op) => op !== 'exists'))
export const mayLook = may(nodeExists, 'exists')

export const versionMatches: Check = (asked) => matches(fields(asked).version, nodeOf(asked)?.version)
export const aversionMatches: Check = (asked) => matches(fields(asked).version, nodeOf(asked)?.aversion)

export const quotaAllowsCreation: Check = (asked) =>
  !asked.settings.enforceQuota ||
  !exceedsQuota(asked.counted ?? asked.tree, pathToBe(asked), 1, fields(asked).data?.length ?? 0)
export const quotaAllowsData: Check = (asked) =>
  !asked.settings.enforceQuota ||
  !exceedsQuota(
    asked.counted ?? asked.tree,
    fields(asked).path,
    0,
    (fields(asked).data?.length ?? 0) - (nodeOf(asked)?.data?.length ?? 0),
  )
