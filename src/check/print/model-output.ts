/** Prints the result of each run with its counterexamples: briefly, in full for `--verbose`, or as a line of JSON. */
import { formatSequence } from '../../diagram/sequence/sequence-text.js'
import { sequenceOf } from '../../diagram/sequence/sequence.js'
import type { Verdict } from '../engine/verdict.js'
import type { Counterexample } from '../model/counterexample.js'
import { keyOf } from '../model/findings.js'
import type { CheckPlan } from '../plan/check-plan.js'
import { fitsDiagram } from '../report/format-brief.js'
import { formatCounterexample, formatHead } from '../report/format-counterexample.js'
import { formatResult, formatUnexercised, summaryJson } from '../report/format-result.js'
import type { ModelResult } from '../run/evidence.js'
import { BriefOutput, formatSaved } from './brief-output.js'
import type { Screen } from './screen.js'

export interface ModelOutput {
  add(model: ModelResult): void
  /** Prints the results that have waited for the verdict of all models. */
  flush?(verdict: Verdict): void
}

export function createModelOutput(plan: CheckPlan, screen: Screen): ModelOutput {
  switch (plan.format) {
    case 'brief':
      return new BriefOutput(plan, screen)
    case 'verbose':
      return new VerboseOutput(plan, screen)
    case 'json':
      return { add: (model) => writeJson(model, plan, screen) }
  }
}

/** Programs expect one line for each of the variant's own models, so another model gets one only if it objects. */
function writeJson(
  { request, result, additions }: ModelResult,
  { remaining }: CheckPlan,
  { write }: Screen,
): void {
  const isRemaining = remaining.some(({ model }) => model === request.model)
  const passes = result.verdict === 'holds' || result.verdict === 'not exercised'
  if (!isRemaining || !passes) write(`${summaryJson(request, result, additions)}\n`)
}

class VerboseOutput {
  /** The violations that earlier runs have shown. They get one line, unless the spec has them too. */
  private readonly printed = new Set<string>()

  constructor(
    private readonly plan: CheckPlan,
    private readonly screen: Screen,
  ) {}

  add(model: ModelResult): void {
    const { request, result, additions, violations, kept } = model
    const { write, look } = this.screen
    if (this.needsOneLine(model)) return write(`${formatUnexercised(request, look, additions)}\n`)
    write(`${formatResult(request, result, look, additions)}\n`)
    for (const { counterexample } of violations)
      if (!this.printed.has(keyOf(counterexample.violation))) this.writeSteps(counterexample)
      else
        write(
          `${formatHead(counterexample)}, as above${kept.length === 0 ? '; --out saves these steps' : ''}\n\n`,
        )
    for (const scenario of kept) write(formatSaved(scenario, this.screen))
    for (const { counterexample, isInSpec } of violations)
      if (!isInSpec) this.printed.add(keyOf(counterexample.violation))
  }

  /** A model that has tested nothing must not bury the others. Excused differences and a demanded proof are results. */
  private needsOneLine({ result: { verdict, covered }, violations }: ModelResult): boolean {
    const { requests, remaining, proof } = this.plan
    const isOneOfMany = requests.length + remaining.length > 1
    return verdict === 'not exercised' && violations.length === 0 && isOneOfMany && !covered.excused && !proof
  }

  private writeSteps(counterexample: Counterexample): void {
    const { write, look } = this.screen
    write(`${formatCounterexample(counterexample, look)}\n`)
    if (fitsDiagram(counterexample)) write(`${formatSequence(sequenceOf(counterexample), look)}\n`)
  }
}
