/** The requests of one learner that its leader has not handled yet. Packets name no request, so they are matched by order. */
import { awaitedBySync } from '../../../../spec/broadcast/broadcast-timers.js'
import type { LeaderContext } from '../../../../spec/broadcast/leader-context.js'
import type { Zxid } from '../../../../spec/broadcast/zxid.js'
import type { Duty } from './duty.js'

export class OpenRequests {
  private writes = 0
  /** Requests are numbered from 1, by type. */
  private readonly asked = { SYNC: 0, REVALIDATE: 0 }
  private readonly answered = { SYNC: 0, REVALIDATE: 0 }
  /** The syncs up to `number` are due when `zxid` is committed. */
  private syncs: readonly { readonly number: number; readonly zxid: Zxid }[] = []

  /** @param learner its name in messages */
  constructor(private readonly learner: string) {}

  get isEmpty(): boolean {
    return this.writes === 0 && !this.isOpen('SYNC') && !this.isOpen('REVALIDATE')
  }

  received(type: string): void {
    if (type === 'REQUEST') this.writes++
    else if (type === 'SYNC' || type === 'REVALIDATE') this.asked[type]++
  }

  sent(type: string): void {
    if (type === 'SYNC' || type === 'REVALIDATE') this.answered[type]++
  }

  /** A trace doesn't name the origin of a proposal, so each one counts for all learners. */
  proposed(): void {
    if (this.writes > 0) this.writes--
  }

  /** @param isQueued whether requests wait in the leader's queue (BROADCAST-50b); undefined if that is unknown */
  halfTick(context: LeaderContext, isQueued: boolean | undefined): readonly Duty[] {
    const { learner, asked, answered } = this
    const isLate = isQueued === false
    const excuse = (request: string) =>
      isLate ? undefined : `whether back pressure delayed a learner's ${request}`
    const answer = (type: keyof typeof asked) => `answer ${type} number ${answered[type] + 1} of ${learner}`
    // A queued sync also waits for the writes ahead of it, so its zxid is known only when it has left the queue.
    if (isLate && this.syncs.at(-1)?.number !== asked.SYNC)
      this.syncs = [...this.syncs, { number: asked.SYNC, zxid: awaitedBySync(context) }]
    this.syncs = this.syncs.filter(({ number }) => number > answered.SYNC)
    const duties: Duty[] = []
    if (this.syncs.some(({ zxid }) => zxid <= context.lastCommitted))
      duties.push({ rule: 'ANSWERS-21', action: answer('SYNC'), isLate: true })
    else if (!isLate && this.isOpen('SYNC'))
      duties.push({ rule: 'ANSWERS-21', action: answer('SYNC'), excuse: excuse('sync') })
    if (this.isOpen('REVALIDATE')) duties.push({ rule: 'SESSION-53', action: answer('REVALIDATE'), isLate })
    if (this.writes > 0)
      duties.push({
        rule: 'BROADCAST-51',
        action: `propose a write of ${learner}`,
        isLate,
        excuse: excuse('write'),
      })
    return duties
  }

  private isOpen(type: 'SYNC' | 'REVALIDATE'): boolean {
    return this.answered[type] < this.asked[type]
  }
}
