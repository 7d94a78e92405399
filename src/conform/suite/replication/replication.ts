/** The type of a replication test, in which one member of an ensemble (the "subject") is separated from the others. `run-replication.ts` runs it. */
import type { ServerAction } from '../target/target.js'

export type ReplicationStep =
  | `${ServerAction} ${'subject' | 'others' | 'all'}`
  /** They elect a leader, whose log stays shorter than the subject's. */
  | 'start others without writes'
  /** One round of `workload.ts`, through the subject if it serves. */
  | 'change'
  /** So many writes that an absent member needs a snapshot. */
  | 'write many'
  /** The subject's client sends requests that can't be answered yet. The next comparison finds out which have taken effect. */
  | 'send pending'
  /** Waits until the others have given up a paused subject, and a short session's timeout has passed. */
  | 'wait'
  /** Sessions that only ping for a whole timeout, which a later leader may never have heard of. */
  | 'open idle sessions'
  /** A session with a short timeout and an ephemeral, whose client pings until it is abandoned. */
  | 'open short session'
  | 'abandon short session'
  | 'await expiry'
  /** Makes the subject the leader, without restarting it. */
  | 'promote subject'
  | 'compare'

export interface Replication {
  /** The subject's role at the start. */
  readonly role: 'leader' | 'follower'
  readonly steps: readonly ReplicationStep[]
}

export const hasPause = ({ steps }: Replication): boolean => steps.some((step) => step.startsWith('pause'))

export const hasLongLag = ({ steps }: Replication): boolean => steps.includes('write many')
