/** A helper of the known bugs. On NEWLEADER, several Apache releases pass committed transactions to the logging thread without waiting. */
import { named } from '../notation/named.js'
import type { FollowerContext, FollowerEvent } from '../broadcast/follower-actions.js'
import { applyAll } from '../broadcast/store.js'
import { add, patch } from './patch.js'
import { bring } from './provide.js'
import { chain, type Change } from './variant.js'

const { does } = named<FollowerContext, FollowerEvent>()

/** Moves the committed proposals to memory and to the queue of the log. */
const queueCommitted = (follower: FollowerContext): FollowerContext => {
  const committed = follower.notLogged.slice(0, follower.committed)
  return {
    ...applyAll(follower, committed),
    toLog: [...follower.toLog, ...committed],
    notLogged: follower.notLogged.slice(follower.committed),
    committed: 0,
  }
}

/** On NEWLEADER, transactions are queued, and logged at any time later. @param actions the actions for each logged record */
export function queueOnNewLeader(actions: readonly string[]): Change {
  const LOG = { guard: 'hasToLog', actions, meta: { rule: 'BROADCAST-46', durable: true } }
  return chain(
    bring({ guards: {}, actions: { queueCommitted: does(queueCommitted) } }),
    patch({
      states: {
        synchronization: {
          states: {
            receiving: { on: { NEWLEADER: { '#2': { target: 'writingEpoch', actions: 'queueCommitted' } } } },
          },
        },
      },
    }),
    add({
      states: {
        synchronization: { states: { writingEpoch: { on: { LOG } }, awaitingUptodate: { on: { LOG } } } },
      },
    }),
  )
}
