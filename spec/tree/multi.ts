/** Evaluates a `multi`, an atomic batch of writes ("parts"), for `tree-model.ts`. TREE-80 to TREE-83. */
import {
  CreateMode,
  ErrorCode,
  type MultiOp,
  type MultiResult,
  type Request,
  type Result,
} from '../vocabulary/index.js'
import { findRefusal, type Validator } from './check-order.js'
import { hasTtlMode } from './creation-modes.js'
import type { At, Evaluation, Requester, Settings, Tree, ZnodeChange } from './tree-types.js'
import { write } from './writes.js'

const modes: ReadonlySet<number> = new Set(Object.values(CreateMode))

type Multi = Extract<Request, { op: 'multi' }>
type WritePart = (tree: Tree, part: MultiOp) => Evaluation

/**
 * The operation of a part. For a creation, see the table of TREE-82. Undefined if its flags need a TTL and the
 * part's record has none (TREE-83).
 */
export function partOf(op: MultiOp, { multiKeepsTypes }: Partial<Settings> = {}): MultiOp | undefined {
  if (!('flags' in op)) return op
  const { path, data, acl, flags } = op
  if (hasTtlMode(flags)) return op.op === 'createTTL' ? op : undefined
  if (multiKeepsTypes === true && op.op !== 'createTTL' && flags !== CreateMode.container) return op
  return { op: flags === CreateMode.container ? 'createContainer' : 'create', path, data, acl, flags }
}

/** TREE-83: whether a creation's flags can be read. */
const isReadable = (op: MultiOp): boolean =>
  partOf(op) !== undefined && (!('flags' in op) || op.op === 'createTTL' || modes.has(op.flags))

/** The results of the parts, each on the tree that the earlier ones left, up to the first that fails. */
function evaluateParts({ ops }: Multi, tree: Tree, settings: Settings, writePart: WritePart) {
  let now = tree
  const results: MultiResult[] = []
  const changes: ZnodeChange[] = []
  if (settings.multiKeepsTypes === true && !ops.every(isReadable)) return { end: 'unreadable' as const }
  for (const op of ops) {
    const part = partOf(op, settings)
    if (part === undefined) return { end: 'unreadable' as const }
    const { tree: after, err, result, changes: made } = writePart(now, part)
    if (err !== ErrorCode.Ok) return { end: 'failed' as const, index: results.length, err }
    now = after
    changes.push(...made)
    results.push(partResult(result!))
  }
  return { end: 'done' as const, tree: now, results, changes }
}

/** All parts or none (TREE-80), with the errors of the parts if one fails (TREE-81), or an unreadable record (TREE-83). */
export function multi(
  request: Multi,
  tree: Tree,
  by: Requester,
  at: At,
  settings: Settings,
  refused: Validator = findRefusal,
): Evaluation {
  return multiBy((now, part) => write(now, part, by, at, settings, tree, refused), request, tree, settings)
}

/** {@link multi} with a custom evaluator for its operations. */
export function multiBy(writePart: WritePart, request: Multi, tree: Tree, settings: Settings): Evaluation {
  const parts = evaluateParts(request, tree, settings, writePart)
  switch (parts.end) {
    case 'unreadable':
      return { tree, err: ErrorCode.MarshallingError, changes: [], rule: 'TREE-83' }
    case 'failed':
      return failedMulti(request, tree, parts.index, parts.err)
    case 'done': {
      const result = { op: 'multi', results: parts.results } as const
      return { tree: parts.tree, err: ErrorCode.Ok, result, changes: parts.changes, rule: 'TREE-80' }
    }
  }
}

/** TREE-81: the part at `index` has failed with `err`. */
export function failedMulti({ ops }: Multi, tree: Tree, index: number, err: number): Evaluation {
  const results = ops.map((_, each): MultiResult => {
    const after = each === index ? err : ErrorCode.RuntimeInconsistency
    return { op: 'error', err: each < index ? ErrorCode.Ok : after }
  })
  return { tree, err: ErrorCode.Ok, result: { op: 'multi', results }, changes: [], rule: 'TREE-81' }
}

/** The result of a multi: success, a failed part, or an unreadable part before any failed. */
export function endOfParts(request: Multi, tree: Tree, by: Requester, at: At, settings: Settings) {
  return evaluateParts(request, tree, settings, (now, part) => write(now, part, by, at, settings, tree)).end
}

/** A part's result under the name that multis use: all creations with a Stat are `create2` (WIRE-61). */
function partResult(result: Result): MultiResult {
  const isRenamed = result.op === 'createContainer' || result.op === 'createTTL'
  return isRenamed ? { ...result, op: 'create2' } : (result as MultiResult)
}
