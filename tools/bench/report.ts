/** The bench's table and its JSON: medians side by side, the ratio, the target, and whether it is met. */
import { newestRelease } from '../install/apache-releases.js'
import { alignColumns } from '../../src/base/text/wrap-lines.js'
import type { ContenderName } from './contenders.js'
import {
  type Figures,
  formatSpread,
  formatWarmUp,
  megabytes,
  microseconds,
  perSecond,
  type Round,
  spread,
  type WarmUp,
} from './figures.js'
import { median } from './histogram.js'
import { idle, type Load, startup } from './loads.js'
import type { BenchOptions, Results } from './rounds.js'

/** One line: a measurement on both sides. */
export interface Row {
  readonly name: string
  readonly unit: 'replies/s' | 'ms' | 'µs' | 'bytes'
  /** Medians over the rounds; null if not measured. */
  readonly apache: number | null
  readonly zoospec: number | null
  /** Half the range of the rounds, as a share of the median. */
  readonly spread: Readonly<Record<ContenderName, number>>
  /** Only the first line of a load has it. */
  readonly warmUp?: Partial<Record<ContenderName, WarmUp>>
  /** The factor by which it is better than Apache: above 1 is better, whatever the unit. */
  readonly ratio: number | null
  /** The ratio that must be reached, or 0. */
  readonly target: number
  readonly isMet: boolean | null
}

/** Every line of the results. */
export function rows(plan: BenchOptions, results: Results): Row[] {
  return [
    ...plan.loads.flatMap((load) => loadRows(load, results.loads.get(load.name)!)),
    ...(plan.measures.memory
      ? [
          row(
            `memory: ${count(idle.sessions * plan.scale)} idle sessions, ${count(idle.watches * plan.scale)} watches`,
            'bytes',
            results.memory.get('apache')?.map(({ growth }) => growth),
            results.memory.get('zoospec')?.map(({ growth }) => growth),
            1 / idle.target,
          ),
        ]
      : []),
    ...(plan.measures.startup
      ? [
          row(
            `start to first answer, ${count(startup.znodes * plan.scale)} znodes`,
            'ms',
            results.startup.get('apache'),
            results.startup.get('zoospec'),
            startup.target,
          ),
        ]
      : []),
  ]
}

/** The lines of a load. */
export function loadRows(load: Load, rounds: ReadonlyMap<ContenderName, readonly Round[]>): Row[] {
  const targets = { throughput: load.target, p99: load.boundsP99 ? 1 : 0, cpuPerRequest: 0 }
  return figureRows(load.name, rounds, targets)
}

const figureLabels: Readonly<Record<keyof Figures, readonly [suffix: string, unit: Row['unit']]>> = {
  throughput: ['', 'replies/s'],
  p50: [' p50', 'ms'],
  p99: [' p99', 'ms'],
  cpuPerRequest: [' CPU per request', 'µs'],
}

/** A line for each figure in `targets`. */
function figureRows(
  name: string,
  rounds: ReadonlyMap<ContenderName, readonly Round[]>,
  targets: Partial<Figures>,
): Row[] {
  const warmUp = Object.fromEntries([...rounds].map(([contender, [first]]) => [contender, first!.warmUp]))
  return (Object.keys(targets) as (keyof Figures)[]).map((figure, at) => {
    const [suffix, unit] = figureLabels[figure]
    const values = (contender: ContenderName) => rounds.get(contender)?.map((round) => round[figure])
    const line = row(name + suffix, unit, values('apache'), values('zoospec'), targets[figure]!)
    return at === 0 ? { ...line, warmUp } : line
  })
}

/** A line of the table. */
export function row(
  name: string,
  unit: Row['unit'],
  apacheValues: readonly number[] | undefined,
  zoospecValues: readonly number[] | undefined,
  target: number,
): Row {
  const apache = apacheValues === undefined ? null : median(apacheValues)
  const zoospec = zoospecValues === undefined ? null : median(zoospecValues)
  const ratio =
    apache === null || zoospec === null ? null : unit === 'replies/s' ? zoospec / apache : apache / zoospec
  const spreads = { apache: spread(apacheValues ?? []), zoospec: spread(zoospecValues ?? []) }
  const isMet = ratio === null || target === 0 ? null : ratio >= target
  return { name, unit, apache, zoospec, spread: spreads, ratio, target, isMet }
}

/** The table as text. */
export function table(lines: readonly Row[], results: Pick<Results, 'ceiling'>): string {
  const cells = lines.map(({ name, unit, apache, zoospec, spread, warmUp = {}, ratio, target, isMet }) => [
    name,
    shown(apache, unit) + formatSpread(spread.apache),
    shown(zoospec, unit) + formatSpread(spread.zoospec),
    ratio === null ? '-' : `${ratio.toFixed(2)}x`,
    target === 0 ? '' : target === 1 ? 'no worse' : `${target.toFixed(1)}x`,
    isMet === null ? '' : isMet ? 'met' : 'MISSED',
    Object.values(warmUp).map(formatWarmUp).join(', '),
  ])
  const all = [['load', `Apache ${newestRelease}`, 'zoospec', 'ratio', 'target', '', 'warm-ups'], ...cells]
  const text = alignColumns(all, (column) => column > 0).map((line) => line.trimEnd())
  const ceilings = [...results.ceiling].map(
    ([shape, { throughput }]) => `the generator reaches ${perSecond(throughput)} on an echo with ${shape}`,
  )
  return [
    text[0]!,
    '-'.repeat(text[0]!.length),
    ...text.slice(1),
    '',
    'Medians over the rounds, ± half their range. A ratio says how many times better zoospec is: more replies, or less time or memory.',
    ...(lines.some(({ unit }) => unit === 'bytes')
      ? [
          "Memory is resident memory (of idle sessions, its growth); Apache's after a full collection (jcmd GC.run), zoospec's as it stands.",
        ]
      : []),
    ...ceilings,
    '',
  ].join('\n')
}

function shown(value: number | null, unit: Row['unit']): string {
  if (value === null) return '-'
  if (unit === 'replies/s') return perSecond(value)
  if (unit === 'µs') return microseconds(value)
  return unit === 'bytes' ? megabytes(value) : `${value.toFixed(value < 100 ? 2 : 0)} ms`
}

function count(value: number): string {
  return Math.round(value).toLocaleString('en-US')
}
