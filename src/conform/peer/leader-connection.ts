/** A fake learner's connection to the server under test, which leads. Peer cases use it to send packets and to assert the leader's responses. */
import type { LeaderPacket } from '../../../spec/broadcast/broadcast-types.js'
import { OpCode } from '../../../spec/vocabulary/index.js'
import { formatHex } from '../../core/tree/zxid.js'
import { SnapshotIntake } from '../../server/storage/snapshot/snapshot-stream.js'
import type { DataTree } from '../../core/tree/data-tree.js'
import { readLeaderMessage } from '../../core/wire/peer/leader-message-bytes.js'
import { learnerPacket } from '../../core/wire/peer/learner-message-bytes.js'
import type { LeaderMessage, LearnerMessage } from '../../core/wire/peer/quorum-message.js'
import { JuteWriter, writeRequest } from '../../core/wire/index.js'
import { DeviationError } from '../suite/oracle/deviation.js'
import { nameOfMessage } from '../../simulate/on-servers/spec-packets.js'
import { maxDataLength, PacketConnection } from './packet-connection.js'
import { writesOf } from './transactions.js'

/** Bytes before the record of a request: the frame's length, the xid and the operation. */
const requestHeaderSize = 12

/** A learner's history when it gets NEWLEADER. */
interface LearnerHistory {
  /** The first packet: DIFF, TRUNC or SNAP. */
  readonly kind: LeaderMessage['type']
  /** Zxids of the committed transactions; of a snapshot, those of the suite's writes. */
  readonly has: readonly bigint[]
  /** Zxids of proposals that are outstanding. */
  readonly pending: readonly bigint[]
  /** The zxid of SNAP, if it was sent. */
  readonly snapshot: bigint | undefined
}

export class LeaderConnection extends PacketConnection<LeaderMessage, LearnerMessage> {
  /** Packets that the leader may send after UPTODATE (BROADCAST-36), and didn't send before; defined from NEWLEADER until UPTODATE. */
  heldBack: LeaderPacket[] | undefined
  /** Whether NEWLEADER has overtaken the first of them, so that they can't just be slow. */
  isOvertaken = false
  /** The tree that followed SNAP. */
  tree: DataTree | undefined
  private snapshot: SnapshotIntake | undefined
  private requests = 0
  protected readonly read = readLeaderMessage
  protected readonly bytesOf = learnerPacket
  /** Whether PINGs are answered: a learner does so from UPTODATE on. */
  isAnswering = false
  /** When each proposal since UPTODATE has arrived, by `performance.now()`, until an ACK covers it. */
  private readonly unacknowledged = new Map<bigint, number>()

  /** A leader may time out a learner that answers PINGs, but leaves a proposal unacknowledged. */
  override get waitingSince(): number {
    return Math.min(this.lastSent, ...this.unacknowledged.values())
  }

  override send(message: LearnerMessage): void {
    for (const zxid of this.unacknowledged.keys())
      if (message.type === 'ACK' && zxid <= message.zxid) this.unacknowledged.delete(zxid)
    super.send(message)
  }

  /** Requests a session, which takes one transaction. Returns its id. */
  requestSession(): bigint {
    const sessionId = (BigInt(this.options.sid) << 56n) | BigInt(++this.requests)
    const body = Buffer.alloc(4)
    body.writeInt32BE(maxSession)
    this.send({ type: 'REQUEST', sessionId, cxid: 0, op: OpCode.createSession, body, identities: [] })
    return sessionId
  }

  /** Forwards a `reconfig` of the super user. @param list the lines of all new members */
  requestMembers(sessionId: bigint, list: string, version: bigint): void {
    const writer = new JuteWriter()
    const fields = { joiningServers: null, leavingServers: null, newMembers: list, curConfigId: version }
    writeRequest(writer, 0, { op: 'reconfig', ...fields })
    const body = writer.take().subarray(requestHeaderSize)
    const identities = [{ scheme: 'super', id: '' }]
    this.send({ type: 'REQUEST', sessionId, cxid: ++this.requests, op: OpCode.reconfig, body, identities })
  }

  /** Asserts that this message comes next. */
  async expect(
    rule: string,
    type: 'PROPOSAL' | 'COMMIT' | 'COMMITANDACTIVATE' | 'INFORM' | 'DIFF' | 'TRUNC',
    zxid: bigint,
  ): Promise<void> {
    const found = await this.next(rule, type)
    const own = 'transaction' in found ? found.transaction.header.zxid : found.zxid
    if (own !== zxid)
      throw new DeviationError(rule, `wrong-zxid ${type}`, nameOfMessage(found), [
        `${type} ${formatHex(zxid)}`,
      ])
  }

  /**
   * Receives the packets before NEWLEADER and applies them to `history`.
   * @param history zxids, in order
   */
  async synchronized(epoch: number, history: readonly bigint[]): Promise<LearnerHistory> {
    const begin = await this.nextOf('BROADCAST-31', ['DIFF', 'TRUNC', 'SNAP'])
    const pending: bigint[] = []
    let has = [...history]
    if (begin.type === 'TRUNC') has = has.filter((zxid) => zxid <= begin.zxid)
    for (;;) {
      const next = await this.nextOf('BROADCAST-37', ['PROPOSAL', 'COMMIT', 'INFORM', 'NEWLEADER'])
      if (next.type === 'PROPOSAL') pending.push(next.transaction.header.zxid)
      if (next.type === 'INFORM') has.push(next.transaction.header.zxid)
      if (next.type === 'COMMIT') {
        const oldest = pending.shift()
        if (oldest !== next.zxid)
          throw new DeviationError(
            'BROADCAST-37',
            `wrong-commit ${next.type} ${oldest === undefined ? 'none' : 'oldest'}`,
            nameOfMessage(next),
            [oldest === undefined ? 'nothing to commit' : `COMMIT ${formatHex(oldest)}`],
          )
        has.push(next.zxid)
      }
      if (next.type !== 'NEWLEADER') continue
      if (next.epoch !== epoch)
        throw new DeviationError('BROADCAST-37', `wrong-end-of-sync ${next.type}`, nameOfMessage(next), [
          `NEWLEADER epoch ${epoch}`,
        ])
      // The whole tree has been received.
      const isSnap = begin.type === 'SNAP'
      if (isSnap) has = [...new Set([...writesOf(this.tree!), ...has.slice(history.length)])]
      return { kind: begin.type, has, pending, snapshot: isSnap ? begin.zxid : undefined }
    }
  }

  protected handlesInternally(message: LeaderMessage): boolean {
    if (message.type === 'SNAP') {
      this.snapshot = new SnapshotIntake(message.zxid, { extendedTypes: true }, maxDataLength)
      this.isStreaming = true
    }
    if (message.type === 'UPTODATE') this.isAnswering = true
    if (message.type === 'PROPOSAL' && this.isAnswering)
      this.unacknowledged.set(message.transaction.header.zxid, performance.now())
    if (message.type !== 'PING') return false
    if (this.isAnswering) this.link.send(learnerPacket({ type: 'PING', touched: [] }))
    return true
  }

  protected override takeStream(bytes: Buffer): Buffer | undefined {
    const rest = this.snapshot!.push(bytes)
    if (rest !== undefined) this.tree = this.snapshot!.tree
    return rest
  }
}

/** The timeout of sessions that must not expire during a case, in milliseconds. */
export const maxSession = 3_600_000
