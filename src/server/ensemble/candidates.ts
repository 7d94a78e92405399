/**
 * HISTORY-40: the histories of the candidates in one search for a leader. A vote travels with its candidate's history, but an
 * Apache server drops that when it passes the vote on, so the receiver keeps what it has heard of each candidate.
 */
import type { Candidate } from '../../core/election/election-event.js'
import type { SentNotification } from '../../core/election/election-steps.js'
import type { AnnouncedHistory } from '../../core/wire/peer/history-bytes.js'
import type { MemberHistory } from './member-history.js'

export type OwnCandidacy = Pick<MemberHistory, 'own' | 'accepts' | 'describeRefusal'>

export class Candidates {
  private readonly histories = new Map<bigint, AnnouncedHistory>()

  constructor(
    private readonly sid: bigint,
    private readonly member: OwnCandidacy,
  ) {}

  /** The history that goes with a notification of this server. A leader's has grown since it was elected. */
  historyFor(notification: SentNotification): AnnouncedHistory | undefined {
    const { state, leader, zxid } = notification
    if (state === 'LEADING') return this.member.own
    const history = leader === this.sid ? this.member.own : this.histories.get(leader)
    return state === 'LOOKING' && history?.last === zxid ? history : undefined
  }

  /** Keeps the history in a notification. @returns what it shows of the candidate */
  hear(notification: SentNotification): Candidate | undefined {
    const { state, leader, history } = notification
    if (state === 'LOOKING' && history !== undefined) this.histories.set(leader, history)
    if (this.isRefused(notification)) return 'lacksCommitted'
    return this.historyIn(notification)?.isInEveryQuorum === true ? 'isInEveryQuorum' : undefined
  }

  /** Returns no text if this server accepts the candidate of a notification. */
  explain(notification: SentNotification): readonly string[] {
    if (!this.isRefused(notification)) return []
    return [this.member.describeRefusal(notification.leader, this.historyIn(notification))]
  }

  /** A follower's vote says nothing of what its leader has now. */
  private isRefused(notification: SentNotification): boolean {
    const { state, leader } = notification
    if (leader === this.sid || (state !== 'LOOKING' && state !== 'LEADING')) return false
    return !this.member.accepts(this.historyIn(notification))
  }

  private historyIn(notification: SentNotification): AnnouncedHistory | undefined {
    return (
      notification.history ?? (notification.state === 'LOOKING' ? this.historyFor(notification) : undefined)
    )
  }
}
