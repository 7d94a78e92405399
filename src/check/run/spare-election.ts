/**
 * Wraps the checker's `Engine`, so that a goal isn't called unreachable only because the bounds leave too few elections. A learner
 * that starts over can need two, for example. Such a false alarm may hide a real violation, so the run is repeated with a spare
 * election (`models/spare-election.ts`).
 */
import type { Counterexample, ModelRequest } from '../model/counterexample.js'
import type { Engine } from './context.js'

/** The search for the goal goes depth first, so it needs few states if it succeeds. */
const maxStates = 3000

export function sparingElections(engine: Engine): Engine {
  async function isFalseAlarm({ request, violation, start, steps }: Counterexample): Promise<boolean> {
    const model = engine.models.find(({ name }) => name === request.model)
    if (violation.kind !== 'goal' || !model?.countsElections) return false
    const walk = await engine.replayable(withSpare(request))
    walk.start(start)
    const { refusal } = walk.take(steps.map(({ action }) => action))
    return refusal === null && walk.wayToGoal(maxStates) === 'found'
  }

  const hasFalseAlarm = async (found: readonly Counterexample[]): Promise<boolean> =>
    (await Promise.all(found.map(isFalseAlarm))).includes(true)

  return {
    ...engine,
    async runCheck(request, options, onProgress, signal) {
      const result = await engine.runCheck(request, options, onProgress, signal)
      if (!(await hasFalseAlarm(result.violations))) return result
      // A checkpoint belongs to the first run.
      const again = await engine.runCheck(
        withSpare(request),
        { ...options, checkpoint: undefined, resume: false },
        onProgress,
        signal,
      )
      return { ...again, violations: again.violations.map(atPlainBounds) }
    },
    async runJob(job, signal) {
      const done = await engine.runJob(job, signal)
      if (done === undefined || !('met' in done)) return done
      if (!(await hasFalseAlarm(done.met.map(({ counterexample }) => counterexample)))) return done
      const again = await engine.runJob({ ...job, request: withSpare(job.request) }, signal)
      if (again === undefined || !('met' in again)) return again
      const met = again.met.map((each) => ({ ...each, counterexample: atPlainBounds(each.counterexample) }))
      return { ...again, met }
    },
  }
}

const withSpare = (request: ModelRequest): ModelRequest => ({
  ...request,
  bounds: { ...request.bounds, spare: true },
})

/** A violation with a spare election is also one with one more ordinary election, which users can ask for. */
function atPlainBounds(counterexample: Counterexample): Counterexample {
  const { spare, epochs, ...bounds } = counterexample.request.bounds
  return {
    ...counterexample,
    request: { ...counterexample.request, bounds: { ...bounds, epochs: Number(epochs) + Number(spare) } },
  }
}
