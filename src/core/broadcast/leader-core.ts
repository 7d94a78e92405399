/**
 * This class is a Zab leader without I/O (BROADCAST-20 to 69). Each method handles one event, which is called a "step", and
 * returns effects that say what to write, send, apply and close. The caller executes them before the next event. After the
 * effect LEFT, the role is over.
 *
 * `leader-machine.ts` defines the protocol's states, and `leader-role.ts` their guards and actions. An `id` identifies a
 * learner's connection. The `role` holds the protocol's variables, and its methods append to `role.effects`. `queries` are
 * callbacks into the caller, for questions that must be answered during a step.
 *
 * Three byte counts describe a slow learner. "Unsent" bytes are in the caller's send buffer. "Queued" bytes are messages that
 * this leader still holds back during synchronization. "Kept" bytes were sent or queued before UPTODATE, and estimate what
 * the learner has to buffer in its own memory.
 */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { compile } from '../machine/compile.js'
import type { LearnerMessage } from '../wire/peer/quorum-message.js'
import { findRefusal } from './admission.js'
import { HalfTicks } from './half-ticks.js'
import type { LeaderEffect } from './leader-effects.js'
import type { LeaderOptions, LeaderQueries } from './hosted/leader-host.js'
import type { LeaderEvent } from './leader-event.js'
import { LagWatch } from './lag-watch.js'
import { leaderMachine } from './leader-machine.js'
import { LeaderRole } from './leader-role.js'
import { LearnerHandler, stages } from './learner-handler.js'
import { lastEpoch } from '../tree/zxid.js'

const machine = compile(leaderMachine)
const broadcast = machine.stateOf('broadcast')
const noEffects: readonly LeaderEffect[] = []

/** How many learners of each kind a leader has, and how many `sync` requests are waiting for a commit. */
export interface Census {
  readonly learners: number
  readonly followers: number
  /** The number of followers that are not participants. */
  readonly withoutVote: number
  readonly observers: number
  readonly pendingSyncs: number
}

/** Describes one connected learner, for monitoring. */
export interface ConnectedLearner {
  /** The id of the learner's connection. */
  readonly id: number
  readonly sid: bigint
  readonly isFollower: boolean
  /** Whether the learner has been sent UPTODATE, and so may serve clients. */
  readonly isServing: boolean
  /**
   * Whether the learner discards its transaction log when it saves a leader's snapshot. zoospec's learners do, and Apache's
   * don't.
   */
  readonly dropsLog: boolean
  /** The last zxid that the learner has reported to be on its disk; 0 for an observer. */
  readonly logged: Zxid
}

export class LeaderCore {
  private stateNumber = machine.initial
  /**
   * The reason why this leader is retiring, if it is. A retiring leader accepts no more writes, and steps down once the
   * outstanding ones are committed (ENSEMBLE-61).
   */
  private retireReason: string | undefined
  /** This leader's clock, which counts halves of `tickTime`. All of the leader's timeouts are measured with it. */
  private readonly clock: HalfTicks
  private readonly role: LeaderRole
  private readonly lag: LagWatch<LearnerHandler>

  /** @throws RangeError if the accepted epoch is the largest possible one */
  constructor(
    private readonly options: LeaderOptions,
    private readonly queries: LeaderQueries = {},
  ) {
    if (!(options.acceptedEpoch >= 0 && options.acceptedEpoch < lastEpoch))
      throw new RangeError(`accepted epoch ${options.acceptedEpoch}: must be 0 to ${lastEpoch - 1}`)
    this.clock = new HalfTicks(options.tickTime)
    this.role = new LeaderRole(options, queries, this.clock)
    this.lag = new LagWatch(({ sid }, isBehind) => this.role.effects.push({ type: 'LAGGED', sid, isBehind }))
  }

  /** The path of the leader's current state, such as `discovery.awaitingLearners`. */
  get state(): string {
    return machine.stateName(this.stateNumber)
  }

  get hasLeft(): boolean {
    return machine.isFinal(this.stateNumber)
  }

  /** Whether this leader has synchronized a quorum, and accepts writes. */
  get isEstablished(): boolean {
    return this.stateNumber === broadcast
  }

  /** The new epoch that this leader proposes. It can still rise until a quorum has connected, and is fixed from then on. */
  get epoch(): number {
    return this.role.epoch
  }

  get lastProposed(): Zxid {
    return this.role.proposals.lastProposed
  }

  get lastCommitted(): Zxid {
    return this.role.lastCommitted
  }

  /** The sids of this server and of the followers that have been sent UPTODATE. */
  get upToDate(): ReadonlySet<bigint> {
    const followers = this.role.learners.followers.filter(({ stage }) => stage === stages.uptodate)
    return new Set([this.options.sid, ...followers.map(({ sid }) => sid)])
  }

  /** Counts the learners of each kind, and the `sync` requests that are waiting for a commit. */
  get census(): Census {
    const { learners, commits } = this.role
    return {
      learners: learners.all().length,
      followers: learners.followers.length,
      withoutVote: learners.followers.filter(({ isVoter }) => !isVoter).length,
      observers: learners.observers.length,
      pendingSyncs: commits.syncs.length,
    }
  }

  /** The learners that have identified themselves, in the order of their connections. */
  get learners(): readonly ConnectedLearner[] {
    return this.role.learners
      .all()
      .filter(({ info }) => info !== undefined)
      .map(({ id, sid, isFollower, logged, stage, info }) => ({
        id,
        sid,
        isFollower,
        logged,
        dropsLog: info!.dropsLog === true,
        isServing: stage === stages.uptodate,
      }))
  }

  /** Reports that a learner has connected. Later calls identify its connection by `id`. */
  connected(id: number): readonly LeaderEffect[] {
    // BROADCAST-65
    if (this.hasLeft) return [{ type: 'CLOSE', to: id, why: 'this server does not lead' }]
    const learner = new LearnerHandler(id, this.role)
    learner.heardAt = this.clock.count
    this.role.learners.add(learner)
    return noEffects
  }

  received(id: number, message: LearnerMessage): readonly LeaderEffect[] {
    return this.withLearner(id, (learner) => {
      learner.heardAt = this.clock.count
      if (message.type === 'ACK') learner.logged = message.zxid
      const isInfo = message.type === 'FOLLOWERINFO' || message.type === 'OBSERVERINFO'
      if (!isInfo || this.admit(learner, message))
        this.transition({ type: message.type, learner, message } as LeaderEvent)
    })
  }

  disconnected(id: number): readonly LeaderEffect[] {
    return this.withLearner(id, (learner) => this.transition({ type: 'CLOSED', learner }))
  }

  /** Reports that a learner has read more of its snapshot, which restarts its timeout. */
  progress(id: number): void {
    const learner = this.role.learners.get(id)
    if (learner !== undefined) learner.heardAt = this.clock.count
  }

  /** Reports that a learner's snapshot has been sent completely, so that the messages queued for that learner can follow. */
  snapshotSent(id: number): readonly LeaderEffect[] {
    return this.withLearner(id, (learner) => this.transition({ type: 'SNAPSHOT_SENT', learner }))
  }

  /**
   * Reports how many bytes wait in a learner's send buffer, not counting those of a snapshot. Call it whenever that number
   * grows. The leader may drop a learner whose backlog is too large (BROADCAST-69).
   */
  backlog(id: number, bytes: number): readonly LeaderEffect[] {
    return this.withLearner(id, (learner) => this.role.checkBacklog(learner, bytes))
  }

  /**
   * Whether new writes should wait for a slow learner (BROADCAST-69). They should if the learner is alive, and either the
   * bytes in its send buffer (`unsent`) or the result of `keptBy` exceeds `limit`. Without the option `stallTimeout`, writes
   * never wait.
   */
  waitsFor(id: number, unsent: number, limit: number): boolean {
    const learner = this.role.learners.get(id)
    return learner !== undefined && Math.max(unsent, learner.keptSize) > limit && this.role.isAwaited(learner)
  }

  /**
   * Returns how many bytes were sent or queued for a learner during its synchronization, which it may have to buffer until
   * UPTODATE. The result is 0 once UPTODATE is sent.
   */
  keptBy(id: number): number {
    return this.role.learners.get(id)?.keptSize ?? 0
  }

  /** BROADCAST-69: closes the connection of a learner that the caller considers too slow. */
  drop(id: number, why: string): readonly LeaderEffect[] {
    return this.withLearner(id, (learner) => this.role.drop(learner, why))
  }

  /** The number of bytes that are queued for a learner. They are sent when its snapshot is complete, or after its UPTODATE. */
  queuedFor(id: number): number {
    return this.role.learners.get(id)?.queuedSize ?? 0
  }

  /**
   * Answers a `sync` once all current proposals are committed (ANSWERS-21). If this server stops leading first, the `sync` is
   * never answered.
   * @param id the learner that asks; undefined for a client of this server
   */
  sync(id?: number): readonly LeaderEffect[] {
    if (this.isEstablished) this.role.commits.sync(id)
    return this.takeEffects()
  }

  /**
   * Checks the timeouts and pings the learners whenever a half tick has ended. Call it several times per half tick.
   * @param now milliseconds of a monotonic clock
   */
  tick(now: number): readonly LeaderEffect[] {
    if (this.hasLeft || !this.clock.passed(now)) return noEffects
    this.role.dropSilent()
    const serving = this.role.learners.all().filter(({ stage }) => stage === stages.uptodate)
    this.lag.halfTick(this.clock.count, this.lastProposed, serving)
    return this.step({ type: 'HALF_TICK' })
  }

  /** Stops accepting writes, and steps down once the outstanding writes are committed (ENSEMBLE-61). */
  retire(why: string): readonly LeaderEffect[] {
    this.retireReason ??= why
    this.leaveIfDue()
    return this.takeEffects()
  }

  /** Handles an event that doesn't come from a learner's connection. A retiring leader ignores PROPOSE. */
  step(event: LeaderEvent): readonly LeaderEffect[] {
    if (event.type !== 'PROPOSE' || this.retireReason === undefined) this.transition(event)
    return this.takeEffects()
  }

  /**
   * Removes and returns the effects collected so far. Every handler of an event ends by calling this. If a callback in
   * `queries` has side effects, it calls this method first, so that the earlier effects are executed before those side
   * effects.
   */
  takeEffects(): readonly LeaderEffect[] {
    const { effects } = this.role
    if (effects.length === 0) return noEffects
    this.role.effects = []
    return effects
  }

  /**
   * Checks the message with which a learner identifies itself, and returns whether the learner is accepted (BROADCAST-68). A
   * refused learner is dropped. For an accepted learner, `info` is stored, and any earlier connection from the same server is
   * closed.
   */
  private admit(
    learner: LearnerHandler,
    info: Extract<LearnerMessage, { readonly type: 'FOLLOWERINFO' | 'OBSERVERINFO' }>,
  ): boolean {
    // BROADCAST-67: a learner may identify itself only once on a connection.
    if (learner.info !== undefined) {
      this.role.refuseMessage({ type: info.type, learner, message: info })
      return false
    }
    const refusal = findRefusal(info, this.options)
    if (refusal !== undefined) {
      this.role.drop(learner, refusal)
      return false
    }
    learner.info = info
    learner.isFollower = info.type === 'FOLLOWERINFO'
    const earlier = this.role.learners.earlier(learner)
    if (earlier !== undefined) this.role.drop(earlier, `server ${learner.sid} has reconnected`)
    return true
  }

  private withLearner(id: number, handle: (learner: LearnerHandler) => void): readonly LeaderEffect[] {
    const learner = this.role.learners.get(id)
    if (learner === undefined || this.hasLeft) return noEffects
    handle(learner)
    return this.takeEffects()
  }

  private transition(event: LeaderEvent): void {
    const before = this.stateNumber
    if (machine.isFinal(before)) return
    this.stateNumber = machine.step(before, this.role, event)
    if (this.queries.isTraced === true)
      this.role.effects.push({ type: 'STEPPED', event, before: machine.stateName(before), after: this.state })
    this.leaveIfDue()
  }

  /**
   * Ends the role if a reconfig has chosen a successor, or if a retiring leader has nothing left to commit. `transition`
   * calls this method again after GIVE_UP, but the recursion stops there, because `transition` ignores events in the final
   * state.
   */
  private leaveIfDue(): void {
    const { commits } = this.role
    // RECONFIGURATION-31
    if (commits.nextLeader !== undefined)
      this.transition({
        type: 'GIVE_UP',
        why: `the new configuration makes server ${commits.nextLeader} the leader`,
      })
    else if (this.retireReason !== undefined && (commits.isIdle || !this.isEstablished))
      this.transition({ type: 'GIVE_UP', why: this.retireReason })
  }
}
