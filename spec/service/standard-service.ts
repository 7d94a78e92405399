/** ZooKeeper as specified: the service over the models of the neighbouring folders. */
import { authenticate } from '../acl/acl-model.js'
import { mayBeExpired, negotiate } from '../session/session-model.js'
import { closeSession, emptyTree, evaluate, reapable } from '../tree/tree-model.js'
import { effectFor, fire, forget, mayHear, noWatches, watch, type Watches } from '../watcher/watcher-model.js'
import type { Submodels } from './submodels.js'
import { abstractService, readOnlyServiceOver } from './abstract-service.js'

export const standardSubmodels: Submodels<Watches> = {
  evaluate,
  emptyTree,
  closeSession,
  reapable,
  noWatches,
  watch: (watches, connection, request, err, tree, settings) =>
    watch(watches, connection, request, err, (path) => tree.get(path), effectFor(settings), settings),
  fire: (watches, change, settings) => fire(watches, change, effectFor(settings)),
  mayHear,
  forget,
  authenticate,
  negotiate,
  isOverdue: mayBeExpired,
}

/** The abstract ZooKeeper. */
export const service = abstractService(standardSubmodels as Submodels<unknown>)

/** One of its servers without a quorum, if it serves reads. */
export const readOnlyService = readOnlyServiceOver(standardSubmodels as Submodels<unknown>)

/** The abstract ZooKeeper's machine. */
export const serviceMachine = service.machine
