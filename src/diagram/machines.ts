/** All machines of spec and implementation, for the diagrams. A test finds missing ones. */
import type { AnyStateMachine } from 'xstate'
import { aclMachine } from '../../spec/acl/acl-machine.js'
import { identitiesMachine } from '../../spec/acl/identities-machine.js'
import { permissionMachine } from '../../spec/acl/permission-machine.js'
import { answersMachine } from '../../spec/answers/answers-machine.js'
import { authenticationMachine } from '../../spec/authentication/authentication-machine.js'
import { clientMachine } from '../../spec/client/client-machine.js'
import { keeperStateMachine } from '../../spec/client/keeper-state-machine.js'
import { followerMachine } from '../../spec/broadcast/follower-machine.js'
import { leaderMachine } from '../../spec/broadcast/leader-machine.js'
import { learnerHandlerMachine } from '../../spec/broadcast/learner-handler-machine.js'
import { serverMachine } from '../../spec/ensemble/server-machine.js'
import { recoveryMachine } from '../../spec/files/recovery-machine.js'
import { resignationMachine } from '../../spec/ensemble/resignation/resignation-machine.js'
import { electionMachine } from '../../spec/election/election-machine.js'
import { historyMachine } from '../../spec/history/history-machine.js'
import { restorationMachine } from '../../spec/restoration/restoration-machine.js'
import { serviceMachineOver } from '../../spec/service/service-machine.js'
import { readOnlyMachineOver } from '../../spec/service/read-only-machine.js'
import type { Submodels } from '../../spec/service/submodels.js'
import type { Service } from '../../spec/service/service-state.js'
import { localSessionMachine } from '../../spec/session/local-session-machine.js'
import { leaseMachine } from '../../spec/session/ensemble/lease-machine.js'
import { sessionServerMachine } from '../../spec/session/ensemble/session-server-machine.js'
import { lockMachine } from '../../spec/recipes/lock/lock-machine.js'
import { membershipMachine } from '../../spec/recipes/membership/membership-machine.js'
import { semaphoreMachine } from '../../spec/recipes/semaphore/semaphore-machine.js'
import { counterMachine } from '../../spec/recipes/counter/counter-machine.js'
import { barrierMachine } from '../../spec/recipes/barrier/barrier-machine.js'
import { queueMachine } from '../../spec/recipes/queue/queue-machine.js'
import { topicMachine } from '../../spec/recipes/topic/topic-machine.js'
import { valueMachine } from '../../spec/recipes/value/value-machine.js'
import { sessionMachine } from '../../spec/session/session-machine.js'
import { treeMachine } from '../../spec/tree/tree-machine.js'
import { watchLifeMachine } from '../../spec/watcher/watch-life-machine.js'
import { watchTablesMachine } from '../../spec/watcher/watch-tables-machine.js'
import { watchTables38Machine } from '../../spec/watcher/watch-tables-38-machine.js'
import { tlsMachine } from '../../spec/tls/tls-machine.js'
import { wireMachine } from '../../spec/wire/wire-machine.js'
import { leaderMachine as leaderMachineHere } from '../core/broadcast/leader-machine.js'
import { learnerHandlerMachine as learnerHandlerMachineHere } from '../core/broadcast/learner-handler-machine.js'
import { learnerMachine } from '../core/broadcast/learner-machine.js'
import { permissionMachine as permissionMachineHere } from '../core/acl/permission-machine.js'
import { credentialsMachine } from '../core/acl/credentials-machine.js'
import { sessionLifeMachine } from '../core/session/session-life-machine.js'
import { watchEntryMachine } from '../core/watcher/watch-entry-machine.js'
import { electionMachine as electionMachineHere } from '../core/election/election-machine.js'
import { clientConnectionMachine } from '../client/session/connection-machine.js'
import { connectionMachine } from '../server/connection/connection-machine.js'
import { flowMachine } from '../server/flow/flow-machine.js'
import { lifeMachine } from '../server/life/life-machine.js'
import { memberMachine } from '../server/ensemble/member-machine.js'

export interface RegisteredMachine {
  /** Its page in `docs/machines/`. */
  readonly subsystem: string
  readonly layer: 'spec' | 'src'
  /** Relative to the checkout. */
  readonly file: string
  readonly machine: AnyStateMachine
}

// Drawing calls no guards or actions, so the service needs no submodels and no state.
const serviceMachine = serviceMachineOver({} as Submodels<unknown>, {} as Service)
const readOnlyMachine = readOnlyMachineOver({} as Submodels<unknown>, {} as Service)

/** The subsystem of a file: its folder, or that of its recipe. Members of ensembles are drawn beside these. */
export function subsystemOf(file: string): string {
  const [, folder, inner] = file.replace('src/core/', 'src/').split('/') as [string, string, string]
  if (inner === 'ensemble') return inner
  return folder === 'recipes' ? inner : folder
}

function machineOf(file: string, machine: AnyStateMachine): RegisteredMachine {
  const [layer] = file.split('/') as ['spec' | 'src']
  return { subsystem: subsystemOf(file), layer, file, machine }
}

export const machines: readonly RegisteredMachine[] = [
  machineOf('spec/tree/tree-machine.ts', treeMachine),
  machineOf('spec/acl/permission-machine.ts', permissionMachine),
  machineOf('spec/acl/identities-machine.ts', identitiesMachine),
  machineOf('spec/acl/acl-machine.ts', aclMachine),
  machineOf('spec/authentication/authentication-machine.ts', authenticationMachine),
  machineOf('spec/session/session-machine.ts', sessionMachine),
  machineOf('spec/session/local-session-machine.ts', localSessionMachine),
  machineOf('spec/watcher/watch-life-machine.ts', watchLifeMachine),
  machineOf('spec/watcher/watch-tables-machine.ts', watchTablesMachine),
  machineOf('spec/watcher/watch-tables-38-machine.ts', watchTables38Machine),
  machineOf('spec/wire/wire-machine.ts', wireMachine),
  machineOf('spec/tls/tls-machine.ts', tlsMachine),
  machineOf('spec/service/service-machine.ts', serviceMachine),
  machineOf('spec/service/read-only-machine.ts', readOnlyMachine),
  machineOf('spec/broadcast/leader-machine.ts', leaderMachine),
  machineOf('spec/broadcast/follower-machine.ts', followerMachine),
  machineOf('spec/broadcast/learner-handler-machine.ts', learnerHandlerMachine),
  machineOf('spec/ensemble/server-machine.ts', serverMachine),
  machineOf('spec/ensemble/resignation/resignation-machine.ts', resignationMachine),
  machineOf('spec/session/ensemble/session-server-machine.ts', sessionServerMachine),
  machineOf('spec/session/ensemble/lease-machine.ts', leaseMachine),
  machineOf('spec/answers/answers-machine.ts', answersMachine),
  machineOf('spec/restoration/restoration-machine.ts', restorationMachine),
  machineOf('spec/history/history-machine.ts', historyMachine),
  machineOf('spec/files/recovery-machine.ts', recoveryMachine),
  machineOf('spec/election/election-machine.ts', electionMachine),
  machineOf('spec/client/client-machine.ts', clientMachine),
  machineOf('spec/client/keeper-state-machine.ts', keeperStateMachine),
  machineOf('spec/recipes/lock/lock-machine.ts', lockMachine),
  machineOf('spec/recipes/membership/membership-machine.ts', membershipMachine),
  machineOf('spec/recipes/semaphore/semaphore-machine.ts', semaphoreMachine),
  machineOf('spec/recipes/counter/counter-machine.ts', counterMachine),
  machineOf('spec/recipes/barrier/barrier-machine.ts', barrierMachine),
  machineOf('spec/recipes/queue/queue-machine.ts', queueMachine),
  machineOf('spec/recipes/topic/topic-machine.ts', topicMachine),
  machineOf('spec/recipes/value/value-machine.ts', valueMachine),
  machineOf('src/core/broadcast/leader-machine.ts', leaderMachineHere),
  machineOf('src/core/broadcast/learner-handler-machine.ts', learnerHandlerMachineHere),
  machineOf('src/core/broadcast/learner-machine.ts', learnerMachine),
  machineOf('src/core/acl/permission-machine.ts', permissionMachineHere),
  machineOf('src/core/acl/credentials-machine.ts', credentialsMachine),
  machineOf('src/core/session/session-life-machine.ts', sessionLifeMachine),
  machineOf('src/core/watcher/watch-entry-machine.ts', watchEntryMachine),
  machineOf('src/server/life/life-machine.ts', lifeMachine),
  machineOf('src/server/connection/connection-machine.ts', connectionMachine),
  machineOf('src/server/flow/flow-machine.ts', flowMachine),
  machineOf('src/core/election/election-machine.ts', electionMachineHere),
  machineOf('src/server/ensemble/member-machine.ts', memberMachine),
  machineOf('src/client/session/connection-machine.ts', clientConnectionMachine),
]
