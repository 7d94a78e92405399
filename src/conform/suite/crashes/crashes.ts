/** The type of a crash-recovery test, in which a server is killed while several clients pipeline writes. `run-crashes.ts` runs it. */

export interface Crashes {
  /**
   * The nth writes of a client, from 1, as lines of a case. Each must succeed if the earlier ones in the list did, whatever other writes
   * are lost. Each needs a path or data of its own that no later write removes, so that its effect can be seen.
   */
  readonly writes: (client: string, nth: number) => readonly string[]
  /** The total number of replies before each crash. */
  readonly after: readonly number[]
  /** Kills all servers of an ensemble but one, which leaves no quorum. Otherwise one server is killed. */
  readonly leavesOne?: boolean
  /** Whether writes trickle in. Bursts fall into step with a group commit, and then none arrives during a sync of the log. */
  readonly isSteady?: boolean
  /** Additional lines of zoo.cfg during the writes. */
  readonly settings?: readonly string[]
  /** Whether a crash waits for a snapshot of the writes before it, so that the next start has to use one. */
  readonly needsSnapshot?: boolean
}
