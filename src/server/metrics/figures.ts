/** Metrics as lines of `mntr`, with the names that Apache derives there. */
import { javaDouble } from '../four-letter/format-answer.js'
import type { Figure } from '../four-letter/inspection.js'
import type { Detail, Family, Labels, Sample } from './family.js'
import type { Summary } from './summary.js'

const percentiles = { p50: 0.5, p95: 0.95, p99: 0.99, p999: 0.999 } as const

export function figuresOf(families: readonly Family[]): readonly Figure[] {
  return families.flatMap((family): readonly Figure[] => {
    const { name } = family
    if (family.type === 'summary') return familyFigures(name, family.samples, family.detail)
    return family.samples.map(({ labels, value }) => [
      keyed(name, labels),
      family.isFraction === true ? javaDouble(value) : value,
    ])
  })
}

/** Clients choose the names of namespaces, and a collector such as Telegraf drops the whole answer for one odd character. */
const isPlain = ({ labels: { key = '' } }: Sample<Summary>): boolean => /^[\w.-]*$/.test(key)

/** The shared key of all other names. No znode can have it. */
const otherNames: Labels = { key: '.' }

function familyFigures(name: string, samples: readonly Sample<Summary>[], detail: Detail): readonly Figure[] {
  const others = samples.flatMap((sample) => (isPlain(sample) ? [] : [sample.value]))
  return [
    ...samples
      .filter(isPlain)
      .flatMap(({ labels, value }) => summaryFigures(keyed(name, labels), value, detail)),
    ...(others.length === 0 ? [] : totalFigures(keyed(name, otherNames), addUp(others))),
  ]
}

type Totals = Pick<Summary, 'mean' | 'min' | 'max' | 'count' | 'sum'>

function addUp(summaries: readonly Summary[]): Totals {
  const used = summaries.filter(({ count }) => count > 0)
  const count = used.reduce((total, each) => total + each.count, 0)
  const sum = used.reduce((total, each) => total + each.sum, 0)
  if (count === 0) return summaries[0]!
  const [min, max] = [Math.min(...used.map((each) => each.min)), Math.max(...used.map((each) => each.max))]
  return { mean: sum / count, min, max, count, sum }
}

function totalFigures(name: string, { mean, min, max, count, sum }: Totals): readonly Figure[] {
  return [
    [`avg_${name}`, javaDouble(mean)],
    [`min_${name}`, min],
    [`max_${name}`, max],
    [`cnt_${name}`, count],
    [`sum_${name}`, Math.round(sum)],
  ]
}

function summaryFigures(name: string, summary: Summary, detail: Detail): readonly Figure[] {
  const figures = totalFigures(name, summary)
  if (detail !== 'quantiles') return figures
  return [
    ...figures,
    ...Object.entries(percentiles).map(([prefix, share]): Figure => [
      `${prefix}_${name}`,
      summary.quantile(share),
    ]),
  ]
}

function keyed(name: string, { key }: Labels): string {
  return key === undefined ? name : `${key}_${name}`
}
