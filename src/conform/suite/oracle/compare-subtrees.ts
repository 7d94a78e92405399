/** The test oracle's state check, for `run-steps.ts` and `run-crashes.ts`: compares the znodes read from the server with the reference model's. */
import { formatValue } from '../../../compare/traces/format-event.js'
import { differences } from '../../../compare/traces/differing-fields.js'
import type { ParallelSpec } from './parallel-spec.js'
import { wrongTimes } from './unknown-times.js'
import { isZnodeDetail } from './wrong-details.js'
import { wrongField } from './wrong-output.js'
import { DeviationError, generalRuleOf } from './deviation.js'
import { masked } from './failure-code.js'
import type { Subtree } from './read-subtree.js'

/**
 * Throws {@link DeviationError} for a difference. Minor ones ("details", such as Stat fields) are only noted in `spec.details`.
 * @param rule the violated rule if the subtrees differ
 */
export function compareSubtrees(rule: string, root: string, found: Subtree, spec: ParallelSpec): void {
  const { times } = spec
  const wanted = spec.subtree(root)
  const hasSamePaths = wanted.size === found.size && [...wanted.keys()].every((path) => found.has(path))
  // Pairs of a mismatch and its symptom: another name for it, which older baselines and waivers may use.
  const details: (readonly [DeviationError, DeviationError])[] = []
  for (const [path, { data, stat }] of wanted) {
    const there = found.get(path)
    if (there === undefined)
      throw new DeviationError(
        rule,
        'znode-missing',
        `${path} is missing`,
        [formatValue({ data, stat })],
        'a znode is missing',
      )
    // The spec can't predict ctime and mtime. It learns them from the server, and checks that they are consistent.
    const wrong = times.learn(stat, there.stat)
    if (wrong !== undefined) {
      const why = `${path}: ${wrong.why}`
      details.push([
        wrongTimes(why),
        new DeviationError('SERVICE-22', `wrong-time ${masked(path)} ${wrong.code}`, why),
      ])
    }
    const due = { data, stat: times.inTargetsTime(stat) }
    for (const field of differences(there, due, '').filter((each) => !spec.fitsUnknownZxid(each))) {
      const [why, allowed] = [`${path} is ${formatValue(there)}`, [formatValue(due)]]
      const differs = new DeviationError(
        rule,
        'znode-differs',
        why,
        allowed,
        'a znode differs from what was written',
      )
      if (!isZnodeDetail(field) || (!hasSamePaths && field.path === 'stat.numChildren')) throw differs
      const mistake = wrongField('reply', 'getData', [field], 'TREE-73')
      // A field that a restart has changed violates the case's own rule.
      const violated = spec.hasRestarted ? rule : generalRuleOf(mistake)
      details.push([new DeviationError(violated, mistake.code, why, allowed, mistake.cause), differs])
    }
  }
  for (const path of found.keys())
    if (!wanted.has(path))
      throw new DeviationError(
        rule,
        'znode-unexpected',
        `${path} exists`,
        ['no such znode'],
        'a znode exists that no client created',
      )
  for (const each of details) spec.details.note(...each)
}
