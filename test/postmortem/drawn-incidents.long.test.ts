/**
 * Incidents that nobody chose. 1: lost writes are reported and saved. 2: the advice leads to one ensemble, and loses nothing.
 * 3: without an operator nothing is a fault. `INCIDENTS=n` takes n seeds, from `INCIDENT_SEED` on.
 */
import test from 'ava'
import { firstSeed, isNight } from '../support/runs.js'
import { judgeIncident } from './judge-incident.js'

const seeds = Number(process.env['INCIDENTS'] ?? (isNight ? 1000 : 80))
const first = Number(process.env['INCIDENT_SEED'] ?? firstSeed(seeds))

test('an operator’s mistakes are reported, and their repair loses no acknowledged write', async (t) => {
  t.timeout(3_600_000)
  const counts = { clean: 0, unknown: 0, fault: 0, losing: 0 }
  // A few seeds may lose nothing, so further ones are taken until one does.
  for (let seed = first; seed < first + seeds + (counts.losing > 0 ? 0 : 100); seed++) {
    const { failures, report, story, lost } = await judgeIncident(seed)
    counts[report.verdict]++
    if (lost > 0) counts.losing++
    t.deepEqual(failures, [], [`INCIDENT_SEED=${seed}: ${report.sentence}`, ...story].join('\n'))
  }
  t.log(JSON.stringify(counts))
  t.not(counts.losing, 0)
})

test('beside a conflict of histories, the trees from before a SNAP are saved too', async (t) => {
  const { failures, lost } = await judgeIncident(5_000_344)
  t.deepEqual(failures, [])
  t.not(lost, 0)
})
