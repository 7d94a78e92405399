/** Differential check of a user's variant of the znode tree: compares a request's result with the spec's, and names the changed rules. */
import { checkOrder, checksOf, type Must } from '../../../../spec/tree/check-order.js'
import { partOf } from '../../../../spec/tree/multi.js'
import type { Evaluate, Evaluation, Tree } from '../../../../spec/tree/tree-types.js'
import { ErrorCode, operations, type TreeRead, type TreeWrite } from '../../../../spec/vocabulary/index.js'
import { isSameValue } from '../../../core/machine/same-value.js'
import { formatError } from '../format-codes.js'
import { type StepViolation, comparison, differs } from '../statements.js'

export const sameDecision = comparison('TREE-30', 'decide the same, by the same rule')

/** The tree, the request, its client, its zxid and time, and the server's settings. */
type EvaluationInput = Parameters<Evaluate>

/** The two sides of a comparison. */
export interface Evaluators {
  readonly variant: Evaluate
  readonly spec: Evaluate
}

/** The differences in a request of the spec. @param found the variant's evaluation of it */
export function treeDifferences(
  sides: Evaluators,
  input: EvaluationInput,
  found: Evaluation,
  example: () => string,
): readonly StepViolation[] {
  const expected = sides.spec(...input)
  const outcome = differingOutcome(found, expected)
  if (outcome === null) return []
  const inParts = differencesInParts(sides, input, example)
  if (inParts.length > 0) return inParts
  const variant = { outcome, rules: [found.rule] }
  const spec = { outcome: formatError(expected.err), rules: [expected.rule] }
  const changes = changedRules(input[1].op, found, expected)
  return [differs(sameDecision, { variant, spec, example: example() }, changes)]
}

/** The variant's outcome in words; null if it is the spec's. */
function differingOutcome(found: Evaluation, expected: Evaluation): string | null {
  const answer = formatError(found.err)
  if (found.err !== expected.err || found.rule !== expected.rule) return answer
  if (!isSameTree(found.tree, expected.tree)) return `${answer} with another tree`
  if (!isSameValue(found.result, expected.result)) return `${answer} with another reply`
  return isSameValue(found.changes, expected.changes) ? null : `${answer} with other events for watches`
}

/** A large tree is no plain Map (`changed-map.ts`), so its entries are compared. */
const isSameTree = (one: Tree, other: Tree): boolean =>
  one === other || isSameValue(new Map(one), new Map(other))

/** Compares a multi's operations one by one, so that a difference cites the rule of the operation that causes it. */
function differencesInParts(
  sides: Evaluators,
  [before, request, by, at, settings]: EvaluationInput,
  example: () => string,
): readonly StepViolation[] {
  if (request.op !== 'multi' && request.op !== 'multiRead') return []
  const parts = request.op === 'multi' ? request.ops.map((op) => partOf(op, settings)) : request.ops
  const differences: StepViolation[] = []
  let tree = before
  for (const part of parts) {
    if (part === undefined) break
    const input: EvaluationInput = [tree, part, by, at, settings]
    const found = sides.variant(...input)
    differences.push(...treeDifferences(sides, input, found, example))
    if (found.err !== ErrorCode.Ok && request.op === 'multi') break
    tree = found.tree
  }
  return differences
}

/**
 * The rules that a difference changes. If the variant passes a check that fails in the spec, that check's rule has changed.
 * If it refuses earlier than the spec, the rule of its own check has, and so has the rule of the request's effect.
 */
function changedRules(op: string, found: Evaluation, expected: Evaluation): readonly string[] {
  const checks = checksOf(op)
  if (checks === undefined || found.err === ErrorCode.Ok) return rulesOfCheck(expected)
  const effect = operations[op === 'reap' ? 'delete' : (op as TreeRead | TreeWrite)].rule
  const order = Object.values<Must>(checkOrder[checks])
  const positionOf = ({ err, rule }: Evaluation): number =>
    err === ErrorCode.Ok
      ? order.length
      : order.findIndex((must) => must.rule === rule || must.first?.rule === rule)
  // A check that the variant adds has no place in the spec's order.
  if (positionOf(found) === -1) return [...rulesOfCheck(found), effect, expected.rule]
  return positionOf(found) < positionOf(expected) ? [...rulesOfCheck(found), effect] : rulesOfCheck(expected)
}

/** ACL-50 restates every check of a permission. */
const rulesOfCheck = ({ err, rule }: Evaluation): readonly string[] =>
  err === ErrorCode.NoAuth ? [rule, 'ACL-50'] : [rule]

/** The rules by which the tree checks a request's permission. */
export function permissionRulesOf(op: string): readonly string[] {
  const checks = checksOf(op)
  const order = checks === undefined ? [] : Object.values<Must>(checkOrder[checks])
  return order.filter(({ err }) => err === 'NoAuth').map(({ rule }) => rule)
}
