/** The text that Prometheus reads, and the lines of `mntr`. */
// runner: computes
import test from 'ava'
import { type Family, gauge } from '../../../src/server/metrics/family.js'
import { figuresOf } from '../../../src/server/metrics/figures.js'
import { prometheusText } from '../../../src/server/metrics/prometheus-text.js'
import { RecentQuantiles } from '../../../src/server/metrics/recent-quantiles.js'
import { Summary } from '../../../src/server/metrics/summary.js'

const recent = new RecentQuantiles(() => 0)
const measured = new Summary()
for (const value of [1, 2, 2.5]) measured.add(value)

const latency = (labels: Readonly<Record<string, string>>): Family => ({
  name: 'latency',
  help: 'Time',
  type: 'summary',
  detail: 'median',
  samples: [{ labels, value: measured }],
})

test('a summary has its median, count and sum, with its labels', (t) => {
  t.is(
    prometheusText([latency({ key: 'a"\\\n' })], recent),
    [
      '# HELP latency Time',
      '# TYPE latency summary',
      'latency{key="a\\"\\\\\\n",quantile="0.5"} 2',
      'latency_count{key="a\\"\\\\\\n"} 3',
      'latency_sum{key="a\\"\\\\\\n"} 5.5\n',
    ].join('\n'),
  )
})

test('only the named samples are printed', (t) => {
  const text = prometheusText([latency({}), gauge('other', 1, '')], recent, new Set(['latency_count']))
  t.is(text, '# HELP latency Time\n# TYPE latency summary\nlatency_count 3\n')
})

test('mntr names a summary’s figures as Apache does', (t) => {
  t.deepEqual(figuresOf([latency({ key: '2' })]), [
    ['avg_2_latency', '1.8333'],
    ['min_2_latency', 1],
    ['max_2_latency', 2],
    ['cnt_2_latency', 3],
    ['sum_2_latency', 6],
  ])
})
