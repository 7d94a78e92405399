/** Replays and saves the counterexamples of a run, so that a printer needs no engine. */
import { violationsIn } from '../engine/check-result.js'
import { isModelFile } from '../model/model-options.js'
import { isOnApache } from '../model/protocol.js'
import type { CheckPlan } from '../plan/check-plan.js'
import { withEveryStep } from '../replay/opening.js'
import type { ModelRun } from '../report/format-brief.js'
import type { CheckContext, Engine } from './context.js'
import type { ModelResult } from './evidence.js'
import { findPreventingRepairs } from './needed-repairs.js'
import { retrace } from './retrace.js'

/** The files are written before anything is printed, since the terminal may be gone. */
export async function describeRun(
  run: ModelRun,
  { all, out }: CheckPlan,
  { engine, host }: CheckContext,
): Promise<ModelResult> {
  const { request, result } = run
  const undecided = await findUndecided(engine, run)
  const additions = undecided.length === 0 ? run.additions : { ...run.additions, undecided }
  const departure = additions.proof?.departure
  const counterexamples = [...violationsIn(result), ...(departure ? [departure] : [])]
  const paths = await Promise.all(counterexamples.map((each) => retrace(engine, each)))
  const violations = paths.map((path, at) => ({
    ...path,
    ...(all && { counterexample: withEveryStep(path.counterexample) }),
    isInSpec: at >= result.violations.length && at < violationsIn(result).length,
  }))
  const [found] = result.violations
  const preventedBy = found && isOnApache(found.request) && (await findPreventingRepairs(engine, found))
  const unsaved = { request, result, additions, violations, kept: [], ...(preventedBy && { preventedBy }) }
  if (out === undefined) return unsaved
  try {
    const kept = violations.map(({ counterexample, trace }) =>
      host.saveCounterexample(counterexample, trace, out),
    )
    return { ...unsaved, kept }
  } catch (error) {
    return {
      ...unsaved,
      lost: `the counterexamples could not be written to ${out}: ${(error as Error).message}`,
    }
  }
}

/** The rules of a user's model about which a run that stopped at a violation says nothing. */
async function findUndecided(engine: Engine, { request, result }: ModelRun): Promise<readonly string[]> {
  if (result.verdict !== 'violated' || result.exhausted) return []
  if (!isModelFile(request.model) || (await engine.optionsOfFile(request.model))) return []
  const { invariants, goal } = (await engine.replayable(request)).plain
  const rules = new Set([...invariants, ...(goal ? [goal] : [])].map(({ rule }) => rule))
  for (const { violation } of result.violations) rules.delete(violation.rule)
  return [...rules]
}
