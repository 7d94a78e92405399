/**
 * This class wraps `LeaderCore` in callbacks. Each effect becomes a call to the host, which is the program that provides
 * disk, network and state. The host may report events at any time, even from within a callback.
 *
 * `LeaderCore` is a Zab leader without I/O, whose methods return effects. The inherited `loop.run` runs one such method call
 * (a "step") at a time, and passes its effects to `call`. An `id` identifies a learner's connection.
 */
import type { SessionId, Zxid } from '../../../../spec/vocabulary/index.js'
import type { Transaction } from '../../tree/txn.js'
import type { LearnerMessage } from '../../wire/peer/quorum-message.js'
import { HostedRole } from './hosted-role.js'
import { Fifo } from '../../../base/collections/fifo.js'
import { type Census, type ConnectedLearner, LeaderCore } from '../leader-core.js'
import type { LeaderEvent } from '../leader-event.js'
import type { LeaderEffect, Received } from '../leader-effects.js'
import type { LeaderHost, LeaderOptions } from './leader-host.js'

export class Leader extends HostedRole<LeaderEffect> {
  private readonly leader: LeaderCore
  /** Callbacks that wait for the commit of earlier proposals. */
  private readonly commitCallbacks = new Fifo<() => void>()

  /** @throws RangeError if the accepted epoch is the largest possible one */
  constructor(
    protected override readonly host: LeaderHost,
    options: LeaderOptions,
  ) {
    super(host)
    this.leader = new LeaderCore(options, {
      logFrom: (zxid, before) => host.logFrom?.(zxid, before) ?? [],
      sizeOf: (transaction) => host.sizeOf?.(transaction) ?? 0,
      get isTraced() {
        return host.stepped !== undefined
      },
      // When a reconfig commits, the core asks about this server, and then about possible successors.
      // - For this server, `activate` calls `host.activated`. The host switches `options.quorums` to the new voters there.
      // - For a successor, those quorums are therefore the new ones, so `config` isn't needed.
      canLead: (sid, config) => (sid === options.sid ? this.activate(config) : options.quorums.isVoter(sid)),
    })
  }

  /** The state's path, such as `discovery.awaitingLearners`. */
  get state(): string {
    return this.leader.state
  }

  /** Whether it is in sync with a quorum, and accepts writes. */
  get isEstablished(): boolean {
    return this.leader.isEstablished
  }

  /** The epoch that it proposes; fixed once a quorum is connected. */
  get epoch(): number {
    return this.leader.epoch
  }

  get lastProposed(): Zxid {
    return this.leader.lastProposed
  }

  /** This server and its followers that are up to date. */
  get upToDate(): ReadonlySet<bigint> {
    return this.leader.upToDate
  }

  /** The numbers of learners by kind, and of requests that wait for a commit. */
  get census(): Census {
    return this.leader.census
  }

  /** The learners that have identified themselves, in the order of their connections. */
  get learners(): readonly ConnectedLearner[] {
    return this.leader.learners
  }

  /** The election chose this server. */
  lead(): void {
    this.take({ type: 'LEAD' })
  }

  /** A server has connected. */
  connected(id: number): void {
    this.loop.run(() => this.leader.connected(id))
  }

  received(id: number, message: LearnerMessage): void {
    this.loop.run(() => this.leader.received(id, message))
  }

  disconnected(id: number): void {
    this.loop.run(() => this.leader.disconnected(id))
  }

  /** Reports that a learner has read more of its snapshot, which restarts its timeout. */
  progress(id: number): void {
    this.leader.progress(id)
  }

  /** Reports that the snapshot is sent, so later messages can follow. */
  snapshotSent(id: number): void {
    this.loop.run(() => this.leader.snapshotSent(id))
  }

  /**
   * Reports the bytes in a learner's send buffer, not counting those of a snapshot. Call it whenever they grow
   * (BROADCAST-69).
   */
  backlog(id: number, bytes: number): void {
    this.loop.run(() => this.leader.backlog(id, bytes))
  }

  /**
   * Proposes a write with the next zxid. `build` creates the transaction, and is called either at once or after the current
   * event has been handled. It is never called if this server isn't leading, or if the epoch has run out of zxids.
   */
  propose(build: (zxid: Zxid) => Transaction): void {
    this.take({ type: 'PROPOSE', build })
  }

  /** Calls `answer` once all current proposals are committed. If this server stops leading first, `answer` is never called. */
  whenCommitted(answer: () => void): void {
    this.loop.run(() => {
      if (this.isEstablished) this.commitCallbacks.push(answer)
      return this.leader.sync()
    })
  }

  /** Answers a learner's `sync`, once all earlier requests are proposed. */
  answerSync(id: number): void {
    this.loop.run(() => this.leader.sync(id))
  }

  answerRevalidate(id: number, sessionId: SessionId, isValid: boolean): void {
    this.loop.run(() => {
      const isHere = !this.leader.hasLeft && this.leader.learners.some((learner) => learner.id === id)
      return isHere ? [{ type: 'SEND', to: id, message: { type: 'REVALIDATE', sessionId, isValid } }] : []
    })
  }

  /** Call it several times in half a tick. @param now milliseconds of a monotonic clock */
  tick(now: number): void {
    this.loop.run(() => this.leader.tick(now))
  }

  /** Stops accepting writes, and steps down once the outstanding writes are committed (ENSEMBLE-61). */
  retire(why: string): void {
    this.loop.run(() => this.leader.retire(why))
  }

  protected take(event: LeaderEvent): void {
    this.loop.run(() => this.leader.step(event))
  }

  /**
   * Activates a configuration while the core is still handling an event, because the core needs the host's response to
   * continue. The effects that the core has produced so far are executed first, to keep their order.
   * @returns whether this server can still lead
   */
  private activate(config: string): boolean {
    for (const effect of this.leader.takeEffects()) this.call(effect)
    return this.host.activated?.(config) !== false
  }

  protected call(effect: LeaderEffect): void {
    const { host } = this
    switch (effect.type) {
      case 'SEND':
        return host.send(effect.to, effect.message)
      case 'SEND_SNAPSHOT':
        return host.sendSnapshot(effect.to, effect.upTo)
      // The host has already activated this configuration, when the core asked `canLead`.
      case 'ACTIVATED':
        return
      case 'SYNCED':
        return this.commitCallbacks.shift()!()
      case 'RECEIVED':
        return this.passToHost(effect.from, effect.message)
      case 'CLOSE':
        return host.close(effect.to, effect.why)
      case 'LEFT':
        return host.left(effect.leaving)
      case 'SYNCHRONIZES':
        return host.synchronizes?.(effect.learner, effect.by)
      case 'LAGGED':
        return host.lagged?.(effect.sid, effect.isBehind)
      case 'STEPPED':
        return host.stepped?.(effect.event, effect.before, effect.after)
      default:
        return this.callRole(effect)
    }
  }

  private passToHost(id: number, message: Received): void {
    const { host } = this
    if (message.type === 'REQUEST') host.request?.(id, message)
    else if (message.type === 'SYNC') host.sync?.(id, message)
    else if (message.type === 'REVALIDATE') host.revalidate?.(id, message.sessionId, message.timeout)
    else host.touched?.(id, message.touched)
  }
}
