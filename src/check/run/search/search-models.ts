/**
 * Searches larger bounds for a violation, after a variant (a user's change of the spec) has passed at its own. All models finish a
 * stage before the next one begins, and the first violation ends the search. The order of the stages follows the costs at which the
 * corpus's unsafe changes are found (`test/check/verdicts/corpus`).
 */
import type { CoverageSummary } from '../../coverage/coverage.js'
import type { ModelSearch } from '../../larger-bounds/model-search.js'
import { type CompleteRun, isBroken, type Probe } from '../../larger-bounds/probe.js'
import { type Bounds, flagsBeyond } from '../../larger-bounds/raise-bounds.js'
import type { DifferenceSearch, LargerBoundsResult } from '../../larger-bounds/reached-bounds.js'
import { summarize } from '../../larger-bounds/summarize-search.js'
import { Leads } from './follow-leads.js'
import { type ProbePool, runProbes, type ProbeTask } from './run-probes.js'
import { flagsToRepeat, shrinkDifference, shrinkViolation } from './smallest-bounds.js'

export interface SearchOptions extends Omit<ProbePool, 'onProbe'> {
  /** Bounds at which a run leaves the proof. The second call of a search may compare more than the first. */
  readonly findDeparture?: (run: CompleteRun, scope: 'failover' | 'corners') => Promise<Bounds | undefined>
  /** Called with a model, and what the search does there now. */
  readonly say?: (model: string, doing: string) => void
}

export interface SearchResult extends Partial<DifferenceSearch> {
  readonly ahead: LargerBoundsResult
  /** The coverage of all runs at larger bounds. */
  readonly covered: CoverageSummary
}

export const stages = ['sample', 'follow', 'widen'] as const
export type Stage = (typeof stages)[number]

/** The last round of `--raise-bounds` has more states than any memory holds. */
const maxRounds = 8

export class Search {
  /** @param models the most promising first */
  constructor(
    private readonly models: readonly ModelSearch[],
    private readonly options: SearchOptions,
  ) {}

  async run(taken: readonly Stage[] = stages): Promise<this> {
    for (const stage of taken) await this[stage]()
    return this
  }

  /** `--raise-bounds`: explores more and more states, until the time is up. */
  async raise(minutes: number): Promise<this> {
    const signal = AbortSignal.any([this.options.signal, AbortSignal.timeout(minutes * 60_000)])
    for (let round = 1; round <= maxRounds && !signal.aborted; round++)
      await this.take(`round ${round}`, (model) => model.raise(round), signal)
    return this
  }

  /** The results of the models, or only that of the violation, at the smallest bounds that show it. */
  async finish(): Promise<ReadonlyMap<ModelSearch, SearchResult>> {
    const violated = this.models.filter(({ violation }) => violation)
    const results = new Map<ModelSearch, SearchResult>()
    for (const model of violated.length > 0 ? violated : this.models)
      results.set(model, await this.resultOf(model))
    return results
  }

  private async sample(): Promise<void> {
    await this.forEachModel(async (leads, run) =>
      leads.followDeparture(await this.options.findDeparture?.(run, 'failover')),
    )
    await this.take('a first look', (model) => model.glance())
    await this.take('sampling', (model) => model.sample())
  }

  private follow(): Promise<void> {
    return this.forEachModel(async (leads, run) =>
      leads.followAll(await this.options.findDeparture?.(run, 'corners')),
    )
  }

  private widen(): Promise<void> {
    return this.take('the main search', (model) => model.widen())
  }

  private async forEachModel(follow: (leads: Leads, run: CompleteRun) => Promise<void>): Promise<void> {
    for (const model of this.models)
      if (!this.isOver) await follow(new Leads(model, this.poolFor('following a lead')), model.run)
  }

  private async take(
    name: string,
    plan: (model: ModelSearch) => readonly Probe[],
    signal = this.options.signal,
  ): Promise<void> {
    if (this.isOver) return
    const tasks = this.models.flatMap((model) =>
      plan(model).map((probe) => ({ model, subject: model.run, probe })),
    )
    for (const [{ model }, outcomes] of await runProbes(tasks, { ...this.poolFor(name), signal }))
      model.outcomes.push(...outcomes)
  }

  private poolFor(name: string): ProbePool {
    const onProbe = ({ subject: { request }, probe }: ProbeTask, share: number) => {
      const place =
        probe.method === 'range'
          ? `all small bounds of ${probe.bounds['servers']} servers`
          : flagsBeyond(probe.bounds, request.bounds)
      const done = share === 0 ? '' : `, ${Math.floor(100 * share)} % done`
      this.options.say?.(request.model, `${name}${done}, at ${place || 'the next bounds'}`)
    }
    return { ...this.options, onProbe }
  }

  private get isOver(): boolean {
    return this.options.signal.aborted || this.models.some(({ violation }) => violation)
  }

  /** If the variant behaved like the spec in its own run, `exercise` has the nearest bounds at which it differs, or null. */
  private async resultOf(model: ModelSearch): Promise<SearchResult> {
    const { run, covered, walkSteps, scope } = model
    const pool = this.poolFor('looking for smaller bounds')
    const ahead = summarize(model, model.violation === undefined && !this.options.signal.aborted)
    const isUnexercised = run.result.verdict === 'not exercised' && !scope.isBrief
    const nearest = isUnexercised && !model.violation ? model.findDifference() : undefined
    const difference =
      nearest && (walkSteps === 0 ? nearest : (model.nearest ?? (await shrinkDifference(run, nearest, pool))))
    const found = model.violation ?? (difference && isBroken(difference) ? difference : undefined)
    if (found !== undefined) {
      const smallest = await shrinkViolation(run, found, pool)
      const exercise = { bounds: smallest.bounds, breaks: smallest.broken!.violation.rule }
      const violated = { ...ahead, broken: smallest.broken, repeat: flagsToRepeat(run, smallest) }
      return { covered, ahead: violated, ...(isUnexercised && { exercise, tried: [] }) }
    }
    if (difference) return { covered, ahead, exercise: { bounds: difference.bounds }, tried: [] }
    if (!isUnexercised || walkSteps === 0) return { covered, ahead }
    return { covered, ahead, exercise: null, tried: ahead.tried.filter((each) => !model.isCorner(each)) }
  }
}
