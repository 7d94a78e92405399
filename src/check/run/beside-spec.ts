/** Wraps the checker's `Engine` to replay each violation on the unchanged spec, so that a user's variant is blamed only for new ones. */
import type { CheckResult } from '../engine/check-result.js'
import { verdictOf } from '../engine/verdict.js'
import type { Counterexample } from '../model/counterexample.js'
import { keyOf } from '../model/findings.js'
import { replay } from '../replay/replay-counterexample.js'
import type { Engine } from './context.js'

export function besideSpec(engine: Engine): Engine {
  return {
    ...engine,
    async runCheck(request, options, onProgress, signal) {
      // A run stops after `max` violations. The spec's own must not use up that limit, so the run is repeated with a higher one.
      for (let max = options.maxViolations; ;) {
        const result = await engine.runCheck(request, { ...options, maxViolations: max }, onProgress, signal)
        if (request.variant === undefined || result.violations.length === 0) return result
        const inSpec = await violationsOfSpec(engine, result.violations)
        if (inSpec.length === 0) return result
        const isOver = result.exhausted || signal.aborted || result.violations.length < max
        const next = options.maxViolations + inSpec.length
        if (isOver || next === max) return withoutSpecViolations(result, inSpec)
        max = next
      }
    },
    async runJob(job, signal) {
      const done = await engine.runJob(job, signal)
      if (done === undefined || !('met' in done)) return done
      const inSpec = await violationsOfSpec(
        engine,
        done.met.map(({ counterexample }) => counterexample),
      )
      return { ...done, met: done.met.filter(({ counterexample }) => !inSpec.includes(counterexample)) }
    },
  }
}

async function violationsOfSpec(
  engine: Engine,
  violations: readonly Counterexample[],
): Promise<readonly Counterexample[]> {
  const found: Counterexample[] = []
  for (const each of violations) if (await isInSpec(engine, each)) found.push(each)
  return found
}

/** Whether the unchanged spec takes the same steps to the same violation. */
async function isInSpec(engine: Engine, counterexample: Counterexample): Promise<boolean> {
  const { variant, ...bare } = counterexample.request
  if (variant === undefined || counterexample.violation.kind === 'error') return false
  const { steps, violation } = replay(counterexample, await engine.replayable(bare), false)
  return (
    steps.length === counterexample.steps.length &&
    violation !== null &&
    keyOf(violation) === keyOf(counterexample.violation)
  )
}

/** The spec's violations leave the verdict open: they can hide one of the variant. */
function withoutSpecViolations(result: CheckResult, inSpec: readonly Counterexample[]): CheckResult {
  const violations = result.violations.filter((each) => !inSpec.includes(each))
  return { ...result, violations, inSpec, verdict: verdictOf(violations, false) }
}
