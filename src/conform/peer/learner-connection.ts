/** A fake leader's connection to the server under test, which is its learner. Peer cases use it to send packets and to assert the ACKs. */
import type { SessionId } from '../../../spec/vocabulary/index.js'
import { counterOf, epochOf, formatHex } from '../../core/tree/zxid.js'
import { writeSnapshotStream } from '../../server/storage/snapshot/snapshot-stream.js'
import { DataTree } from '../../core/tree/data-tree.js'
import type { Transaction } from '../../core/tree/txn.js'
import { leaderPacket } from '../../core/wire/peer/leader-message-bytes.js'
import { readLearnerMessage } from '../../core/wire/peer/learner-message-bytes.js'
import type { LeaderMessage, LearnerMessage } from '../../core/wire/peer/quorum-message.js'
import { DeviationError } from '../suite/oracle/deviation.js'
import { nameOfMessage } from '../../simulate/on-servers/spec-packets.js'
import { holdsWithin } from '../suite/wait-until.js'
import { sessionOf, withZxid, write } from './transactions.js'
import { PacketConnection } from './packet-connection.js'
import { placesIn } from '../suite/oracle/failure-code.js'

export class LearnerConnection extends PacketConnection<LearnerMessage, LeaderMessage> {
  /** The zxids of the acknowledgements expected so far. */
  readonly due: bigint[] = []
  /** The zxids that the server acknowledged, in order. */
  readonly acks: bigint[] = []
  /** The last zxid that this fake leader has assigned. Undefined until {@link answerSessions} enables automatic answers. */
  private last: bigint | undefined
  /** The zxids of the proposals that open or close sessions. Their ACKs are answered with COMMIT, and hidden from the case. */
  private readonly sessions = new Set<bigint>()
  private pings: NodeJS.Timeout | undefined
  /** The packet types that get no automatic answer, because the case handles them. */
  readonly unanswered = new Set<'SYNC' | 'REVALIDATE'>()
  /** Sessions that the server has heard from, as its answers to PINGs say. */
  readonly touched = new Set<SessionId>()
  answeredPings = 0
  protected readonly read = readLearnerMessage
  protected readonly bytesOf = leaderPacket

  /** Whether the server is to be an observer. */
  get isObserver(): boolean {
    return this.options.isObserved
  }

  /** Sends SNAP and a tree that contains the transactions. */
  sendSnapshot(zxid: bigint, transactions: readonly Transaction[]): void {
    this.send({ type: 'SNAP', zxid })
    this.sendTree(zxid, transactions)
  }

  /** The stream that follows SNAP. */
  sendTree(zxid: bigint, transactions: readonly Transaction[]): void {
    const tree = new DataTree()
    for (const transaction of transactions) tree.apply(transaction, () => {})
    tree.lastProcessedZxid = zxid
    const sessions = transactions.flatMap(({ header, txn }) =>
      txn.op === 'createSession' ? [[header.clientId, txn.timeOut] as const] : [],
    )
    for (const bytes of writeSnapshotStream(tree, sessions)) this.link.send(bytes)
  }

  propose(...transactions: readonly Transaction[]): void {
    for (const transaction of transactions) this.send({ type: 'PROPOSAL', transaction })
  }

  commit(...transactions: readonly Transaction[]): void {
    for (const { header } of transactions) this.send({ type: 'COMMIT', zxid: header.zxid })
  }

  inform(transaction: Transaction): void {
    this.send({ type: 'INFORM', transaction })
  }

  /** The server acknowledges a zxid `times` times. It may acknowledge others too (BROADCAST-57). */
  async expectAck(rule: string, zxid: bigint, times = 1): Promise<void> {
    const isThere = () => this.acks.filter((each) => each === zxid).length >= times
    await holdsWithin(() => isThere() || this.isEnded, this.options.replyTimeout)
    if (isThere()) return
    const last = this.acks.at(-1)
    const lastAck = last === undefined ? 'no ACK arrives' : `the last ACK is ${formatHex(last)}`
    const found = this.isEnded ? `${lastAck}, and the server closes the connection` : lastAck
    throw new DeviationError(
      rule,
      `ack-missing ${last === undefined ? 'none' : placesIn([zxid], [last])} ${this.isEnded ? 'closed' : 'open'}`,
      found,
      [`ACK ${formatHex(zxid)}`],
    )
  }

  /** The server closes the connection because of the last packet, without acknowledging it. */
  async expectRefusal(rule: string, why: string): Promise<void> {
    const before = this.acks.length
    await holdsWithin(() => this.isEnded || this.acks.length > before, this.options.replyTimeout)
    const ack = this.acks[before]
    if (this.isEnded && ack === undefined) return
    const found = ack === undefined ? 'the connection stays open' : `ACK ${formatHex(ack)}`
    throw new DeviationError(rule, ack === undefined ? 'not-refused' : 'acknowledged', `${found}: ${why}`, [
      'the server closes the connection',
    ])
  }

  /** UPTODATE, and PINGs from then on, as every leader sends them: without them a learner leaves. */
  sendUpToDate(): void {
    this.send({ type: 'UPTODATE', zxid: -1n })
    this.stopPings()
    const ping = () => this.link.send(leaderPacket({ type: 'PING', zxid: this.last ?? 0n }))
    this.pings = setInterval(
      () => (this.isEnded ? this.stopPings() : ping()),
      this.options.tickTime / 2,
    ).unref()
  }

  /** No more PINGs. */
  stopPings(): void {
    clearInterval(this.pings)
  }

  /** From now on, opens and closes clients' sessions like a leader, with zxids after `last`. */
  answerSessions(last: bigint): void {
    this.last = last
  }

  /** The next write of a leader that serves. */
  nextWrite(): Transaction {
    const zxid = ++this.last!
    return write(epochOf(zxid), Number(counterOf(zxid)))
  }

  protected handlesInternally(message: LearnerMessage): boolean {
    if (message.type === 'PING') {
      this.answeredPings++
      for (const { sessionId } of message.touched) this.touched.add(sessionId)
      return true
    }
    if (message.type === 'ACK' && !this.sessions.has(message.zxid)) {
      this.options.transcript.received(this.options.sid, nameOfMessage(message))
      this.acks.push(message.zxid)
      return true
    }
    if (this.last === undefined) return false
    switch (message.type) {
      case 'ACK':
        this.link.send(leaderPacket({ type: 'COMMIT', zxid: message.zxid }))
        return true
      case 'REQUEST': {
        const session = sessionOf(message)
        if (session === undefined) return false
        this.sessions.add(++this.last)
        const type = this.isObserver ? 'INFORM' : 'PROPOSAL'
        this.link.send(leaderPacket({ type, transaction: withZxid(session, this.last) }))
        return true
      }
      case 'REVALIDATE': {
        if (this.unanswered.has(message.type)) return false
        const { sessionId } = message
        this.link.send(leaderPacket({ type: 'REVALIDATE', sessionId, isValid: true }))
        return true
      }
      case 'SYNC':
        if (this.unanswered.has(message.type)) return false
        this.link.send(leaderPacket({ type: 'SYNC' }))
        return true
      default:
        return false
    }
  }
}
