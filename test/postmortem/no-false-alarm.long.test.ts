/** Ensembles with faults and without bugs are never called faulty, whenever they are copied. `CLEAN_ENSEMBLES=n` takes n seeds. */
// runner: computes
import test from 'ava'
import { postmortem } from '../../src/postmortem/postmortem.js'
import { drawSchedule, faultTypes, type Size } from '../../src/simulate/ensemble/draw-schedule.js'
import { noCompression } from '../../src/simulate/ensemble/simulated-member.js'
import { firstSeed, isNight } from '../support/runs.js'
import { copiesOf } from './simulated-copies.js'

const seeds = Number(process.env['CLEAN_ENSEMBLES'] ?? (isNight ? 200 : 8))
const first = Number(process.env['CLEAN_SEED'] ?? firstSeed(seeds))
const duration = 15_000
const sizes: readonly Size[] = [
  { servers: 3, observers: 0, clients: 5, duration },
  { servers: 5, observers: 0, clients: 5, duration },
  { servers: 3, observers: 1, clients: 5, duration, localSessions: true },
  { servers: 3, observers: 2, clients: 5, duration },
]

const usual = faultTypes().filter((type) => type !== 'reconfigure')
const faults = [
  ['isolate', 'split', 'crash', 'reset'],
  usual,
  usual,
  ['reconfigure', 'crash', 'split', 'isolate'],
] as const

/** Whether each cause is one that no file can decide: a proposal that may be uncommitted, or a change before an epoch whose logs are purged. */
function isUndecidable({ causes, open, epochs }: ReturnType<typeof postmortem>['report']): boolean {
  const lacksLogs = epochs.some(({ transactions, loggedBy }) => transactions !== 0 && loggedBy.length === 0)
  return (
    causes.length > 0 &&
    causes.every(
      ({ zxid, doubt }) =>
        open!.some((range) => range.first === zxid) || (lacksLogs && doubt?.endsWith('are purged') === true),
    )
  )
}

test('no copy of a simulated ensemble has a fault, and healed ensembles are clean but for unproven proposals', async (t) => {
  t.timeout(3_600_000)
  const counts = { clean: 0, unknown: 0, fault: 0, torn: 0, discarding: 0, changing: 0, unproven: 0 }
  const hasEachKind = () => counts.clean > 2 * seeds && counts.discarding > 0 && counts.changing > 0
  // A few seeds may lack a kind of history, so further ones are taken until each was validated.
  for (let seed = first; seed < first + (hasEachKind() ? seeds : 10 * seeds); seed++) {
    const at = Math.floor(seed / 2) % sizes.length
    const schedule = drawSchedule(seed, sizes[at]!, faults[at])
    for await (const { files, isHealed } of copiesOf(schedule)) {
      const { report, servers } = postmortem(files, { compression: noCompression, progress: () => {} })
      counts[report.verdict]++
      if (report.problems.length > 0) counts.torn++
      if (report.epochs.some(({ moments }) => moments.some(({ text }) => text.endsWith('was discarded'))))
        counts.discarding++
      if (servers.some(({ notables }) => notables.length > 0)) counts.changing++
      const isUnproven = isUndecidable(report)
      if (isHealed && isUnproven) counts.unproven++
      if (report.verdict === 'fault' || (isHealed && report.verdict !== 'clean' && !isUnproven))
        t.fail(`CLEAN_SEED=${seed}: ${report.sentence}`)
    }
  }
  t.log(JSON.stringify(counts))
  t.true(hasEachKind(), JSON.stringify(counts))
})

test('SESSION-53: an ensemble heals after its deposed leader has renewed a session that has ended', async (t) => {
  const healed = []
  for await (const { files, isHealed } of copiesOf(drawSchedule(7_423_590, sizes[3]!, faults[3])))
    if (isHealed) healed.push(postmortem(files, { compression: noCompression, progress: () => {} }))
  t.is(healed[0]?.report.verdict, 'clean')
})

test('a change that a purged epoch may have undone gets no verdict', async (t) => {
  const healed = []
  for await (const { files, isHealed } of copiesOf(drawSchedule(688_528, sizes[0]!, faults[0])))
    if (isHealed) healed.push(postmortem(files, { compression: noCompression, progress: () => {} }).report)
  t.is(healed[0]?.verdict, 'unknown')
  t.true(isUndecidable(healed[0]!))
})
