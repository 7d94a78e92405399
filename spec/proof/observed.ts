/** The types of the refinement mapping (`refinement.ts`): the observed state of a server, and a violation of refinement (`Departure`). */
import type { Configuration } from '../broadcast/broadcast-types.js'
import type { Sid, Zxid } from '../broadcast/zxid.js'

/** What the mapping sees of a server. Lists are ascending. */
export interface Observed {
  readonly acceptedEpoch: number
  readonly currentEpoch: number
  /** Snapshot and log. */
  readonly disk: readonly Zxid[]
  /** The server that it follows; itself if it leads, and 0 without a role. */
  readonly leader: Sid
  /** The epoch that it leads, if it has ended discovery; else 0. */
  readonly leads: number
  /** What it has proposed in this step. */
  readonly proposed: readonly Zxid[]
  /** What it has committed in this step. */
  readonly committed: readonly Zxid[]
  /** The writes that its clients can read; null if it doesn't serve. */
  readonly served: readonly Zxid[] | null
}

/** What the mapping for changing members sees. A leader that is established in this step commits the zxid (epoch, 0). */
export interface ObservedMember extends Observed {
  /** The versions of its active and its seen configuration. */
  readonly active: Zxid
  readonly seen: Zxid
  /** The configurations that it has proposed in this step. */
  readonly reconfigs: readonly Configuration[]
  /** If it commits a write in this step: itself, and the learners that it had synchronized. */
  readonly inSync: readonly Sid[]
}

/** A step of a server that the abstract protocol doesn't have. */
export class Departure {
  constructor(
    /** What happens, and the condition that it lacks. */
    readonly found: string,
    /** The name of the lemma that needs the condition; none for an axiom. */
    readonly lemma?: string,
  ) {}
}
