/**
 * Runs the probes of a search in a pool of threads. Their outcomes count in the order of the plan, up to the first violation, so the
 * number of threads changes only the time. The plain check, the comparison with the proof and `--upgrade` all use it.
 */
import type { CheckResult } from '../../engine/check-result.js'
import { oneThread } from '../../engine/engine-options.js'
import { isWithin as isUsedWithin, type Used } from '../../engine/sweep-goals.js'
import { usualDepth } from '../../engine/walker.js'
import { isBroken, type ProbeResult, type Probe, type Subject } from '../../larger-bounds/probe.js'
import {
  type Bounds,
  boundsAbove,
  countChanges,
  isIncluded,
  isWithin,
  keyOfBounds,
  withoutBudgets,
  withoutReductions,
} from '../../larger-bounds/raise-bounds.js'
import { searchRangesOf } from '../../larger-bounds/search-ranges.js'
import { InputError } from '../../model/input-error.js'
import { uncounted } from '../../models/budget.js'
import type { Engine } from '../context.js'

export interface ProbePool<Of extends ProbeTask = ProbeTask> {
  readonly on: Engine
  readonly workers: number
  readonly signal: AbortSignal
  /** Called when a probe begins, with the share of all probes that are done. */
  readonly onProbe?: (task: Of, share: number) => void
}

export interface ProbeTask {
  readonly subject: Subject
  readonly probe: Probe
}

/** Returns the outcomes of each task that counts. */
export async function runProbes<Of extends ProbeTask>(
  tasks: readonly Of[],
  { on, workers, signal, onProbe }: ProbePool<Of>,
): Promise<ReadonlyMap<Of, readonly ProbeResult[]>> {
  // Probes that can share memo tables form a lane, which stays on one thread.
  const byFamily = new Map<string, Of[]>()
  for (const task of tasks) byFamily.set(familyOf(task), [...(byFamily.get(familyOf(task)) ?? []), task])
  const lanes = [...byFamily.values()].map((members) => ({ members, stop: new AbortController() }))
  const done = new Map<Of, readonly ProbeResult[]>()
  const waiting = lanes.entries()

  async function work(): Promise<void> {
    for (const [at, { members, stop }] of waiting) {
      const ends = AbortSignal.any([signal, stop.signal])
      for (const task of members) {
        if (ends.aborted) break
        onProbe?.(task, done.size / tasks.length)
        const outcomes = await new Prober(on, task.subject, ends).take(task.probe)
        if (!stop.signal.aborted) done.set(task, outcomes)
        if (outcomes.some(isBroken)) for (const later of lanes.slice(at)) later.stop.abort()
      }
    }
  }

  try {
    await Promise.all(Array.from({ length: workers }, work))
  } finally {
    for (const { stop } of lanes) stop.abort()
  }
  const ordered = lanes.flatMap(({ members }) => members).filter((task) => done.has(task))
  const last = ordered.findIndex((task) => done.get(task)!.some(isBroken))
  return new Map(ordered.slice(0, last === -1 ? undefined : last + 1).map((task) => [task, done.get(task)!]))
}

/** The outcomes of some probes of one subject. */
export async function probeAll(
  subject: Subject,
  probes: readonly Probe[],
  pool: ProbePool,
): Promise<readonly ProbeResult[]> {
  const tasks = probes.map((probe) => ({ subject, probe }))
  return [...(await runProbes(tasks, pool)).values()].flat()
}

function familyOf({ subject: { request, model }, probe }: ProbeTask): string {
  const bounds = probe.method === 'walks' ? withoutReductions(probe.bounds, model) : probe.bounds
  return `${request.model} ${keyOfBounds(withoutBudgets(bounds, model))}`
}

/** Fewer states than this are not worth a start, unless the budget is small. */
const minStates = 5000

class Prober {
  constructor(
    private readonly on: Engine,
    private readonly subject: Subject,
    private readonly signal: AbortSignal,
  ) {}

  async take(probe: Probe): Promise<readonly ProbeResult[]> {
    const outcomes = await this.run(probe)
    return outcomes.map((outcome) => ({ ...outcome, method: probe.method }))
  }

  private async run(probe: Probe): Promise<readonly ProbeResult[]> {
    switch (probe.method) {
      case 'walks':
        return this.walk(probe)
      case 'states':
        return [await this.explore(probe.bounds, probe.states)]
      case 'range':
        return this.canSweep(probe.bounds) ? this.sweep(probe) : this.exploreRange(probe)
      case 'climb':
        return this.climb(probe)
    }
  }

  private async walk({
    bounds,
    walks,
    first = 0,
    guided = false,
    maxSteps = Infinity,
  }: Probe & { method: 'walks' }) {
    const request = { ...this.subject.request, bounds: withoutReductions(bounds, this.subject.model) }
    const job = { request, seed: 1, depth: usualDepth, first, walks: walks - first, guided, maxSteps }
    const walked = await this.on.runJob(job, this.signal)
    if (walked === undefined || this.signal.aborted) return []
    const { met, covered, isCut = false } = walked
    const taken = met[0] === undefined ? walks : met[0].walk + 1
    const broken = met[0]?.counterexample ?? null
    return [
      {
        bounds,
        method: 'walks',
        states: 0,
        walks: taken,
        guided,
        isCut,
        complete: false,
        covered,
        broken,
      } as const,
    ]
  }

  private async explore(bounds: Bounds, states?: number): Promise<ProbeResult> {
    const run = (at: Bounds): Promise<CheckResult> =>
      this.on.runCheck(
        { ...this.subject.request, bounds: at },
        { ...oneThread, states },
        () => {},
        this.signal,
      )
    // A variant may tell servers apart only in larger ensembles. Symmetry fails or is refused there, and the variant isn't to blame.
    const plain = withoutReductions(bounds, this.subject.model)
    const mayRetry = countChanges(plain, bounds) > 0
    const reduced = await run(bounds).catch((error: unknown) => {
      if (!mayRetry || !(error instanceof InputError)) throw error
    })
    const isRefused = reduced === undefined || (mayRetry && reduced.verdict === 'failed')
    const result = isRefused ? await run(plain) : reduced
    const { distinct, exhausted, covered, violations, inSpec } = result
    const complete = exhausted && inSpec === undefined
    return {
      bounds,
      method: 'states',
      states: distinct,
      walks: 0,
      complete,
      covered,
      broken: violations[0] ?? null,
      result,
    }
  }

  /** The steps of a lagging learner and of `--no-messages` depend on what is left, and a variant's own goal may. */
  private canSweep({ lagging, messages, goal, static: isStatic }: Bounds): boolean {
    return (
      searchRangesOf(this.subject.model).isSwept === true &&
      !lagging &&
      messages !== false &&
      !goal &&
      !isStatic
    )
  }

  private async sweep(range: Probe & { method: 'range' }): Promise<readonly ProbeResult[]> {
    const { request, model } = this.subject
    const names = Object.keys(searchRangesOf(model).ranges!)
    const usedIn = (bounds: Bounds): Used => names.map((name) => Number(bounds[name]))
    const boundsOf = (used: Used): Bounds => ({
      ...range.bounds,
      ...Object.fromEntries(names.map((name, at) => [name, used[at]!])),
    })
    const sweep = { from: usedIn(range.bounds), to: usedIn(range.to), states: range.states }
    const job = { request: { ...request, bounds: boundsOf(names.map(() => uncounted)) }, sweep }
    const swept = await this.on.runJob(job, this.signal).catch((error: unknown) => {
      if (!(error instanceof InputError)) throw error
    })
    // Plain runs can name a function that never returns, and cope with a refused symmetry.
    if (swept === undefined) return this.signal.aborted ? [] : this.exploreRange(range)
    const { complete, suspect, difference, covered } = swept
    const outcomeAt = (used: Used, states: number): ProbeResult => {
      const differs = difference !== null && isUsedWithin(difference, used)
      const own = covered.exercised && !differs ? { ...covered, exercised: false } : covered
      return {
        bounds: boundsOf(used),
        method: 'range',
        states,
        walks: 0,
        complete: states > 0,
        covered: own,
        broken: null,
      }
    }
    const outcomes = [
      ...(difference ? [outcomeAt(difference, 0)] : []),
      ...complete
        .filter(
          ({ used }) => !complete.some((other) => other.used !== used && isUsedWithin(used, other.used)),
        )
        .map(({ used, states }) => outcomeAt(used, states)),
    ]
    if (suspect === null) return outcomes
    const confirmed = await this.explore(boundsOf(suspect))
    return isBroken(confirmed) ? [...outcomes, confirmed] : this.exploreRange(range)
  }

  /** One run for each combination. The first range tries its largest value first, which often makes the smaller ones needless. */
  private async exploreRange({
    bounds: from,
    to,
    states,
  }: Probe & { method: 'range' }): Promise<readonly ProbeResult[]> {
    const [first, ...others] = Object.keys(searchRangesOf(this.subject.model).ranges!)
    const valuesOf = (name: string): number[] => {
      const values = Array.from(
        { length: Number(to[name]) - Number(from[name]) + 1 },
        (_, at) => Number(from[name]) + at,
      )
      return name === first ? [values.pop()!, ...values] : values
    }
    const combinations = [...others, first!].reduce(
      (all, name) => all.flatMap((bounds) => valuesOf(name).map((value) => ({ ...bounds, [name]: value }))),
      [from],
    )
    const outcomes: ProbeResult[] = []
    for (const bounds of combinations) {
      if (this.signal.aborted || outcomes.some(isBroken)) break
      if (!isDecided(bounds, outcomes)) outcomes.push(await this.explore(bounds, states))
    }
    return outcomes
  }

  private async climb({
    bounds: own,
    next,
    states,
    goesOn,
  }: Probe & { method: 'climb' }): Promise<readonly ProbeResult[]> {
    const outcomes: ProbeResult[] = []
    const queue = next.map((bounds) => ({ bounds, statesBelow: 0 }))
    let left = states
    for (const { bounds, statesBelow } of queue) {
      // Each run gets half of the remaining states: the first bounds matter most, and the others still get a share.
      const share = Math.ceil(left / 2)
      if (this.signal.aborted || outcomes.some(isBroken) || share < Math.min(minStates, states / 8)) break
      if (isDecided(bounds, outcomes) || isWithin(bounds, own)) continue
      const outcome = await this.explore(bounds, share)
      outcomes.push(outcome)
      left -= outcome.states
      // A bound that has added no states is not raised again.
      if (goesOn && outcome.complete && outcome.states > statesBelow)
        for (const larger of boundsAbove(bounds, this.subject.model))
          queue.push({ bounds: larger.bounds, statesBelow: outcome.states })
    }
    return outcomes
  }
}

/** Whether some bounds need no run after these: a complete one includes them, or smaller ones didn't fit. */
const isDecided = (bounds: Bounds, runs: readonly ProbeResult[]): boolean =>
  runs.some((run) => (run.complete ? isIncluded(bounds, run.bounds) : isIncluded(run.bounds, bounds)))
