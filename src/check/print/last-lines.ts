/** The last lines of `zoospec check`: the count of the models' verdicts, and the verdict of the whole check. */
import type { Variant } from '../../../spec/variants/variant.js'
import { amount, duration } from '../../base/text/format-numbers.js'
import { joinWords } from '../../base/text/join-words.js'
import { commandWord } from '../../base/text/shell-word.js'
import { wrapWords } from '../../base/text/wrap-lines.js'
import { coveredByAll } from '../coverage/coverage.js'
import { onUnsentPackets } from '../coverage/untested-parts.js'
import type { Verdict } from '../engine/verdict.js'
import { flagsBeyond } from '../larger-bounds/raise-bounds.js'
import { type ModelOption, runsAllOf } from '../model/model-options.js'
import { isComparison } from '../model/model.js'
import { isOnApache } from '../model/protocol.js'
import { hintedRule } from '../models/replaced-rules.js'
import type { CheckPlan } from '../plan/check-plan.js'
import { paintVerdict } from '../report/format-result.js'
import {
  type CheckReport,
  leavesProof,
  type MissingReplaces,
  type ModelResult,
  onAllProtocols,
} from '../run/evidence.js'
import { formatAdvice, type UpgradeAdvice } from '../upgrade/upgrade-advice.js'
import { findCause, onlyReorders } from '../variants/unexercised-cause.js'
import { unflaggedBounds } from '../variants/unflagged-bounds.js'
import { formatProtocol } from './format-apache.js'
import type { Screen } from './screen.js'

export function formatMissingReplaces({
  rules,
  stillViolated,
  unfinished,
  maxStates,
}: MissingReplaces): string {
  const list = rules.map((rule) => `'${rule}'`).join(', ')
  const warning =
    stillViolated.length === 0 ? '' : ` The variant then still violates ${stillViolated.join(' and ')}.`
  const limit =
    unfinished.length === 0
      ? ''
      : ` The search for further differences and violations ended after ${amount(maxStates)} states of ${joinWords(unfinished)}, so check the variant again then.`
  return `If every difference from the spec is meant, add replaces: [${list}] to the variant.${warning}${limit}`
}

/** Prints a summary of all models. */
export function showTotal(
  { options, variant, format }: CheckPlan,
  { models, missing }: CheckReport,
  seconds: number,
  { write, look }: Screen,
): void {
  if (missing.length > 0) write(`${look.paint.old('not checked:')} ${missing.join(', ')}\n`)
  const total = models.length + missing.length
  if (total < 2 || (variant && format === 'brief')) return
  const count = (verdict: Verdict) => models.filter(({ result }) => result.verdict === verdict).length
  const counts = [
    options.walk ? `${count('found nothing')} found nothing` : `${count('holds')} hold`,
    ...(['violated', 'failed', 'not exercised', 'unfinished'] as const)
      .filter((verdict) => count(verdict) > 0)
      .map((verdict) => `${count(verdict)} ${verdict}`),
  ]
  write(`${total} models: ${counts.join(', ')}; ${duration(seconds)}\n`)
}

/** The verdict on a variant, or that of a check with a violation; otherwise empty. @param args those of this check */
export function formatVerdict(
  plan: CheckPlan,
  report: CheckReport,
  args: readonly string[],
  models: readonly ModelOption[],
  { look: { paint, width }, platform }: Screen,
): string {
  const { verdict, upgrade } = report
  const checked = onAllProtocols(report)
  const protocol = formatProtocol(plan, report)
  const scope = protocol === undefined ? '' : `  ${wrapWords(protocol, width - 2).join('\n  ')}\n`
  const broken = checked.find(({ result }) => result.verdict === verdict && result.violations.length > 0)
  const head = `verdict${plan.variant ? ` on ${plan.variant.id}` : ''}: ${paintVerdict(verdict, paint)(verdict)}`
  if (upgrade !== undefined) return `${head}\n${scope}${formatUpgrade(upgrade.advice)}`
  if (verdict === 'not exercised') return `${formatReason(plan.variant!, checked, models)}\n${head}\n`
  if (broken === undefined) return plan.variant ? `${head}${qualify(report)}\n${scope}` : ''
  const { violation } = broken.result.violations[0]!
  const changed = isComparison(violation) ? hintedRule(violation.found) : undefined
  const cause = changed
    ? `${changed}: the variant differs from the spec`
    : `${violation.rule}: ${violation.name}`
  const command = shortestCommand(broken, plan, models) ?? ['check', ...args]
  return `${head}, ${cause}\n${scope}  npx zoospec ${command.map((word) => commandWord(word, platform)).join(' ')}\n`
}

/** A pass must not suggest more than was shown. */
function qualify(report: CheckReport): string {
  const { verdict, decidedBy } = report
  const leaves = leavesProof(report)
  if (verdict !== 'holds') return leaves ? '; it leaves the proof, so it may be unsafe' : ''
  if (leaves) return ' only within the explored bounds, and may be unsafe: it leaves the proof'
  return ` within the explored bounds${decidedBy === 'proof' ? '; it is not proved' : ''}`
}

/** The sentence for the release notes, and the reason for it. Without a safe way to recommend, there is only the reason. */
const formatUpgrade = (advice: UpgradeAdvice): string =>
  advice.sentence === undefined
    ? `  upgrade: ${formatAdvice(advice)}\n`
    : `  upgrade: ${advice.sentence}\n  details: ${advice.says}\n`

function formatReason(
  variant: Variant,
  checked: readonly ModelResult[],
  models: readonly ModelOption[],
): string {
  const near = checked.find(({ additions }) => additions.exercise)
  const { request } = checked.find(({ result }) => result.verdict === 'not exercised')!
  const model = models.find(({ name }) => name === request.model)
  const covered = coveredByAll(checked.map(({ result }) => result.covered))
  const reason = findCause(variant, covered, request, model)
  if (onUnsentPackets(covered).length > 0)
    return `reason: ${reason}\n  larger bounds can't help: see "Limits" in spec/variants/README.md`
  if (near === undefined && onlyReorders(variant, covered))
    return `reason: ${reason}\n  add a state between these actions, so that a crash or another server can see their order`
  const advice =
    near === undefined
      ? 'it may need larger bounds, or features that no model combines: see "Limits" in spec/variants/README.md'
      : `it differs from the spec in ${near.request.model} with ${flagsBeyond(near.additions.exercise!.bounds, near.request.bounds)}${isOnApache(near.request) ? ' --only-apache' : ''}`
  return `reason: ${reason}\n  ${advice}`
}

/**
 * The arguments of a command that reproduces only this violation; undefined if the original command is needed.
 */
function shortestCommand(
  { result, kept, additions }: ModelResult,
  { variant, options }: CheckPlan,
  models: readonly ModelOption[],
): readonly string[] | undefined {
  const { request, violation } = result.violations[0]!
  const { repeat = '' } = additions.ahead ?? {}
  if (kept.length === 1 && violation.kind !== 'error') return ['replay', ...kept]
  const model = models.find(({ name }) => name === request.model)
  if (model === undefined || options.walk || (variant && !runsAllOf(model, variant))) return undefined
  // A check takes the variant's goals by itself, and a flag selects the protocol.
  const { goal = '', without = '' } = request.bounds
  const bounds = flagsBeyond(request.bounds, { ...unflaggedBounds(model, variant), goal, without })
  return [
    'check',
    ...(request.variant === undefined ? [] : ['--variant', request.variant]),
    ...(isOnApache(request) ? ['--only-apache'] : []),
    ...`--model ${model.name} ${bounds}`.trim().split(' '),
    ...repeat.split(' ').filter((flag) => flag === '--walk' || flag === '--guided'),
  ]
}
