/**
 * The broadcast protocol without I/O, for programs that bring their own disk, network and state: `docs/importing.md`.
 * @module
 */
export { CommittedLog } from './committed-log.js'
export type { Census, ConnectedLearner } from './leader-core.js'
export { EffectLoop } from './effect-loop.js'
export { Leader } from './hosted/hosted-leader.js'
export type { LeaderHost, LeaderOptions, LeaderQueries, Synchronized } from './hosted/leader-host.js'
export { Learner } from './hosted/hosted-learner.js'
export { LeaderCore } from './leader-core.js'
export type { LeaderEffect, Received } from './leader-effects.js'
export { LearnerCore } from './learner-core.js'
export type { LearnerEffect } from './learner-effects.js'
export type { IsMovedBy } from './learner-role.js'
export type { LearnerHost, LearnerOptions } from './hosted/learner-host.js'
export type { Quorums } from './quorums.js'
export type { Choice, LogChoice } from './synchronize.js'
export type { Truncated } from './truncated.js'
export type { DatabaseAfter, LearnerLeaving, Leaving } from './leaving.js'
export type { LeaderEvent } from './leader-event.js'
export type { Forwarded, LearnerEvent } from './learner-event.js'
export type { History, Term } from '../history/history.js'
export type { AnnouncedHistory } from '../wire/peer/history-bytes.js'
export type {
  LeaderMessage,
  LearnerInfo,
  LearnerMessage,
  TouchedSession,
} from '../wire/peer/quorum-message.js'
