/** The method of the throughput and latency benchmarks: warm each server up, then measure the same processes in alternating rounds. */
import {
  formatFigures,
  formatWarmUp,
  type RoundFigures,
  perSecond,
  type Round,
  type WarmUp,
} from './figures.js'
import { median } from './histogram.js'

export interface Schedule {
  readonly rounds: number
  readonly measureMs: number
  readonly maxWarmUpMs: number
  readonly progress: (line: string) => void
}

/** One load on one server or ensemble. */
export interface Trial {
  readonly title: string
  measure(ms: number): Promise<RoundFigures>
}

const windowMs = 1000
const minWindows = 6
/** A smaller rise is noise. */
const maxRise = 1.05
const maxCompilerShare = 0.05

/** @returns the rounds of each trial */
export async function measureWarm(trials: readonly Trial[], schedule: Schedule): Promise<Round[][]> {
  const warmUps: WarmUp[] = []
  for (const trial of trials) warmUps.push(await warmUp(trial, schedule))
  return alternate(trials, warmUps, schedule)
}

/** Runs a load until its rate has stopped rising, or until the schedule's limit. */
export async function warmUp(trial: Trial, { maxWarmUpMs, progress }: Schedule): Promise<WarmUp> {
  const windows: RoundFigures[] = []
  const ms = Math.min(windowMs, maxWarmUpMs)
  const say = (text: string): void =>
    progress(
      `warm-up  ${trial.title}: ${text}, from ${perSecond(windows[0]!.throughput)} to ${perSecond(windows.at(-1)!.throughput)}`,
    )
  for (;;) {
    windows.push(await trial.measure(ms))
    const result = { ms: windows.length * ms, isSteady: isSteady(windows) }
    if (result.isSteady || result.ms >= maxWarmUpMs) {
      say(formatWarmUp(result))
      return result
    }
    if (windows.length % 10 === 0) say(`${result.ms / 1000} s so far`)
  }
}

/** The order alternates, because each trial finds the machine as the previous one left it. */
export async function alternate(
  trials: readonly Trial[],
  warmUps: readonly WarmUp[],
  { rounds, measureMs, progress }: Schedule,
): Promise<Round[][]> {
  const results = trials.map((): Round[] => [])
  const order = [...trials.entries()]
  for (let round = 1; round <= rounds; round++, order.reverse())
    for (const [at, trial] of order) {
      const figures = await trial.measure(measureMs)
      results[at]!.push({ ...figures, warmUp: warmUps[at]! })
      progress(`round ${round}/${rounds}  ${trial.title}: ${formatFigures(figures)}`)
    }
  return results
}

/** Compares the last third of the windows with the third before it, so that a slow rise is seen over a long span. */
function isSteady(windows: readonly RoundFigures[]): boolean {
  if (windows.length < minWindows) return false
  const span = Math.max(minWindows / 2, Math.floor(windows.length / 3))
  const rates = windows.map(({ throughput }) => throughput)
  const isRising = median(rates.slice(-span)) > maxRise * median(rates.slice(-2 * span, -span))
  // A JVM's rate can stay flat for many seconds while its compilers are still at work.
  const isCompiling = median(windows.slice(-minWindows).map((each) => each.compilerShare)) > maxCompilerShare
  return !isRising && !isCompiling
}
