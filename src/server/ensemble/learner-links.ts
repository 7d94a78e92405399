/**
 * A leader's connections to its learners: decodes their packets for `LeaderCore`, and sends its messages and snapshots.
 *
 * A connection is paused when its time slice is over, or when its `brake` is on: too many of its forwarded requests wait for a
 * zxid.
 */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { EffectLoop } from '../../core/broadcast/effect-loop.js'
import type { LeaderCore } from '../../core/broadcast/leader-core.js'
import type { LeaderEffect } from '../../core/broadcast/leader-effects.js'
import { nextTurn } from '../../base/platform/clock.js'
import type { Link, LinkListener } from '../../base/platform/peer-network.js'
import { MarshallingError } from '../../core/wire/index.js'
import { leaderPacket } from '../../core/wire/peer/leader-message-bytes.js'
import { detectNonServer } from '../../core/wire/foreign-protocol.js'
import { readLearnerMessage } from '../../core/wire/peer/learner-message-bytes.js'
import type { LeaderMessage, LearnerMessage } from '../../core/wire/peer/quorum-message.js'
import { minIdentity, QuorumPacketStream } from '../../core/wire/peer/quorum-packet.js'
import type { AckSample } from '../metrics/ack-sample.js'
import { LearnerTraffic } from './learner-view.js'
import type { RoleParts } from './role.js'
import { TimeSlicer } from '../flow/time-slicer.js'
import type { RoleBytes } from './held-bytes.js'
import { RequestBrake } from './request-brake.js'
import { SnapshotMemory } from '../storage/snapshot/snapshot-memory.js'
import { LearnerLag } from './learner-lag.js'
import { SlowLearners, type WatchedLearner } from './slow-learners.js'
import { SessionReports } from './session-reports.js'

interface LinksHost {
  /** Whether a timeout is the reason for closing connections now. */
  hasTimedOut(): boolean
  /** Ends an input: sends the replies to clients. */
  flush(): void
  /** Bytes of a learner's requests that wait for a zxid. */
  forwardedBy(sid: bigint): number
}

interface LearnerLink extends WatchedLearner {
  readonly stream: QuorumPacketStream
  readonly traffic: LearnerTraffic
  /** -1 until the learner has identified itself. */
  sid: bigint
  /** Whether the rest of a report follows a full PING. Apache's learners send one PING of any length. */
  splitsReports: boolean
  readonly slicer: TimeSlicer
  /** Undefined until the learner serves: before that it has no clients. */
  reports: SessionReports | undefined
  /** Whether the leader has stopped reading. The learner's silence doesn't count towards its timeout then. */
  isPaused: boolean
  /** Continues a snapshot that waits for the connection. */
  resumeSnapshot: (() => void) | undefined
}

export class LearnerLinks {
  readonly slow: SlowLearners
  private readonly links = new Map<number, LearnerLink>()
  /** Connections that close once their learners have read everything. `onEnded` is called after the last one. */
  private readonly ending = new Set<Link>()
  private onEnded: (() => void) | undefined
  private nextId = 1
  /** Caches the last encoded message, because the same proposal goes to all followers. */
  private encoded: { readonly message: LeaderMessage; readonly bytes: Buffer } | undefined

  constructor(
    private readonly parts: RoleParts,
    private readonly leader: LeaderCore,
    private readonly loop: EffectLoop<LeaderEffect>,
    private readonly acks: AckSample,
    private readonly host: LinksHost,
  ) {
    this.slow = new SlowLearners(parts, leader, this.links, (id, why) => loop.run(() => leader.drop(id, why)))
  }

  /** SESSION-56: the time up to which each learner's clients are known to be silent. */
  get delayedReports(): ReadonlyMap<bigint, number> {
    const delayed = new Map<bigint, number>()
    for (const { sid, reports } of this.links.values())
      if (reports !== undefined && reports.heardUntil < Infinity) delayed.set(sid, reports.heardUntil)
    return delayed
  }

  get snapshots(): readonly SnapshotMemory[] {
    return [...this.links.values()].map(({ snapshot }) => snapshot)
  }

  get heldBytes(): Pick<RoleBytes, 'backlog' | 'unread'> {
    const links = [...this.links]
    return {
      backlog: Math.max(0, ...links.map(([id, { link }]) => link.unsent + this.leader.queuedFor(id))),
      unread: Math.max(0, ...links.map(([, { stream }]) => stream.incomplete)),
    }
  }

  tick(passedMs: number): void {
    const now = this.parts.clock.steady()
    for (const [id, { link, stream, brake, reports, isPaused, resumeSnapshot }] of this.links) {
      if (isPaused) this.progress(id) // WIRE-86
      reports?.tick(now, isPaused || link.unsent > 0, stream.incomplete > 0)
      if (brake.isOn()) this.parts.metrics.forwardWaits.value += Math.round(passedMs)
      brake.tick()
      resumeSnapshot?.()
    }
    this.resumeReading()
  }

  /** Resumes the paused connections whose brake is off. */
  resumeReading(): void {
    for (const { isPaused, brake, slicer } of this.links.values())
      if (!brake.isOn() && isPaused) slicer.request()
  }

  sidOf(id: number): bigint {
    return this.links.get(id)?.sid ?? -1n
  }

  trafficOf(id: number): LearnerTraffic | undefined {
    return this.links.get(id)?.traffic
  }

  accept(link: Link): LinkListener {
    const id = this.nextId++
    const { clock, limits } = this.parts
    const accepted: LearnerLink = {
      link,
      // Apache's learners forward any number of identities, so only their bytes are limited.
      stream: new QuorumPacketStream(limits.packet, Math.floor(limits.packet / minIdentity)),
      traffic: new LearnerTraffic(link, clock.now()),
      sid: -1n,
      splitsReports: false,
      slicer: new TimeSlicer(clock, limits.timeSliceMs, () => this.takePackets(id, accepted)),
      brake: new RequestBrake(limits.forwardedAhead, () => this.host.forwardedBy(accepted.sid)),
      reports: undefined,
      lag: new LearnerLag(),
      snapshot: new SnapshotMemory(limits.snapshotChunk),
      isPaused: false,
      resumeSnapshot: undefined,
    }
    this.links.set(id, accepted)
    this.loop.run(() => this.leader.connected(id))
    let isNew = true
    return {
      received: (bytes) => {
        const mismatch = isNew ? detectNonServer(bytes, [0]) : undefined
        isNew = false
        if (mismatch === undefined) this.receive(id, bytes)
        else this.refuse(id, mismatch)
      },
      drained: () => {
        accepted.resumeSnapshot?.()
        this.host.flush()
      },
      ended: (why = 'closed by the other side') => {
        const { sid } = this.links.get(id) ?? {}
        if (sid !== undefined) {
          this.acks.forget(sid)
          const learner = sid < 0n ? 'an unidentified server' : `server ${sid}`
          this.log(link, sid, `connection of ${learner} ended: ${why}`)
        }
        if (this.links.delete(id)) this.loop.run(() => this.leader.disconnected(id))
        accepted.resumeSnapshot?.()
        if (this.ending.delete(link) && this.ending.size === 0) this.onEnded?.()
        this.host.flush()
      },
    }
  }

  send(id: number, message: LeaderMessage): void {
    const learner = this.links.get(id)
    if (learner === undefined) return
    this.parts.trace?.leaderSent(id, message)
    if (this.encoded?.message !== message) this.encoded = { message, bytes: leaderPacket(message) }
    learner.link.send(this.encoded.bytes)
    learner.traffic.sends(message)
    learner.lag.countSent(this.encoded.bytes.length)
    if (message.type === 'NEWLEADER') learner.lag.restartTransit()
    else if (message.type === 'UPTODATE') {
      const { clock, config, timeouts } = this.parts
      learner.lag.takeRead(learner.link.unsent) // its synchronization earns no delay of writes
      learner.reports = new SessionReports(config.tickTime, timeouts.sync, clock.steady())
    }
    const { unsent } = learner.link
    if (unsent > this.parts.limits.learnerBacklog) this.loop.run(() => this.leader.backlog(id, unsent))
  }

  close(id: number, why: string): void {
    const learner = this.links.get(id)
    if (learner === undefined) return
    this.forget(id, learner, why)
    this.disconnect(learner.link)
  }

  /** Closes a connection after all sent packets. */
  end(id: number, why: string): void {
    const learner = this.links.get(id)
    if (learner === undefined) return
    this.forget(id, learner, why)
    this.ending.add(learner.link)
    learner.link.resume() // to see the learner close it
    learner.link.end()
  }

  /** Resolves once the learners have closed all connections that were passed to `end`, or after a tick. */
  async ended(): Promise<void> {
    if (this.ending.size === 0) return
    const { clock, config } = this.parts
    await new Promise<void>((resolve) => {
      const cancel = clock.every(config.tickTime, () => this.onEnded?.())
      this.onEnded = () => {
        cancel()
        resolve()
      }
    })
  }

  closeAll(): void {
    for (const link of this.ending) link.close()
    for (const { link } of this.links.values()) this.disconnect(link)
    this.links.clear()
  }

  async sendSnapshot(id: number, upTo: Zxid): Promise<void> {
    this.send(id, { type: 'SNAP', zxid: upTo })
    for (const chunk of this.parts.data.snapshotChunks(this.links.get(id)?.snapshot)) {
      const learner = this.links.get(id)
      if (learner === undefined) return
      learner.link.send(chunk)
      await nextTurn(this.parts.clock)
      while (learner.link.unsent > this.parts.limits.snapshotAhead && this.links.has(id))
        await new Promise<void>((resolve) => (learner.resumeSnapshot = resolve))
      learner.resumeSnapshot = undefined
      this.progress(id)
    }
    this.loop.run(() => this.leader.snapshotSent(id))
    this.host.flush()
  }

  /**
   * BROADCAST-69: resets the connection after a timeout. With a normal close, a learner on a slow link would keep following
   * until it has read the socket's whole buffer.
   */
  private disconnect(link: Link): void {
    if (link.reset !== undefined && this.host.hasTimedOut()) link.reset()
    else link.close()
  }

  /** Restarts a learner's timeout, although no packet of it was read. */
  private progress(id: number): void {
    this.leader.progress(id)
    this.parts.trace?.leaderSawProgress(id)
  }

  private forget(id: number, { link, sid }: LearnerLink, why: string): void {
    this.links.delete(id)
    this.parts.trace?.leaderClosed(id)
    this.log(link, sid, `connection closed: ${why}`)
  }

  private receive(id: number, bytes: Buffer): void {
    const learner = this.links.get(id)
    if (learner === undefined) return
    learner.stream.push(bytes)
    learner.reports?.heard()
    this.takePackets(id, learner)
  }

  private takePackets(id: number, learner: LearnerLink): void {
    const { link, stream, brake, slicer } = learner
    try {
      while (this.links.has(id) && stream.mayHavePacket && !brake.isOn() && slicer.mayStep()) {
        const packet = stream.next()
        if (packet !== undefined) this.take(id, learner, readLearnerMessage(packet))
      }
    } catch (error) {
      // An internal error may have left a change half done.
      if (!(error instanceof MarshallingError)) this.parts.fail(error)
      else this.refuse(id, error.message)
    }
    learner.isPaused = this.links.has(id) && stream.mayHavePacket
    if (learner.isPaused) link.pause()
    else link.resume()
    this.host.flush()
  }

  private take(id: number, learner: LearnerLink, message: LearnerMessage): void {
    const { clock, limits } = this.parts
    if ('sid' in message) {
      learner.sid = message.sid
      learner.splitsReports = message.dropsLog === true
    } else if (message.type === 'ACK') this.acks.acknowledged(learner.sid, message.zxid)
    else if (message.type === 'PING') {
      learner.lag.restartTransit()
      if (!learner.splitsReports || message.touched.length !== limits.sessionsPerPing)
        learner.reports?.reported(clock.steady())
    }
    learner.traffic.receives(message)
    this.loop.run(() => this.leader.received(id, this.withEffectiveVersion(message)))
  }

  /** RECONFIGURATION-46: until the leader is established, a static list with its votes counts as its configuration. */
  private withEffectiveVersion(message: LearnerMessage): LearnerMessage {
    if (this.leader.isEstablished || !('sid' in message) || message.configVersion !== 0n) return message
    const { configuration } = this.parts
    return configuration.hasStaticCopy(message.sid)
      ? { ...message, configVersion: configuration.version }
      : message
  }

  private refuse(id: number, why: string): void {
    this.close(id, why)
    this.loop.run(() => this.leader.disconnected(id))
  }

  private log({ peer }: Link, sid: bigint, text: string): void {
    this.parts.logger.info({ learner: peer, sid: String(sid) }, text)
  }
}
