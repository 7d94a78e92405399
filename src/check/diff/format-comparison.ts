/** Formats the model checker's verdicts on two versions of the spec, model by model, for `zoospec diff`. */
import { amount, duration } from '../../base/text/format-numbers.js'
import type { Look } from '../../base/text/colors.js'
import { padTo } from '../../base/text/wrap-lines.js'
import type { CheckResult } from '../engine/check-result.js'
import type { ModelRequest } from '../model/counterexample.js'
import { formatCovered } from '../report/format-covered.js'
import { formatRequest } from '../report/format-counterexample.js'
import type { Version } from './spec-version.js'

/** One model's verdicts. */
export interface VersionComparison {
  readonly request: ModelRequest
  /** The verdict on each version, or the reason why it has none. */
  readonly verdicts: readonly [CheckResult | string, CheckResult | string]
}

export function formatComparison(
  verdicts: readonly VersionComparison[],
  versions: readonly [Version, Version],
  { paint }: Look,
): string {
  if (verdicts.length === 0) return 'no model runs a machine that differs, so there is nothing to check\n'
  const width = Math.max(...versions.map(({ name }) => name.length))
  return verdicts
    .flatMap(({ request, verdicts }) => [
      `${paint.strong('verdicts')}  ${paint.faint(formatRequest(request))}`,
      ...verdicts.flatMap((verdict, at) => [
        `  ${padTo(versions[at]?.name ?? '', width)}  ${formatVerdict(verdict, paint)}`,
        ...changesOf(verdict).map((row) => `  ${' '.repeat(width)}  ${row}`),
      ]),
    ])
    .map((line) => `${line}\n`)
    .join('')
}

/** The lines about transitions that a variant changes. */
function changesOf(verdict: CheckResult | string): readonly string[] {
  // The checker of an older checkout doesn't report them.
  const { covered } = typeof verdict === 'string' ? {} : (verdict as Partial<CheckResult>)
  return covered?.exercised === undefined ? [] : (formatCovered(covered) ?? [])
}

function formatVerdict(verdict: CheckResult | string, paint: Look['paint']): string {
  if (typeof verdict === 'string') return paint.old(verdict)
  const { distinct, depth, seconds, violations, replaced = [] } = verdict
  const [first] = violations
  const skipped = replaced.length === 0 ? '' : `; skipped: ${replaced.join(', ')}`
  const counts = `${amount(distinct)} distinct states, depth ${depth}, ${duration(seconds)}`
  if (first === undefined)
    return `${verdict.verdict === 'holds' ? paint.good('holds') : paint.old(verdict.verdict)}, ${counts}${skipped}`
  return `${paint.bad(verdict.verdict)} after ${first.steps.length} steps: ${paint.rule(first.violation.rule)} ${first.violation.name} (${counts}${skipped})`
}
