/**
 * This class wraps `LearnerCore` in callbacks. Each effect becomes a call to the host, which is the program that provides
 * disk, network and state. The host may report events at any time, even from within a callback. The leader's messages are
 * queued while the learner waits for its disk.
 *
 * `LearnerCore` is a Zab follower or observer without I/O, whose methods return effects. The inherited `loop.run` runs one
 * such method call (a "step"), and passes its effects to `call`. If another step is still running, it queues the new step.
 */
import type { LeaderMessage } from '../../wire/peer/quorum-message.js'
import { HostedRole } from './hosted-role.js'
import { Fifo } from '../../../base/collections/fifo.js'
import type { LearnerEffect } from '../learner-effects.js'
import type { LearnerHost, LearnerOptions } from './learner-host.js'
import type { Truncated } from '../truncated.js'
import type { Forwarded, LearnerEvent } from '../learner-event.js'
import { LearnerCore } from '../learner-core.js'

export class Learner extends HostedRole<LearnerEffect> {
  private readonly learner: LearnerCore
  /** Messages that wait for the disk. */
  private readonly inbox = new Fifo<LeaderMessage>()

  constructor(
    protected override readonly host: LearnerHost,
    options: LearnerOptions,
  ) {
    super(host)
    // The core asks whether a new configuration gives this server another role or leader.
    this.learner = new LearnerCore(options, (...asked) => host.isMovedBy?.(...asked) === true)
  }

  /** The state's path, such as `synchronization.receiving`. */
  get state(): string {
    return this.learner.state
  }

  /**
   * Whether the learner is ready to process messages. While this is false, the host should stop reading from the leader.
   * Messages that the host has already read are queued.
   */
  get isReading(): boolean {
    return this.learner.isReading
  }

  /** Whether clients are served. */
  get isServing(): boolean {
    return this.learner.isServing
  }

  /** Starts discovery. Call it once the connection to the leader is open. */
  follow(): void {
    this.take({ type: 'FOLLOW' })
  }

  /** Restarts the leader's timeout, and queues the message. `run` then processes it, unless the learner has to wait. */
  received(message: LeaderMessage): void {
    this.run(() => {
      this.learner.progress()
      this.inbox.push(message)
      return []
    })
  }

  /** More of a snapshot has arrived: the leader is alive. */
  progress(): void {
    this.learner.progress()
  }

  disconnected(): void {
    this.take({ type: 'CLOSED' })
  }

  truncated(result: Truncated): void {
    this.take({ type: 'TRUNCATED', result })
  }

  snapshotReceived(): void {
    this.take({ type: 'SNAPSHOT_RECEIVED' })
  }

  snapshotWritten(): void {
    this.take({ type: 'SNAPSHOT_WRITTEN' })
  }

  /** Forwards a client's request to the leader. @returns false if this server isn't serving */
  forward(request: Forwarded): boolean {
    if (!this.isServing) return false
    this.take({ type: 'FORWARD', request })
    return true
  }

  /** Call it several times in half a tick. @param now milliseconds of a monotonic clock */
  tick(now: number): void {
    this.run(() => this.learner.tick(now))
  }

  protected take(event: LearnerEvent): void {
    this.run(() => this.learner.step(event))
  }

  /**
   * Runs a step, and then processes the queued messages, because the step may have queued a message or ended a wait for the
   * disk.
   */
  private run(step: () => readonly LearnerEffect[]): void {
    this.loop.run(step)
    this.loop.run(() => this.drainInbox())
  }

  /**
   * Processes the queued messages one at a time, until the learner has to wait for its disk. The nested `loop.run` doesn't
   * recurse. It queues the next call, which runs after this message's effects have been executed.
   */
  private drainInbox(): readonly LearnerEffect[] {
    const { learner, inbox } = this
    if (!learner.isReading || inbox.length === 0 || learner.hasLeft) return []
    this.loop.run(() => this.drainInbox())
    return learner.step(inbox.shift()!)
  }

  protected call(effect: LearnerEffect): void {
    const { host } = this
    switch (effect.type) {
      case 'SEND':
        return host.send(effect.message)
      case 'ANSWER_PING':
        return host.send({ type: 'PING', touched: host.takeTouched?.() ?? [] })
      case 'TRUNCATE':
        return host.truncate(effect.zxid)
      case 'WRITE_SNAPSHOT':
        return host.writeSnapshot()
      case 'CONFIGURED':
        return host.configured?.(effect.text)
      case 'BEGIN_EMPTY':
        return host.beginEmpty()
      case 'RECEIVE_SNAPSHOT':
        return host.receiveSnapshot(effect.zxid)
      case 'ACTIVATED':
        return host.activated?.(effect.text)
      case 'SYNCED':
        return host.synced?.()
      case 'REVALIDATED':
        return host.revalidated?.(effect.sessionId, effect.isValid)
      case 'CLOSE':
        return host.close(effect.why)
      case 'LEFT':
        return host.left(effect.leaving)
      case 'STEPPED':
        return host.stepped?.(effect.event, effect.before, effect.after)
      default:
        return this.callRole(effect)
    }
  }
}
