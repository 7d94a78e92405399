/** Runs the trials of `check --upgrade` with one rollout. Consecutive probes share the pool; a complete run uses all threads itself. */
import type { CheckResult } from '../engine/check-result.js'
import { verdictOf } from '../engine/verdict.js'
import { rangesAround } from '../larger-bounds/search-ranges.js'
import { firstStates, type ProbeResult, type Probe, statesFor } from '../larger-bounds/probe.js'
import type { ModelRequest } from '../model/counterexample.js'
import type { ModelOption } from '../model/model-options.js'
import { describeRequest } from '../report/bounds-in-words.js'
import type { ProgressLine } from '../report/progress-line.js'
import type { Rollout } from '../upgrade/rollout.js'
import type { MixedRun } from '../upgrade/upgrade-advice.js'
import { type Trial, withBounds, withRollout } from '../upgrade/upgrade-trials.js'
import { type EngineOptions, type Engine, unknownCounts } from './engine.js'
import { runProbes } from './run-probes.js'

interface TrialOptions {
  readonly on: Engine
  readonly options: EngineOptions
  readonly signal: AbortSignal
  /** Shows the progress under this name. */
  readonly line: ProgressLine
  readonly name: string
}

const walks = 60

export const passes = ({ verdict }: CheckResult): boolean =>
  ['holds', 'not exercised', 'found nothing'].includes(verdict)

export async function* runTrials(
  trials: readonly Trial[],
  rollout: Rollout,
  context: TrialOptions,
): AsyncGenerator<MixedRun> {
  const { on, options, signal, line, name } = context
  for (let at = 0; at < trials.length;) {
    const end = trials.findIndex(({ method }, other) => other >= at && method === undefined)
    const probed = trials.slice(at, end === -1 ? undefined : end)
    at += probed.length
    yield* await probe(probed, rollout, context)
    const trial = trials[at++]
    if (trial === undefined) return
    const request = withRollout(trial.request, rollout)
    line.say(name, describeRequest(trial.request))
    const result = await on.runCheck(
      request,
      options,
      (progress) => line.show(request.model, progress),
      signal,
    )
    yield { trial, request, result }
  }
}

async function probe(
  trials: readonly Trial[],
  rollout: Rollout,
  { on, options, signal, line, name }: TrialOptions,
): Promise<readonly MixedRun[]> {
  const tasks = trials.map((trial) => {
    const request = withRollout(trial.request, rollout)
    const model = on.models.find((each) => each.name === request.model)!
    return { trial, subject: { request, model }, probe: probeOf(trial, request, model) }
  })
  const onProbe = ({ trial }: (typeof tasks)[number]) => line.say(name, describeRequest(trial.request))
  const done = await runProbes(tasks, { on, workers: options.workers, signal, onProbe })
  const runs = [...done].flatMap(([{ trial, subject }, outcomes]) =>
    outcomes
      .filter(({ states, walks }) => states + walks > 0)
      .map((outcome): MixedRun => {
        // Stricter rollouts are tried first where a range has shown a violation.
        const method = outcome.broken && trial.method === 'range' ? 'states' : trial.method!
        const place = { request: withBounds(trial.request, outcome.bounds), method }
        return {
          trial: place,
          request: { ...subject.request, bounds: outcome.bounds },
          result: resultOf(outcome),
        }
      }),
  )
  // A probe without an outcome was interrupted, or has run out of memory.
  const lost = tasks.find(
    (task) => signal.aborted || (task.probe.method === 'walks' && !done.get(task)?.length),
  )
  return lost === undefined
    ? runs
    : [...runs, { trial: lost.trial, request: lost.subject.request, result: unfinished }]
}

function probeOf({ method }: Trial, { bounds }: ModelRequest, model: ModelOption): Probe {
  if (method === 'walks') return { method, bounds, walks }
  if (method !== 'range') return firstStates(bounds)
  const lowest = Object.entries(rangesAround(bounds, model)[0]!.bounds)
  const from = lowest.map(([name, value]) => [
    name,
    name !== 'servers' && value < bounds[name]! ? value : bounds[name],
  ])
  return { method, bounds: Object.fromEntries(from), to: bounds, states: statesFor(bounds) }
}

const unfinished: CheckResult = {
  ...unknownCounts,
  verdict: 'unfinished',
  generated: 0,
  seconds: 0,
  memoryBytes: 0,
  exhausted: false,
  bounds: [],
  stopped: 'it was interrupted, or ran out of memory',
  reductions: [],
  collision: 0,
  violations: [],
  covered: { transitions: [] },
}

/** A probe that ends at its limit has found nothing. One that meets a violation of the unchanged spec stays unfinished. */
export function resultOf({ result, broken, complete, covered, states }: ProbeResult): CheckResult {
  const violations = broken ? [broken] : []
  const verdict = broken || complete ? verdictOf(violations, complete, covered) : 'found nothing'
  if (result !== undefined) return result.inSpec ? result : { ...result, verdict }
  return { ...unfinished, verdict, distinct: states, exhausted: complete, stopped: null, violations, covered }
}
