/** Simulated servers whose members change take only steps of the proved protocol, and servers with a mistake don't. */
// runner: computes, large
import { readFileSync } from 'node:fs'
import test from 'ava'
import { makeZxid } from '../../spec/broadcast/zxid.js'
import type { ObservedMember } from '../../spec/proof/observed.js'
import { drawSchedule, faultTypes } from '../../src/simulate/ensemble/draw-schedule.js'
import { configTypes, operatorTypes } from '../../src/simulate/ensemble/fault.js'
import { AbstractState } from '../../src/simulate/ensemble/oracle/abstract-state.js'
import { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'
import { readSchedule, scheduleText } from '../../src/simulate/ensemble/schedule-file.js'
import { firstSeed, isNight } from '../support/runs.js'
import { runWith } from '../support/simulation/mutated-run.js'

const seeds = Number(process.env['PROOF_SEEDS'] ?? (isNight ? 30 : 1))
const size = { servers: 4, observers: 0, clients: 1, duration: 8000 }
const changes = drawSchedule(2, size, ['reconfigure'])

test.serial('PROOF-55: the comparison follows reconfigs to the end of a run, under all faults', async (t) => {
  t.timeout(60_000 * (seeds + 1))
  const drawn = Array.from({ length: seeds }, (_, at) =>
    drawSchedule(firstSeed(seeds) + at, { ...size, observers: 1, duration: 30_000 }, [
      ...faultTypes(),
      // The proof excludes overrides and static lists.
      ...configTypes.filter((type) => !operatorTypes.includes(type)),
    ]),
  )
  for (const schedule of [changes, ...drawn]) {
    const { violation, proof, reconfigurations } = await runSchedule(schedule, { followsProof: true })
    t.is(violation?.message, undefined, scheduleText(schedule))
    t.is(proof!.excluded, undefined)
    if (schedule === changes) t.true(reconfigurations > 3 && proof!.reconfigs === reconfigurations)
  }
})

test.serial(
  'RECONFIGURATION-20: a list that a leader stored just before its crash counts as proposed',
  async (t) => {
    const fault = { type: 'reconfigure', voters: [1, 2], observers: [], moved: [] } as const
    const schedule = { ...size, seed: 1, servers: 2, faults: [{ at: 3000, fault }] }
    const result = await runSchedule(schedule, {
      followsProof: true,
      prepare: ({ queue, members }) =>
        queue.after(2900, () => {
          const leader = members.find(({ server }) => server?.serving === 'leading')!
          const { disk } = leader
          const { synced } = disk
          disk.synced = () => {
            if (!disk.list('/data').includes('ensemble.next')) synced()
            else if (leader.disk === disk) leader.crash('synced')
          }
        }),
    })
    t.like(result, { violation: undefined, reconfigurations: 0, proof: { reconfigs: 1 } })
  },
)

test.serial(
  'PROOF-85: a list that a leader activated just before its crash counts as committed',
  async (t) => {
    const schedule = readSchedule(readFileSync('test/simulate/unsynced-activation.json', 'utf8'))
    t.like(await runSchedule(schedule, { followsProof: true }), {
      violation: undefined,
      proof: { excluded: undefined },
    })
  },
)

for (const [mistake, departure] of [
  ['pending-list-kept-in-memory', /PROOF-87.* knows each configuration/],
  ['pending-list-dropped-before-its-activation', /PROOF-83.* replaces a pending configuration only/],
  ['proposed-list-stored-as-active', /PROOF-91.* is an uncommitted item/],
  ['reconfig-committed-by-the-old-quorum', /PROOF-91.* a quorum of its new configuration/],
  ['current-epoch-written-with-the-accepted-one', /PROOF-88/],
] as const)
  test.serial(`PROOF-55: ${mistake} leaves the proof for changing members`, async (t) => {
    t.regex(String((await runWith(mistake, changes)).proof!.departure), departure)
  })

test('PROOF-87: old commits are merged while a server lags, and a log that lacks one is still refused', (t) => {
  const abstract = new AbstractState([1, 2], [1], true)
  const idle = { proposed: [], committed: [], reconfigs: [], served: null, active: 0, seen: 0, disk: [] }
  const step = (sid: number, change: Partial<ObservedMember>) =>
    abstract.follow(sid, {
      ...idle,
      acceptedEpoch: 1,
      currentEpoch: 1,
      leader: 1,
      leads: sid === 1 ? 1 : 0,
      inSync: [1],
      ...change,
    })?.found
  t.is(step(1, { committed: [makeZxid(1, 0)] }), undefined)
  const log: number[] = []
  while (log.length < 100) {
    const write = [makeZxid(1, log.length + 1)]
    log.push(...write)
    t.is(step(1, { proposed: write, committed: write, disk: abstract.writesOf(0, log) }), undefined)
  }
  t.false(abstract.isKept(log[40]!))
  const withGap = log.filter((_, at) => at !== 40)
  t.regex(String(step(2, { disk: abstract.writesOf(0, withGap) })), /^the disk of server 2 has/)
  for (const length of [40, 100])
    t.is(step(2, { disk: abstract.writesOf(0, log.slice(0, length)) }), undefined)
})
