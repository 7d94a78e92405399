/**
 * The base class for the servers that assign zxids: standalone servers and leaders.
 *
 * A write's session is checked on arrival. The write is then offered to the `ProposalWindow`, which bounds the "weight"
 * (estimated bytes) of uncommitted transactions. When there is capacity, the window calls `take`, which builds the transaction.
 *
 * An `Origin` tells the server whom to answer at the commit. An entry's `from` is the learner that has forwarded it, and
 * undefined here.
 */
import type { SessionId, Zxid } from '../../../spec/vocabulary/index.js'
import type { WriteRequest } from '../../core/tree/prepare.js'
import { weigh } from '../../core/tree/txn-size.js'
import type { Transaction } from '../../core/tree/txn.js'
import type { Client, PendingRequest } from '../pipeline/session-order.js'
import { type Entry, type Pacing, ProposalWindow } from './proposal-window.js'
import { Proposer, type ProposerParts } from './proposer.js'
import type { Origin, OwnOrigin } from './replication.js'

export type TransactionBuilder = (zxid: Zxid) => Transaction

/** The weight of each change of a znode: its record among the outstanding changes, and the time to apply it. */
const changeWeight = 384

export abstract class OrderingReplication {
  readonly leads = true
  proposedCount = 0
  readonly window: ProposalWindow
  protected readonly proposer: Proposer
  /** The containers and TTL nodes whose deletion ("reaping") is queued. */
  private readonly reaping = new Set<string>()

  constructor(
    protected readonly parts: ProposerParts,
    protected readonly pacing: Pacing | undefined,
  ) {
    this.proposer = new Proposer(parts)
    this.window = new ProposalWindow(pacing)
  }

  /**
   * Offers a client's write. `admit` checks its session, and marks the session as closing if the write is a `closeSession`.
   */
  propose(pending: PendingRequest): void {
    const { sessionId, size } = pending
    const by = this.proposer.admit(pending)
    const take = () =>
      this.order({ cause: 'request', pending }, (zxid) => this.proposer.write(pending, by, zxid))
    this.offer({ kind: 'write', sessionId, size, from: undefined, take })
  }

  proposeSession(connection: Client): void {
    this.offerSession(
      { cause: 'createSession', connection },
      connection.session.id,
      connection.session.timeout,
    )
  }

  /** Proposes a write of the server itself: a session's expiry, or the deletion of a container or TTL node. */
  proposeOwn(origin: OwnOrigin, request: WriteRequest, sessionId: SessionId): void {
    if (origin.cause === 'reap' && this.reaping.has(origin.path)) return
    const order = () => this.order(origin, (zxid) => this.proposer.own(request, sessionId, zxid))
    const take = origin.cause === 'reap' ? this.guardReaping(origin.path, order) : order
    this.offer({ kind: origin.cause, sessionId, size: 0, from: undefined, take })
  }

  /** Builds a transaction with the next zxid, and begins to make it final. @returns undefined if there is no next zxid */
  protected abstract proposeNext(origin: Origin, build: TransactionBuilder): Transaction | undefined

  protected offer(entry: Entry): void {
    this.window.offer(entry)
  }

  protected offerSession(origin: Origin, sessionId: SessionId, timeout: number): void {
    const take = () => this.order(origin, (zxid) => this.proposer.session(sessionId, timeout, zxid))
    this.offer({ kind: 'write', sessionId, size: 0, from: undefined, take })
  }

  /**
   * Proposes a write that the window has released. `build` raises `changes`, so the earlier value is saved for `count`.
   * @returns its weight; 0 if it got no zxid
   */
  protected order(origin: Origin, build: TransactionBuilder): number {
    const { changes } = this
    const transaction = this.proposeNext(origin, build)
    return transaction === undefined ? 0 : this.count(transaction, changes)
  }

  /** The number of changes of znodes that are proposed and not applied. Building a transaction adds its own changes. */
  protected get changes(): number {
    return this.parts.state.preparer.outstanding.size
  }

  /** Counts a new proposal. @returns its weight */
  protected count(transaction: Transaction, changesBefore: number): number {
    this.proposedCount++
    return weigh(transaction) + changeWeight * (this.changes - changesBefore)
  }

  /**
   * SERVICE-60: skips a queued deletion if a write has replaced the znode or restarted its TTL meanwhile. It would delete
   * live data. `expected` is the znode after all proposed writes. If it is gone by then, the deletion can do no harm.
   */
  private guardReaping(path: string, order: () => number): () => number {
    const { tree, preparer } = this.parts.state
    const validated = tree.get(path)?.mzxid
    const chosenAt = this.parts.wall()
    this.reaping.add(path)
    return () => {
      this.reaping.delete(path)
      // If the clock was set back, the znode may not be due at its transaction's time. The next check decides.
      if (this.parts.wall() < chosenAt) return 0
      const expected = preparer.outstanding.expected(path)
      return expected === undefined || expected.mzxid === validated ? order() : 0
    }
  }
}
