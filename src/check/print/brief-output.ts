/**
 * Decides what `zoospec check` prints without `--verbose`. A violation is printed at once. The models in which a variant passes
 * wait for the verdict, because they matter only if no model has a violation, and then they share one summary.
 */
import { joinWords } from '../../base/text/join-words.js'
import { commandWord } from '../../base/text/shell-word.js'
import { wrapWords } from '../../base/text/wrap-lines.js'
import { coveredByAll } from '../coverage/coverage.js'
import type { Verdict } from '../engine/verdict.js'
import { keyOf } from '../model/findings.js'
import { changedMachines } from '../model/model-options.js'
import { isOnApache } from '../model/protocol.js'
import type { CheckPlan } from '../plan/check-plan.js'
import { formatWithinProof, refinementRule } from '../proof/within-proof.js'
import {
  formatBrief,
  formatBriefCounterexample,
  listExplored,
  listUntaken,
  listWarnings,
} from '../report/format-brief.js'
import { formatUnexercised, summaryRows, type SummaryRow } from '../report/format-result.js'
import type { ReportedViolation } from '../report/report-page.js'
import type { ModelResult } from '../run/evidence.js'
import type { Screen } from './screen.js'

const isDeparture = ({ counterexample }: ReportedViolation): boolean =>
  counterexample.violation.rule === refinementRule

export class BriefOutput {
  private readonly passed: ModelResult[] = []
  /** The violations that have been printed, each with the further models that have it too. */
  private readonly printed = new Map<string, { readonly rule: string; readonly models: Set<string> }>()
  private hasViolation = false
  private needsHint = false

  constructor(
    private readonly plan: CheckPlan,
    private readonly output: Screen,
  ) {}

  add(run: ModelResult): void {
    const { verdict, violations } = run.result
    this.hasViolation ||= violations.length > 0
    if (violations.length > 0) this.writeViolation(run)
    else if (this.plan.variant && verdict !== 'unfinished') this.passed.push(run)
    else this.writePass(run)
  }

  /** Prints what has been held back. @param verdict that of all models together */
  flush(verdict: Verdict): void {
    const passed = this.passed.splice(0)
    for (const { rule, models } of this.printed.values()) {
      if (models.size > 0) this.writeText(`The check of ${joinWords([...models])} also ends with ${rule}.`)
      models.clear()
    }
    if (this.needsHint)
      this.writeText('Add --verbose for the details, or --out DIR to save the steps for replay and explore.')
    this.needsHint = false
    if (this.hasViolation || passed.length === 0) return
    const main = passed.find(({ result }) => result.verdict === verdict) ?? passed[0]!
    const others = passed.filter((each) => each !== main)
    if (main.result.verdict === 'not exercised') {
      this.writePass(main)
      for (const each of others) this.writeOther(each)
    } else this.writePass(main, others)
  }

  private writeOther(run: ModelResult): void {
    const { request, result, additions } = run
    if (result.verdict !== 'not exercised' || result.covered.excused) return this.writePass(run)
    this.output.write(`${formatUnexercised(request, this.output.look, additions)}\n`)
  }

  private writeViolation(run: ModelResult): void {
    const { output, plan } = this
    const { model } = run.request
    const violations = run.violations.filter((each) => !isDeparture(each))
    const keys = violations.map(({ counterexample }) => keyOf(counterexample.violation))
    const isNew = keys.some((key) => !this.printed.has(key))
    if (!isNew && plan.variant) return keys.forEach((key) => this.printed.get(key)!.models.add(model))
    const isFirst = this.printed.size === 0
    output.write(`${isFirst ? '' : '\n'}${formatBrief(run, listWarnings(run), output.look)}`)
    this.writeCounterexamples(run, violations)
    this.needsHint = run.kept.length === 0
    for (const [at, key] of keys.entries()) {
      const { kind, rule } = violations[at]!.counterexample.violation
      const what =
        kind === 'error' ? 'a failure' : kind === 'deadlock' ? 'a deadlock' : `a violation of ${rule}`
      if (!violations[at]!.isInSpec) this.printed.set(key, { rule: what, models: new Set() })
    }
  }

  private writePass(run: ModelResult, others: readonly ModelResult[] = []): void {
    const all = [run, ...others]
    const warnings = [
      ...listWarnings(run),
      ...others.flatMap(listWarnings).filter(([name]) => name === 'excused' || name === 'quorums'),
      ...this.listUntested(all),
    ]
    const rows = [
      ...listExplored(run),
      ...listOthers(others),
      ...this.describeProof(all),
      ...this.describeUpgrade(all),
      ...new Map(warnings.map((row) => [row.join(), row])).values(),
    ]
    this.output.write(formatBrief(run, rows, this.output.look))
    for (const each of all) this.writeCounterexamples(each, each.violations)
  }

  private listUntested(runs: readonly ModelResult[]): readonly SummaryRow[] {
    const { request, result, additions } = runs[0]!
    const notRun = summaryRows(request, result, { ...additions, untested: [] }).filter(
      ([name]) => name === 'not run',
    )
    // The row `untested` explains a variant that isn't exercised, and the advice explains an upgrade.
    if (result.verdict === 'not exercised' || this.plan.upgrade) return notRun
    const covered = runs.flatMap((run) => [run.result.covered, ...(run.searched ? [run.searched] : [])])
    return [...listUntaken(coveredByAll(covered)), ...notRun]
  }

  private describeProof(runs: readonly ModelResult[]): readonly SummaryRow[] {
    const { variant, upgrade } = this.plan
    const proofs = runs.flatMap(({ additions }) => additions.proof ?? [])
    if (proofs.length > 0) return proofs.map((proof) => ['proof', formatWithinProof(proof)])
    if (isOnApache(runs[0]!.request)) return []
    const isChange = variant !== undefined && changedMachines(variant).length > 0
    return isChange && !upgrade && runs[0]!.result.verdict === 'holds'
      ? [['proof', "doesn't cover this change: it is only about the broadcast and its members"]]
      : []
  }

  /** With `--upgrade`, the last lines have the advice. */
  private describeUpgrade(runs: readonly ModelResult[]): readonly SummaryRow[] {
    const samples = this.plan.upgrade ? [] : runs.flatMap(({ additions }) => additions.upgrade ?? [])
    return samples.map(({ verdict, says, sentence }) => ['upgrade', sentence ?? `${verdict}: ${says}`])
  }

  private writeCounterexamples(
    { violations: all, kept }: ModelResult,
    shown: readonly ReportedViolation[],
  ): void {
    const { output } = this
    for (const each of shown) {
      output.write(`\n${formatBriefCounterexample(each.counterexample, each.variantSteps, output.look)}\n`)
      const scenario = kept[all.indexOf(each)]
      if (scenario !== undefined) output.write(formatSaved(scenario, output))
    }
  }

  private writeText(text: string): void {
    this.output.write(`${wrapWords(text, this.output.look.width).join('\n')}\n`)
  }
}

export function formatSaved(scenario: string, { platform }: Screen): string {
  const file = commandWord(scenario, platform)
  return `saved: npx zoospec replay ${file}\n       npx zoospec explore ${file}\n`
}

/** One row for the further models, which have bounds of their own. */
function listOthers(others: readonly ModelResult[]): readonly SummaryRow[] {
  const nameOf = ({ request: { model, bounds } }: ModelResult) =>
    'goal' in bounds ? `the goal ${bounds['goal']}` : model
  const groups = [...new Set(others.map(({ result }) => result.verdict))].map((verdict) => {
    const names = others.filter(({ result }) => result.verdict === verdict).map(nameOf)
    return `${verdict}: ${[...new Set(names)].join(', ')}`
  })
  return groups.length === 0 ? [] : [['other runs', groups.join('; ')]]
}
