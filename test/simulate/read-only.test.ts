/** A simulated ensemble without a quorum shows the spec's state. */
// runner: computes
import test from 'ava'
import type { Fault, Schedule } from '../../src/simulate/ensemble/fault.js'
import { ReadOnlyReader } from '../../src/simulate/ensemble/read-only-reader.js'
import { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'

const kill = (sid: number): Fault => ({ type: 'crash', sid, kind: 'kill', for: 12_000 })

test('SERVICE-81, SERVICE-82: an isolated server shows committed data, and writes nothing', async (t) => {
  // Half of the seeds have servers that may be read-only, and a client that reads there.
  const schedule: Schedule = {
    seed: 1,
    servers: 3,
    observers: 0,
    clients: 2,
    duration: 20_000,
    faults: [2, 3].map((sid) => ({ at: 5000, fault: kill(sid) })),
  }
  const { violation, readOnly } = await runSchedule(schedule)
  t.is(violation, undefined)
  t.true(readOnly > 10, `${readOnly} reads judged`)
})

test('SERVICE-54, SERVICE-81: a reader may lose only the uncommitted writes of a read-only server', async (t) => {
  const lastCommitted = 5n
  const see = async (...replies: (readonly [zxid: bigint, server: 'readOnly' | 'writable'])[]) => {
    const order = { at: () => ({ zxid: lastCommitted }) }
    const reader = new ReadOnlyReader({ order, validate: (work: () => void) => work() } as never)
    for (const [zxid, server] of replies) {
      const client = { response: { readOnly: server === 'readOnly' }, request: async () => ({ zxid }) }
      await reader['ask'](client as never, { op: 'ping' })
    }
  }
  const wentBack = { message: /after it saw 0x7/ }
  await t.notThrowsAsync(see([7n, 'readOnly'], [5n, 'writable']))
  await t.throwsAsync(see([7n, 'readOnly'], [4n, 'writable']), wentBack)
  await t.throwsAsync(see([7n, 'readOnly'], [5n, 'readOnly']), wentBack)
  await t.throwsAsync(see([7n, 'writable'], [5n, 'writable']), wentBack)
})
