/** Simulated servers keep their members under faults of their configurations, and these faults expose servers that don't. */
// runner: computes, large
import test from 'ava'
import { ErrorCode, OpCode } from '../../spec/vocabulary/index.js'
import { MemberValidator } from '../../src/compare/traces/member-validator.js'
import type { TraceEvent } from '../../src/server/trace/trace-event.js'
import { drawSchedule, withSomeChanges } from '../../src/simulate/ensemble/draw-schedule.js'
import {
  configTypes,
  operatorTypes,
  type Schedule,
  type TimedFault,
} from '../../src/simulate/ensemble/fault.js'
import { SpecOrder } from '../../src/simulate/ensemble/oracle/spec-order.js'
import { type RunOptions, runSchedule } from '../../src/simulate/ensemble/run-schedule.js'
import { readSchedule, scheduleText } from '../../src/simulate/ensemble/schedule-file.js'
import { SimulatedEnsemble } from '../../src/simulate/ensemble/simulated-ensemble.js'
import { reconfigOf } from '../support/reconfig-requests.js'
import { runWith } from '../support/simulation/mutated-run.js'

const size = { servers: 3, observers: 0, clients: 1, duration: 20_000 }
const run = (schedule: Schedule, options?: RunOptions) =>
  runSchedule(schedule, { followsProof: true, ...options })
const scripted = (...faults: TimedFault[]): Schedule => ({ ...size, seed: 1, duration: 8000, faults })
const reconfigure = (at: number, ...voters: number[]): TimedFault => ({
  at,
  fault: { type: 'reconfigure', voters, observers: [], moved: [] },
})

for (const [rule, mistake, schedule, departure] of [
  [
    'RECONFIGURATION-52',
    'regenerated-zoo-cfg-replaces-the-members',
    drawSchedule(7, { ...size, servers: 1, observers: 2 }, ['reconfigure', 'loseConfig']),
    /returns from the configuration \w+ to the first/,
  ],
  [
    'RECONFIGURATION-22',
    'server-continues-with-an-unstored-list',
    drawSchedule(6, size, ['reconfigure', 'crash', 'unwritableLists']),
    /PROOF-87/,
  ],
  [
    'RECONFIGURATION-54',
    'reconfig-ignored-without-the-key',
    drawSchedule(7, size, ['reconfigure', 'split', 'disableReconfig']),
    /PROOF-87/,
  ],
] as const)
  test.serial(`${rule}: a drawn schedule stays within the proof, and finds ${mistake}`, async (t) => {
    t.like(await run(schedule), { violation: undefined, proof: { excluded: undefined } })
    t.regex(String((await runWith(mistake, schedule)).proof!.departure), departure)
  })

test.serial('RECONFIGURATION-52: with a read-only folder, only the data has the new members', async (t) => {
  let ensemble!: SimulatedEnsemble
  const schedule = scripted(
    { at: 0, fault: { type: 'readOnlyConfig', sid: 2, for: 8000 } },
    reconfigure(3000, 2, 3),
    { at: 6000, fault: { type: 'crash', sid: 2, kind: 'ordered', for: 100 } },
  )
  t.is((await run(schedule, { prepare: (made) => (ensemble = made) })).violation, undefined)
  const { zooCfg, kept } = ensemble.member(2)
  t.deepEqual([zooCfg.active.members.size, kept.active.members.size], [3, 2])
})

test.serial(
  'RECONFIGURATION-11: a leader refuses a reconfig with SystemError only if it can’t store it',
  async (t) => {
    const full = [1, 2, 3].map(
      (sid) => ({ at: 2500, fault: { type: 'unwritableLists', sid, lists: 'all', for: 5000 } }) as const,
    )
    const change = reconfigure(3000, 2, 3)
    t.like(await run(scripted(...full, change)), { violation: undefined, reconfigurations: 0, elections: 1 })
    t.like(await run(scripted(change)), { violation: undefined, reconfigurations: 1 })
    t.is(
      (await runWith('reconfig-refused-with-a-healthy-disk', scripted(change))).violation?.rule,
      'RECONFIGURATION-11',
    )
  },
)

test.serial(
  'RECONFIGURATION-11: the leader’s key decides about a reconfig that a learner forwards',
  async (t) => {
    for (const sids of [[1], [2, 3]]) {
      const keyless = sids.map(
        (sid) => ({ at: 0, fault: { type: 'disableReconfig', sid, for: 8000 } }) as const,
      )
      // The clients of every twelfth seed are traced. Only server 1 votes, so it leads.
      const schedule = { ...scripted(...keyless, reconfigure(3000, 1)), seed: 12, servers: 1, observers: 2 }
      const answers: unknown[] = []
      const { violation } = await run(schedule, {
        tracer: ({ server, subsystem, input }) => {
          if (server === 'server.1' || subsystem !== 'service') return
          if (input.type !== 'commit' || input.cause !== 'request') return
          if (input.configuration !== undefined || input.err === ErrorCode.ReconfigDisabled)
            answers.push(input.err ?? ErrorCode.Ok)
        },
      })
      t.is(violation, undefined)
      t.deepEqual(answers, [sids.includes(1) ? ErrorCode.ReconfigDisabled : ErrorCode.Ok])
    }
  },
)

test.serial(
  'RECONFIGURATION-52: after a static list, a server adopts no replaced one from a server that lags',
  async (t) => {
    const faults: TimedFault[] = [
      reconfigure(3000, 1, 2, 3),
      { at: 6000, fault: { type: 'crash', sid: 1, kind: 'kill', for: 12_000 } },
      reconfigure(9000, 1, 2, 3, 4, 5),
      { at: 12_000, fault: { type: 'loseConfig', sid: 2, for: 500 } },
      { at: 15_000, fault: { type: 'split', side: [1, 2], for: 9000 } },
      { at: 16_000, fault: { type: 'crash', sid: 2, kind: 'kill', for: 500 } },
    ]
    const schedule = { ...size, seed: 1, servers: 5, duration: 24_000, faults }
    const prepare = (ensemble: SimulatedEnsemble) => {
      const { config } = ensemble.member(2).options
      ensemble.queue.after(12_100, () => Object.assign(config, { reconfigEnabled: false }))
      ensemble.queue.after(16_100, () => Object.assign(config, { reconfigEnabled: true }))
    }
    const { violation, proof } = await run(schedule, { prepare })
    t.is(violation, undefined)
    t.regex(proof!.excluded!, /server 2 returns to a static list/)
    t.is(
      (await runWith('overridden-reconfig-adopted-in-an-election', schedule, { prepare })).violation?.rule,
      'BROADCAST-71',
    )
  },
)

test.serial('PROOF-83: a start stores a copied active list before it drops the pending one', async (t) => {
  const schedule = scripted(
    { at: 2500, fault: { type: 'unwritableLists', sid: 1, lists: 'active', for: 3000 } },
    reconfigure(3000, 1, 2, 3),
  )
  const prepare = (ensemble: SimulatedEnsemble) =>
    ensemble.queue.after(4500, () => ensemble.member(1).zooCfg.install(ensemble.member(3).kept.active))
  t.is((await run(schedule, { prepare })).violation, undefined)
  t.regex(
    String((await runWith('start-drops-the-pending-list-first', schedule, { prepare })).proof!.departure),
    /PROOF-83/,
  )
})

test.serial(
  'BROADCAST-105: only a leader without the key accepts a later version of the first list',
  async (t) => {
    // Server 2 leads, and stops at its activation. Server 3 never had the key, and completes the change.
    const schedule = scripted(
      { at: 0, fault: { type: 'disableReconfig', sid: 3, for: 8000 } },
      { at: 0, fault: { type: 'crash', sid: 3, kind: 'kill', for: 1500 } },
      { at: 2500, fault: { type: 'unwritableLists', sid: 2, lists: 'active', for: 4000 } },
      reconfigure(3000, 1, 3),
    )
    const steps: TraceEvent[] = []
    t.is(
      (await run(schedule, { tracer: (event) => event.server === 'server.3' && steps.push(event) }))
        .violation,
      undefined,
    )
    const begins = steps.findIndex(({ subsystem }) => subsystem === 'leader')
    Object.assign(steps[begins]!.input, { reconfigEnabled: true })
    const validator = new MemberValidator()
    let rule: string | undefined
    for (const event of steps.slice(steps.slice(0, begins).findLastIndex(({ seq }) => seq === 1)))
      rule ??= validator.accept(event)?.rule
    t.is(rule, 'BROADCAST-68')
  },
)

test('RECONFIGURATION-11: only a leader without the key answers an ended session with ReconfigDisabled', (t) => {
  const ignore = () => {}
  const { settings } = new SimulatedEnsemble(scripted()).order.state
  const order = new SpecOrder({
    settings,
    requestOf: () => reconfigOf({}),
    ordered: ignore,
    served: ignore,
    ended: ignore,
  })
  const refuse = (zxid: bigint) =>
    order.take({
      header: { clientId: 1n, cxid: 1, zxid, time: 0, type: OpCode.error },
      txn: { op: 'error', err: ErrorCode.ReconfigDisabled },
    })
  order.epochsWithoutReconfig.add(1)
  t.notThrows(() => refuse(0x1_0000_0001n))
  t.throws(() => refuse(0x2_0000_0001n), { message: /has not requested it/ })
})

test('every eighth seed adds faults of configurations to its other faults, and a file keeps them', (t) => {
  const long = { ...size, duration: 600_000 }
  const [fourth, eighth] = [4, 8].map((seed) => withSomeChanges(drawSchedule(seed, long, ['crash'])))
  const typesIn = ({ faults }: Schedule) =>
    configTypes.filter((type) => faults.some(({ fault }) => fault.type === type))
  t.deepEqual([typesIn(fourth!), typesIn(eighth!)], [operatorTypes, configTypes])
  t.deepEqual(
    eighth!.faults.filter(({ fault }) => !configTypes.includes(fault.type)),
    drawSchedule(8, long, ['crash', 'reconfigure']).faults,
  )
  t.deepEqual(readSchedule(scheduleText(eighth!)), eighth)
})
