/**
 * Incidents that nobody chose. 1: lost writes are reported and saved. 2: the advice leads to one ensemble, and loses nothing.
 * 3: without an operator nothing is a fault. 4: a named cause has happened. 5: after the advice, the next run is clean.
 * 6: healthy servers raise no alarm, even if they are copied minutes apart. `INCIDENTS=n` takes n seeds, from `INCIDENT_SEED` on.
 */
// runner: computes
import test from 'ava'
import { firstSeed, isNight } from '../support/runs.js'
import { isDueRepair, validateIncident } from './validate-incident.js'
import { drawIncident } from './operator.js'
import { loadIncident, storeIncident } from './stored-incident.js'

const seeds = Number(process.env['INCIDENTS'] ?? (isNight ? 1000 : 80))
const first = Number(process.env['INCIDENT_SEED'] ?? firstSeed(seeds))

/** A seed that fails writes its file, so that it can be added to the rare incidents below. */
const fileOf = (seed: number): string => `test/postmortem/rare-incidents/${seed}.json.br`
const validateStored = (seed: number) => validateIncident(loadIncident(fileOf(seed)))

test('an operator’s mistakes are reported, and their repair loses no acknowledged write', async (t) => {
  t.timeout(3_600_000)
  const counts = { clean: 0, unknown: 0, fault: 0, losing: 0 }
  // A few seeds may lose nothing, so further ones are taken until one does.
  for (let seed = first; seed < first + seeds + (counts.losing > 0 ? 0 : 100); seed++) {
    const { failures, report, story, lost } = await drawIncident(seed)
      .then(validateIncident)
      .catch((cause) => {
        throw new Error(`INCIDENT_SEED=${seed}`, { cause })
      })
    if (failures.length > 0) storeIncident(await drawIncident(seed), fileOf(seed))
    counts[report.verdict]++
    if (lost > 0) counts.losing++
    t.deepEqual(failures, [], [`INCIDENT_SEED=${seed}: ${report.sentence}`, ...story].join('\n'))
  }
  t.log(JSON.stringify(counts))
  t.not(counts.losing, 0)
})

/** Incidents that about one seed in a thousand has drawn, with the lost writes and some words of the report. */
const rare: Readonly<Record<string, readonly [seed: number, lostWrites: number, words: string]>> = {
  'beside a conflict, only files from before a SNAP have some writes': [
    5_000_344,
    38,
    '0x100000001 is one transaction',
  ],
  'a SNAP of another history has a zxid among the dropped ones': [
    524_927_007,
    39,
    'replaced that of server 3,',
  ],
  'an overwritten history has parted again': [524_927_685, 83, 'replaced that of servers 1, 2, 3 and 5'],
  'a server has a third history': [31_001_981, 115, '0x100000007 is one transaction'],
  'all servers have lost the log of a whole epoch': [31_002_289, 8, 'by the digest in 0x200000001'],
  'a log continues the files of another ensemble': [73_000_331, 8, 'by the digest in 0x100000013'],
  'a deleted log looks like a hole that came by SNAP': [524_930_554, 45, 'server 1 lacks 0x100000032'],
  'a deleted log had only discarded proposals': [31_003_011, 0, 'server 2 lacks 0x100000054'],
  'a log is deleted in an epoch whose end is purged': [524_930_028, 0, 'server 5 lacks 0x300000018'],
  'no member’s log reaches back to a server that ran standalone': [
    524_931_349,
    38,
    'server 2 lists no members',
  ],
  'a server has lost its logs in an epoch without transactions': [
    31_000_982,
    15,
    'server 2 votes with epoch 4',
  ],
  'another ensemble’s leader has had a server drop its epoch': [
    73_000_237,
    55,
    'without 0x100000001 to 0x10000003d',
  ],
  'only a dropped snapshot has some writes': [73_000_156, 57, 'epoch 2 began without 0x100000026'],
  'a dropped log has no write, but the snapshot before it has': [810_001_652, 44, 'without 0x100000027 to'],
  'an overwritten log has no snapshot, and begins before all others': [
    605_320_267,
    28,
    'from 0x200000016 to',
  ],
  'a standalone run has only ended sessions, with zxids that the others have purged': [
    842_942_481,
    0,
    'is not the same on servers 1 and 3 as on server 2',
  ],
  'a server has logged writes to znodes that it lacks': [250_061_239, 27, 'lacks the writes from'],
  'another ensemble’s server has followed by DIFF, until a SNAP replaced its tree': [
    90_108_431,
    18,
    'files of server 1 have a change of /w315609182-1',
  ],
}

for (const [what, [seed, lostWrites, words]] of Object.entries(rare))
  test.serial(`no write is lost if ${what}`, async (t) => {
    const { failures, report, lost } = await validateStored(seed)
    t.is(lost, lostWrites)
    t.deepEqual(failures, [])
    const told = [report.sentence, ...report.causes.map(({ trace }) => trace)].join('\n')
    t.true(told.includes(words), told)
  })

const rareRepairs: Readonly<Record<string, number>> = {
  'the logs after a restored snapshot are gone up to the next epoch': 308,
  'the repair empties a second server of an earlier quorum': 718,
  'a failed leader’s epoch outvotes the newest proposals': 81_184_899,
  'logs conflict, but end alike': 70_000_092,
  'only a former dataLogDir has another ensemble’s writes': 70_000_931,
  'a former dataLogDir is ahead, without a lasting write': 234_836_442,
  'the other lists lack a standalone server': 70_001_200,
  'another ensemble’s tree seems to be behind': 81_000_060,
  'a shorter list lacks a myid that was given twice': 840_277_564,
  'a myid is given twice just before a list without it': 840_277_897,
}

for (const [what, seed] of Object.entries(rareRepairs))
  test.serial(`the advice works if ${what}`, async (t) => {
    const { failures, story } = await validateStored(seed)
    t.deepEqual(failures, [], story.join('\n'))
  })

test.serial(
  'BROADCAST-14: a server that stops before it writes currentEpoch needs a repair only for Apache',
  async (t) => {
    const { failures, report } = await validateStored(81_184_559)
    t.deepEqual(failures, [])
    t.regex(report.sentence, /server 3 can't start: its file currentEpoch .* only Apache refuses that/)
  },
)

test('BROADCAST-14: that repair is a false alarm for a synchronized server, and so is any other step', (t) => {
  const images = ['1', '2'].map((current) => ({
    files: new Map([
      ['currentEpoch', Buffer.from(current)],
      ['acceptedEpoch', Buffer.from('2')],
    ]),
  }))
  t.true(isDueRepair('Stop server 1, and write that file again:', images))
  t.false(isDueRepair('Stop server 2, and write that file again:', images))
  t.false(isDueRepair('Stop server 1, and empty its folder:', images))
})
