/** The figures that a load yields, and their notation. */
import type { CpuTime } from './cpu-time.js'
import { median } from './histogram.js'

export interface Figures {
  /** Replies a second. */
  readonly throughput: number
  /** Milliseconds. */
  readonly p50: number
  readonly p99: number
  /** Microseconds of CPU time, summed over the servers. */
  readonly cpuPerRequest: number
}

export interface RoundFigures extends Figures {
  /** The share of the servers' CPU time that a JVM's compilers used. */
  readonly compilerShare: number
  /** CPU share of the busiest generator process; near 1, the generator is the limit. */
  readonly generatorCpu?: number
}

export interface WarmUp {
  readonly ms: number
  /** False if the time limit ended it. */
  readonly isSteady: boolean
}

/** A measurement, with the warm-up that preceded it. */
export interface Round extends RoundFigures {
  readonly warmUp: WarmUp
}

/** Medians over the rounds. */
export interface Summary extends Figures {
  readonly spread: Readonly<Record<'throughput' | 'p99', number>>
  readonly warmUp: WarmUp
}

export function cpuFigures(
  { totalMs, compilerMs }: CpuTime,
  requests: number,
): Pick<RoundFigures, 'cpuPerRequest' | 'compilerShare'> {
  return { cpuPerRequest: (1000 * totalMs) / requests, compilerShare: totalMs > 0 ? compilerMs / totalMs : 0 }
}

export function summarize(rounds: readonly Round[]): Summary {
  const all = (figure: keyof Figures): number[] => rounds.map((round) => round[figure])
  return {
    throughput: median(all('throughput')),
    p50: median(all('p50')),
    p99: median(all('p99')),
    cpuPerRequest: median(all('cpuPerRequest')),
    spread: { throughput: spread(all('throughput')), p99: spread(all('p99')) },
    warmUp: rounds[0]!.warmUp,
  }
}

/** Half the range of the values, as a share of their median. A single value has none, so the result is NaN. */
export const spread = (values: readonly number[]): number =>
  values.length < 2 ? Number.NaN : (Math.max(...values) - Math.min(...values)) / 2 / median(values)

/** The suffix of a median. */
export const formatSpread = (share = Number.NaN): string =>
  Number.isFinite(share) ? ` ±${Math.round(100 * share)} %` : ''

export const formatWarmUp = ({ ms, isSteady }: WarmUp): string =>
  `${ms / 1000} s${isSteady ? '' : ' (NOT WARM)'}`

export function formatFigures({
  throughput,
  p50,
  p99,
  cpuPerRequest,
  generatorCpu = 0,
}: RoundFigures): string {
  const limit = generatorCpu > 0.95 ? ' (the generator is the limit)' : ''
  return `${perSecond(throughput)}${limit}, p50 ${p50.toFixed(2)} ms, p99 ${p99.toFixed(2)} ms, CPU ${microseconds(cpuPerRequest)}`
}

export const formatSummary = (summary: Summary): string =>
  `${perSecond(summary.throughput)}${formatSpread(summary.spread.throughput)}, CPU ${microseconds(summary.cpuPerRequest)} per request, warm-up ${formatWarmUp(summary.warmUp)}`

export const perSecond = (throughput: number): string => `${Math.round(throughput).toLocaleString('en-US')}/s`

export const megabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(0)} MB`

export const microseconds = (time: number): string =>
  Number.isFinite(time) ? `${time.toFixed(time < 100 ? 1 : 0)} µs` : '-'
