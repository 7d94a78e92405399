/** Members that change in the simulation, and servers that get it wrong. */
// runner: computes, large
import test from 'ava'
import { MemberValidator } from '../../src/compare/traces/member-validator.js'
import { Coverage } from '../../src/compare/traces/rule-coverage.js'
import { LearnerService } from '../../src/server/ensemble/learner-service.js'
import type { TraceEvent } from '../../src/server/trace/trace-event.js'
import type { Schedule } from '../../src/simulate/ensemble/fault.js'
import { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'
import { readEvent } from '../../src/compare/traces/read-event.js'
import { runWith } from '../support/simulation/mutated-run.js'

/** Server 1 alone votes after the change, and its disk is slow. */
const schedule: Schedule = {
  seed: 1,
  servers: 3,
  observers: 0,
  clients: 1,
  duration: 8000,
  faults: [
    { at: 4000, fault: { type: 'slowDisk', sid: 1, factor: 300, for: 2000 } },
    { at: 4100, fault: { type: 'reconfigure', voters: [1], observers: [2], moved: [] } },
    { at: 7000, fault: { type: 'reconfigure', voters: [1, 2, 3], observers: [], moved: [2] } },
  ],
}

test.serial('RECONFIGURATION-21: members change, and no rule is broken', async (t) => {
  const { violation, reconfigurations } = await runSchedule(schedule)
  t.is(violation, undefined)
  t.true(reconfigurations > 0)
})

test.serial('RECONFIGURATION-21: a leader that needs no quorum of the new members is found', async (t) => {
  const { violation } = await runWith('reconfig-committed-by-the-old-quorum', schedule)
  t.is(violation?.rule, 'BROADCAST-54')
  t.regex(violation!.message, /durable on 0 of 1 voters/)
})

test.serial('RECONFIGURATION-33: a learner that keeps its former role is found', async (t) => {
  const isMovedBy = Object.getOwnPropertyDescriptor(LearnerService.prototype, 'isMovedBy')!
  t.teardown(() => Object.defineProperty(LearnerService.prototype, 'isMovedBy', isMovedBy))
  Object.defineProperty(LearnerService.prototype, 'isMovedBy', { value: () => false })
  const fault = { type: 'reconfigure', voters: [1, 3], observers: [2], moved: [] } as const
  const { violation } = await runSchedule({ ...schedule, faults: [{ at: 4000, fault }] })
  t.regex(String(violation?.message), /COMMITANDACTIVATE leads to state broadcast; the spec allows left/)
})

test.serial(
  'RECONFIGURATION-52: a removed server that lists itself as an observer follows by its stored list',
  async (t) => {
    const faults: Schedule['faults'] = [
      { at: 4000, fault: { type: 'reconfigure', voters: [1, 3], observers: [], moved: [] } },
      { at: 6000, fault: { type: 'crash', sid: 2, kind: 'kill', for: 200 } },
    ]
    const steps: TraceEvent[] = []
    const { violation } = await runSchedule({ ...schedule, faults }, { tracer: (event) => steps.push(event) })
    t.is(violation, undefined)
    t.like(steps.findLast(({ input }) => input.type === 'BEGIN')!.input, { isObserver: false })
  },
)

test.serial(
  'RECONFIGURATION-31: a leader whose address changes commits nothing more, and must leave',
  async (t) => {
    const faults: Schedule['faults'] = [
      { at: 4000, fault: { type: 'slowDisk', sid: 3, factor: 300, for: 3000 } },
      { at: 4100, fault: { type: 'reconfigure', voters: [1, 3], observers: [], moved: [3] } },
    ]
    const steps: TraceEvent[] = []
    const tracer = (event: TraceEvent) => event.server === 'server.3' && steps.push(event)
    t.is((await runSchedule({ ...schedule, clients: 8, faults }, { tracer })).violation, undefined)

    const coverage = new Coverage()
    const validator = new MemberValidator(coverage)
    const leaving = steps.findIndex(({ subsystem, after }) => subsystem === 'leader' && after === 'left')
    for (const event of steps.slice(0, leaving)) t.is(validator.accept(event), undefined)
    t.is(coverage.unchecked.get('why a leader handed over'), 1)
    const staying = { ...steps[leaving]!, input: { type: 'HALF_TICK' }, after: 'broadcast', vars: {} }
    t.is(validator.accept(readEvent(staying))?.rule, 'RECONFIGURATION-31')
  },
)
