/**
 * A leader's broadcast phase: assigns zxids, proposes transactions, and commits them in order (BROADCAST-51 to 54). The commit
 * of a reconfiguration also activates its configuration (RECONFIGURATION-20 to 31).
 *
 * This class does no I/O. It emits effects, such as APPEND, for its host: the program that provides disk, network and
 * state.
 */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../tree/txn.js'
import { formatHex } from '../tree/zxid.js'
import type { LeaderMessage } from '../wire/peer/quorum-message.js'
import { Fifo } from '../../base/collections/fifo.js'
import type { LeaderEffect } from './leader-effects.js'
import type { LeaderOptions, LeaderQueries } from './hosted/leader-host.js'
import type { LearnerHandler } from './learner-handler.js'
import type { Learners } from './learners.js'
import { Proposals } from './proposals.js'
import { readConfiguration } from './reconfigured.js'

export class Commits {
  readonly proposals: Proposals
  /** The `sync` requests that are not answered yet, each with the zxid that must be committed first (BROADCAST-59). */
  readonly syncs = new Fifo<{ readonly zxid: Zxid; readonly learner: number | undefined }>()
  /**
   * The zxid of the last transaction that was applied, or (epoch, 0) if this leader is established and has committed nothing
   * yet.
   */
  lastProcessed: Zxid
  /** The zxid of the reconfiguration that is proposed but not committed yet, if any. Only one can be pending at a time. */
  pendingReconfiguration: Zxid | undefined
  /**
   * The next leader, which is set once a new configuration ends this server's leadership. This server commits nothing after
   * that (RECONFIGURATION-31).
   */
  nextLeader: bigint | undefined

  /**
   * @param emit adds an effect to the leader's current step
   * @param forward sends a message to learners that are or will be synchronized
   * @param onActivated called after the commit of a reconfiguration
   */
  constructor(
    private readonly emit: (effect: LeaderEffect) => void,
    private readonly options: LeaderOptions,
    private readonly queries: LeaderQueries,
    private readonly learners: Learners,
    private readonly forward: (learners: readonly LearnerHandler[], message: LeaderMessage) => void,
    private readonly onActivated: () => void,
  ) {
    this.lastProcessed = options.lastZxid
    this.proposals = new Proposals(options.sid, options.quorums)
  }

  /** Begins the epoch at its first zxid, (epoch, 0). */
  begin(zxid: Zxid): void {
    this.proposals.begin(zxid)
    this.lastProcessed = zxid
  }

  propose(build: (zxid: Zxid) => Transaction): void {
    const zxid = this.proposals.lastProposed + 1n
    const transaction = build(zxid)
    if (transaction.header.zxid !== zxid)
      throw new RangeError(
        `a transaction with zxid ${formatHex(transaction.header.zxid)}: must be ${formatHex(zxid)}`,
      )
    if (readConfiguration(transaction) !== undefined) this.pendingReconfiguration = zxid
    this.proposals.add(transaction)
    this.emit({ type: 'APPEND', transaction })
    this.forward(this.learners.followers, { type: 'PROPOSAL', transaction })
  }

  /**
   * Commits proposals in order, oldest first (BROADCAST-54). It stops at the first proposal that lacks a quorum, because
   * later transactions build on that proposal.
   */
  commitAcked(): void {
    const next = () =>
      this.nextLeader === undefined ? this.proposals.takeCommitted(this.learners.followers) : undefined
    for (let transaction = next(); transaction !== undefined; transaction = next()) this.commit(transaction)
  }

  /** Whether all proposals are committed. */
  get isIdle(): boolean {
    return this.proposals.lastProposed === this.proposals.lastCommitted
  }

  /**
   * Answers a `sync` once all outstanding proposals are committed.
   * @param learner the connection id of the learner that forwarded the `sync`; undefined for a client of this server
   */
  sync(learner: number | undefined): void {
    if (this.isIdle) this.answerSync(learner)
    else this.syncs.push({ zxid: this.proposals.lastProposed, learner })
  }

  /** ANSWERS-22: answers a `sync`, unless the learner that forwarded it has disconnected since. */
  private answerSync(learner: number | undefined): void {
    if (learner === undefined) this.emit({ type: 'SYNCED' })
    else if (this.learners.get(learner) !== undefined)
      this.emit({ type: 'SEND', to: learner, message: { type: 'SYNC' } })
  }

  private commit(transaction: Transaction): void {
    const { zxid } = transaction.header
    const { followers, observers } = this.learners
    const config = readConfiguration(transaction)
    if (config !== undefined) this.activate(zxid, config)
    this.lastProcessed = zxid
    this.options.committedLog.add(transaction)
    this.emit({ type: 'COMMIT', transaction })
    if (config === undefined) {
      // An ordinary write. Observers have seen no proposal, so INFORM carries the transaction.
      this.forward(followers, { type: 'COMMIT', zxid })
      this.forward(observers, { type: 'INFORM', transaction })
    } else {
      const nextLeader = this.nextLeader ?? this.options.sid
      this.forward(followers, { type: 'COMMITANDACTIVATE', zxid, nextLeader })
      this.forward(observers, { type: 'INFORMANDACTIVATE', zxid, nextLeader, transaction })
      this.onActivated()
    }
    // Answer each `sync` that has waited for this commit.
    while ((this.syncs.peek()?.zxid ?? Infinity) <= zxid) this.answerSync(this.syncs.shift()!.learner)
  }

  /**
   * RECONFIGURATION-23: activates the configuration of a reconfiguration that is being committed.
   *
   * `options.quorums` belongs to the host (the program that embeds this leader), so the host switches it to the new
   * configuration. The order matters:
   * 1. `quorums.active` is still the old configuration. It is saved, because proposals that were made while the
   *    reconfiguration was pending need a quorum of both configurations.
   * 2. `canLead` asks the host whether this server can lead the new configuration.
   * 3. ACTIVATED tells the host to switch `quorums`, which zoospec's server does after this step of the leader.
   *
   * The adapter in `hosted/hosted-leader.ts` already switches `quorums` during step 2, so step 1 must come first.
   */
  private activate(zxid: Zxid, config: string): void {
    const { quorums, sid } = this.options
    this.pendingReconfiguration = undefined
    if (quorums.active !== undefined) this.proposals.alsoNeed(quorums.active)
    const isReplaced = this.queries.canLead?.(sid, config) === false
    this.emit({ type: 'ACTIVATED', text: config })
    if (isReplaced) this.nextLeader = this.bestSuccessor(zxid, config)
  }

  /**
   * Chooses the next leader, which is the voter of the new configuration that has acknowledged the most proposals
   * (RECONFIGURATION-30). If there is no candidate, this server leads again. That happens when the only voter changes its
   * address.
   */
  private bestSuccessor(zxid: Zxid, config: string): bigint {
    const candidates = this.learners.followers.filter(
      ({ sid, acknowledged }) => acknowledged >= zxid && this.queries.canLead?.(sid, config) === true,
    )
    const [best] = candidates.sort((one, other) => Number(other.acknowledged - one.acknowledged))
    return best?.sid ?? this.options.sid
  }
}
