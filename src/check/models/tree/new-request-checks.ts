/** The oracle for a request type that a user adds to the spec: checks permissions, versions and watch events against the tree's diff. */
import type { Evaluate, Evaluation } from '../../../../spec/tree/tree-types.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import type { Request } from '../../../../spec/vocabulary/index.js'
import { accessByMachines } from '../varied/varied-machines.js'
import { bookkeepingStatements, checkBookkeeping } from '../service/bookkeeping.js'
import { checkPermissions, findReads, findWrites, permissionStatements } from '../service/permissions.js'
import { findChanges } from '../service/tree-changes.js'
import { type StepViolation, statement, type Statement } from '../statements.js'
import { isRead } from './tree-requests.js'

const firesWatches = statement('WATCHER-31', 'a change of data fires watches')

export const newRequestStatements: readonly Statement[] = [
  ...permissionStatements,
  ...bookkeepingStatements,
  firesWatches,
]

export function newRequestChecker(variant: Variant | undefined) {
  const { withAcl } = accessByMachines(variant, {})
  return (
    [tree, request, by, { zxid }, settings]: Parameters<Evaluate>,
    after: Evaluation,
  ): readonly StepViolation[] => {
    const changes = findChanges(tree, after.tree)
    // The invariant of TREE-41 covers creations and deletions.
    const silent = changes
      .filter(
        ({ type, path }) =>
          type === 'dataChanged' && !after.changes.some((each) => each.type === type && each.path === path),
      )
      .map(({ path }) => ({
        ...firesWatches,
        found: `${request.op} writes ${path}, and its changes lack that`,
      }))
    const broken = [
      ...silent,
      ...checkBookkeeping({ before: tree, after: after.tree, changes, zxid, settings }),
    ]
    // ACL-50 lists the permission that each operation needs. A variant that replaces it has no such check.
    if (variant?.replaces?.includes('ACL-50')) return broken
    const step = {
      before: { tree, settings },
      after: { tree: after.tree, sessions: new Set([by.sessionId]) },
    }
    const served = { request: request as Request, by }
    const accesses = [
      ...findWrites(step, served, changes),
      ...findReads(step, served, after, isRead(served.request, variant)),
    ]
    return [...broken, ...checkPermissions(step, served, accesses, withAcl(settings))]
  }
}
