/**
 * Searches larger bounds for a violation after a variant (a user's change of the spec) has passed `zoospec check` at its own.
 * The "next bounds" are slightly larger. A "corner" is large in one dimension and tiny in the others. A probe is one short run.
 *
 * | stage | what it does |
 * | --- | --- |
 * | `sample` | takes a few random walks at the next bounds and in every corner, which show where the variant differs from the spec |
 * | `follow` | explores around each lead: a feature that the change needs, a departure from the proof, or its first difference |
 * | `widen` | takes many walks and explores the first states, first where the variant differs and then everywhere |
 * | `exhaust` | explores all states of the small corners, whatever the walks saw |
 *
 * A departure that is known from the start is followed before anything else. Otherwise, the order follows the costs at which
 * the corpus's unsafe changes are found (`test/check/verdicts/corpus`).
 */
import { type CoverageSummary, coveredByAll } from '../coverage/coverage.js'
import { type Corner, cornersAround } from '../larger-bounds/corners.js'
import { boundsToWalk, testsMoreThan } from '../larger-bounds/demanded-bounds.js'
import { type Bounds, flagsBeyond, raiseToDefaults } from '../larger-bounds/raise-bounds.js'
import type { LargerBoundsResult, Difference } from '../larger-bounds/reached-bounds.js'
import { combinationsAround, findLargest, smallStates } from '../larger-bounds/small-corners.js'
import type { Engine } from './engine.js'
import {
  featuresInFailover,
  likeKnownBugs,
  nearDeparture,
  nearDifference,
  withEachFeature,
} from './lead-probes.js'
import {
  fewWalks,
  firstWalks,
  isBroken,
  maxServers,
  oneThread,
  type ProbeResult,
  probeOf,
  summarize,
} from './prober.js'
import { type CompleteRun, exploreLargerBounds, searchAbove } from './search-larger-bounds.js'
import { type SearchOptions, SearchState, serversIn, type Task } from './search-state.js'

export const stages = ['sample', 'follow', 'widen', 'exhaust'] as const
export type SearchStage = (typeof stages)[number]

/** Plans probes from the results of the earlier ones. */
type Batch = () => readonly Task[] | Promise<readonly Task[]>

/** The number of random walks where the variant differs from the spec. */
const manyWalks = 600
/** The lengths of guided walks. In corners with two servers, steps are so cheap that a short walk has more of them. */
const guidedSteps = { short: 4000, twoServers: 20_000, deep: 40_000, unexercised: 200_000 }

/** Several features often exercise the same transition. */
const maxFeatures = 2

/** All stages of one search. Its `onProbe` gets the share of the entire search. */
export async function searchBeyond(
  engine: Engine,
  run: CompleteRun,
  options: SearchOptions,
): ReturnType<VariantSearch['finish']> {
  let finished = 0
  const onProbe = (doing: string, share?: number) =>
    options.onProbe?.(doing, share === undefined ? undefined : (finished + share) / stages.length)
  const search = new VariantSearch(engine, run, { ...options, onProbe })
  for (; finished < stages.length; finished++) await search.take(stages[finished]!)
  return search.finish()
}

export class VariantSearch extends SearchState {
  private readonly taken = new Set<string>()

  /** The transitions that all probes together have taken. */
  get covered(): CoverageSummary {
    return coveredByAll(this.probes.map(({ covered }) => covered))
  }

  get hasViolation(): boolean {
    return this.probes.some(isBroken)
  }

  /** Takes the probes of a stage in their order, up to the first violation. */
  async take(stage: SearchStage): Promise<void> {
    const { signal, onProbe } = this.options
    const batches = this.options.isBrief ? this.briefBatches(stage) : this.batches(stage)
    for (const [at, plan] of batches.entries()) {
      if (this.hasViolation || signal.aborted) return
      await this.runAll(await plan(), (doing, share) => onProbe?.(doing, (at + share) / batches.length))
    }
  }

  private batches(stage: SearchStage): readonly Batch[] {
    return {
      sample: [
        () => nearDeparture(this),
        () => this.firstLook(),
        () => this.walk(this.differingCorners(), firstWalks),
      ],
      follow: [
        () => nearDeparture(this),
        () => withEachFeature(this),
        () => this.aroundFeatures(),
        () => featuresInFailover(this),
        () => nearDifference(this),
        () => likeKnownBugs(this),
      ],
      widen: [
        () => this.whereItDiffers(),
        () => this.shortWalks(),
        () => this.deepWalks(),
        () => this.rest(),
      ],
      exhaust: [() => this.smallCorners()],
    }[stage]
  }

  private briefBatches(stage: SearchStage): readonly Batch[] {
    const corners = this.corners.map(({ bounds }) => bounds)
    return {
      sample: [() => this.walk([...this.features, ...corners], fewWalks)],
      follow: [() => this.aroundFeatures()],
      widen: [() => this.walk(corners, firstWalks)],
      exhaust: [() => this.smallCorners()],
    }[stage]
  }

  private async runAll(
    planned: readonly Task[],
    onProbe: (doing: string, share: number) => void,
  ): Promise<void> {
    const { workers, signal } = this.options
    const distinct = new Map(planned.map((task) => [keyOf(task), task])).values()
    const tasks = [...distinct].filter((task) => !this.taken.has(keyOf(task)) && this.hasBudgetFor(task))
    for (const task of tasks) this.taken.add(keyOf(task))
    const stop = new AbortController()
    const started: Promise<readonly ProbeResult[]>[] = []
    const startNext = (): void => {
      const running = stop.signal.aborted ? undefined : tasks[started.length]?.run(stop.signal)
      if (running === undefined) return
      started.push(running)
      // A failure is thrown below, if that result is needed.
      running.then(
        (probes) => probes.some(isBroken) || signal.aborted || startNext(),
        () => {},
      )
    }
    if (this.hasViolation) return
    startNext()
    if (workers > 1) startNext()
    try {
      for (let at = 0; at < started.length && !this.hasViolation; at++) {
        onProbe(`at ${tasks[at]!.place}`, at / tasks.length)
        const probes = await started[at]!
        this.probes.push(...probes)
        if (tasks[at]!.isLead) for (const probe of probes) this.ofLeads.add(probe)
      }
    } finally {
      stop.abort()
      await Promise.allSettled(started)
    }
  }

  /**
   * Builds the report. `ahead` has what was searched, and any violation at the smallest bounds found. If the variant behaved like
   * the spec in its own run, `exercise` has the nearest bounds at which it differs, or null if the search found none.
   */
  async finish(): Promise<{ readonly ahead: LargerBoundsResult } & Partial<Difference>> {
    const { prober, probes } = this
    const found = probes.find(isBroken)
    if (found)
      this.options.onProbe?.(`${found.broken!.violation.rule} is violated; looking for smaller bounds`)
    const smallest = found && (await prober.fewestFlags(found))
    const searched = probes.filter((each) => each.walks === 0 && this.isNext(each) && !isBroken(each))
    const { waived } = this.covered
    const isFinished = found === undefined && !this.options.signal.aborted
    const ahead: LargerBoundsResult = {
      tried:
        this.budget.walkSteps === 0
          ? []
          : this.everywhere.filter((bounds) => this.probesAt(bounds).length > 0),
      ranked: this.rankNext(),
      explored: searched.flatMap(({ bounds, complete }) => (complete ? [bounds] : [])),
      begun: searched.flatMap(({ bounds, complete }) => (complete ? [] : [bounds])),
      corners: this.rankCorners()
        .filter(({ bounds }) => isFinished || this.probesAt(bounds).length > 0)
        .map(({ bounds }) => summarize(bounds, this.probesAt(bounds))),
      small: findLargest(probes.filter((each) => each.isSmall && !isBroken(each))),
      ...(this.budget.states === Infinity ? {} : { overBudget: this.findOverBudget() }),
      ...(waived && { waived }),
      broken: smallest?.broken ?? null,
      ...(smallest === undefined ? {} : { repeat: prober.flagsFor(smallest) }),
    }
    if (this.run.result.verdict !== 'not exercised' || this.options.isBrief) return { ahead }
    if (smallest?.broken)
      return {
        ahead,
        exercise: { bounds: smallest.bounds, breaks: smallest.broken.violation.rule },
        tried: [],
      }
    const nearest = this.findDifference()
    if (this.budget.walkSteps === 0)
      return { ahead, ...(nearest && { exercise: { bounds: nearest.bounds }, tried: [] }) }
    if (nearest === undefined)
      return { ahead, exercise: null, tried: ahead.tried.filter((each) => !this.isCorner(each)) }
    const difference = this.nearest ?? (await prober.nearestDifference(nearest))
    if (!isBroken(difference)) return { ahead, exercise: { bounds: difference.bounds }, tried: [] }
    const late = await prober.fewestFlags(difference)
    return { ahead: { ...ahead, broken: late.broken, repeat: prober.flagsFor(late) } }
  }

  private differingCorners(): readonly Bounds[] {
    return this.rankCorners().flatMap(({ bounds }) => (this.differs(bounds) ? [bounds] : []))
  }

  private hasBudgetFor({ method }: Task): boolean {
    return (method === 'states' ? this.budget.states : this.budget.walkSteps) > 0
  }

  private findOverBudget(): NonNullable<LargerBoundsResult['overBudget']> {
    const open = this.next.filter((bounds) => !this.probesAt(bounds).some(({ complete }) => complete))
    return { states: open, walks: open.filter((bounds) => this.probesAt(bounds).some(({ isCut }) => isCut)) }
  }

  private firstLook(): readonly Task[] {
    const next = this.next.filter((bounds) => differsByOneFlag(bounds, this.run.request.bounds))
    return this.walk([...next, ...this.corners.map(({ bounds }) => bounds)], fewWalks)
  }

  private aroundFeatures(): readonly Task[] {
    const { model, result } = this.run
    const known = [result.covered, ...this.reliedOn]
    const isNeeded = ({ covered }: ProbeResult) =>
      testsMoreThan(covered, known) || (covered.exercised === true && !known.some((each) => each.exercised))
    const needed = this.features.filter((bounds) => this.probesAt(bounds).some(isNeeded))
    return needed.slice(0, maxFeatures).flatMap((feature) => {
      const next = boundsToWalk(feature, model, result.covered).filter((each) =>
        differsByOneFlag(each, feature),
      )
      const corners = cornersAround(feature, model).filter(({ bounds }) => serversIn(bounds) < maxServers)
      return [
        ...this.walk([feature, ...next], firstWalks),
        // Only an exploration checks the goals, and lets either of two equal votes win.
        ...[feature, raiseToDefaults(feature, model)].map((bounds) => this.states(bounds)),
        ...corners.map(({ bounds }) => this.guidedWalk(bounds, guidedSteps.short)),
      ]
    })
  }

  private whereItDiffers(): readonly Task[] {
    const differsNext =
      this.run.result.verdict === 'holds' ||
      this.next.some((bounds) => this.probesAt(bounds).length > 0 && this.differs(bounds))
    return this.thorough(
      differsNext,
      this.rankCorners().filter(({ bounds }) => this.differs(bounds)),
    )
  }

  private shortWalks(): readonly Task[] {
    const all = this.everywhere.toSorted((a, b) => serversIn(a) - serversIn(b))
    const unfinished = all.filter((bounds) => !this.probesAt(bounds).some(({ complete }) => complete))
    const unwalked = unfinished.filter((bounds) =>
      this.probesAt(bounds).every(({ walks, isCut }) => walks < firstWalks && !isCut),
    )
    const searchesEverywhere = this.hasUnexercisedPart()
    // A leader of many learners has so many states that a guided walk never gets far.
    const guided = unfinished.filter(
      (bounds) => serversIn(bounds) <= maxServers && (searchesEverywhere || this.isCorner(bounds)),
    )
    const stepsAt = (bounds: Bounds) =>
      serversIn(bounds) === 2 && this.isCorner(bounds) ? guidedSteps.twoServers : guidedSteps.short
    return [
      ...guided.map((bounds) => this.guidedWalk(bounds, stepsAt(bounds))),
      ...this.walk(unwalked, firstWalks),
    ]
  }

  private deepWalks(): readonly Task[] {
    const searchesEverywhere = this.hasUnexercisedPart()
    return this.rankCorners()
      .filter(({ bounds, isDeep }) => isDeep && (searchesEverywhere || this.differs(bounds)))
      .map(({ bounds }) =>
        this.guidedWalk(bounds, searchesEverywhere ? guidedSteps.unexercised : guidedSteps.deep),
      )
  }

  private rest(): readonly Task[] {
    const searchesEverywhere = this.options.isThorough === true || this.hasUnexercisedPart()
    const corners = this.rankCorners()
    return [
      ...this.thorough(
        true,
        corners.filter(({ bounds }) => searchesEverywhere || this.differs(bounds)),
      ),
      // Walks that saw no difference prove nothing: a change may show only at the third occurrence of a step.
      ...corners.filter(({ isShallow }) => isShallow).map(({ bounds }) => this.states(bounds)),
    ]
  }

  private smallCorners(): readonly Task[] {
    const { request, model } = this.run
    const all = combinationsAround(request.bounds, model)
    return [...new Set(all.map(serversIn))].map((servers) => ({
      place: `the small corners of ${servers} servers`,
      method: 'states',
      run: (stop) =>
        this.prober.exploreSmall(
          all.filter((bounds) => serversIn(bounds) === servers),
          this.probes.filter(({ states }) => states <= smallStates),
          stop,
        ),
    }))
  }

  private thorough(withNext: boolean, corners: readonly Corner[]): readonly Task[] {
    const next: Task = { place: 'the next bounds', method: 'states', run: (stop) => this.exploreNext(stop) }
    return [
      ...(withNext ? [next] : []),
      ...this.walk(
        corners.map(({ bounds }) => bounds),
        manyWalks,
      ),
      ...corners.filter(({ isShallow }) => isShallow).map(({ bounds }) => this.states(bounds)),
    ]
  }

  private async exploreNext(stop: AbortSignal): Promise<readonly ProbeResult[]> {
    const { engine, run } = this
    const probes: ProbeResult[] = []
    // As many states at all next bounds together as the run had, within limits.
    const deadline = { states: Math.min(400_000, this.budget.states, Math.max(50_000, run.result.distinct)) }
    const search = searchAbove(run, this.rankNext())
    const signal = AbortSignal.any([this.options.signal, stop])
    const explored = exploreLargerBounds(engine, run.request, search, deadline, oneThread, signal)
    for await (const { request, result } of explored) {
      if (result.inSpec === undefined || result.violations.length > 0)
        probes.push(probeOf(request.bounds, result))
      if (result.violations.length > 0 || this.budget.only !== undefined) break
    }
    return probes
  }
}

const keyOf = ({ place, method }: Task): string => `${method} at ${place}`

const differsByOneFlag = (bounds: Bounds, from: Bounds): boolean =>
  flagsBeyond(bounds, from).split('--').length === 2
