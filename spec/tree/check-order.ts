/** The preconditions of each znode request, in order: the first that fails decides the error (TREE-14). `checks.ts` has the predicates. */
import { ErrorCode, operationOf } from '../vocabulary/index.js'
import * as checks from './checks.js'
import type { Asked } from './checks.js'
import type { Refusal } from './tree-types.js'

export type CheckName = keyof typeof checks
export type ErrorName = Extract<keyof typeof ErrorCode, string>

/** A check with the error and the rule of requests that fail it. */
export interface Must {
  readonly check: CheckName
  readonly err: ErrorName
  readonly rule: string
  /** A more special reason to refuse. */
  readonly first?: Must
}

const must = (check: CheckName, err: ErrorName, rule: string): Must => ({ check, err, rule })
/** The ACL must be valid; a null id has an error of its own. */
const mustGiveAcl = (rule: string): Must => ({
  ...must('aclIsValid', 'InvalidACL', rule),
  first: must('aclLacksAnId', 'MarshallingError', 'ACL-45'),
})

export const checkOrder = {
  create: {
    flags: must('flagsAreKnown', 'BadArguments', 'TREE-30'),
    type: must('typeIsEnabled', 'Unimplemented', 'TREE-31'),
    timeToLive: must('ttlFitsMode', 'BadArguments', 'TREE-32'),
    path: must('pathHasParent', 'BadArguments', 'TREE-33'),
    acl: mustGiveAcl('TREE-34'),
    parent: must('parentExists', 'NoNode', 'TREE-35'),
    permission: must('mayCreate', 'NoAuth', 'TREE-36'),
    wholePath: must('pathToBeIsOne', 'BadArguments', 'TREE-37'),
    novelty: must('isNew', 'NodeExists', 'TREE-38'),
    parentKind: must('parentIsNoEphemeral', 'NoChildrenForEphemerals', 'TREE-39'),
    quota: must('quotaAllowsCreation', 'QuotaExceeded', 'TREE-40'),
  },
  delete: {
    path: must('pathIsDeletable', 'BadArguments', 'TREE-45'),
    parent: must('parentExists', 'NoNode', 'TREE-46'),
    permission: must('mayDelete', 'NoAuth', 'TREE-47'),
    znode: must('nodeExists', 'NoNode', 'TREE-48'),
    version: must('versionMatches', 'BadVersion', 'TREE-49'),
    children: must('hasNoChildren', 'NotEmpty', 'TREE-51'),
  },
  // Only the service's own reaping; a client's deleteContainer is refused (TREE-88).
  reap: {
    path: must('pathIsDeletable', 'BadArguments', 'TREE-45'),
    znode: must('nodeExists', 'NoNode', 'TREE-52'),
    children: must('hasNoChildren', 'NotEmpty', 'TREE-53'),
    kind: must('isNoEphemeral', 'BadVersion', 'TREE-54'),
    parent: must('parentExists', 'NoNode', 'TREE-52'),
  },
  setData: {
    path: must('pathIsOne', 'BadArguments', 'TREE-55'),
    znode: must('nodeExists', 'NoNode', 'TREE-56'),
    permission: must('mayWrite', 'NoAuth', 'TREE-57'),
    quota: must('quotaAllowsData', 'QuotaExceeded', 'TREE-40'),
    version: must('versionMatches', 'BadVersion', 'TREE-58'),
  },
  setACL: {
    path: must('pathIsOne', 'BadArguments', 'TREE-60'),
    acl: mustGiveAcl('TREE-61'),
    znode: must('nodeExists', 'NoNode', 'TREE-62'),
    permission: must('mayAdmin', 'NoAuth', 'TREE-63'),
    version: must('aversionMatches', 'BadVersion', 'TREE-64'),
  },
  check: {
    path: must('pathIsOne', 'BadArguments', 'TREE-66'),
    znode: must('nodeExists', 'NoNode', 'TREE-67'),
    permission: must('mayRead', 'NoAuth', 'TREE-68'),
    version: must('versionMatches', 'BadVersion', 'TREE-69'),
  },
  exists: {
    path: must('pathHasNoNul', 'BadArguments', 'TREE-70'),
    znode: must('nodeExists', 'NoNode', 'TREE-71'),
    permission: must('mayLook', 'NoAuth', 'TREE-72'),
  },
  read: {
    znode: must('nodeExists', 'NoNode', 'TREE-71'),
    permission: must('mayReadIt', 'NoAuth', 'TREE-72'),
  },
} as const satisfies Record<string, Readonly<Record<string, Must>>>

export type Checked = keyof typeof checkOrder

/** An operation has the checks under its own name, if there are any. Creations share theirs, and so do other reads of a znode. */
export function checksOf(op: string): Checked | undefined {
  if (Object.hasOwn(checkOrder, op)) return op as Checked
  const row = operationOf(op)
  if (row?.on !== 'tree' || !('path' in row.request)) return undefined
  return row.kind === 'read' ? 'read' : 'create'
}

/** Why a request is refused; undefined if it passes all its checks. */
export type Validator = (kind: Checked, asked: Asked) => Refusal | undefined

export const findRefusal: Validator = (kind, asked) => {
  for (const must of Object.values<Must>(checkOrder[kind])) {
    if (checks[must.check](asked)) continue
    const { err, rule } = must.first !== undefined && checks[must.first.check](asked) ? must.first : must
    return { err: ErrorCode[err], rule }
  }
  return undefined
}
