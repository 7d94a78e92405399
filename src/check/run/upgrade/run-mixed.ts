/** Runs the requests of `check --upgrade` with one rollout. Consecutive probes share the pool; a complete run uses all threads itself. */
import { type CheckResult, unknownCounts } from '../../engine/check-result.js'
import type { EngineOptions } from '../../engine/engine-options.js'
import { verdictOf } from '../../engine/verdict.js'
import { firstStates, type ProbeResult, type Probe, statesFor } from '../../larger-bounds/probe.js'
import { rangesAround } from '../../larger-bounds/search-ranges.js'
import type { ModelRequest } from '../../model/counterexample.js'
import type { ModelOption } from '../../model/model-options.js'
import { describeRequest } from '../../report/bounds-in-words.js'
import { type MixedRequest, withBounds, withRollout } from '../../upgrade/mixed-requests.js'
import type { Rollout } from '../../upgrade/rollout.js'
import type { MixedRun } from '../../upgrade/upgrade-advice.js'
import type { CheckContext, Engine } from '../context.js'
import { runProbes } from '../search/run-probes.js'

interface MixedOptions {
  readonly on: Engine
  readonly options: EngineOptions
  readonly signal: AbortSignal
  readonly emit: CheckContext['emit']
  /** The progress has this name. */
  readonly name: string
}

const walks = 60

export const passes = ({ verdict }: CheckResult): boolean =>
  ['holds', 'not exercised', 'found nothing'].includes(verdict)

export async function* runMixed(
  mixedRequests: readonly MixedRequest[],
  rollout: Rollout,
  context: MixedOptions,
): AsyncGenerator<MixedRun> {
  const { on, options, signal, emit, name } = context
  for (let at = 0; at < mixedRequests.length;) {
    const end = mixedRequests.findIndex(({ method }, other) => other >= at && method === undefined)
    const probed = mixedRequests.slice(at, end === -1 ? undefined : end)
    at += probed.length
    yield* await probe(probed, rollout, context)
    const mixed = mixedRequests[at++]
    if (mixed === undefined) return
    const request = withRollout(mixed.request, rollout)
    emit({ type: 'progress', name, progress: describeRequest(mixed.request) })
    const result = await on.runCheck(
      request,
      options,
      (progress) => emit({ type: 'progress', name: request.model, progress }),
      signal,
    )
    yield { mixed, request, result }
  }
}

async function probe(
  mixedRequests: readonly MixedRequest[],
  rollout: Rollout,
  { on, options, signal, emit, name }: MixedOptions,
): Promise<readonly MixedRun[]> {
  const tasks = mixedRequests.map((mixed) => {
    const request = withRollout(mixed.request, rollout)
    const model = on.models.find((each) => each.name === request.model)!
    return { mixed, subject: { request, model }, probe: probeOf(mixed, request, model) }
  })
  const onProbe = ({ mixed }: (typeof tasks)[number]) =>
    emit({ type: 'progress', name, progress: describeRequest(mixed.request) })
  const done = await runProbes(tasks, { on, workers: options.workers, signal, onProbe })
  const runs = [...done].flatMap(([{ mixed, subject }, outcomes]) =>
    outcomes
      .filter(({ states, walks }) => states + walks > 0)
      .map((outcome): MixedRun => {
        // Stricter rollouts are tried first where a range has shown a violation.
        const method = outcome.broken && mixed.method === 'range' ? 'states' : mixed.method!
        const place = { request: withBounds(mixed.request, outcome.bounds), method }
        return {
          mixed: place,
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
    : [...runs, { mixed: lost.mixed, request: lost.subject.request, result: unfinished }]
}

function probeOf({ method }: MixedRequest, { bounds }: ModelRequest, model: ModelOption): Probe {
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
function resultOf({ result, broken, complete, covered, states }: ProbeResult): CheckResult {
  const violations = broken ? [broken] : []
  const verdict = broken || complete ? verdictOf(violations, complete, covered) : 'found nothing'
  if (result !== undefined) return result.inSpec ? result : { ...result, verdict }
  return { ...unfinished, verdict, distinct: states, exhausted: complete, stopped: null, violations, covered }
}
