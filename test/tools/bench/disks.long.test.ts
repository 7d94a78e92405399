/** The benchmark of slow disks. A busy machine only adds time, so the assertions are lower bounds. */
// runner: alone
import test from 'ava'
import { benchDisks } from '../../../tools/bench/disks/bench-disks.js'
import { diskLoads, diskTable } from '../../../tools/bench/disks/disk-table.js'
import { canSlowDisks } from '../../../tools/bench/disks/slow-disk.js'
import { ifInstalled } from '../../support/skips.js'

const withGcc = ifInstalled(canSlowDisks(), 'gcc', test)

withGcc('SERVICE-26: a real server’s writes wait for the delayed sync', async (t) => {
  const plan = {
    contenders: ['zoospec'] as const,
    rounds: 1,
    leadInMs: 50,
    maxWarmUpMs: 600,
    measureMs: 3000,
    progress: () => {},
  }
  const rows = await benchDisks(plan, (name) => /^1 server, 10 ms, (8|fixed)/.test(name))
  t.is(rows.length, 2)
  for (const { name, zoospec } of rows) t.true(zoospec.p50 >= 10, name)
})

test('a row of disks has its share of the limit, and the flushDelay that is best for its load', (t) => {
  const rest = {
    cpuPerRequest: 200,
    spread: { throughput: 0.1, p99: Number.NaN },
    warmUp: { ms: 7000, isSteady: true },
  }
  const apache = [
    { flushDelay: 0, throughput: 2000, p50: 3, p99: 4, ...rest },
    { flushDelay: 1, throughput: 2500, p50: 3, p99: 6, ...rest },
  ]
  const zoospec = { throughput: 3000, p50: 2, p99: 5, ...rest, cpuPerRequest: 100 }
  const text = diskTable(diskLoads.map((load) => ({ ...load, apache, zoospec }))).replaceAll(/ +/g, ' ')
  t.true(
    text.includes(
      '1 server, 2 ms, 8 clients 2,000/s ±10 % (50 %) 1: 2,500/s ±10 % (63 %) 3,000/s ±10 % (75 %) 1.50x 1.20x 1.6x MISSED 200 µs, 100 µs',
    ),
  )
  t.true(
    text.includes('3 servers, 2 ms, fixed rate 3.00, 4.00 ms 0: 3.00, 4.00 ms 2.00, 5.00 ms 0.80x 0.80x'),
  )
})
