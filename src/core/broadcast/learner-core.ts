/**
 * This class is a Zab follower or observer without I/O (BROADCAST-20 to 68). Each method handles one event, and returns
 * effects that say what to write, send, apply and close. The caller executes them before the next event. After the effect
 * LEFT, the role is over.
 *
 * `learner-machine.ts` defines the protocol's states, and `learner-role.ts` their guards and actions.
 */
import { compile } from '../machine/compile.js'
import type { LeaderMessage } from '../wire/peer/quorum-message.js'
import { HalfTicks } from './half-ticks.js'
import type { LearnerEvent } from './learner-event.js'
import type { LearnerEffect } from './learner-effects.js'
import type { LearnerOptions } from './hosted/learner-host.js'
import { learnerMachine } from './learner-machine.js'
import { type IsMovedBy, LearnerRole } from './learner-role.js'
import { weigh } from '../tree/txn-size.js'

const machine = compile(learnerMachine)
const broadcast = machine.stateOf('broadcast')
const receivingSnapshot = machine.stateOf('synchronization.receivingSnapshot')
/** In these states the learner reads no messages, because it is waiting for a disk write or for the rest of a snapshot. */
const busyStates = new Set([
  receivingSnapshot,
  ...[
    'discovery.acceptingEpoch',
    'synchronization.truncating',
    'synchronization.savingSnapshot',
    'synchronization.loggingCommitted',
    'synchronization.writingEpoch',
  ].map((name) => machine.stateOf(name)),
])
const noEffects: readonly LearnerEffect[] = []

export class LearnerCore {
  private stateNumber = machine.initial
  /** This learner's clock, which counts halves of `tickTime`. It measures how long the leader has been silent. */
  private readonly clock: HalfTicks
  private readonly role: LearnerRole

  /** @param isMovedBy tells whether a new configuration gives this server another role or leader */
  constructor(options: LearnerOptions, isMovedBy: IsMovedBy = () => false) {
    this.clock = new HalfTicks(options.tickTime)
    this.role = new LearnerRole(options, this.clock, () => this.state, isMovedBy)
  }

  /** The path of the learner's current state, such as `synchronization.receiving`. */
  get state(): string {
    return machine.stateName(this.stateNumber)
  }

  /** Whether the learner can handle a message now. It can't while it waits for the disk or for a snapshot. */
  get isReading(): boolean {
    return !busyStates.has(this.stateNumber)
  }

  /** Whether the learner has received UPTODATE, and serves clients. */
  get isServing(): boolean {
    return this.stateNumber === broadcast
  }

  /** Estimates the memory used by the transactions that the learner has not applied yet. Each call measures all of them again. */
  get keptBytes(): number {
    return this.role.kept.list().reduce((sum, transaction) => sum + weigh(transaction), 0)
  }

  get hasLeft(): boolean {
    return machine.isFinal(this.stateNumber)
  }

  /** Handles a message from the leader. Call it only while `isReading` is true. */
  received(message: LeaderMessage): readonly LearnerEffect[] {
    if (!this.isReading) throw new Error(`a learner takes no ${message.type} in ${this.state}`)
    this.progress()
    return this.step(message)
  }

  /**
   * Restarts the timeout after which this learner leaves a silent leader. Call it when more of a snapshot arrives, or when a
   * message arrives that can't be handled yet.
   */
  progress(): void {
    this.role.heardAt = this.clock.count
  }

  /**
   * Checks whether the leader has been silent for too long. Call it several times per half tick.
   * @param now milliseconds of a monotonic clock
   */
  tick(now: number): readonly LearnerEffect[] {
    if (this.hasLeft || !this.clock.passed(now)) return noEffects
    // Time spent waiting for this server's disk doesn't count as the leader's silence, but waiting for a snapshot does.
    if (busyStates.has(this.stateNumber) && this.stateNumber !== receivingSnapshot) this.progress()
    return this.step({ type: 'HALF_TICK' })
  }

  /**
   * Sends an event to the learner's state machine, and returns the resulting effects. The last one, STEPPED, describes the
   * transition for traces.
   */
  step(event: LearnerEvent): readonly LearnerEffect[] {
    const before = this.stateNumber
    if (machine.isFinal(before)) return noEffects
    const effects = (this.role.effects = [] as LearnerEffect[])
    this.stateNumber = machine.step(before, this.role, event)
    effects.push({ type: 'STEPPED', event, before: machine.stateName(before), after: this.state })
    return effects
  }
}
