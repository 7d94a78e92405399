/** Contracts of `multi` and `multiRead`: each does what its parts do when they are sent one by one. */
import { type Invariant, statement } from '../notation/invariant.js'
import { isEqual } from '../notation/is-equal.js'
import { ErrorCode, type MultiResult } from '../vocabulary/index.js'
import type { Answered } from './answered.js'
import { partOf } from './multi.js'
import type { Evaluate, Evaluation, Tree } from './tree-types.js'

/** A part that was evaluated alone, on the tree that the earlier parts left. */
type AnsweredPart = Answered & Pick<Evaluation, 'changes'>

export interface AnsweredParts {
  readonly whole: AnsweredPart
  readonly results: readonly MultiResult[]
  /** The parts of a multi end with the first that fails. */
  readonly parts: readonly AnsweredPart[]
}

/** Evaluates each part alone. Undefined if the request has no parts, or if they don't decide its answer. */
export function answerParts(whole: Answered, evaluate: Evaluate): AnsweredParts | undefined {
  const { request, result, by, at } = whole
  if ((request.op !== 'multi' && request.op !== 'multiRead') || !result || !('results' in result))
    return undefined
  // The session is not in the tree (SERVICE-58), and quotas go by the counts before the whole multi (TREE-92).
  const undecided: readonly number[] = [ErrorCode.SessionExpired, ErrorCode.QuotaExceeded]
  if (result.results.some((each) => undecided.includes(errorOf(each)))) return undefined
  const settings = { ...whole.settings, enforceQuota: false }
  const parts: AnsweredPart[] = []
  for (const part of request.op === 'multi'
    ? request.ops.map((op) => partOf(op, settings) ?? op)
    : request.ops) {
    const before = parts.at(-1)?.after ?? whole.before
    const { tree: after, ...answer } = evaluate(before, part, by, at, settings)
    parts.push({ before, request: part, by, at, settings, after, ...answer })
    if (answer.err !== ErrorCode.Ok && request.op === 'multi') break
  }
  const { changes } = evaluate(whole.before, request, by, at, settings)
  return { whole: { ...whole, changes }, results: result.results, parts }
}

export const multiInvariants: readonly Invariant<[AnsweredParts]>[] = [
  statement(
    'TREE-78',
    'multiRead answers each part as if it were sent alone',
    (answered) => answered.whole.request.op !== 'multiRead' || hasResultsOfParts(answered),
  ),
  statement('TREE-80', 'each part of a multi sees the earlier ones, and all take effect', (answered) => {
    const { whole, parts } = answered
    if (whole.request.op !== 'multi' || parts.some(({ err }) => err !== ErrorCode.Ok)) return true
    return (
      hasResultsOfParts(answered) &&
      isSameTree(whole.after, parts.at(-1)?.after ?? whole.before) &&
      isEqual(
        whole.changes,
        parts.flatMap(({ changes }) => changes),
      )
    )
  }),
  statement(
    'TREE-81',
    'a multi fails with the first part that fails after the earlier ones',
    ({ whole, results, parts }) => {
      if (whole.request.op !== 'multi' || parts.every(({ err }) => err === ErrorCode.Ok)) return true
      return (
        whole.changes.length === 0 && parts.every(({ err }, at) => isEqual(results[at], { op: 'error', err }))
      )
    },
  ),
]

const errorOf = (result: MultiResult): number => (result.op === 'error' ? result.err : ErrorCode.Ok)

/** A multi renames some results (WIRE-61), so `op` isn't compared. */
const hasResultsOfParts = ({ results, parts }: AnsweredParts): boolean =>
  isEqual(
    results.map((result) => ({ ...result, op: '' })),
    parts.map(({ err, result }) => ({ ...(err === ErrorCode.Ok ? result : { err }), op: '' })),
  )

const isSameTree = (one: Tree, other: Tree): boolean =>
  one.size === other.size && [...one].every(([path, znode]) => isEqual(znode, other.get(path)))
