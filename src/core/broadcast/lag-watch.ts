/** Reports learners that lag, for the log: those that are silent, or have not logged a proposal, for more than a tick. */
import type { Zxid } from '../../../spec/vocabulary/index.js'

/** A learner as far as it is looked at here. */
interface Watched {
  readonly id: number
  readonly isVoter: boolean
  /** The half tick of its last message. */
  readonly heardAt: number
  /** The last zxid that it reported to be on disk. */
  readonly logged: Zxid
}

/** Half ticks until a learner counts as lagging, and in which it must keep up to count as caught up. */
const lagTicks = 2
const probation = 10

interface Kept {
  /** The last zxid proposed before the learner was synchronized, which it need not acknowledge. */
  readonly since: Zxid
  /** The half tick in which it last lagged; undefined while it doesn't. */
  behindAt: number | undefined
}

export class LagWatch<Learner extends Watched> {
  /** The last zxid that was proposed, at the last half ticks, oldest first. */
  private readonly proposed: Zxid[] = []
  private kept = new Map<number, Kept>()

  /** @param report called once when a learner starts to lag, and once when it has caught up */
  constructor(private readonly report: (learner: Learner, isBehind: boolean) => void) {}

  /** Called every half tick. Forgets learners that are not in the list. */
  halfTick(now: number, lastProposed: Zxid, learners: readonly Learner[]): void {
    this.proposed.push(lastProposed)
    const due = this.proposed.length > lagTicks ? this.proposed.shift()! : 0n
    const before = this.kept
    this.kept = new Map()
    for (const learner of learners) {
      const kept = before.get(learner.id) ?? { since: lastProposed, behindAt: undefined }
      this.kept.set(learner.id, kept)
      this.validate(learner, kept, now, due)
    }
  }

  private validate(learner: Learner, kept: Kept, now: number, due: Zxid): void {
    const isSilent = now - learner.heardAt > lagTicks
    if (isSilent || (learner.isVoter && due > kept.since && learner.logged < due)) {
      if (kept.behindAt === undefined) this.report(learner, true)
      kept.behindAt = now
    } else if (kept.behindAt !== undefined && now - kept.behindAt >= probation) {
      kept.behindAt = undefined
      this.report(learner, false)
    }
  }
}
