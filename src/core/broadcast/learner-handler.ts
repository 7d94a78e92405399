/**
 * This class is the leader's side of one learner's connection. It stores the learner's stage in `learner-handler-machine.ts`,
 * its ACKs, and the messages that are held back during its synchronization.
 *
 * Messages are held back in two cases. While a snapshot is being sent, all proposals and commits wait until it is complete.
 * For an Apache learner, uncommitted proposals and everything after NEWLEADER also wait until UPTODATE (`waitsForUptodate`).
 */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { compile, type StateNumber } from '../machine/compile.js'
import type { Transaction } from '../tree/txn.js'
import type { LeaderMessage, LearnerInfo } from '../wire/peer/quorum-message.js'
import {
  type LearnerHandlerContext,
  type LearnerHandlerEvent,
  learnerHandlerMachine,
} from './learner-handler-machine.js'
import type { LogChoice } from './synchronize.js'

/** The protocol version that leaders and learners announce to each other, which stands for Zab 1.0 (BROADCAST-20). */
export const protocolVersion = 0x10000

/** The part of the leader that a `LearnerHandler` uses. */
export interface LearnersLeader {
  readonly epoch: number
  /** The text of the ensemble's configuration, for NEWLEADER. */
  readonly config: string | null
  send(id: number, message: LeaderMessage): void
  /** Returns the approximate size of a transaction on the wire, in bytes. */
  sizeOf(transaction: Transaction): number
  /** Whether a server is a participant. */
  isVoter(sid: bigint): boolean
  /** Whether a server is a participant only in the pending configuration. */
  gainsVote(sid: bigint): boolean
  readonly lastCommitted: Zxid
  /** The zxid of a reconfiguration that is proposed and not committed. */
  readonly pendingReconfiguration: Zxid | undefined
  /** Sends the transactions that the learner lacks, or begins a snapshot. */
  beginSynchronization(learner: LearnerHandler): void
}

const machine = compile(learnerHandlerMachine)
/** The possible values of {@link LearnerHandler.stage}. Each is the number of a state of `learnerHandlerMachine`. */
export const stages = {
  connected: machine.stateOf('connected'),
  informed: machine.stateOf('informed'),
  offered: machine.stateOf('offered'),
  waiting: machine.stateOf('waiting'),
  synchronizing: machine.stateOf('synchronizing'),
  newLeader: machine.stateOf('newLeader'),
  acked: machine.stateOf('acked'),
  uptodate: machine.stateOf('uptodate'),
} as const

/** The approximate size of a message without a transaction, in bytes. */
const plainSize = 24
/** UPTODATE has no meaningful zxid. Apache sends -1. */
const uptodateZxid = -1n

export class LearnerHandler implements LearnerHandlerContext {
  stage: StateNumber = machine.initial
  /** Undefined until the learner has identified itself. */
  info: LearnerInfo | undefined
  /** Whether the learner is a follower. Observers get no proposals. */
  isFollower = false
  /** The learner's last zxid, from ACKEPOCH. */
  lastZxid: Zxid = 0n
  /** The zxid of the last proposal that the learner has acknowledged on this connection (BROADCAST-61). */
  acknowledged: Zxid = 0n
  /**
   * The zxid of the learner's last ACK, for monitoring. Unlike `acknowledged`, it also covers ACKs of proposals that were
   * already committed.
   */
  logged: Zxid = 0n
  /** Whether a snapshot is being sent. Proposals and commits are queued meanwhile. */
  isReceivingSnapshot = false
  /**
   * BROADCAST-36: whether proposals and commits are being queued because this learner was sent NEWLEADER, and must get
   * UPTODATE first.
   */
  private isHeldUntilUptodate = false
  /** When the learner last sent a message or entered a new stage, counted in half ticks. */
  heardAt = 0
  /**
   * The number of bytes that were sent to synchronize this learner. A leader drops a learner that has too many unsent bytes,
   * but raises that limit by this number until the learner acknowledges NEWLEADER. Otherwise a learner that needs a large
   * DIFF could never join.
   */
  synchronizationSize = 0
  /** Bytes of the messages in `queue`. */
  queuedSize = 0
  /** Bytes that were sent or queued before UPTODATE, which the learner may keep in memory until then. */
  keptSize = 0
  /**
   * RECONFIGURATION-40: the zxid of the reconfiguration that was pending when this learner was sent NEWLEADER. The learner is
   * sent UPTODATE only after that reconfiguration is committed.
   */
  awaitedReconfiguration: Zxid | undefined
  private queue: LeaderMessage[] = []

  constructor(
    readonly id: number,
    private readonly leader: LearnersLeader,
  ) {}

  /** The learner's server id, or -1 until the learner has identified itself. */
  get sid(): bigint {
    return this.info?.sid ?? -1n
  }

  /** Whether the learner's acknowledgements count: it follows, and is a participant (BROADCAST-68). */
  get isVoter(): boolean {
    return this.isFollower && this.leader.isVoter(this.sid)
  }

  /**
   * The learner's sid if it counts toward the quorums that establish the leader, and otherwise undefined. An observer counts
   * if the pending configuration makes it a voter (RECONFIGURATION-47).
   */
  get voter(): bigint | undefined {
    return this.isVoter || this.leader.gainsVote(this.sid) ? this.sid : undefined
  }

  /** Whether the leader expects a message from the learner. It doesn't while the learner is waiting for the leader. */
  get owesAnswer(): boolean {
    return (
      this.stage === stages.connected ||
      this.stage === stages.offered ||
      this.stage === stages.synchronizing ||
      this.stage === stages.newLeader ||
      this.stage === stages.uptodate
    )
  }

  get stageName(): string {
    return machine.stateName(this.stage)
  }

  /** Whether new proposals and commits are forwarded to the learner, which is the case from the start of its synchronization. */
  get isForwarded(): boolean {
    return (
      this.stage === stages.synchronizing ||
      this.stage === stages.newLeader ||
      this.stage === stages.acked ||
      this.stage === stages.uptodate
    )
  }

  /**
   * Moves the learner to its next stage, by sending an event to `learnerHandlerMachine`.
   * @throws Error if the stage has no transition for the event, which is a bug of the leader
   */
  step(event: LearnerHandlerEvent): void {
    const before = this.stage
    this.stage = machine.step(before, this, event)
    if (this.stage === before)
      throw new Error(`a learner that is ${machine.stateName(before)} takes no ${event.type}`)
  }

  /** Whether proposals and commits for this learner are currently queued instead of being sent. */
  get isQueueing(): boolean {
    return this.isReceivingSnapshot || this.isHeldUntilUptodate
  }

  /** Sends a proposal or commit, or queues it if messages are being held back until the end of a snapshot or until UPTODATE. */
  forward(message: LeaderMessage): void {
    if (this.stage !== stages.uptodate) this.keptSize += this.sizeOf(message)
    if (this.isQueueing) this.enqueue(message)
    else this.leader.send(this.id, message)
  }

  /**
   * Sends a message that is part of the learner's synchronization, and so doesn't count toward its backlog limit
   * (BROADCAST-69).
   */
  sendLacking(message: LeaderMessage): void {
    if (!this.isReceivingSnapshot) this.synchronizationSize += this.sizeOf(message)
    this.forward(message)
  }

  /**
   * BROADCAST-33: sends DIFF or TRUNC, and then a PROPOSAL and a COMMIT for each committed transaction that the learner
   * lacks.
   */
  sendChosen({ type, zxid, transactions }: LogChoice): void {
    this.sendLacking({ type, zxid })
    for (const transaction of transactions) {
      this.sendLacking({ type: 'PROPOSAL', transaction })
      this.sendLacking({ type: 'COMMIT', zxid: transaction.header.zxid })
    }
  }

  /**
   * BROADCAST-36: sends an uncommitted proposal to a learner that is being synchronized. For an Apache learner, it is queued
   * instead.
   */
  sendOutstanding(transaction: Transaction): void {
    const message: LeaderMessage = { type: 'PROPOSAL', transaction }
    if (this.waitsForUptodate) this.enqueue(message)
    else this.sendLacking(message)
  }

  // The methods below are the actions of `learnerHandlerMachine`, which calls them during `step`.

  sendEpoch(): void {
    this.leader.send(this.id, { type: 'LEADERINFO', epoch: this.leader.epoch, protocolVersion })
  }

  beginSynchronization(): void {
    this.leader.beginSynchronization(this)
  }

  /**
   * BROADCAST-37: sends the messages that were queued during the snapshot. They must arrive before NEWLEADER, at which the
   * learner saves its tree, because the fuzzy snapshot may contain only parts of their transactions.
   */
  sendQueue(): void {
    const { lastCommitted } = this.leader
    const staysQueued = (message: LeaderMessage) =>
      this.waitsForUptodate && message.type === 'PROPOSAL' && message.transaction.header.zxid > lastCommitted
    const queue = this.takeQueue()
    this.isReceivingSnapshot = false
    for (const message of queue)
      if (staysQueued(message)) this.enqueue(message)
      else {
        this.synchronizationSize += this.sizeOf(message)
        this.leader.send(this.id, message)
      }
  }

  sendNewLeader(): void {
    const { epoch, config, pendingReconfiguration } = this.leader
    this.awaitedReconfiguration = pendingReconfiguration
    this.isHeldUntilUptodate = this.waitsForUptodate
    this.leader.send(this.id, { type: 'NEWLEADER', epoch, config })
  }

  sendUptodate(): void {
    this.leader.send(this.id, { type: 'UPTODATE', zxid: uptodateZxid })
    this.isHeldUntilUptodate = false
    this.keptSize = 0
    for (const message of this.takeQueue()) this.leader.send(this.id, message)
  }

  /**
   * Whether uncommitted proposals are held back until UPTODATE. Apache's learners mishandle them before that
   * (ZOOKEEPER-4394). Only zoospec's learners announce `dropsLog`, so a learner without that flag is treated as Apache's.
   */
  private get waitsForUptodate(): boolean {
    return this.info?.dropsLog !== true
  }

  private enqueue(message: LeaderMessage): void {
    this.queue.push(message)
    this.queuedSize += this.sizeOf(message)
  }

  private takeQueue(): readonly LeaderMessage[] {
    const { queue } = this
    this.queue = []
    this.queuedSize = 0
    return queue
  }

  private sizeOf(message: LeaderMessage): number {
    return 'transaction' in message ? plainSize + this.leader.sizeOf(message.transaction) : plainSize
  }
}
