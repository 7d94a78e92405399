/**
 * This class stores a leader's uncommitted proposals, and tracks how far each server has logged them. ACKs arrive in order
 * (BROADCAST-52), so it is enough to know one zxid for each server.
 *
 * A proposal that is made while a reconfiguration is pending needs a quorum of both the old and the new voters. `quorums`
 * forgets the old voters once the reconfiguration is active, so `earlier` keeps them for the proposals that are still
 * outstanding.
 */
import { assert } from '../assert.js'
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../tree/txn.js'
import { Fifo } from '../../base/collections/fifo.js'
import type { LearnerHandler } from './learner-handler.js'
import type { Quorums } from './quorums.js'
import { formatHex, assertLater } from '../tree/zxid.js'

export class Proposals {
  /** The last proposed zxid. Both this field and `lastCommitted` are (epoch, 0) when the epoch begins. */
  lastProposed: Zxid = 0n
  lastCommitted: Zxid = 0n
  private readonly outstanding = new Fifo<Transaction>()
  /** The last zxid that is durable in this server's log. */
  private logged: Zxid = 0n
  /** RECONFIGURATION-21: the previous configuration's quorums. Proposals up to `upTo` need one of these quorums too. */
  private earlier: { readonly quorums: Quorums; readonly upTo: Zxid } | undefined

  constructor(
    private readonly sid: bigint,
    private readonly quorums: Quorums,
  ) {}

  /** Begins the epoch at its first zxid, (epoch, 0). */
  begin(zxid: Zxid): void {
    assert(this.outstanding.length === 0, 'BROADCAST-39', 'no proposal precedes its epoch')
    this.lastProposed = zxid
    this.lastCommitted = zxid
  }

  add(transaction: Transaction): void {
    this.outstanding.push(transaction)
    this.lastProposed = transaction.header.zxid
  }

  /**
   * BROADCAST-53: like a follower, the leader counts toward a proposal's quorum only once the proposal is durable in its log.
   * @throws RangeError if the zxid was not proposed yet, because it would count as an ACK of future proposals
   */
  ackOwn(zxid: Zxid): void {
    if (zxid > this.lastProposed)
      throw new RangeError(
        `the log is said to have ${formatHex(zxid)}, and ${formatHex(this.lastProposed)} is the last proposal`,
      )
    if (zxid > this.logged) this.logged = zxid
  }

  /**
   * Makes every proposal so far need a quorum of the given outgoing configuration, in addition to a quorum of the current
   * one.
   */
  alsoNeed(quorums: Quorums): void {
    this.earlier = { quorums, upTo: this.lastProposed }
  }

  /**
   * Whether these servers are a quorum of the old configuration, or the oldest proposal doesn't need such a quorum. The
   * caller checks the current configuration.
   */
  canCommitWith(sids: ReadonlySet<bigint>): boolean {
    const oldest = this.outstanding.peek()
    return oldest === undefined || this.isEarlierQuorum(sids, oldest.header.zxid)
  }

  private isEarlierQuorum(sids: ReadonlySet<bigint>, zxid: Zxid): boolean {
    const { earlier } = this
    return earlier === undefined || zxid > earlier.upTo || earlier.quorums.isQuorum(sids)
  }

  /** The uncommitted proposals, oldest first. */
  list(): readonly Transaction[] {
    return this.outstanding.toArray()
  }

  /**
   * Removes and returns the oldest proposal if a quorum has it on disk (BROADCAST-54). Only connected followers count,
   * because a follower that reconnects may have to remove the proposal from its log.
   */
  takeCommitted(followers: readonly LearnerHandler[]): Transaction | undefined {
    const zxid = this.outstanding.peek()?.header.zxid
    if (zxid === undefined || !this.isOnQuorum(zxid, followers)) return undefined
    assertLater(zxid, this.lastCommitted, 'BROADCAST-75', 'the zxids of commits rise')
    this.lastCommitted = zxid
    return this.outstanding.shift()
  }

  private isOnQuorum(zxid: Zxid, followers: readonly LearnerHandler[]): boolean {
    const counted = new Set<bigint>()
    if (this.logged >= zxid) counted.add(this.sid)
    for (const follower of followers) if (follower.acknowledged >= zxid) counted.add(follower.sid)
    return this.quorums.isQuorum(counted, zxid) && this.isEarlierQuorum(counted, zxid)
  }
}
