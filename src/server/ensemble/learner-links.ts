/** The connections of a leader's learners: packets in and out, and snapshots. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { EffectLoop } from '../../core/broadcast/effect-loop.js'
import type { Leader } from '../../core/broadcast/leader.js'
import type { LeaderEffect } from '../../core/broadcast/leader-effects.js'
import { defaultBacklogLimit } from '../../core/broadcast/hosted/leader-host.js'
import { nextTurn } from '../../base/platform/clock.js'
import type { Link, LinkListener } from '../../base/platform/peer-network.js'
import { MarshallingError } from '../../core/wire/index.js'
import { leaderPacket } from '../../core/wire/peer/leader-message-bytes.js'
import { detectNonServer } from '../../core/wire/foreign-protocol.js'
import { readLearnerMessage } from '../../core/wire/peer/learner-message-bytes.js'
import type { LeaderMessage } from '../../core/wire/peer/quorum-message.js'
import { QuorumPacketStream } from '../../core/wire/peer/quorum-packet.js'
import type { AckSample } from '../metrics/ack-sample.js'
import { LearnerTraffic } from './learner-view.js'
import type { RoleParts } from './role.js'

/** Unsent bytes of a snapshot above which its stream pauses. */
const snapshotAhead = 1 << 20

interface LearnerLink {
  readonly link: Link
  readonly stream: QuorumPacketStream
  readonly traffic: LearnerTraffic
  /** -1 until the learner has identified itself. */
  sid: bigint
}

export class LearnerLinks {
  private readonly links = new Map<number, LearnerLink>()
  /** Connections that close once the learners have all that was sent, and who waits for that. */
  private readonly ending = new Set<Link>()
  private onEnded: (() => void) | undefined
  private nextId = 1
  /** The last message in bytes: a proposal goes to all followers. */
  private encoded: { readonly message: LeaderMessage; readonly bytes: Buffer } | undefined

  /** @param flush sends the replies to clients */
  constructor(
    private readonly parts: RoleParts,
    private readonly leader: Leader,
    private readonly loop: EffectLoop<LeaderEffect>,
    private readonly acks: AckSample,
    private readonly flush: () => void,
  ) {}

  sidOf(id: number): bigint {
    return this.links.get(id)?.sid ?? -1n
  }

  trafficOf(id: number): LearnerTraffic | undefined {
    return this.links.get(id)?.traffic
  }

  accept(link: Link): LinkListener {
    const id = this.nextId++
    const stream = new QuorumPacketStream(this.parts.packetLimit)
    const traffic = new LearnerTraffic(link, this.parts.clock.now())
    this.links.set(id, { link, stream, traffic, sid: -1n })
    this.loop.run(() => this.leader.connected(id))
    let isNew = true
    return {
      received: (bytes) => {
        const mismatch = isNew ? detectNonServer(bytes, [0]) : undefined
        isNew = false
        if (mismatch === undefined) this.receive(id, bytes)
        else this.refuse(id, mismatch)
      },
      drained: () => {},
      ended: (why = 'closed by the other side') => {
        const { sid } = this.links.get(id) ?? {}
        if (sid !== undefined) {
          this.acks.forget(sid)
          const learner = sid < 0n ? 'an unidentified server' : `server ${sid}`
          this.log(link, sid, `connection of ${learner} ended: ${why}`)
        }
        if (this.links.delete(id)) this.loop.run(() => this.leader.disconnected(id))
        if (this.ending.delete(link) && this.ending.size === 0) this.onEnded?.()
        this.flush()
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
    const { unsent } = learner.link
    if (unsent > defaultBacklogLimit) this.loop.run(() => this.leader.backlog(id, unsent))
  }

  close(id: number, why: string): void {
    const learner = this.links.get(id)
    if (learner === undefined) return
    this.forget(id, learner, why)
    learner.link.close()
  }

  /** Closes a connection after all sent packets. */
  end(id: number, why: string): void {
    const learner = this.links.get(id)
    if (learner === undefined) return
    this.forget(id, learner, why)
    this.ending.add(learner.link)
    learner.link.end()
  }

  /** Resolves once the learners have closed all such connections, or after a tick. */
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
    for (const { link } of this.links.values()) link.close()
    this.links.clear()
  }

  async sendSnapshot(id: number, upTo: Zxid): Promise<void> {
    this.send(id, { type: 'SNAP', zxid: upTo })
    for (const chunk of this.parts.data.snapshotChunks()) {
      const learner = this.links.get(id)
      if (learner === undefined) return
      learner.link.send(chunk)
      do await nextTurn(this.parts.clock)
      while (learner.link.unsent > snapshotAhead && this.links.has(id))
      this.leader.progress(id)
    }
    this.loop.run(() => this.leader.snapshotSent(id))
    this.flush()
  }

  private forget(id: number, { link, sid }: LearnerLink, why: string): void {
    this.links.delete(id)
    this.parts.trace?.leaderClosed(id)
    this.log(link, sid, `connection closed: ${why}`)
  }

  private receive(id: number, bytes: Buffer): void {
    const learner = this.links.get(id)
    if (learner === undefined) return
    try {
      learner.stream.push(bytes)
      for (;;) {
        const packet = learner.stream.next()
        if (packet === undefined || !this.links.has(id)) break
        const message = readLearnerMessage(packet)
        if ('sid' in message) learner.sid = message.sid
        else if (message.type === 'ACK') this.acks.acknowledged(learner.sid, message.zxid)
        learner.traffic.receives(message)
        this.loop.run(() => this.leader.received(id, message))
      }
    } catch (error) {
      // An internal error may have left a change half done.
      if (!(error instanceof MarshallingError)) this.parts.fail(error)
      else this.refuse(id, error.message)
    }
    this.flush()
  }

  private refuse(id: number, why: string): void {
    this.close(id, why)
    this.loop.run(() => this.leader.disconnected(id))
  }

  private log({ peer }: Link, sid: bigint, text: string): void {
    this.parts.logger.info({ learner: peer, sid: String(sid) }, text)
  }
}
