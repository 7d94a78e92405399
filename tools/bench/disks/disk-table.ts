/** The loads of `npm run bench -- disks`, and the tables of their results. */
import { numbered } from '../../../src/base/text/format-numbers.js'
import { alignColumns } from '../../../src/base/text/wrap-lines.js'
import { newestRelease } from '../../install/apache-releases.js'
import { formatSpread, formatWarmUp, microseconds, perSecond, type Summary } from '../figures.js'

export interface DiskLoad {
  readonly name: string
  readonly servers: number
  readonly syncMs: number
  readonly clients: number
  /** The writes a second of all clients together. Without it, each client waits for its reply. */
  readonly rate?: number
}

/** Medians over the rounds. */
export interface DiskRow extends DiskLoad {
  readonly zoospec: Summary
  /** One for each value that was tried. Apache's default is 0. */
  readonly apache: readonly (Summary & { readonly flushDelay: number })[]
}

const rate = 1000

export const diskLoads: readonly DiskLoad[] = [1, 3].flatMap((servers) =>
  [0.5, 2, 10].flatMap((syncMs) => {
    const load = (clients: number, kind = numbered(clients, 'client')): DiskLoad => {
      return { name: `${numbered(servers, 'server')}, ${syncMs} ms, ${kind}`, servers, syncMs, clients }
    }
    return [load(1), load(8), load(32), { ...load(32, 'fixed rate'), rate }]
  }),
)

/** The replies a second that waiting clients get if each write takes one sync and no other time. */
const diskLimit = ({ clients, syncMs }: DiskLoad): number => (clients * 1000) / syncMs

export function diskTable(rows: readonly DiskRow[]): string {
  const waiting = rows.filter((row) => row.rate === undefined)
  const paced = rows.filter((row) => row.rate !== undefined)
  return [
    ...formatRows('setData, clients that wait', waiting),
    ...formatRows(`setData at ${perSecond(rate)}: p50, p99`, paced),
    ...new Set(rows.map(formatWarmUps)),
    'Medians over the rounds, ± half their range. In parentheses: the share of the limit, clients ÷ sync time.',
    'CPU time is that of all servers: Apache with its default, then zoospec.',
    'A ratio says how many times better zoospec is: more replies, or a shorter p99.',
    '',
  ].join('\n')
}

function formatWarmUps({ servers, apache, zoospec }: DiskRow): string {
  const others = apache.map(({ flushDelay, warmUp }) => `, flushDelay=${flushDelay} ${formatWarmUp(warmUp)}`)
  return `Warm-up of ${numbered(servers, 'server')}: zoospec ${formatWarmUp(zoospec.warmUp)}${others.join('')}.`
}

function formatRows(title: string, rows: readonly DiskRow[]): string[] {
  if (rows.length === 0) return []
  const head = [
    title,
    `Apache ${newestRelease}`,
    'best flushDelay',
    'zoospec',
    'ratio',
    'to best',
    'target',
    'CPU per write',
  ]
  return [...alignColumns([head, ...rows.map(formatCells)], (at) => at > 0).map((line) => line.trimEnd()), '']
}

function formatCells(row: DiskRow): string[] {
  const isPaced = row.rate !== undefined
  const merit = ({ throughput, p99 }: Summary) => (isPaced ? 1 / p99 : throughput)
  const format = ({ throughput, p50, p99, spread }: Summary) =>
    isPaced
      ? `${p50.toFixed(2)}, ${p99.toFixed(2)} ms${formatSpread(spread.p99)}`
      : `${perSecond(throughput)}${formatSpread(spread.throughput)} (${Math.round((100 * throughput) / diskLimit(row))} %)`
  const usual = row.apache.find(({ flushDelay }) => flushDelay === 0)
  const cpu = [...(usual === undefined ? [] : [usual]), row.zoospec]
    .map((each) => microseconds(each.cpuPerRequest))
    .join(', ')
  if (usual === undefined) return [row.name, '-', '-', format(row.zoospec), '-', '-', '', cpu]
  const best = row.apache.reduce((one, other) => (merit(other) > merit(one) ? other : one))
  const ratioTo = (other: Summary) => merit(row.zoospec) / merit(other)
  const target = targetOf(row)
  return [
    row.name,
    format(usual),
    `${best.flushDelay}: ${format(best)}`,
    format(row.zoospec),
    ...[usual, best].map((other) => `${ratioTo(other).toFixed(2)}x`),
    target === undefined ? '' : `${target}x ${ratioTo(usual) >= target ? 'met' : 'MISSED'}`,
    cpu,
  ]
}

function targetOf({ servers, syncMs, clients, rate }: DiskLoad): number | undefined {
  if (syncMs !== 2 || clients === 1 || rate !== undefined) return undefined
  return servers === 1 ? 1.6 : 1.4
}
