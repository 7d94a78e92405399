/** The registry of the site's interactive state diagrams, by the names of their files. */
import { aclRun, identitiesRun, permissionRun } from './acl-runs.js'
import { learnerHandlerRun, pairRun } from './broadcast-runs.js'
import { electionRun } from './election-run.js'
import type { RunnableDiagram } from './runnable.js'
import { keeperStateRun, localSessionRun, sessionRun } from './session-runs.js'
import { watchLifeRun } from './watch-life-run.js'
import { watcherRun, watchesRun } from './watch-tables-runs.js'

export const runnables: ReadonlyMap<string, RunnableDiagram> = new Map<string, RunnableDiagram>([
  ['election', electionRun],
  ['leader-and-follower', pairRun],
  ['learner-handler', learnerHandlerRun],
  ['session', sessionRun],
  ['keeperState', keeperStateRun],
  ['localSession', localSessionRun],
  ['watchLife', watchLifeRun],
  ['watches', watchesRun],
  ['watcher', watcherRun],
  ['permission', permissionRun],
  ['identities', identitiesRun],
  ['acl', aclRun],
])
