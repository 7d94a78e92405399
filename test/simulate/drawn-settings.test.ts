/** Runs that need other settings than the usual ones to show a mistake. `tools/mutants/list/settings.ts` has the mistakes. */
// runner: computes, large
import { readFileSync } from 'node:fs'
import test from 'ava'
import type { Schedule } from '../../src/simulate/ensemble/fault.js'
import { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'
import { readSchedule } from '../../src/simulate/ensemble/schedule-file.js'
import type { SimulatedEnsemble } from '../../src/simulate/ensemble/simulated-ensemble.js'

const size = { seed: 1, servers: 3, observers: 0, clients: 3, duration: 4000, settings: {}, faults: [] }
const restart = (at: number, sid: number) =>
  ({ at, fault: { type: 'crash', sid, kind: 'kill', for: 1000 } }) as const
const phase = { ...size, clients: 1, duration: 12_000, liveness: { quorum: [1, 2], socketBuffer: 4096 } }

const fullData: Schedule = {
  ...phase,
  faults: [
    restart(1000, 3),
    { at: 5000, fault: { type: 'fullDisk', sid: 3, files: 'data', for: 20_000 } },
    restart(9000, 2),
    restart(9000, 1),
  ],
}

const schedules: Record<string, Schedule> = {
  'BROADCAST-66: a member has room only for its log': fullData,
  'BROADCAST-58: snappy snapshots are slow': {
    ...size,
    settings: { snapCount: 10, 'snapshot.compression.method': 'snappy' },
    faults: [{ at: 0, fault: { type: 'slowHousekeeping', sids: [1, 2, 3], delay: 100, for: 4000 } }],
  },
  'SERVICE-56: the leader refuses clients that move': {
    ...size,
    seed: 2,
    servers: 2,
    clients: 25,
    duration: 1000,
    settings: { leaderServes: 'no' },
  },
  'WIRE-80, SERVICE-24: requests are throttled': {
    ...size,
    clients: 12,
    duration: 10_000,
    settings: { request_throttle_max_requests: 2, throttled_op_wait_time: 1 },
    faults: [1, 2, 3].map((sid) => ({ at: 1000, fault: { type: 'slowDisk', sid, factor: 15, for: 8000 } })),
  },
}

test('RECONFIGURATION-47: the limit on snapshots refuses no observer whose promotion is pending', async (t) => {
  const schedule = readSchedule(readFileSync('test/simulate/limited-snapshots.json', 'utf8'))
  t.is((await runSchedule(schedule)).violation, undefined)
})

test('SERVICE-56: recovery waits for a paused client that has lost its connection', async (t) => {
  const schedule = readSchedule(readFileSync('test/simulate/late-reconnection.json', 'utf8'))
  t.is((await runSchedule(schedule)).violation, undefined)
})

for (const [title, schedule] of Object.entries(schedules))
  test(title, async (t) => t.is((await runSchedule(schedule)).violation, undefined))

test('a permanent fault doesn’t excuse endless elections (BROADCAST-86)', async (t) => {
  // Server 3 gives up each epoch that it can't write, ignores that it can't store its terms, and stays in the elections.
  const prepare = (ensemble: SimulatedEnsemble) =>
    ensemble.queue.after(5000, () => {
      const server = ensemble.member(3).server as unknown as {
        epochs: object
        data: { directory: { history: object } }
        role: { giveUp(why: string): void }
      }
      Object.assign(server.epochs, { writeAccepted: async () => server.role.giveUp('no space') })
      Object.assign(server.data.directory.history, { save: async () => {} })
    })
  t.is((await runSchedule(fullData, { prepare })).violation?.rule, 'BROADCAST-86')
})

test('a leader with slow links doesn’t excuse the whole phase (BROADCAST-86)', async (t) => {
  const fault = { type: 'thinLink', sid: 3, direction: 'out', rate: 200, for: 5000 } as const
  const { violation, liveness } = await runSchedule({ ...phase, faults: [{ at: 11_000, fault }] })
  t.is(violation, undefined)
  t.true(liveness!.waits.commit.count > 0)
})
