/** A trace's reasons for closing and giving up are compared with its times, or reported as not checked. */
// runner: computes
import test from 'ava'
import { service } from '../../../spec/service/standard-service.js'
import { traceCheckWith } from '../../../src/compare/traces/check-trace.js'
import { encodeEvent } from '../../../src/server/trace/trace-codec.js'
import type { TraceLine } from '../../../src/server/trace/trace-event.js'
import { applyFault } from '../../../src/simulate/ensemble/apply-fault.js'
import { SimulatedEnsemble } from '../../../src/simulate/ensemble/simulated-ensemble.js'
import { runCliCommand } from '../../support/output.js'

/** The events of three servers, of which one follower is cut off, and then the leader. With this seed they include those of clients. */
async function record(): Promise<readonly TraceLine[]> {
  const events: TraceLine[] = []
  const schedule = { seed: 12, servers: 3, observers: 0, clients: 2, duration: 0, faults: [] }
  const ensemble = new SimulatedEnsemble(schedule, { tracer: (event) => void events.push(event) })
  ensemble.start()
  await ensemble.runUntil(3000)
  for (const sid of [1, 3]) {
    applyFault(ensemble, { type: 'isolate', sid, for: 9000 })
    await ensemble.runUntil(ensemble.queue.now + 3000)
  }
  return events
}

const recorded = record()
const check = async (events: readonly TraceLine[]) =>
  (
    await runCliCommand(({ write }) =>
      traceCheckWith(
        service,
        events.map((each) => encodeEvent(each)),
        { json: false, write },
      ),
    )
  ).text

/** The verdict if a server times out some milliseconds after its last event of a kind. */
async function timeOut(subsystem: string, type: string, ms: number): Promise<string> {
  const all = (await recorded).filter(({ server }) => server.endsWith(subsystem === 'leader' ? '3' : '1'))
  const end = all.findLastIndex((each) => each.subsystem === subsystem && each.input.type === type)
  const last = all[end]!
  const turn = { input: { type: 'HALF_TICK' }, before: last.after!, after: 'left', vars: {} }
  return check([...all.slice(0, end + 1), { ...last, ...turn, seq: last.seq + 1, time: last.time + ms }])
}

test('BROADCAST-60, BROADCAST-62: a timeout is rejected unless its time has passed', async (t) => {
  t.regex(await timeOut('learner', 'PING', 2000), /^accepted/)
  t.regex(await timeOut('learner', 'PING', 1000), /times out after[^]*syncLimit/)
  for (const [subsystem, type] of [
    ['learner', 'FOLLOW'],
    ['leader', 'LEAD'],
  ] as const) {
    t.regex(await timeOut(subsystem, type, 3000), /^accepted/)
    t.regex(await timeOut(subsystem, type, 2000), /times out after[^]*initLimit/)
  }
})

test('the verdict names the reasons that a trace can not confirm', async (t) => {
  const events = await recorded
  const text = await check(events)
  t.regex(text, /^not checked: why a leader gave up \(1\)$/m)
  t.regex(text, /^not checked: why a leader dropped a learner/m)
  t.regex(text, /^not checked: why a server closed a client's connection/m)
  t.notRegex(text, /why a learner/)
  const untimed = events.map((each) => ({ ...each, input: { ...each.input, timeouts: undefined } }))
  t.regex(await check(untimed), /^not checked: why a learner gave up \(2\)$/m)
})

test('SERVICE-12, SESSION-31: a missing reply and a late expiry are listed as not checked', async (t) => {
  const events = (await recorded).filter(({ server }) => server.endsWith('3'))
  const end = events.findIndex(({ input }) => input.type === 'request')
  const lines = /got no reply|outlived its timeout/g
  t.is((await check(events.slice(0, end))).match(lines), null)
  const stop = {
    ...events[end + 1]!,
    subsystem: 'service',
    input: { type: 'stop' },
    time: events[end]!.time + 3_600_000,
  } as const
  t.is((await check([...events.slice(0, end + 1), stop])).match(lines)?.length, 2)
})
