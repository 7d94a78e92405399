/** Summaries: their quantiles are those of the sorted values, nearly. */
// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import { Summary } from '../../../src/server/metrics/summary.js'
import { RecentQuantiles } from '../../../src/server/metrics/recent-quantiles.js'

const summaryOf = (values: readonly number[]): Summary => {
  const summary = new Summary()
  for (const value of values) summary.add(value)
  return summary
}

test('a quantile is that of the sorted values, within 1.6 %', async (t) => {
  const values = fc.array(fc.oneof(fc.nat(200), fc.nat(100_000), fc.nat(2 ** 31 - 1)), { minLength: 1 })
  const shares = fc.constantFrom(0.5, 0.9, 0.95, 0.99, 0.999)
  await fc.assert(
    fc.property(values, shares, (given, share) => {
      const sorted = given.toSorted((a, b) => a - b)
      const exact = sorted[Math.ceil(share * sorted.length) - 1]!
      return Math.abs(summaryOf(given).quantile(share) - exact) <= exact / 64
    }),
  )
  t.pass()
})

test('count, sum and extremes are exact; fractions count in the sum', (t) => {
  const { count, sum, min, max, mean } = summaryOf([0.25, 3.5, 120])
  t.deepEqual({ count, sum, min, max, mean }, { count: 3, sum: 123.75, min: 0, max: 120, mean: 41.25 })
})

test('without values all is 0, and a negative value counts for nothing', (t) => {
  const { count, min, max, mean } = summaryOf([-1])
  t.deepEqual({ count, min, max, mean }, { count: 0, min: 0, max: 0, mean: 0 })
  t.is(summaryOf([]).quantile(0.5), 0)
})

test('recent quantiles forget what is older than ten to twelve minutes', (t) => {
  let now = 0
  const minutes = (count: number) => count * 60_000
  const recent = new RecentQuantiles(() => now)
  const summary = summaryOf([50])
  const median = () => recent.of(summary, [0.5])[0]
  t.is(median(), 50)
  for (; now < minutes(8); now += minutes(0.5)) t.is(median(), 50)
  summary.add(7)
  summary.add(7)
  for (; now < minutes(13); now += minutes(0.5)) median()
  t.is(recent.of(summary, [1])[0], 7, 'the first value is too old')
  for (; now < minutes(30); now += minutes(0.5)) median()
  t.is(median(), NaN)
  t.is(summary.count, 3)
})

test('recent quantiles begin anew after a reset', (t) => {
  let now = 0
  const recent = new RecentQuantiles(() => now)
  const summary = summaryOf([50, 50, 50])
  for (; now < 500_000; now += 100_000) recent.of(summary, [0.5])
  summary.reset()
  summary.add(3)
  t.deepEqual(recent.of(summary, [0.5, 0.99]), [3, 3])
})
