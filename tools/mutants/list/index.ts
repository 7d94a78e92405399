/**
 * Every mutant, by the subsystem that it breaks.
 */
import type { Mutant } from '../mutant.js'
import { aclMutants } from './acl.js'
import { electionMutants } from './election.js'
import { localSessionMutants } from './local-sessions.js'
import { lostOrderMutants } from './lost-order.js'
import { memberMutants } from './members.js'
import { serviceMutants } from './service.js'
import { settingMutants } from './settings.js'
import { simulatedMutants } from './simulated.js'
import { sessionMutants } from './session.js'
import { quorumPortMutants } from './quorum-port.js'
import { historyMutants } from './history.js'
import { operatorMutants } from './operator.js'
import { ownerMutants } from './owners.js'
import { combinationMutants } from './combinations.js'
import { failoverMutants } from './failover.js'
import { outsideMutants } from './outside.js'
import { flowMutants } from './flow.js'
import { livenessMutants } from './liveness.js'
import { overloadMutants } from './overload.js'
import { readOnlyMutants } from './read-only.js'
import { bugMutants } from './replayed.js'
import { replicationMutants } from './replication.js'
import { slowMemberMutants } from './slow-members.js'
import { storageMutants } from './storage.js'
import { storedListMutants } from './stored-lists.js'
import { treeMutants } from './tree.js'
import { watcherMutants } from './watcher.js'
import { zabMutants } from './zab.js'

/** Mistakes in the service for clients. */
export const clientMutants: readonly Mutant[] = [
  ...treeMutants,
  ...ownerMutants,
  ...aclMutants,
  ...sessionMutants,
  ...watcherMutants,
  ...serviceMutants,
]

/** All mutants, in the order of testing. */
export const mutants: readonly Mutant[] = [
  ...clientMutants,
  ...replicationMutants,
  ...readOnlyMutants,
  ...localSessionMutants,
  ...quorumPortMutants,
  ...storageMutants,
  ...storedListMutants,
  ...outsideMutants,
  ...failoverMutants,
  ...combinationMutants,
  ...electionMutants,
  ...zabMutants,
  ...lostOrderMutants,
  ...slowMemberMutants,
  ...simulatedMutants,
  ...settingMutants,
  ...memberMutants,
  ...operatorMutants,
  ...historyMutants,
  ...overloadMutants,
  ...livenessMutants,
  ...flowMutants,
  ...bugMutants,
]
