/** Each exemption of the simulation needs its cause: the same symptom fails on another server, or at another time. */
// runner: computes
import test from 'ava'
import { readConfigText } from '../../src/server/config/dynamic-config.js'
import { applyFault } from '../../src/simulate/ensemble/apply-fault.js'
import { memberLine } from '../../src/simulate/ensemble/config-file.js'
import { ActiveMembers } from '../../src/simulate/ensemble/oracle/active-members.js'
import type { Fault } from '../../src/simulate/ensemble/fault.js'
import { Handshakes } from '../../src/simulate/ensemble/oracle/handshake.js'
import { InjectedFaults } from '../../src/simulate/ensemble/oracle/injected-faults.js'
import { Roles } from '../../src/simulate/ensemble/oracle/roles.js'
import { isLeftOut } from '../../src/simulate/ensemble/simulated-member.js'
import { SimulatedEnsemble } from '../../src/simulate/ensemble/simulated-ensemble.js'
import { inGate } from '../support/skips.js'

const tickTime = 500
const timeOut = 3000
const session = 7n
const granted = { protocolVersion: 0, timeOut, sessionId: session, passwd: Buffer.alloc(16), readOnly: false }
const greeting = { timeOut, session: 0n, hasPassword: true }
const calm = { seed: 1, servers: 3, observers: 0, clients: 0, duration: 0, faults: [] }

const voter = (sid: number) => memberLine(sid, 'participant')
const configure = (version: bigint, lines: readonly string[]) => ({
  ...readConfigText(lines.join('\n'), 'members'),
  version,
})

/** The oracles of three servers, of which the third leads in epoch 1. */
function oracles(...injected: Fault[]) {
  const queue = { now: 0 }
  const faults = new InjectedFaults(queue, [1, 2, 3], { tickTime, syncLimit: 4 })
  const kept = { active: configure(0n, [1, 2, 3].map(voter)) }
  const active = new ActiveMembers(kept.active)
  const roles = new Roles(faults, active)
  const members = [0n, 1n, 2n, 3n].map((sid) => ({ sid, kept, server: { core: {} as object | undefined } }))
  const serve = (epoch: number, ...sids: number[]) =>
    sids.forEach((sid, at) => roles.established(members[sid] as never, epoch, at === 0))
  const lose = (sid: number, at = queue.now) => {
    members[sid]!.server.core = undefined
    roles.endTerms((queue.now = at), true)
  }
  serve(1, 3, 1, 2)
  for (const fault of injected) faults.add(fault)
  const { order } = new SimulatedEnsemble(calm)
  const handshakes = new Handshakes({ order, queue, roles, faults, expiryDelay: 1000 })
  return { queue, faults, roles, handshakes, serve, lose, active, kept }
}

const slowDisk = (sid: number): Fault => ({ type: 'slowDisk', sid, factor: 10, for: 5000 })
const cut = (from: number, to: number): Fault => ({ type: 'cut', from, to, for: 5000 })
const unjustified = { message: /no fault justifies that/ }

test('a fault justifies the end of a role only on its server, and only while it lasts (WIRE-87)', (t) => {
  t.notThrows(() => oracles(slowDisk(1)).lose(1, 5000))
  t.throws(() => oracles(slowDisk(1)).lose(1, 7000), unjustified)
  t.throws(() => oracles(slowDisk(1)).lose(2), unjustified)
  t.throws(() => oracles(slowDisk(1)).lose(3), unjustified)
  t.throws(() => oracles(slowDisk(3)).lose(1), unjustified)
  t.notThrows(() => oracles(cut(3, 1)).lose(1))
  t.throws(() => oracles(cut(2, 1)).lose(1), unjustified)
  const { faults, lose } = oracles(cut(3, 1))
  faults.heal([1, 3])
  t.throws(() => lose(1, 3 * tickTime), unjustified)
})

test('a leader loses its role with its quorum, and learners with their leader (WIRE-87)', (t) => {
  t.throws(() => oracles(cut(1, 3)).lose(3), unjustified)
  t.notThrows(() => oracles(cut(1, 3), slowDisk(2)).lose(3))
  const { lose } = oracles(slowDisk(3))
  t.notThrows(() => [3, 1, 2].forEach((sid) => lose(sid)))
})

test('a leader may have an earlier list only with the same votes, in place of an overridden one (RECONFIGURATION-55)', (t) => {
  const [earlier, last] = [0x100000001n, 0x200000001n]
  const lead = (sids: number[], overridden: bigint, hasStaticLists = true) => {
    const oracle = Object.assign(new ActiveMembers(configure(last, [1, 2, 3].map(voter))), { hasStaticLists })
    return () => oracle.leads(1n, { active: configure(earlier, sids.map(voter)), overridden })
  }
  t.notThrows(lead([1, 2, 3], last))
  for (const wrong of [lead([1, 2], last), lead([1, 2, 3], earlier), lead([1, 2, 3], last, false)])
    t.throws(wrong, { message: /leads with the configuration/ })
})

test('a change of members ends only the roles that it changes, and only once (WIRE-87)', (t) => {
  const change = (...lines: string[]) => {
    const made = oracles({ type: 'reconfigure', voters: [], observers: [], moved: [] })
    made.kept.active = configure(1n, lines)
    made.active.leads(3n, made.kept)
    return made
  }
  const demoted = [memberLine(1, 'observer'), voter(2), voter(3)]
  for (const sid of [2, 3]) t.throws(() => change(...demoted).lose(sid), unjustified)
  const { lose, serve } = change(...demoted)
  t.notThrows(() => lose(1))
  serve(1, 3, 1)
  t.throws(() => lose(1), unjustified)
  t.notThrows(() => change(voter(1), voter(2)).lose(1))
  t.notThrows(() => change(voter(1), voter(2), memberLine(3, 'participant', true)).lose(1))
  t.notThrows(() => change(voter(3), voter(4)).lose(3))
})

test('a cut excuses only the sessions behind it, until it ends (WIRE-86, CLIENT-22)', (t) => {
  const { roles, queue } = oracles(cut(1, 3))
  const protectedSids = () => [1, 2, 3].filter((sid) => roles.isUndisturbed(roles.termOf(sid)))
  t.deepEqual(protectedSids(), [2, 3])
  queue.now = 7000
  t.deepEqual(protectedSids(), [1, 2, 3])
  t.false(roles.isFaultlessSince(1, 4000))
  t.true(roles.isFaultlessSince(1, 6000))
  t.true(roles.isFaultlessSince(2, 4000))
})

test('only a deposed leader and its learners may renew an ended session (SESSION-53)', (t) => {
  const { handshakes, serve, lose } = oracles()
  const renew = (sid: number) => () =>
    handshakes.answered(handshakes.sent(sid, { ...greeting, session }), granted)
  serve(2, 2, 1)
  handshakes.ended(session, 0x2_0000_0001n)
  t.notThrows(renew(3))
  t.throws(renew(1), { message: /after the session ended/ })
  lose(3)
  t.throws(renew(3), { message: /after the session ended/ })
})

function expireUnanswered(at: number, ...faults: Fault[]) {
  const { handshakes, queue } = oracles(...faults)
  const hello = handshakes.sent(1, greeting)
  queue.now = at
  handshakes.ended(session, 0x1_0000_0002n)
  queue.now = 2 * timeOut
  handshakes.answered(hello, granted)
  return { handshakes, queue }
}

test('a session may end before its handshake is answered only after its timeout (SESSION-27)', (t) => {
  const fast = (sid: number): Fault => ({ type: 'clockRate', sid, rate: 1.1, for: 5000 })
  t.notThrows(() => expireUnanswered(timeOut))
  t.throws(() => expireUnanswered(timeOut - 100), { message: /does not exist/ })
  t.notThrows(() => expireUnanswered(timeOut - 100, fast(3)))
  t.throws(() => expireUnanswered(timeOut - 100, fast(1)), { message: /does not exist/ })
})

test('a slow handshake excuses only the first timeout of its session (SESSION-27)', (t) => {
  const { handshakes, queue } = expireUnanswered(timeOut)
  t.true(handshakes.isAtRisk(session))
  t.false(handshakes.isAtRisk(session + 1n))
  queue.now += 2 * timeOut
  t.false(handshakes.isAtRisk(session))
})

test('a server that only claims a later epoch is not excused from serving (BROADCAST-85)', async (t) => {
  const ensemble = new SimulatedEnsemble(calm)
  ensemble.start()
  await ensemble.runUntil(3000)
  const claiming = { server: { isStarted: true, epochs: { accepted: 9 } }, disk: ensemble.member(1).disk }
  t.false(isLeftOut(claiming as never, ensemble.member(3)))
  ensemble.member(3).wipe()
  t.true(isLeftOut(claiming as never, ensemble.member(3)))
})

/** The milliseconds without a bound, in the 20 s after a fault. It begins when server 1 has elected server 3. */
async function measureUnbounded(...faults: Fault[]): Promise<number> {
  const ensemble = new SimulatedEnsemble({ ...calm, liveness: { quorum: [1, 2], socketBuffer: 256 } })
  const { queue, liveness } = ensemble
  ensemble.start()
  await queue.runUntil(5000, () => ensemble.member(1).elected !== undefined)
  for (const fault of faults) applyFault(ensemble, fault)
  for (let second = 0; second < 20; second++) {
    await ensemble.runUntil(queue.now + 1000)
    liveness!.outages.sample()
  }
  return liveness!.outages.unboundedMs
}

inGate(test)(
  'only a fault of the elected server’s links lifts the bound, and only while it lasts (BROADCAST-86)',
  async (t) => {
    const thin = (sid: number): Fault => ({ type: 'thinLink', sid, direction: 'in', rate: 9000, for: 5500 })
    t.is(await measureUnbounded(thin(3)), 5000)
    t.is(await measureUnbounded(cut(1, 2)), 0)
    t.is(await measureUnbounded({ type: 'hungDisk', sid: 3, files: 'all', for: 20_000 }), 0)
    const interrupted = await measureUnbounded({ type: 'crash', sid: 3, kind: 'ordered', for: 20_000 })
    t.true(interrupted > 0 && interrupted <= 12_000, `${interrupted}`)
  },
)
