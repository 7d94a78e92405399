/** Contracts of the errors on which applications rely: a request succeeds only if a condition holds, and gets its error only if not. */
import { permits } from '../acl/acl-model.js'
import { statement } from '../notation/invariant.js'
import { ErrorCode, operationsWith, Perms, type Request } from '../vocabulary/index.js'
import { type Answered, creations, isOneOf, type RequestContract } from './answered.js'
import { isSequential } from './creation-modes.js'
import { sessionOf } from './owners.js'
import { isPath, parentOf } from './paths.js'

type PathOperation = Extract<Request, { path: string }>['op']

/** The answers to invalid paths have no contract. */
const requires = <Op extends PathOperation>(
  rule: string,
  name: string,
  ops: readonly Op[],
  error: number,
  holds: (answered: Answered<Op>) => boolean,
): RequestContract =>
  statement(rule, name, (answered) => {
    const { err, request } = answered
    if ((err !== ErrorCode.Ok && err !== error) || !isOneOf(ops, answered)) return true
    return holds(answered) === (err === ErrorCode.Ok) || !('path' in request && isPath(request.path))
  })

const znodeOf = ({ before, request }: Answered<PathOperation>) => before.get(request.path)
const parentIn = ({ before, request }: Answered<PathOperation>) => before.get(parentOf(request.path) ?? '')

const needsZnode = (rule: string, ops: readonly PathOperation[], find = znodeOf) =>
  requires(
    rule,
    'NoNode answers a missing znode, and nothing else',
    ops,
    ErrorCode.NoNode,
    (answered) => find(answered) !== undefined,
  )

const needsPermission = (rule: string, ops: readonly PathOperation[], perms: number, find = znodeOf) =>
  requires(
    rule,
    'NoAuth answers a missing permission, and nothing else',
    ops,
    ErrorCode.NoAuth,
    (answered) => {
      const { request, by, settings } = answered
      if (request.op === 'exists' && settings.existsNeedsRead !== true) return true
      const enough = request.op === 'getACL' ? perms | Perms.ADMIN : perms
      return permits(find(answered)?.acl ?? [], enough, by.identities, settings)
    },
  )

const needsVersion = (
  rule: string,
  op: 'delete' | 'setData' | 'setACL' | 'check',
  field: 'version' | 'aversion',
) =>
  requires(
    rule,
    `BadVersion answers another ${field}, and nothing else`,
    [op],
    ErrorCode.BadVersion,
    (answered) => [-1, znodeOf(answered)?.[field]].includes(answered.request.version),
  )

const reads = ['exists', 'getData', 'getChildren', 'getChildren2', 'getACL', 'getAllChildrenNumber'] as const

/** A read that is added to the table of operations is among these. */
const otherReads: readonly string[] = operationsWith({ on: 'tree', kind: 'read' }).filter(
  (op) => !reads.some((each) => each === op),
)

export const refusalInvariants: readonly RequestContract[] = [
  needsZnode('TREE-35', creations, parentIn),
  needsPermission('TREE-36', creations, Perms.CREATE, parentIn),
  requires(
    'TREE-38',
    'NodeExists answers an existing znode, and nothing else',
    creations,
    ErrorCode.NodeExists,
    ({ before, request: { path, flags }, result }) =>
      result && 'path' in result
        ? !before.has(result.path!)
        : ![...before.keys()].some((each) => (isSequential(flags) ? each.slice(0, -10) : each) === path),
  ),
  requires(
    'TREE-39',
    'NoChildrenForEphemerals answers an ephemeral parent, and nothing else',
    creations,
    ErrorCode.NoChildrenForEphemerals,
    (answered) => sessionOf(parentIn(answered)?.ephemeralOwner ?? 0n, answered.settings) === undefined,
  ),
  needsPermission('TREE-47', ['delete'], Perms.DELETE, parentIn),
  needsZnode('TREE-48', ['delete']),
  needsVersion('TREE-49', 'delete', 'version'),
  requires(
    'TREE-51',
    'NotEmpty answers a znode with children, and nothing else',
    ['delete'],
    ErrorCode.NotEmpty,
    ({ before, request }) => ![...before.keys()].some((path) => parentOf(path) === request.path),
  ),
  needsZnode('TREE-56', ['setData']),
  needsPermission('TREE-57', ['setData'], Perms.WRITE),
  needsVersion('TREE-58', 'setData', 'version'),
  needsZnode('TREE-62', ['setACL']),
  needsPermission('TREE-63', ['setACL'], Perms.ADMIN),
  needsVersion('TREE-64', 'setACL', 'aversion'),
  needsZnode('TREE-67', ['check']),
  needsPermission('TREE-68', ['check'], Perms.READ),
  needsVersion('TREE-69', 'check', 'version'),
  needsZnode('TREE-71', reads),
  needsPermission('TREE-72', reads, Perms.READ),
  statement('TREE-72', 'no other read of a znode succeeds without READ or ADMIN', (answered) => {
    const { before, request, by, settings, err } = answered
    if (err !== ErrorCode.Ok || !('path' in request) || !otherReads.includes(request.op)) return true
    return permits(before.get(request.path)?.acl ?? [], Perms.READ | Perms.ADMIN, by.identities, settings)
  }),
]
