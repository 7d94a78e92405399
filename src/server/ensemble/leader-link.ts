/**
 * A learner's connection to its leader: connects, encodes and decodes packets, and receives the snapshot that follows SNAP. It
 * stops reading while the learner waits for its disk.
 */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { LearnerEvent } from '../../core/broadcast/learner-event.js'
import type { LearnerCore } from '../../core/broadcast/learner-core.js'
import {
  type Link,
  type LinkListener,
  type PeerAddress,
  type PeerNetwork,
  PeerRefusal,
} from '../../base/platform/peer-network.js'
import type { SnapshotIntake } from '../storage/snapshot/snapshot-stream.js'
import { formatHex } from '../../core/tree/zxid.js'
import { MarshallingError } from '../../core/wire/index.js'
import { readLeaderMessage } from '../../core/wire/peer/leader-message-bytes.js'
import { learnerPacket } from '../../core/wire/peer/learner-message-bytes.js'
import type { LeaderMessage, LearnerMessage, TouchedSession } from '../../core/wire/peer/quorum-message.js'
import { QuorumPacketStream } from '../../core/wire/peer/quorum-packet.js'
import type { ServerConfig } from '../config/config.js'
import { type Clock, pause } from '../../base/platform/clock.js'
import { addressText, reasonOf, ignoreEvents } from '../../base/platform/connect-first.js'
import type { RoleParts } from './role.js'
import { TimeSlicer } from '../flow/time-slicer.js'
import type { RoleBytes } from './held-bytes.js'

/** The receiver of the connection's events and messages. */
export interface LeaderListener {
  step(event: LearnerEvent): void
  received(message: LeaderMessage): void
  /** Sends the replies to clients. */
  flush(): void
}

export class LeaderLink {
  private readonly stream: QuorumPacketStream
  private readonly slicer: TimeSlicer
  private link: Link | undefined
  /** A snapshot that is coming in. */
  private intake: SnapshotIntake | undefined
  private hasReceived = false
  /** The role has ended. */
  isOver = false

  constructor(
    private readonly parts: RoleParts,
    private readonly leader: bigint,
    private readonly learner: LearnerCore,
    private readonly listener: LeaderListener,
  ) {
    this.stream = new QuorumPacketStream(parts.limits.packet)
    this.slicer = new TimeSlicer(parts.clock, parts.limits.timeSliceMs, () => this.resumeReading())
  }

  get heldBytes(): Pick<RoleBytes, 'backlog' | 'unread'> {
    return { backlog: this.link?.unsent ?? 0, unread: this.stream.incomplete }
  }

  get isOpen(): boolean {
    return this.link !== undefined
  }

  /**
   * Connects to the leader, and begins to follow it.
   * @returns the reason for a failure; undefined on success, or if the role has ended
   */
  async connect(): Promise<string | undefined> {
    const { clock, config, members, network } = this.parts
    const { leader } = this
    const ticks = ticksToReachLeader(config)
    const failures = await reachLeader({
      clock,
      network,
      addresses: members.quorumAddressesOf(leader),
      timeout: ticks * config.tickTime,
      isOver: () => this.isOver,
      listen: (link) => this.listen(link),
      connected: (link) => {
        if (this.isOpen) this.listener.step({ type: 'FOLLOW' })
        else link.close()
      },
    })
    if (this.isOver || failures === undefined) return undefined
    return failures.length === 0
      ? `the elected leader, server ${leader}, is not in this server's configuration`
      : `can't connect to the quorum port of the elected leader, server ${leader}, for ${ticks} ticks: ${failures.join(', ')}`
  }

  send(message: LearnerMessage): void {
    this.parts.trace?.learnerSent(message)
    this.link?.send(learnerPacket(message))
  }

  /** BROADCAST-59: reports active sessions, in as many PINGs as they need. A PING that is not full marks the report's end. */
  report(touched: readonly TouchedSession[]): void {
    const max = this.parts.limits.sessionsPerPing
    for (let at = 0; at <= touched.length; at += max)
      this.link?.send(learnerPacket({ type: 'PING', touched: touched.slice(at, at + max) }))
  }

  /** Whether packets wait here, or bytes have arrived since the last call. Otherwise no PING is stuck behind them. */
  takeIsBusy(): boolean {
    const { hasReceived } = this
    this.hasReceived = false
    return hasReceived || this.stream.incomplete > 0
  }

  /** Processes the bytes that have arrived, as far as the disk and the time allow. */
  resumeReading(): void {
    this.proceed(() => {})
  }

  /** The next bytes are those of a snapshot. */
  receiveSnapshot(zxid: Zxid): void {
    this.intake = this.parts.data.beginSnapshot(zxid)
  }

  close(why: string): void {
    this.parts.logger.info({ leader: String(this.leader) }, `connection closed: ${why}`)
    this.link?.close()
    this.link = undefined
  }

  /** Closes the connection with the role. */
  end(): void {
    this.isOver = true
    this.link?.close()
  }

  /** Handles an event, after which the learner may process more messages. */
  proceed(event: () => void): void {
    if (this.isOver) return
    try {
      event()
      this.takeMessages()
    } catch (error) {
      // An invalid message closes the connection. An internal error may have left a change half done.
      if (!(error instanceof MarshallingError)) return this.parts.fail(error)
      this.close(error.message)
      this.listener.step({ type: 'CLOSED' })
    }
    this.listener.flush()
    // Pausing makes the leader wait for this server's disk.
    const isTaking = this.intake !== undefined || (this.learner.isReading && !this.stream.mayHavePacket)
    if (isTaking && !this.slicer.isWaiting) this.link?.resume()
    else this.link?.pause()
  }

  private listen(link: Link): LinkListener {
    this.link = link
    return {
      received: (bytes) => {
        this.hasReceived = true
        this.stream.push(bytes)
        this.resumeReading()
      },
      drained: () => {},
      ended: (why) => {
        this.link = undefined
        if (why !== undefined)
          this.parts.logger.info({}, `connection to server ${this.leader} failed: ${why}`)
        this.resumeReading()
        this.listener.step({ type: 'CLOSED' })
        this.listener.flush()
      },
    }
  }

  private takeMessages(): void {
    while (!this.isOver) {
      if (this.intake !== undefined) {
        if (this.stream.incomplete === 0 || !this.mayStep() || !this.takeSnapshot(this.intake)) return
        continue
      }
      if (!this.learner.isReading || !this.stream.mayHavePacket || !this.mayStep()) return
      const packet = this.stream.next()
      if (packet === undefined) return
      const message = readLeaderMessage(packet)
      if (message.type === 'DIFF' || message.type === 'TRUNC' || message.type === 'SNAP')
        this.logSynchronization(message)
      this.listener.received(message)
      if (!this.isOver) continue
      const zxid =
        'transaction' in message ? message.transaction.header.zxid : 'zxid' in message ? message.zxid : 0n
      this.parts.aheadOfLeader.leftAt(zxid, this.leader)
    }
  }

  /**
   * Whether the disk and the time slice allow another packet (WIRE-84, WIRE-85). The last packets of a closed connection never
   * wait: they may be the final commits of a leader that is shutting down (ENSEMBLE-61).
   */
  private mayStep(): boolean {
    if (!this.isOpen) return true
    const waitsForDisk = this.learner.isServing && this.parts.data.directory.congestion !== undefined
    return !waitsForDisk && this.slicer.mayStep()
  }

  private logSynchronization({ type, zxid }: { readonly type: string; readonly zxid: Zxid }): void {
    const own = this.parts.data.tree.lastProcessedZxid
    this.parts.logger.info(
      { leader: String(this.leader) },
      `synchronizing with leader ${this.leader} by ${type} from ${formatHex(own)} to ${formatHex(zxid)}`,
    )
  }

  /** Whether the snapshot is complete, so that messages follow. */
  private takeSnapshot(intake: SnapshotIntake): boolean {
    const rest = intake.push(this.stream.takeRest())
    this.learner.progress()
    this.parts.trace?.learnerProgressed()
    if (rest === undefined) return false
    this.stream.push(rest)
    this.intake = undefined
    this.parts.data.takeSnapshot(intake)
    this.listener.step({ type: 'SNAPSHOT_RECEIVED' })
    return true
  }
}

/** ENSEMBLE-23: the ticks until it stops connecting to the leader, which may have died since the election. */
function ticksToReachLeader({ connectToLearnerMasterLimit, initLimit }: ServerConfig): number {
  return connectToLearnerMasterLimit > 0 ? connectToLearnerMasterLimit : Math.min(initLimit, 2)
}

/**
 * Milliseconds between two attempts. The leader decides at about the same time as this server, and clients wait for both
 * (ENSEMBLE-46).
 */
const retryInterval = 10
/** Milliseconds after a refusal. */
const refusedInterval = 1000
const noAnswer = 'no answer'

interface Attempt {
  readonly clock: Clock
  readonly network: PeerNetwork
  readonly addresses: readonly PeerAddress[]
  /** Milliseconds. */
  readonly timeout: number
  /** Whether the role has ended. */
  isOver(): boolean
  /** Listens to the first connection. */
  listen(link: Link): LinkListener
  connected(link: Link): void
}

/**
 * Connects a learner to the elected leader, which may not listen yet.
 * Tries all addresses until one answers. @returns each address with the reason why it failed; none once connected
 */
async function reachLeader(attempt: Attempt): Promise<readonly string[] | undefined> {
  const { clock, network, addresses, timeout } = attempt
  const until = clock.elapsed() + timeout
  let hasConnected = false
  const isNeeded = () => !hasConnected && !attempt.isOver()

  async function reach(address: PeerAddress): Promise<string> {
    let why = noAnswer
    for (;;) {
      const left = until - clock.elapsed()
      if (left <= 0 || !isNeeded()) return why
      let interval = retryInterval
      try {
        let isFirst = false
        const link = await network.connect(address, left, (made) => {
          isFirst = isNeeded()
          hasConnected ||= isFirst
          return isFirst ? attempt.listen(made) : ignoreEvents
        })
        if (isFirst) attempt.connected(link)
        else link.close()
        return why
      } catch (error) {
        // An attempt in the last moments may time out before it learns anything.
        if (why === noAnswer || until - clock.elapsed() > retryInterval) why = reasonOf(error)
        if (error instanceof PeerRefusal) interval = refusedInterval
      }
      await pause(clock, interval)
    }
  }

  const reasons = await Promise.all(addresses.map(reach))
  return hasConnected ? undefined : addresses.map((address, at) => `${addressText(address)} (${reasons[at]})`)
}
