/** Members that change in the simulation, and a server whose leader ignores the pending configuration. */
// runner: computes
import test from 'ava'
import { Configuration } from '../../src/server/ensemble/configuration.js'
import type { Schedule } from '../../src/simulate/ensemble/fault.js'
import { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'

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
  const seen = Object.getOwnPropertyDescriptor(Configuration.prototype, 'seen')!
  t.teardown(() => Object.defineProperty(Configuration.prototype, 'seen', seen))
  Object.defineProperty(Configuration.prototype, 'seen', {
    get(this: Configuration) {
      return this.active
    },
  })
  const { violation } = await runSchedule(schedule)
  t.is(violation?.rule, 'BROADCAST-54')
  t.regex(violation!.message, /durable on 0 of 1 voters/)
})
