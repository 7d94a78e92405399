/**
 * Detects lagging learners, so that the leader can log a message about them. A learner lags if it has been silent for more
 * than a tick, or has taken more than a tick to log a proposal.
 */
import type { Zxid } from '../../../spec/vocabulary/index.js'

/** The fields of a learner that show its lag. */
interface LearnerProgress {
  readonly id: number
  readonly isVoter: boolean
  /** When the learner's last message arrived, counted in half ticks. */
  readonly heardAt: number
  /** The last zxid that the learner has reported to be on its disk. */
  readonly logged: Zxid
}

/**
 * A learner counts as lagging once it is more than `lagHalfTicks` half ticks behind. It counts as caught up once it has not
 * lagged for `recoveryHalfTicks` half ticks.
 */
const lagHalfTicks = 2
const recoveryHalfTicks = 10

interface LagState {
  /** The last zxid proposed before the learner was synchronized, which it need not acknowledge. */
  readonly firstSeenZxid: Zxid
  /**
   * When the learner was last seen lagging, counted in half ticks. It is undefined if the learner has caught up or never
   * lagged.
   */
  behindAt: number | undefined
}

export class LagWatch<Learner extends LearnerProgress> {
  /** The value that the last proposed zxid had at each of the most recent half ticks, oldest first. */
  private readonly proposed: Zxid[] = []
  private states = new Map<number, LagState>()

  /** @param report called once when a learner starts to lag, and once when it has caught up */
  constructor(private readonly report: (learner: Learner, isBehind: boolean) => void) {}

  /** Checks each of `learners` for lag, and forgets all other learners. The leader calls this every half tick. */
  halfTick(now: number, lastProposed: Zxid, learners: readonly Learner[]): void {
    this.proposed.push(lastProposed)
    // A voter should have logged everything that was proposed a tick ago.
    const dueZxid = this.proposed.length > lagHalfTicks ? this.proposed.shift()! : 0n
    const before = this.states
    this.states = new Map()
    for (const learner of learners) {
      const state = before.get(learner.id) ?? { firstSeenZxid: lastProposed, behindAt: undefined }
      this.states.set(learner.id, state)
      this.check(learner, state, now, dueZxid)
    }
  }

  private check(learner: Learner, state: LagState, now: number, dueZxid: Zxid): void {
    const isSilent = now - learner.heardAt > lagHalfTicks
    if (isSilent || (learner.isVoter && dueZxid > state.firstSeenZxid && learner.logged < dueZxid)) {
      if (state.behindAt === undefined) this.report(learner, true)
      state.behindAt = now
    } else if (state.behindAt !== undefined && now - state.behindAt >= recoveryHalfTicks) {
      state.behindAt = undefined
      this.report(learner, false)
    }
  }
}
