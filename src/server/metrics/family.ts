/** A metric family, as `mntr` and Prometheus export it: Apache's name, its type, and a sample for each set of labels. */
import type { Summary } from './summary.js'

export type Labels = Readonly<Record<string, string>>

export interface Sample<Value> {
  readonly labels: Labels
  readonly value: Value
}

/** The quantiles that Apache has of a summary. */
export type Detail = 'none' | 'median' | 'quantiles'

interface MetricHeading {
  readonly name: string
  readonly help: string
}

interface NumberFamily extends MetricHeading {
  readonly type: 'gauge' | 'counter'
  readonly samples: readonly Sample<number>[]
  /** `mntr` prints it with a decimal point. */
  readonly isFraction?: boolean
}

interface SummaryFamily extends MetricHeading {
  readonly type: 'summary'
  readonly samples: readonly Sample<Summary>[]
  readonly detail: Detail
}

export type Family = NumberFamily | SummaryFamily

const unlabelled: Labels = {}

export function alone<Value>(value: Value): readonly Sample<Value>[] {
  return [{ labels: unlabelled, value }]
}

/** Apache's one label for a learner or a namespace. */
export function byKey<Value>(values: Iterable<readonly [string, Value]>): readonly Sample<Value>[] {
  return [...values].map(([key, value]) => ({ labels: { key }, value }))
}

export function gauge(name: string, value: number, help: string, isFraction = false): Family {
  return { name, type: 'gauge', help, samples: alone(value), isFraction }
}
