/** Servers that serve again once an operator has copied configuration files to them. */
// runner: computes, large
import { readFileSync } from 'node:fs'
import test from 'ava'
import type { TimedFault } from '../../src/simulate/ensemble/fault.js'
import { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'
import { readSchedule } from '../../src/simulate/ensemble/schedule-file.js'

const run = (faults: readonly TimedFault[]) =>
  runSchedule({ seed: 1, servers: 3, observers: 0, clients: 1, duration: 12_000, faults })

test.serial('RECONFIGURATION-86: a server finds voters that moved while it was down', async (t) => {
  const { violation, reconfigurations } = await run([
    { at: 4000, fault: { type: 'crash', sid: 3, kind: 'kill', for: 6000 } },
    { at: 7000, fault: { type: 'reconfigure', voters: [1, 2], observers: [], moved: [1, 2] } },
  ])
  t.is(violation, undefined)
  t.is(reconfigurations, 1)
})

test.serial(
  'RECONFIGURATION-47: removed servers that restart as observers need no file for a change that adds them',
  async (t) => {
    const { violation, reconfigurations } = await run([
      { at: 4000, fault: { type: 'reconfigure', voters: [3], observers: [], moved: [] } },
      { at: 8000, fault: { type: 'cut', from: 3, to: 1, for: 1500 } },
      { at: 8000, fault: { type: 'cut', from: 3, to: 2, for: 1500 } },
      { at: 8100, fault: { type: 'reconfigure', voters: [1, 2, 3], observers: [], moved: [] } },
      { at: 9000, fault: { type: 'crash', sid: 1, kind: 'kill', for: 500 } },
      { at: 9000, fault: { type: 'crash', sid: 2, kind: 'kill', for: 500 } },
    ])
    t.is(violation, undefined)
    t.is(reconfigurations, 2)
  },
)

test.serial(
  'RECONFIGURATION-48: a joiner that is ahead, and one that knows of no change, need no file either',
  async (t) => {
    const faults: readonly TimedFault[] = [
      { at: 4000, fault: { type: 'reconfigure', voters: [5], observers: [], moved: [] } },
      { at: 8000, fault: { type: 'cut', from: 5, to: 1, for: 2500 } },
      { at: 8000, fault: { type: 'slowDisk', sid: 5, factor: 1000, for: 1500 } },
      { at: 8100, fault: { type: 'reconfigure', voters: [1, 2], observers: [], moved: [] } },
      { at: 9000, fault: { type: 'crash', sid: 5, kind: 'ordered', for: 500 } },
      { at: 9000, fault: { type: 'crash', sid: 1, kind: 'kill', for: 500 } },
    ]
    const { violation } = await runSchedule({
      seed: 1,
      servers: 5,
      observers: 0,
      clients: 2,
      duration: 14_000,
      faults,
    })
    t.is(violation, undefined)
  },
)

test.serial(
  'RECONFIGURATION-86: the operator copies no list that a crash has kept from the disk',
  async (t) => {
    const schedule = readSchedule(readFileSync('test/simulate/unstored-activation.json', 'utf8'))
    t.is((await runSchedule(schedule, { followsProof: true })).violation, undefined)
  },
)
