/** The last lines of `zoospec check`: the count of the models' verdicts, and the verdict of the whole check. */
import type { Variant } from '../../../spec/variants/variant.js'
import type { Look } from '../../base/text/colors.js'
import { duration } from '../../base/text/format-numbers.js'
import { commandWord } from '../../base/text/shell-word.js'
import { wrapWords } from '../../base/text/wrap-lines.js'
import { coveredByAll } from '../../check/coverage/coverage.js'
import type { CheckResult } from '../../check/engine/check-result.js'
import type { Verdict } from '../../check/engine/verdict.js'
import type { CheckedModel } from '../../check/io/check-models.js'
import { flagsBeyond } from '../../check/larger-bounds/raise-bounds.js'
import { type ModelOption, runsAllOf } from '../../check/model/model-options.js'
import { isComparison } from '../../check/model/model.js'
import { paintVerdict } from '../../check/report/format-result.js'
import { hintedRule } from '../../check/models/replaced-rules.js'
import { formatAdvice, type UpgradeAdvice } from '../../check/upgrade/upgrade-advice.js'
import { findCause } from '../../check/variants/unexercised-cause.js'
import { unflaggedBounds } from '../../check/variants/unflagged-bounds.js'
import type { Output } from '../terminal/output.js'
import type { CheckedPlan } from './check-part.js'
import type { CheckPlan } from './check-plan.js'

/** Prints a summary of all models. */
export function showTotal(
  { requests, options, variant, verbose }: CheckPlan,
  results: readonly CheckResult[],
  seconds: number,
  { write, look }: Output,
): void {
  const missing = requests.slice(results.length).map(({ model }) => model)
  if (missing.length > 0) write(`${look.paint.old('not checked:')} ${missing.join(', ')}\n`)
  if (requests.length < 2 || (variant && !verbose)) return
  const count = (verdict: Verdict) => results.filter((result) => result.verdict === verdict).length
  const counts = [
    options.walk ? `${count('found nothing')} found nothing` : `${count('holds')} hold`,
    ...(['violated', 'failed', 'not exercised', 'unfinished'] as const)
      .filter((verdict) => count(verdict) > 0)
      .map((verdict) => `${count(verdict)} ${verdict}`),
  ]
  write(`${requests.length} models: ${counts.join(', ')}; ${duration(seconds)}\n`)
}

/** The verdict on a variant, or that of a check with a violation; otherwise empty. @param args those of this check */
export function formatVerdict(
  {
    plan,
    verdict,
    checked,
    code,
    advice,
    protocol,
  }: CheckedPlan & { readonly plan: CheckPlan; readonly verdict: Verdict },
  args: readonly string[],
  models: readonly ModelOption[],
  { paint, width }: Look,
): string {
  const scope = protocol === undefined ? '' : `  ${wrapWords(protocol, width - 2).join('\n  ')}\n`
  const broken = checked.find(({ result }) => result.verdict === verdict && result.violations.length > 0)
  const head = `verdict${plan.variant ? ` on ${plan.variant.id}` : ''}: ${paintVerdict(verdict, paint)(verdict)}`
  if (advice !== undefined) return `${head}\n${code === 0 ? scope : ''}${formatUpgrade(advice)}`
  if (verdict === 'not exercised') return `${formatReason(plan.variant!, checked, models)}\n${head}\n`
  if (broken === undefined) return plan.variant ? `${head}${qualify(verdict, checked, code)}\n${scope}` : ''
  const { violation } = broken.result.violations[0]!
  const changed = isComparison(violation) ? hintedRule(violation.found) : undefined
  const cause = changed
    ? `${changed}: the variant differs from the spec`
    : `${violation.rule}: ${violation.name}`
  const command = shortestCommand(broken, plan, models) ?? ['check', ...args]
  return `${head}, ${cause}\n${scope}  npx zoospec ${command.map((word) => commandWord(word, process.platform)).join(' ')}\n`
}

/** A pass must not suggest more than was shown. @param code the exit code, which `--proof` may have raised */
function qualify(verdict: Verdict, checked: readonly CheckedModel[], code: number): string {
  const leaves = checked.some(({ proof }) => proof?.verdict === 'leaves')
  if (verdict !== 'holds') return leaves ? '; it leaves the proof, so it may be unsafe' : ''
  if (leaves) return ' only within the explored bounds, and may be unsafe: it leaves the proof'
  return ` within the explored bounds${code === 0 ? '' : '; it is not proved'}`
}

/** The sentence for the release notes, and the reason for it. Without a safe way to recommend, there is only the reason. */
const formatUpgrade = (advice: UpgradeAdvice): string =>
  advice.sentence === undefined
    ? `  upgrade: ${formatAdvice(advice)}\n`
    : `  upgrade: ${advice.sentence}\n  details: ${advice.says}\n`

function formatReason(
  variant: Variant,
  checked: readonly CheckedModel[],
  models: readonly ModelOption[],
): string {
  const near = checked.find(({ differsAt }) => differsAt !== undefined)
  const { request } = checked.find(({ result }) => result.verdict === 'not exercised')!
  const model = models.find(({ name }) => name === request.model)
  const reason = findCause(variant, coveredByAll(checked.map(({ result }) => result.covered)), request, model)
  const advice =
    near === undefined
      ? 'it may need larger bounds, or features that no model combines: see "Limits" in spec/variants/README.md'
      : `it differs from the spec in ${near.request.model} with ${flagsBeyond(near.differsAt!, near.request.bounds)}`
  return `reason: ${reason}\n  ${advice}`
}

/**
 * The arguments of a command that reproduces only this violation; undefined if the original command is needed. `kept` are the
 * saved counterexample files, and `repeat` the flags of the search that found the violation.
 */
function shortestCommand(
  { result, kept, repeat = '' }: CheckedModel,
  { variant, options }: CheckPlan,
  models: readonly ModelOption[],
): readonly string[] | undefined {
  const { request, violation } = result.violations[0]!
  if (kept.length === 1 && violation.kind !== 'error') return ['replay', ...kept]
  const model = models.find(({ name }) => name === request.model)
  if (model === undefined || options.walk || (variant && !runsAllOf(model, variant))) return undefined
  // A check takes the variant's goals and Apache's protocol by itself.
  const { goal = '', without = '' } = request.bounds
  const bounds = flagsBeyond(request.bounds, { ...unflaggedBounds(model, variant), goal, without })
  return [
    'check',
    ...(request.variant === undefined ? [] : ['--variant', request.variant]),
    ...`--model ${model.name} ${bounds}`.trim().split(' '),
    ...repeat.split(' ').filter((flag) => flag === '--walk' || flag === '--guided'),
  ]
}
