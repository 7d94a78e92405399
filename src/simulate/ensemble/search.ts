/** Coverage-guided fuzzing for `zoospec simulate`: half of the runs generate a fault schedule, and half mutate one that added coverage. */
import { Random } from '../../base/random/random.js'
import { isOwn, type Shard } from '../../base/shards/shard.js'
import { drawLivenessSchedule, drawSchedule, type Size, withSomeChanges } from './draw-schedule.js'
import { withSettings, withSlowHousekeeping } from './draw-settings.js'
import type { Fault, Schedule } from './fault.js'
import { type RunOptions, type RunResult, runSchedule } from './run-schedule.js'

/** The size of the corpus: the last schedules that added coverage. */
const corpusSize = 50
const randomStream = 3

export interface SearchRun {
  readonly schedule: Schedule
  readonly result: RunResult
  /** The numbers of new steps, and of all steps so far. */
  readonly added: number
  readonly reached: number
}

export interface SearchOptions extends RunOptions {
  /** The kinds of faults to draw; all by default. */
  readonly only?: readonly Fault['type'][] | undefined
  /** Runs only this shard's seeds. Their schedules don't join the corpus, so a seed gives the same run in any sharding. */
  readonly shard?: Shard | undefined
  /** Whether runs have a liveness phase. Their schedules are not varied, because each fits its own quorum and limits. */
  readonly liveness?: boolean
  readonly earlier?: EarlierRuns | undefined
}

/** The coverage and the corpus of earlier runs. */
export interface EarlierRuns {
  readonly reached: readonly string[]
  /** Schedules to vary. */
  readonly schedules: readonly Schedule[]
}

/** @param first the first seed; the next ones follow */
export async function* search(
  size: Size,
  first: number,
  count: number,
  options: SearchOptions = {},
): AsyncGenerator<SearchRun> {
  const { shard, earlier, liveness = false } = options
  // The other modes choose their own faults.
  const drawsAll = !(liveness || options.only || size.overload || size.recipes)
  const reached = new Set(earlier?.reached)
  const corpus = [...(earlier?.schedules ?? [])]
  for (let seed = first; seed < first + count; seed++) {
    if (shard !== undefined && !isOwn(shard, seed - first)) continue
    const random = new Random(seed, randomStream)
    const isVaried = !liveness && corpus.length > 0 && random.below(2) === 0
    const drawn = (liveness ? drawLivenessSchedule : drawSchedule)(seed, size, options.only)
    const chosen = isVaried ? vary(random.pick(corpus), drawn, random) : drawn
    const schedule = withSettings(drawsAll ? withSlowHousekeeping(withSomeChanges(chosen)) : chosen)
    const result = await runSchedule(schedule, options)
    const before = reached.size
    for (const turn of result.reached) reached.add(turn)
    const added = reached.size - before
    if (added > 0 && shard === undefined) corpus.push(schedule)
    if (corpus.length > corpusSize) corpus.shift()
    yield { schedule, result, added, reached: reached.size }
  }
}

/** Mutates a schedule: keeps about 4/5 of its faults, adds 1/3 of another's, and moves each by up to 100 ms. */
function vary(of: Schedule, other: Schedule, random: Random): Schedule {
  const own = of.faults.filter(() => random.below(5) > 0)
  const foreign = other.faults.filter(() => random.below(3) === 0)
  const faults = [...own, ...foreign]
    .map(({ at, fault }) => ({ at: Math.max(0, Math.round(at + (random.part() - 0.5) * 200)), fault }))
    .sort((a, b) => a.at - b.at)
  return { ...of, seed: other.seed, faults }
}
