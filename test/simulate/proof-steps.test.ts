/** Simulated servers take only steps of the proved protocol, and servers with a mistake don't. */
// runner: computes, large
import test from 'ava'
import { drawSchedule } from '../../src/simulate/ensemble/draw-schedule.js'
import type { Fault, Schedule, TimedFault } from '../../src/simulate/ensemble/fault.js'
import { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'
import { scheduleText } from '../../src/simulate/ensemble/schedule-file.js'
import { SimulatedEnsemble } from '../../src/simulate/ensemble/simulated-ensemble.js'
import { importMutated } from '../../tools/mutants/import-mutated.js'
import { mutants } from '../../tools/mutants/list/index.js'
import { firstSeed, isNight } from '../support/runs.js'
import { runWith } from '../support/simulation/mutated-run.js'

const seeds = Number(process.env['PROOF_SEEDS'] ?? (isNight ? 15 : 1))
const followsProof = true
const only: readonly Fault['type'][] = [
  ...(['crash', 'powerLoss', 'crashAtDisk', 'slowDisk', 'fullDisk'] as const),
  ...(['cut', 'isolate', 'split', 'reset'] as const),
]

/** The likely leaders are muted in turn. They log forwarded writes, which the next leader lacks. */
function mutings(servers: number, count: number): TimedFault[] {
  const sids = Array.from({ length: servers }, (_, at) => servers - at)
  return sids
    .slice(0, count)
    .flatMap((from, at) =>
      sids
        .filter((to) => to !== from)
        .map((to): TimedFault => ({ at: 2000 + at * 4000, fault: { type: 'cut', from, to, for: 4000 } })),
    )
}

/** A drawn fault every 700 ms, after the mutings: the usual schedules have few elections. */
function stormy(seed: number, servers: number): Schedule {
  const size = { servers, observers: 0, clients: 3, duration: 21_000 }
  const drawn = drawSchedule(seed, { ...size, duration: 1_000_000 }, only).faults.slice(0, 15)
  const faults = drawn.map(({ fault }, at) => ({
    at: 10_000 + at * 700,
    fault: 'for' in fault ? { ...fault, for: fault.for % 3000 } : fault,
  }))
  return { seed, ...size, faults: [...mutings(servers, 2), ...faults] }
}

const three = (faults: readonly TimedFault[], observers = 0): Schedule => ({
  seed: 1,
  servers: 3,
  observers,
  clients: 2,
  duration: 14_000,
  faults,
})

for (const servers of [5, 7])
  test.serial(
    `PROOF-55: ${servers} servers with faults take only steps of the proved protocol`,
    async (t) => {
      t.timeout(60_000 * (seeds + 1))
      const sum = { steps: 0, epochs: 0, truncations: 0, snapshots: 0 }
      // Seed 1 always runs, because a single other one may have no truncation.
      for (const seed of new Set([1, ...Array.from({ length: seeds }, (_, at) => firstSeed(seeds) + at)])) {
        const schedule = stormy(seed, servers)
        const { violation, proof, commits } = await runSchedule(schedule, { followsProof })
        t.is(violation?.message, undefined, scheduleText(schedule))
        t.is(proof!.excluded, undefined)
        t.true(proof!.steps > servers * commits, `${proof!.steps} steps for ${commits} writes`)
        for (const key of Object.keys(sum) as (keyof typeof sum)[]) sum[key] += proof![key]
      }
      t.log(JSON.stringify(sum))
      t.true(sum.steps > 2000 && sum.epochs > 2 && sum.truncations > 0 && sum.snapshots > 0)
    },
  )

test.serial(
  'PROOF-12, PROOF-55: the comparison ends when a voter loses its disk, and not an observer',
  async (t) => {
    const ensemble = new SimulatedEnsemble(three([], 1), { followsProof })
    ensemble.start()
    for (const [at, sid] of [4, 1].entries()) {
      await ensemble.runUntil(2000 * (at + 1))
      ensemble.member(sid).wipe()
      ensemble.member(sid).start()
    }
    const { result } = ensemble.proof!
    const { steps } = result
    await ensemble.runUntil(6000)
    t.like(result, { steps, departure: undefined, excluded: 'at 4.000 s, server 1 loses its disk' })
  },
)

test.serial('PROOF-52: the repair of a log that a crash has torn is no truncation', async (t) => {
  const ensemble = new SimulatedEnsemble({ ...three([]), clients: 6 }, { followsProof })
  const { queue } = ensemble
  const member = ensemble.member(1)
  const repair = member.repair.bind(member)
  let repairs = 0
  member.repair = () => (repairs++, repair())
  ensemble.start()
  // Each start gets a DIFF, and the machine crashes while it logs that.
  for (let round = 0; repairs < 8 && round < 200; round++) {
    member.crash('kill')
    await ensemble.runUntil(queue.now + 1000)
    member.startIfDown()
    await queue.runUntil(queue.now + 3000, () => member.server?.isStarted !== false)
    member.crashAtDisk(4 + (round % 8), () => {})
    await queue.runUntil(queue.now + 1000, () => !member.isUp)
    member.startIfDown()
    await ensemble.runUntil(queue.now + 300)
  }
  t.deepEqual([repairs, ensemble.violation], [8, undefined])
  t.like(ensemble.proof!.result, { truncations: 0, departure: undefined })
})

/** A leader logs writes alone and dies. It returns before the next leader commits a write, and so gets TRUNC. */
async function truncated(Ensemble: typeof SimulatedEnsemble, servers: number) {
  let truncs = 0
  const ensemble = new Ensemble(
    { ...three([]), servers, clients: 6 },
    { followsProof, tracer: ({ input }) => void (truncs += Number(input.type === 'TRUNC')) },
  )
  const { members, network, queue } = ensemble
  ensemble.start()
  await ensemble.runUntil(1500)
  const leader = members.find(({ server }) => server?.serving === 'leading')!
  for (const { host } of members) network.cut(leader.host, host)
  await ensemble.runUntil(2500)
  for (const client of ensemble.clients.splice(0)) client.vanish()
  for (const { host } of members) network.reset(leader.host, host)
  leader.crash('kill')
  network.healAll()
  const { elections } = ensemble.counts
  await queue.runUntil(10_000, () => ensemble.counts.elections > elections)
  leader.start()
  await ensemble.runUntil(queue.now + 3000)
  return { truncs, violation: ensemble.violation, proof: ensemble.proof!.result, leader }
}

for (const servers of [5, 7])
  test.serial(
    `PROOF-23, PROOF-55: TRUNC among ${servers} servers is a step of the proved protocol`,
    async (t) => {
      const { truncs, violation, proof } = await truncated(SimulatedEnsemble, servers)
      t.deepEqual([truncs, violation], [1, undefined])
      t.like(proof, { epochs: 2, truncations: 1, departure: undefined, excluded: undefined })
    },
  )

const mutated = <Module>(file: string, mistake: string) =>
  importMutated(
    `dist/src/simulate/ensemble/${file}.js`,
    mutants.find(({ id }) => id === mistake)!,
  ) as Promise<Module>

test.serial(
  'PROOF-55: a TRUNC that cuts too much leaves the proof, and no other check notices',
  async (t) => {
    const broken = await mutated<{ SimulatedEnsemble: typeof SimulatedEnsemble }>(
      'simulated-ensemble',
      'trunc-cuts-one-write-too-many',
    )
    const { violation, proof, leader } = await truncated(broken.SimulatedEnsemble, 5)
    t.deepEqual([violation, leader.server?.serving], [undefined, 'following'])
    t.regex(proof.departure!, /\(PROOF-23\)\. This condition is false: server \d keeps the writes with which/)
  },
)

test.serial(
  'PROOF-55: a currentEpoch before its history leaves the proof, and no other check notices',
  async (t) => {
    // A run reports PROOF-55 only if no other rule is broken.
    const { violation } = await runWith('current-epoch-written-with-the-accepted-one', {
      ...three([]),
      duration: 1000,
    })
    t.is(violation?.rule, 'PROOF-55', violation?.message)
    t.regex(violation!.message, /writes epoch 1 as its currentEpoch \(PROOF-25\)/)
  },
)

test.serial('PROOF-55: a commit without a quorum leaves the proof', async (t) => {
  const slow = [1, 3].map(
    (sid) => ({ at: 2000, fault: { type: 'slowDisk', sid, factor: 100, for: 3000 } }) as const,
  )
  const { proof } = await runWith('own-ack-before-log', three(slow))
  t.regex(proof!.departure!, /is committed in epoch 1 \(PROOF-28\)\. This condition is false: a quorum has/)
})
