/** One run of the deterministic simulation: load under a schedule's faults, an optional liveness phase, recovery, and the final checks. */
import { formatHex } from '../../core/tree/zxid.js'
import { isDeepStrictEqual } from 'node:util'
import { nodesOf } from '../../server/trace-start.js'
import { sampleInterval } from '../liveness/bounds.js'
import type { LivenessResult } from '../liveness/liveness.js'
import { compareDowntime, type Downtime } from '../liveness/outages.js'
import { extendFaults } from '../liveness/phase.js'
import { maxPause } from '../overload/small-limits.js'
import { applyFault, healAll, healQuorum } from './apply-fault.js'
import { copyFilesRegularly } from './copy-files.js'
import type { Schedule } from './fault.js'
import type { ProofResult } from './oracle/proof-steps.js'
import { Violation } from './oracle/violation.js'
import type { EnsembleOptions } from './options.js'
import { SimulatedEnsemble } from './simulated-ensemble.js'
import { isLeftOut, type SimulatedMember } from './simulated-member.js'

/** Milliseconds without faults until all servers and clients must be served. */
const recoveryBound = 90_000
/** Milliseconds of load after that, in which earlier faults may still expire sessions. */
const aftermath = 3000
const afterLoad = 5000
/** Milliseconds in which the sessions of lost clients must expire. */
const expiryBound = 15_000
/** WIRE-86: milliseconds before that, in which a lost client with a full socket may count as reading. */
const readLagBound = 40_000

export interface RunResult {
  readonly violation: Violation | undefined
  /** Milliseconds of the simulation. */
  readonly time: number
  readonly events: number
  readonly commits: number
  readonly elections: number
  /** Requests that clients had answered. */
  readonly answers: number
  /** Reads that the spec validated, and those that it could not. */
  readonly validated: number
  readonly unvalidated: number
  /** Reads of servers without a quorum that the spec validated. */
  readonly readOnly: number
  readonly expired: number
  /** Changes of the members that the ensemble has accepted. */
  readonly reconfigurations: number
  /** How often each kind of an operator's edits, copies, refusals and overrides has occurred. */
  readonly operator: Readonly<Record<string, number>>
  /** From the end of the faults until everybody was served. */
  readonly recovery: number
  /** The steps of the servers' machines, with the faults that were active. */
  readonly reached: ReadonlySet<string>
  /** Undefined unless `followsProof` is set. */
  readonly proof: ProofResult | undefined
  /** Undefined without a liveness phase. */
  readonly liveness: LivenessResult | undefined
  /** The last faults, and what clients told meanwhile. */
  readonly story: readonly string[]
}

export interface RunOptions extends Omit<EnsembleOptions, 'steering'> {
  /** Called at the start, to add clients or to change the machines. */
  readonly prepare?: (ensemble: SimulatedEnsemble) => void
  /** Called now and then, with the simulation's time. */
  readonly progress?: (time: number) => void
}

export async function runSchedule(schedule: Schedule, options: RunOptions = {}): Promise<RunResult> {
  const ensemble = new SimulatedEnsemble(schedule, options)
  const { queue } = ensemble
  await runFaults(ensemble, options)
  await compareWithoutWatchdogs(ensemble)
  healAll(ensemble)
  const recovery = await recover(ensemble)
  await endOverload(ensemble)
  await ensemble.runUntil(queue.now + aftermath)
  // A client that was paused may not have noticed in time that its connection is lost.
  if (ensemble.clients.some(({ isRecovering }) => isRecovering)) await untilServed(ensemble)
  // SESSION-92: a local session ends for a client that moves.
  const countExpired = () => ensemble.shared.expired - ensemble.shared.lostLocal
  const expired = countExpired()
  await ensemble.runUntil(queue.now + afterLoad)
  await settle(ensemble)
  ensemble.validate(() => {
    if (countExpired() > expired)
      throw new Violation('SERVICE-56', 'a session expired without a fault while its client was connected')
    compareTrees(ensemble)
    compareSessions(ensemble)
    ensemble.recipes?.checkEnd()
    const trouble = ensemble.operator?.second?.trouble
    if (trouble !== undefined)
      throw new Violation('RECONFIGURATION-53', `the ensemble with copied data doesn't serve: ${trouble}`)
    // Last, because a step outside the proof may be safe: a broken guarantee says more.
    const departure = ensemble.proof?.result.departure
    if (departure !== undefined) throw new Violation('PROOF-55', departure)
  })
  const { shared, counts, violation } = ensemble
  return {
    violation,
    time: queue.now,
    events: queue.happened,
    commits: counts.commits,
    elections: counts.elections,
    answers: shared.answered,
    validated: shared.validated,
    unvalidated: shared.unvalidated,
    readOnly: ensemble.reader?.validated ?? 0,
    expired: shared.expired,
    reconfigurations: ensemble.active.changes,
    operator: ensemble.operator?.counts ?? {},
    recovery,
    reached: ensemble.reached.turns,
    proof: ensemble.proof?.result,
    liveness: ensemble.liveness?.result,
    story: ensemble.story.lines,
  }
}

async function runFaults(ensemble: SimulatedEnsemble, options: RunOptions = {}): Promise<void> {
  const { queue, schedule } = ensemble
  ensemble.start()
  options.prepare?.(ensemble)
  if (ensemble.administrator !== undefined) copyFilesRegularly(ensemble)
  for (const { at, fault } of extendFaults(schedule)) queue.after(at, () => applyFault(ensemble, fault))
  for (let time = 0; time < schedule.duration && ensemble.violation === undefined;) {
    time = Math.min(schedule.duration, time + 10_000)
    await ensemble.runUntil(time)
    options.progress?.(time)
  }
  await runLivenessPhase(ensemble)
}

/** Watchdogs make slow servers resign or abstain, or delay writes. If one has acted, reruns without them to compare downtime. */
async function compareWithoutWatchdogs(ensemble: SimulatedEnsemble): Promise<void> {
  const { schedule, hasIntervened, violation } = ensemble
  if (schedule.liveness?.timing === undefined || !hasIntervened || violation !== undefined) return
  const baseline = new SimulatedEnsemble(schedule, { hasWatchdogs: false })
  // It may end early, at a violation that the watchdogs prevent.
  await runFaults(baseline)
  const measure = ({ queue, liveness }: SimulatedEnsemble): Downtime => ({
    end: queue.now,
    samples: liveness!.outages.samples,
  })
  ensemble.validate(() => compareDowntime(schedule, measure(ensemble), measure(baseline)))
}

/** Heals only a quorum, and checks that it makes progress beside the faults of the others. */
async function runLivenessPhase(ensemble: SimulatedEnsemble): Promise<void> {
  const { liveness, queue, story } = ensemble
  if (liveness === undefined || ensemble.violation !== undefined) return
  const { quorum } = liveness.phase
  story.add('liveness', `servers ${quorum.join(', ')} are healed, and all other faults are permanent`)
  healQuorum(ensemble, quorum)
  liveness.begin()
  while (!liveness.isOver && ensemble.violation === undefined) {
    await ensemble.runUntil(queue.now + sampleInterval)
    ensemble.validate(() => liveness.check())
    liveness.endIfStable()
  }
}

/** Waits until all servers serve. @returns how long it took */
export async function recover(ensemble: SimulatedEnsemble): Promise<number> {
  const { queue } = ensemble
  const begun = queue.now
  await untilServed(ensemble)
  // A server that accepted a later epoch from a failed leader rejoins with the next election.
  for (let leader = leaderOf(ensemble); leader !== undefined; leader = leaderOf(ensemble)) {
    if (!isAnyLeftOut(ensemble, leader)) break
    leader.crash('kill')
    leader.start()
    await untilServed(ensemble)
    if (queue.now - begun > 20 * recoveryBound) break
  }
  return queue.now - begun
}

async function untilServed(ensemble: SimulatedEnsemble): Promise<void> {
  const { queue, members, clients } = ensemble
  const begun = queue.now
  const isServed = () => {
    const leader = leaderOf(ensemble)
    return (
      leader !== undefined &&
      members.every((member) => member.server?.core !== undefined || isLeftOut(member, leader)) &&
      clients.every((client) => client.isReady)
    )
  }
  let hasRestarted = false
  while (!isServed() && ensemble.violation === undefined) {
    if (queue.now - begun > recoveryBound) {
      const states = members.map(({ sid, server }) => `server ${sid} ${server?.mode ?? 'down'}`)
      const waiting = clients.filter((client) => !client.isReady).length
      const found = `${states.join(', ')}; ${waiting} clients are not served`
      return ensemble.fail(
        new Violation('BROADCAST-85', `${recoveryBound / 1000} s after the last fault: ${found}`),
      )
    }
    // An `initLimit` of hours can't be simulated, so an operator restarts a server that may wait for it.
    if (queue.now - begun > recoveryBound / 3 && !hasRestarted) {
      hasRestarted = true
      for (const member of members.filter((each) => ensemble.liveness?.outages.isInterrupted(each))) {
        member.crash('kill')
        member.start()
      }
    }
    await ensemble.runUntil(queue.now + 100)
  }
}

function leaderOf({ members }: SimulatedEnsemble): SimulatedMember | undefined {
  return members.find(({ server }) => server?.mode === 'leading')
}

function isAnyLeftOut({ members }: SimulatedEnsemble, leader: SimulatedMember): boolean {
  return members.some((member) => isLeftOut(member, leader))
}

/** Waits until the abusive clients have their last replies. */
async function endOverload(ensemble: SimulatedEnsemble): Promise<void> {
  const { overload, queue } = ensemble
  if (overload === undefined) return
  const begun = queue.now
  // A pause of the leader, or a slow sync, may have only just begun.
  await ensemble.runUntil(begun + maxPause)
  while (!overload.isFinished && queue.now < begun + recoveryBound && !ensemble.violation)
    await ensemble.runUntil(queue.now + 1000)
  ensemble.validate(() => overload.checkEnd())
}

/** Ends the load, and waits until lost sessions have expired. */
async function settle(ensemble: SimulatedEnsemble): Promise<void> {
  const { queue, clients } = ensemble
  for (const client of clients) client.stopLoad()
  ensemble.reader?.stop()
  const end = queue.now + readLagBound
  while (
    ensemble.members.some(({ clientPort }) => clientPort.slowReaders.size > 0) &&
    queue.now < end &&
    !ensemble.violation
  )
    await ensemble.runUntil(queue.now + 1000)
  const begun = queue.now
  await ensemble.runUntil(begun + expiryBound)
  while (ensemble.recipes?.isFinished === false && queue.now < begun + recoveryBound && !ensemble.violation)
    await ensemble.runUntil(queue.now + 1000)
}

/** Checks that all servers have the spec's tree. */
export function compareTrees({ order, members }: SimulatedEnsemble): void {
  const expected = visible(order.state.tree)
  for (const { sid, server } of members) {
    if (server === undefined) throw new Violation('BROADCAST-85', `server ${sid} is down at the end`)
    const found = visible(new Map(nodesOf(server.tree) as never))
    for (const path of new Set([...expected.keys(), ...found.keys()]))
      if (!isDeepStrictEqual(expected.get(path), found.get(path)))
        throw new Violation(
          'BROADCAST-74',
          `server ${sid} ends with ${path} ${text(found.get(path))}; the committed writes make it ${text(expected.get(path))}`,
        )
  }
}

function compareSessions({ order, clients }: SimulatedEnsemble): void {
  const alive = new Set(clients.map(({ sessionId }) => sessionId))
  for (const session of order.state.sessions.keys())
    if (!alive.has(session) && !order.isLocal(session))
      throw new Violation(
        'SERVICE-56',
        `session ${formatHex(session)} is still alive ${expiryBound / 1000} s after its client left`,
      )
}

/** The tree without `/` and the `/zookeeper` subtree. Each server creates these itself, with its own timestamps. */
function visible(tree: ReadonlyMap<string, unknown>): Map<string, unknown> {
  return new Map([...tree].filter(([path]) => !path.startsWith('/zookeeper') && path !== '/'))
}

function text(node: unknown): string {
  return node === undefined
    ? 'absent'
    : JSON.stringify(node, (_, value: unknown) =>
        typeof value === 'bigint' ? `0x${value.toString(16)}` : value,
      )
}
