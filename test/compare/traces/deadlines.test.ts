/** Omissions that are generated in simulated traces are rejected, or listed as not checked. Pauses and early ends are accepted. */
// runner: computes, large
import test from 'ava'
import { MemberValidator } from '../../../src/compare/traces/member-validator.js'
import { Coverage } from '../../../src/compare/traces/rule-coverage.js'
import type { TraceLine } from '../../../src/server/trace/trace-event.js'
import { applyFault } from '../../../src/simulate/ensemble/apply-fault.js'
import { SimulatedEnsemble } from '../../../src/simulate/ensemble/simulated-ensemble.js'
import { readEvent } from '../../../src/compare/traces/read-event.js'

type Trace = readonly TraceLine[]
type Step = Pick<TraceLine, 'input' | 'vars'>
interface Packet {
  readonly type?: string
  readonly to?: number
}

/** The simulation's half tick in milliseconds. Its `initLimit` is 6, and its `syncLimit` 4. */
const halfTickMs = 250

/** One trace for each member. A follower is cut off for a while, and then the leader. */
async function record(): Promise<readonly Trace[]> {
  const events: TraceLine[] = []
  const schedule = { seed: 1, servers: 3, observers: 1, clients: 3, duration: 0, faults: [] }
  const ensemble = new SimulatedEnsemble(schedule, { tracer: (event) => void events.push(event) })
  ensemble.start()
  await ensemble.runUntil(3000)
  for (const sid of [1, 3]) {
    applyFault(ensemble, { type: 'isolate', sid, for: 5000 })
    await ensemble.runUntil(ensemble.queue.now + 8000)
  }
  return ['1', '2', '3', '4'].map((sid) => events.filter(({ server }) => server.endsWith(sid)))
}

const recorded = record()

/** The violated rule with the reason, or `accepted` with all that is not checked. */
function check(trace: Trace): string {
  const coverage = new Coverage()
  const validator = new MemberValidator(coverage)
  for (const event of trace) {
    const rejection = validator.accept(readEvent(event))
    if (rejection !== undefined) return `${rejection.rule}: ${rejection.why}`
  }
  validator.end()
  return ['accepted', ...coverage.unchecked.keys()].join('; ')
}

/** The first few places of each kind of event in each trace. */
async function findPlaces(kindOf: (event: TraceLine) => string | false, max: number) {
  return (await recorded).flatMap((trace) => {
    const counts = new Map<string, number>()
    return trace.flatMap((event, at) => {
      const kind = kindOf(event)
      if (kind === false) return []
      counts.set(kind, (counts.get(kind) ?? 0) + 1)
      return counts.get(kind)! > max
        ? []
        : [{ kind, event, upTo: trace.slice(0, at + 1), rest: trace.slice(at + 1) }]
    })
  })
}

/** A trace up to the first event that leads to a state. */
const until = async (subsystem: string, state: string): Promise<Trace> =>
  (await findPlaces((each) => each.subsystem === subsystem && each.after === state && state, 1))[0]!.upTo

/** The first leader's trace up to a half tick in which it pings all three learners. */
const untilLeading = async (): Promise<Trace> =>
  (await findPlaces((each) => each.input.type === 'HALF_TICK' && sentIn(each).length === 3 && '', 1))[0]!.upTo

/** Repeats steps that change no state, once in each interval. */
function repeat(trace: Trace, times: number, steps: readonly Step[], ms = halfTickMs): Trace {
  const last = trace.at(-1)!
  const rounds = Array.from({ length: times }, (_, at) =>
    steps.map((step) => ({
      ...last,
      before: last.after!,
      vars: {},
      ...step,
      time: last.time + (at + 1) * ms,
    })),
  )
  return [...trace, ...rounds.flat()]
}

const sentIn = ({ vars }: TraceLine) => (vars?.sent ?? []) as readonly Packet[]
const connections = [1, 2, 3]
const halfTick: Step = { input: { type: 'HALF_TICK' } }
const pinging = (vars = {}): Step => ({
  ...halfTick,
  vars: { sent: connections.map((to) => ({ to, type: 'PING' })), ...vars },
})
const from = (learner: number, type = 'PING'): Step => ({ input: { type, learner } })
const answers = connections.map((each) => from(each))

/** The trace of a server that doesn't write an optional field. */
const without = (field: string, trace: Trace): Trace =>
  trace.map((each) => ({
    ...each,
    input: { ...each.input, [field]: undefined },
    vars: { ...each.vars, [field]: undefined },
  }))

test('a member may be paused for an hour after any step, and its trace may end there', async (t) => {
  const places = await findPlaces(({ subsystem, input, after }) => `${subsystem} ${input.type} ${after}`, 1)
  t.true(places.length > 80)
  for (const { kind, upTo, rest } of places) {
    const later = rest.slice(0, 200).map((each) => ({ ...each, time: each.time + 3_600_000 }))
    for (const trace of [upTo, [...upTo, ...later]]) t.regex(check(trace), /^accepted/, kind)
  }
})

test('a trace without an optional field is accepted', async (t) => {
  for (const trace of await recorded)
    for (const field of ['timeouts', 'tracesWaits', 'intervals', 'runningMs'])
      t.regex(check(without(field, trace)), field === 'timeouts' ? /^accepted.*has no timeouts/ : /^accepted/)
})

test('BROADCAST-59, ANSWERS-21, SESSION-53: a single omitted packet of any type is rejected', async (t) => {
  const places = await findPlaces(
    (each) => sentIn(each).length > 0 && `${each.subsystem} ${sentIn(each).at(-1)!.type}`,
    4,
  )
  const rules = new Set<string>()
  for (const { kind, event, upTo, rest } of places) {
    const [before, omitted] = [upTo.slice(0, -1), sentIn(event).at(-1)!]
    const previous = before
      .flatMap(sentIn)
      .findLast(({ to, type }) => to === omitted.to && /PING|UPTODATE/.test(type ?? ''))
    // A learner's first PING may take a full half tick.
    if (kind === 'leader PING' && previous?.type === 'UPTODATE') continue
    const verdict = check([
      ...before,
      { ...event, vars: { ...event.vars, sent: sentIn(event).slice(0, -1) } },
      ...rest,
    ])
    t.notRegex(verdict, /^accepted/, `${kind}, event ${event.seq}`)
    rules.add(`${kind} ${verdict.split(':')[0]}`)
  }
  for (const each of [
    'leader PING BROADCAST-59',
    'learner PING BROADCAST-59',
    'leader SYNC ANSWERS-21',
    'leader REVALIDATE SESSION-53',
  ])
    t.true(rules.has(each), each)
})

test('BROADCAST-60, BROADCAST-62: no role stays in any state through silence, unless a learner waits for its disk', async (t) => {
  const places = await findPlaces(
    ({ subsystem, after = 'left' }) =>
      subsystem !== 'election' && after !== 'left' && `${subsystem} ${after}`,
    1,
  )
  t.true(new Set(places.map(({ kind }) => kind)).size > 12)
  for (const { kind, event, upTo } of places) {
    const isLeader = event.subsystem === 'leader'
    const waitsForDisk = /Epoch$|truncating|saving|logging/.test(kind)
    const expected = isLeader ? /^BROADCAST-62/ : waitsForDisk ? /^accepted.*write to disk/ : /^BROADCAST-60/
    t.regex(check(repeat(upTo, 15, [isLeader ? pinging() : halfTick])), expected, kind)
  }
})

test('BROADCAST-60, BROADCAST-62: a timeout may be one tick late, however fast the half ticks come', async (t) => {
  for (const [trace, limit, step] of [
    [await until('learner', 'broadcast'), 4, halfTick],
    [await until('learner', 'discovery.awaitingLeaderInfo'), 6, halfTick],
    [await until('leader', 'discovery.awaitingLearners'), 6, halfTick],
    [repeat(await untilLeading(), 1, answers, 0), 4, pinging()],
  ] as const) {
    t.regex(check(repeat(trace, 2 * limit + 2, [step])), /^accepted.*unfinished work/)
    t.regex(check(repeat(trace, 2 * limit + 3, [step])), /^(BROADCAST-60|BROADCAST-62)/)
    t.regex(check(repeat(trace, 100, [step], 1)), /^accepted/)
  }
})

test('BROADCAST-62: a leader that stays after its followers have disconnected is rejected', async (t) => {
  const alone = repeat(
    await untilLeading(),
    1,
    connections.map((each) => from(each, 'CLOSED')),
  )
  t.regex(check(repeat(alone, 3, [halfTick])), /^BROADCAST-62.*lack of a quorum/)
})

test('BROADCAST-62: a leader may allow for the time that NEWLEADER took', async (t) => {
  const trace = await until('leader', 'broadcast')
  const silentAfter = (halfTicks: number) => {
    const previous = trace.slice(0, -1).findLastIndex(({ subsystem }) => subsystem === 'leader')
    const waited = repeat(trace.slice(0, previous + 1), halfTicks, [halfTick])
    const established = [
      ...waited,
      ...trace.slice(previous + 1).map((each) => ({ ...each, time: waited.at(-1)!.time })),
    ]
    const upToDate = sentIn(trace.at(-1)!).map(({ to }) => to)
    const progress = connections.filter((each) => !upToDate.includes(each))
    return check(repeat(established, 16, [pinging({ progress })]))
  }
  t.regex(silentAfter(0), /^BROADCAST-62/)
  t.regex(silentAfter(8), /^accepted/)
})

test('BROADCAST-59: a leader that runs without half ticks must still send PING', async (t) => {
  const trace = await untilLeading()
  t.regex(check(repeat(trace, 8, answers)), /^accepted.*miss half ticks/)
  t.regex(check(repeat(trace, 80, answers)), /^BROADCAST-59/)
  t.regex(check(repeat(trace, 80, [...answers, { ...pinging(), ...from(1) }])), /^accepted/)
})

test('BROADCAST-50, BROADCAST-51: only back pressure may delay a forwarded request', async (t) => {
  for (const [type, rule] of [
    ['SYNC', /^ANSWERS-21/],
    ['REQUEST', /^BROADCAST-51/],
  ] as const) {
    const asked = repeat(await untilLeading(), 1, [from(1, type)], 0)
    const waiting = (vars = {}) => repeat(asked, 20, [...answers, pinging(vars)])
    t.regex(check(asked), /^accepted.*unfinished work/)
    t.regex(check(waiting()), rule)
    t.regex(check(waiting({ queued: true })), /^accepted.*back pressure/)
    t.regex(check(without('tracesWaits', waiting())), /^accepted.*back pressure/)
  }
})

test('WIRE-86: a learner is not silent while its leader leaves its packets unread', async (t) => {
  t.regex(
    check(repeat(await untilLeading(), 40, [pinging({ progress: connections })])),
    /^accepted.*stopped reading/,
  )
})

test('BROADCAST-95: a learner waits for a snapshot as long as parts of it arrive', async (t) => {
  const snap = { input: { type: 'SNAP', zxid: 0n }, after: 'synchronization.receivingSnapshot' }
  const trace = repeat(await until('learner', 'synchronization.awaitingSync'), 1, [snap])
  t.is(check(repeat(trace, 40, [{ ...halfTick, vars: { progress: true } }])), 'accepted')
  t.regex(check(repeat(trace, 40, [halfTick])), /^BROADCAST-60/)
  t.regex(check(without('tracesWaits', repeat(trace, 40, [halfTick]))), /^accepted.*snapshot/)
})

test('ELECTION-35: an omitted RESEND is rejected, or not checked if it may be a pause', async (t) => {
  const places = await findPlaces(({ input }) => input.type === 'RESEND' && '', 9)
  const repeated = places.filter(({ rest }) => rest[0]?.input.type === 'RESEND')
  t.true(repeated.length > 3)
  for (const { upTo, rest } of repeated) {
    const trace = [...upTo.slice(0, -1), rest[0]!]
    t.regex(check(trace), /^ELECTION-35/)
    for (const field of ['runningMs', 'intervals'])
      t.regex(check(without(field, trace)), /^accepted.*RESEND was late/)
  }
})

test('ELECTION-46: a server that keeps running and does not settle is rejected', async (t) => {
  const trace = await until('election', 'looking.settling')
  const vars = trace.at(-1)!.vars!
  const settling = { input: { type: 'SETTLE' }, vars: { runningMs: Number(vars.runningMs) + 400 } }
  t.regex(check(repeat(trace, 1, [settling], 400)), /^ELECTION-46.*SETTLE was due 200 ms ago/)
  // ELECTION-32, ELECTION-45: a better vote with the zxid -1 is ignored, and doesn't restart the wait.
  const input = {
    type: 'NOTIFICATION',
    from: 2,
    state: 'looking',
    vote: { leader: 3, zxid: -1n, peerEpoch: 9 },
    round: 1,
  }
  const ignoring = (times: number) =>
    check(without('runningMs', repeat(trace, times, [{ input, vars: { ...vars, sent: [] } }], 100)))
  t.regex(ignoring(20), /^accepted.*SETTLE was late/)
  t.regex(ignoring(60), /^ELECTION-46/)
})

test('ELECTION-58: a server that serves with the old epoch in its vote is rejected', async (t) => {
  const trace = (await until('learner', 'broadcast')).filter(({ input }) => input.type !== 'ESTABLISHED')
  t.regex(check(repeat(trace, 3, [halfTick])), /^ELECTION-58/)
})

test('BROADCAST-63: a long wait between a role and the next election is listed as not checked', async (t) => {
  const { upTo, event } = (await findPlaces(({ input }) => input.type === 'LOOK' && '', 1))[0]!
  t.notRegex(check(upTo), /slow to begin/)
  t.regex(check(upTo.with(-1, { ...event, time: event.time + 60_000 })), /^accepted.*slow to begin/)
})
