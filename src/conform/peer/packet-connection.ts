/** The base class of `leader-connection.ts` and `learner-connection.ts`: sends quorum packets, and queues received ones for a case's assertions. */
import type { Link, LinkListener } from '../../base/platform/peer-network.js'
import type { QuorumMessage } from '../../core/wire/peer/quorum-message.js'
import { packetBytes, type QuorumPacket, QuorumPacketStream } from '../../core/wire/peer/quorum-packet.js'
import { DeviationError } from '../suite/oracle/deviation.js'
import { nameOfMessage } from '../../simulate/on-servers/spec-packets.js'
import { garbledBytes, StallWatch } from './garbled-bytes.js'
import type { Transcript } from './transcript.js'
import { holdsWithin, waitUntil } from '../suite/wait-until.js'

/** Bytes that a packet may have. */
export const maxDataLength = 1 << 24

export interface ConnectionOptions {
  /** The member that the suite scripts. */
  readonly sid: number
  readonly transcript: Transcript
  /** Time limit for answers, in milliseconds. */
  readonly replyTimeout: number
  /** Milliseconds. */
  readonly tickTime: number
  /** Whether the server under test is an observer. */
  readonly isObserved: boolean
  /** The server has sent bytes that are no message. */
  readonly garbled: (fault: DeviationError) => void
}

/** `Extract` would drop a member that has two types, such as FOLLOWERINFO and OBSERVERINFO. */
type MessageOf<Message, Type> = Message & { readonly type: Type }

export abstract class PacketConnection<Heard extends QuorumMessage, Said extends QuorumMessage> {
  /** All received messages except PINGs. */
  readonly messages: Heard[] = []
  isEnded = false
  /** When the last message was sent, by `performance.now()`. */
  protected lastSent = performance.now()
  /** Whether a snapshot is arriving, which follows SNAP as raw bytes instead of packets. */
  protected isStreaming = false
  /** How many of {@link messages} the case has read. */
  private readCount = 0
  private readonly stall = new StallWatch(() => this.refuse(this.packets.takeRest()))
  private readonly packets = new QuorumPacketStream(maxDataLength)

  constructor(
    readonly link: Link,
    protected readonly options: ConnectionOptions,
  ) {}

  readonly listener: LinkListener = {
    received: (bytes) => this.received(bytes),
    drained: () => {},
    ended: () => {
      this.isEnded = true
      this.stall.update(false)
    },
  }

  protected abstract readonly read: (packet: QuorumPacket) => Heard
  protected abstract readonly bytesOf: (message: Said) => Buffer
  /** Returns true if the subclass has handled the message, which the case then doesn't see. */
  protected abstract handlesInternally(message: Heard): boolean

  /** Since when the server may have been waiting for the suite. */
  get waitingSince(): number {
    return this.lastSent
  }

  send(message: Said): void {
    this.options.transcript.sent(this.options.sid, nameOfMessage(message))
    this.lastSent = performance.now()
    this.link.send(this.bytesOf(message))
  }

  /** Closes the connection after all sent messages. */
  close(): void {
    this.link.end()
  }

  /** The next message, which must have the given type. Throws {@link DeviationError} if another one, the end or nothing comes. */
  async next<Type extends Heard['type']>(rule: string, type: Type): Promise<MessageOf<Heard, Type>> {
    const message = await this.nextOf(rule, [type])
    return message as MessageOf<Heard, Type>
  }

  async nextOf(rule: string, types: readonly Heard['type'][]): Promise<Heard> {
    const found = await this.nextWithin(this.options.replyTimeout)
    if (found !== undefined && found !== null && types.includes(found.type)) {
      this.readCount++
      return found
    }
    throw new DeviationError(
      rule,
      `packet-missing ${types.join()} ${kindOf(found)}`,
      this.nameOf(found),
      types,
    )
  }

  /** The oldest unread message. */
  get unread(): Heard | undefined {
    return this.messages[this.readCount]
  }

  /** Waits for the next message, and leaves it unread. */
  async peek(): Promise<Heard | undefined> {
    return (await this.nextWithin(this.options.replyTimeout)) ?? undefined
  }

  /** Asserts that no message arrives within the given time. */
  async expectNothing(
    rule: string,
    milliseconds: number,
    instead: string,
    code = 'not-silent',
  ): Promise<void> {
    const found = await this.nextWithin(milliseconds)
    if (found === undefined) return
    throw new DeviationError(rule, `${code} ${kindOf(found)}`, this.nameOf(found), [instead])
  }

  endsWithin(milliseconds: number): Promise<boolean> {
    return holdsWithin(() => this.isEnded, milliseconds)
  }

  /** The server must close this connection; its messages before that don't matter. */
  async expectClosed(
    rule: string,
    why: string,
    code = 'stays-open',
    within = this.options.replyTimeout,
  ): Promise<void> {
    if (await this.endsWithin(within)) return
    throw new DeviationError(rule, code, `the connection stays open: ${why}`, ['the server closes it'])
  }

  /** Asserts that the connection closes without a further message. */
  async expectCloseNext(rule: string, instead: string): Promise<void> {
    const found = await this.nextWithin(this.options.replyTimeout)
    if (found === null) return
    throw new DeviationError(rule, `not-closed-next ${kindOf(found)}`, this.nameOf(found), [instead])
  }

  /** The oldest unread message, null at the connection's end, undefined if nothing comes in time. */
  private nextWithin(within: number): Promise<Heard | null | undefined> {
    return waitUntil<Heard | null>(() => this.unread ?? (this.isEnded ? null : undefined), within)
  }

  private nameOf(found: Heard | null | undefined): string {
    if (found === undefined) return 'no message arrives'
    return found === null ? 'the connection is closed' : nameOfMessage(found)
  }

  /** Consumes bytes of a snapshot. Returns the bytes after its end, or undefined while it is incomplete. */
  protected takeStream(bytes: Buffer): Buffer | undefined {
    return bytes
  }

  private refuse(bytes: Buffer, error?: unknown): void {
    this.options.garbled(garbledBytes('quorum', bytes, error))
    this.isEnded = true
    this.link.close()
  }

  private received(bytes: Buffer): void {
    let packet: QuorumPacket | undefined
    try {
      if (this.isStreaming) this.stream(bytes)
      else this.packets.push(bytes)
      while (!this.isStreaming && (packet = this.packets.next()) !== undefined) {
        this.take(this.read(packet))
        packet = undefined
        if (this.isStreaming) this.stream(this.packets.takeRest())
      }
      this.stall.update(!this.isStreaming && this.packets.incomplete > 0)
    } catch (error) {
      if (packet !== undefined) this.refuse(encoded(packet), error)
      else this.refuse(this.isStreaming ? bytes : this.packets.takeRest(), error)
    }
  }

  private stream(bytes: Buffer): void {
    const rest = this.takeStream(bytes)
    if (rest === undefined) return
    this.isStreaming = false
    this.packets.push(rest)
  }

  private take(message: Heard): void {
    if (this.handlesInternally(message)) return
    this.options.transcript.received(this.options.sid, nameOfMessage(message))
    this.messages.push(message)
  }
}

const kindOf = (found: QuorumMessage | null | undefined): string =>
  found === null ? 'closed' : (found?.type ?? 'none')

const encoded = ({ type, zxid, data, identities }: QuorumPacket): Buffer =>
  packetBytes(type, zxid, data === null ? undefined : (writer) => writer.raw(data), identities)
