/**
 * This file defines the deadlines of leaders and learners. Their state machines allow a timeout at any moment, and these
 * functions say when a timeout is due. Time is counted in half ticks, because a leader sends a PING every half tick. Time
 * doesn't advance for a process while it is paused.
 */
import { isQuorum } from './ensemble-quorums.js'
import { isForwarded, type LeaderContext, learnerOf } from './leader-context.js'
import type { LearnerStage } from './learner-handler-machine.js'
import { areEnoughFor } from './members.js'
import type { Sid, Zxid } from './zxid.js'

/** A server's timeout settings, in ticks. */
export interface TickLimits {
  readonly initLimit: number
  readonly syncLimit: number
}

/** The state of a leader's state machine (`value`), together with its variables (`context`). */
export interface LeaderState {
  readonly value: string
  readonly context: LeaderContext
}

export interface LeaderTimers {
  readonly now: number
  /** When the leader's current phase (discovery, synchronization or broadcast) began, in half ticks. */
  readonly phaseBegan: number
  /** For each learner, when it last sent a packet or entered a new stage, in half ticks. */
  readonly heardAt: ReadonlyMap<Sid, number>
}

/**
 * BROADCAST-60, BROADCAST-62: selects the setting that limits how long a leader and a learner wait for each other. It
 * depends on whether the learner already serves clients.
 */
export const limitOf = (isServing: boolean): keyof TickLimits => (isServing ? 'syncLimit' : 'initLimit')

const exceeds = (halfTicks: number, ticks: number): boolean => halfTicks > 2 * ticks

// The learner

/**
 * BROADCAST-60: returns how long the leader has been silent after another half tick. The count restarts while the learner
 * waits for its disk, because it reads no packets during that time.
 */
export const countSilence = (silence: number, waitsForDisk: boolean): number =>
  waitsForDisk ? 0 : silence + 1

/**
 * BROADCAST-60: whether a learner must leave its leader, which has been silent for `silence` half ticks.
 * @param value the learner's state
 */
export const mustLeaveLeader = (value: string, silence: number, limits: TickLimits): boolean =>
  exceeds(silence, limits[limitOf(value === 'broadcast')])

// The leader

export const firstLeaderTimers: LeaderTimers = { now: 0, phaseBegan: 0, heardAt: new Map() }

export const passHalfTick = (timers: LeaderTimers): LeaderTimers => ({ ...timers, now: timers.now + 1 })

/** BROADCAST-62a: restarts a learner's timeout, because it has connected, sent a packet, or read a part of its snapshot. */
export function hearLearner(timers: LeaderTimers, sid: Sid): LeaderTimers {
  const { now, heardAt } = timers
  return heardAt.get(sid) === now ? timers : { ...timers, heardAt: new Map(heardAt).set(sid, now) }
}

/** BROADCAST-61: removes the timer of a learner whose connection has ended. */
export function forgetLearner(timers: LeaderTimers, sid: Sid): LeaderTimers {
  return { ...timers, heardAt: new Map([...timers.heardAt].filter(([other]) => other !== sid)) }
}

/** BROADCAST-62: restarts a timeout when the leader enters a new phase, or a learner enters a new stage. */
export function restartTimers(timers: LeaderTimers, before: LeaderState, after: LeaderState): LeaderTimers {
  let next = phaseOf(before) === phaseOf(after) ? timers : { ...timers, phaseBegan: timers.now }
  for (const { sid, stage } of after.context.learners)
    if (stage !== learnerOf(before.context, sid)?.stage) next = hearLearner(next, sid)
  return next
}

/** BROADCAST-59a: the learners that get a PING in each half tick. */
export const learnersToPing = ({ learners }: LeaderContext): readonly Sid[] =>
  learners.filter(({ stage }) => stage === 'uptodate').map(({ sid }) => sid)

/** BROADCAST-62a: returns the learners from which the leader expects a packet, and which have been silent for too long. */
export function learnersToDrop(
  timers: LeaderTimers,
  context: LeaderContext,
  limits: TickLimits,
): readonly Sid[] {
  return [...timers.heardAt.keys()].filter((sid) => {
    const stage = learnerOf(context, sid)?.stage
    return !waitsForLeader(stage) && isSilentFor(limits[limitOf(stage === 'uptodate')], timers, sid)
  })
}

/**
 * Whether the leader must step down, because a phase has timed out or a quorum is lost (BROADCAST-62c, RECONFIGURATION-35a,
 * RECONFIGURATION-35b). Silent learners must be dropped before this check.
 */
export function mustStopLeading(
  timers: LeaderTimers,
  { value, context }: LeaderState,
  limits: TickLimits,
): boolean {
  if (value === 'elected' || value === 'left') return false
  if (value !== 'broadcast') return exceeds(timers.now - timers.phaseBegan, limits.initLimit)
  const able = ableToAcknowledge(context)
  return !isQuorum(context.ensemble, able) || lacksEarlierQuorum(context, able)
}

/**
 * Whether the leader should step down, because silent voters of the previous configuration block its writes
 * (RECONFIGURATION-35c).
 * @param ticks how long this leader chooses to wait for such a voter
 */
export function shouldStopLeading(timers: LeaderTimers, context: LeaderContext, ticks: number): boolean {
  const responsive = ableToAcknowledge(context).filter(
    (sid) => sid === context.sid || !isSilentFor(ticks, timers, sid),
  )
  return lacksEarlierQuorum(context, responsive) && isQuorum(context.ensemble, responsive)
}

/** ANSWERS-21: returns the zxid that must be committed before the leader answers a `sync` that it receives now. */
export const awaitedBySync = ({ lastProposed }: LeaderContext): Zxid => lastProposed

const phaseOf = ({ value }: LeaderState) => value.split('.')[0]

const waitsForLeader = (stage: LearnerStage | undefined): boolean =>
  stage === 'informed' || stage === 'waiting' || stage === 'acked'

const isSilentFor = (ticks: number, { now, heardAt }: LeaderTimers, sid: Sid): boolean =>
  exceeds(now - heardAt.get(sid)!, ticks)

/**
 * Returns the leader and the followers from which it can expect ACKs. A follower that is waiting for UPTODATE sends none, so
 * it is left out.
 */
function ableToAcknowledge({ sid, learners }: LeaderContext): readonly Sid[] {
  const followers = learners.filter((each) => isForwarded(each) && !each.observes && each.stage !== 'acked')
  return [sid, ...followers.map((each) => each.sid)]
}

function lacksEarlierQuorum({ outstanding }: LeaderContext, sids: readonly Sid[]): boolean {
  const earlier = outstanding[0]?.earlier
  return earlier !== undefined && !areEnoughFor(earlier, sids)
}
