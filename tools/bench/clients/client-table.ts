/** The results of `npm run bench -- clients`, for people and for programs. */
import { alignColumns } from '../../../src/base/text/wrap-lines.js'
import { median } from '../histogram.js'
import { formatSpread, megabytes, perSecond, spread } from '../figures.js'
import { type ClientLoad, type ClientName, clientNames, noWorse } from './client-loads.js'

/** One load: the median of each client's rounds. */
export interface ClientRow {
  readonly name: string
  readonly unit: 'a second' | 'bytes'
  readonly values: Partial<Record<ClientName, number>>
  /** Half the range of the rounds, as a share of the median. */
  readonly spreads: Partial<Record<ClientName, number>>
  /** How many times better zoospec is, whatever the unit. */
  readonly ratios: Partial<Record<ClientName, number>>
  /** The ratios that are lower than they must be. */
  readonly missed: readonly ClientName[]
}

const unitOf = ({ kind }: ClientLoad): ClientRow['unit'] => (kind === 'memory' ? 'bytes' : 'a second')

export const shown = (value: number, load: ClientLoad): string => inUnit(value, unitOf(load))

const inUnit = (value: number, unit: ClientRow['unit']): string =>
  unit === 'bytes' ? megabytes(value) : perSecond(value)

export function clientRow(load: ClientLoad, rounds: ReadonlyMap<ClientName, readonly number[]>): ClientRow {
  const unit = unitOf(load)
  const medians = [...rounds].map(([name, values]) => [name, median(values)] as const)
  const values: ClientRow['values'] = Object.fromEntries(medians)
  const { zoospec } = values
  const others = medians.filter(([name]) => name !== 'zoospec' && zoospec !== undefined)
  const ratios = others.map(
    ([name, value]) => [name, unit === 'bytes' ? value / zoospec! : zoospec! / value] as const,
  )
  return {
    name: load.name,
    unit,
    values,
    spreads: Object.fromEntries([...rounds].map(([name, all]) => [name, spread(all)])),
    ratios: Object.fromEntries(ratios),
    missed: ratios.flatMap(([name, ratio]) => (ratio < (load.targets?.[name] ?? noWorse) ? [name] : [])),
  }
}

export function clientTable(rows: readonly ClientRow[]): string {
  const cells = rows.map(({ name, unit, values, spreads, ratios, missed }) => [
    name,
    ...clientNames.map((client) => {
      const [value, ratio] = [values[client], ratios[client]]
      if (value === undefined) return '-'
      return `${inUnit(value, unit)}${formatSpread(spreads[client])}${ratio === undefined ? '' : `  ${ratio.toFixed(1)}x`}`
    }),
    missed.length === 0 ? 'met' : `MISSED: ${missed.join(', ')}`,
  ])
  const all = [['', ...clientNames, 'target'], ...cells]
  const lines = alignColumns(all, (column) => column > 0 && column <= clientNames.length)
  return [
    lines[0]!,
    '-'.repeat(Math.max(...lines.map(({ length }) => length))),
    ...lines.slice(1),
    '',
    "Medians over the rounds, ± half their range, on zoospec's server without fsync. A ratio says how many times better zoospec/client is: more a second, or less memory.",
    'Targets: 5x node-zookeeper-client with many outstanding requests, and no worse than any client in all else.',
    '',
  ].join('\n')
}
