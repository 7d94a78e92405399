/** One verdict of several parts. */
// runner: computes
import test from 'ava'
import { formatMerged } from '../../../src/base/shards/format-merged.js'
import { differenceOf, mergeParts } from '../../../src/base/shards/merge-parts.js'
import { partFormat, type PartReport } from '../../../src/base/shards/part-report.js'
import { noPaint } from '../../../src/base/text/colors.js'

const run = { verb: 'simulate', flags: { seeds: '9' }, files: { 'zoospec itself': 'ab' } }

function part(number: number, fields: Partial<PartReport> = {}): PartReport {
  return {
    format: partFormat,
    run,
    part: { number, of: 3 },
    state: 'done',
    pieces: 'seeds',
    planned: 3,
    ran: 3,
    findings: [],
    reached: [],
    seconds: 2,
    ...fields,
  }
}

const text = (...parts: readonly PartReport[]) =>
  formatMerged(mergeParts(parts), { width: 100, paint: noPaint })

test('nothing is found only if every part ran to its end', (t) => {
  t.is(mergeParts([part(2), part(1), part(3)]).verdict, 'found nothing')
  t.is(text(part(1), part(2), part(3)), 'found nothing: 9 seeds in 3 of 3 parts, 6.0 s in all\n')
  const missing = mergeParts([part(3), part(1)])
  t.like(missing, { verdict: 'incomplete', missing: [2], ran: 6 })
  const killed = [part(1), part(2, { state: 'begun', ran: 1 }), part(3)]
  t.is(mergeParts(killed).verdict, 'incomplete')
  t.regex(text(...killed), /^part 2\/3 ended with an error or still runs: 1 of 3 seeds ran\nincomplete; /)
})

test('findings that are the same are one, with the parts that have it', (t) => {
  const finding = { key: 'BROADCAST-74', text: 'BROADCAST-74: a write is lost', again: 'npx zoospec x' }
  const other = { key: 'SERVICE-20', text: 'SERVICE-20: a write comes twice' }
  const report = mergeParts([
    part(3, { findings: [{ ...finding, again: 'npx zoospec y' }] }),
    part(1, { findings: [finding, other] }),
  ])
  t.is(report.verdict, 'found')
  t.deepEqual(
    report.findings.map(({ key, parts }) => [key, parts]),
    [
      ['BROADCAST-74', [1, 3]],
      ['SERVICE-20', [1]],
    ],
  )
})

test('a part that ran again counts once, and keeps what either run found', (t) => {
  const finding = { key: 'A-1', text: 'A-1' }
  const report = mergeParts([
    part(1, { state: 'begun', ran: 1, findings: [finding] }),
    part(1),
    part(2),
    part(3),
  ])
  t.like(report, { verdict: 'found', ran: 9, unfinished: [] })
})

test('coverage adds up, and schedules for the next run are the newest of each part', (t) => {
  const report = mergeParts([
    part(1, { reached: ['a', 'b'], reachable: ['a', 'b', 'c', 'd'], schedules: [1, 2] }),
    part(2, { reached: ['b', 'c'], reachable: ['a', 'b', 'c', 'd'], schedules: [3] }),
  ])
  t.like(report, { reached: ['a', 'b', 'c'], unreached: ['d'], schedules: [1, 3, 2] })
  const many = Array.from({ length: 80 }, (_, at) => at)
  const { schedules } = mergeParts([part(1, { schedules: many }), part(2, { schedules: [99] })])
  t.is(schedules.length, 50)
  t.true(schedules.includes(99) && schedules.includes(79) && !schedules.includes(0))
})

test('parts of different runs are told apart', (t) => {
  t.is(differenceOf([part(1), part(2)]), undefined)
  const other = part(2, { run: { ...run, flags: { seeds: '12' } } })
  t.is(
    differenceOf([part(1), other]),
    'zoospec simulate --seeds 9 in 3 parts, with zoospec itself ab, and zoospec simulate --seeds 12 in 3 parts, with zoospec itself ab',
  )
  t.regex(differenceOf([part(1), part(2, { part: { number: 2, of: 4 } })])!, /in 4 parts/)
})
