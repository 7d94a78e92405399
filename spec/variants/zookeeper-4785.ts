/**
 * ZOOKEEPER-4785: NEWLEADER is acknowledged when the queue of the log is empty, although its last records may not be
 * synced to disk.
 */
import { named } from '../notation/named.js'
import type { FollowerContext, FollowerEvent } from '../broadcast/follower-actions.js'
import { append, reload } from '../broadcast/store.js'
import type { Txn } from '../broadcast/broadcast-types.js'
import { add, patch } from './patch.js'
import { queueOnNewLeader } from './async-log.js'
import { bring, provide } from './provide.js'
import { chain, defineVariant } from './variant.js'

/** `flushing`: removed from the queue and written, but not synced. */
type FlushContext = FollowerContext & { readonly flushing?: readonly Txn[] }
const { does, when } = named<FlushContext, FollowerEvent>()

const takeAll = (follower: FlushContext): FlushContext => ({
  ...follower,
  flushing: [...(follower.flushing ?? []), ...follower.toLog],
  toLog: [],
})
const sync = (follower: FlushContext): FlushContext => ({
  ...append(follower, follower.flushing ?? []),
  flushing: [],
})

const onTheWay = [
  { guard: 'hasToLog', actions: 'takeAll', meta: { rule: 'BROADCAST-46' } },
  { guard: 'isFlushing', actions: 'sync', meta: { rule: 'BROADCAST-46', durable: true } },
]

export const variant = defineVariant({
  id: 'zookeeper-4785',
  title: 'NEWLEADER is acknowledged when the queue of the log is empty, not when the log is synced',
  forbidden: ['BROADCAST-46', 'BROADCAST-47'],
  bounds: { history: 1, epochs: 2, transactions: 1, crashes: 1 },
  machines: {
    follower: chain(
      queueOnNewLeader(['logOldest']),
      bring({
        guards: {
          isFlushing: when(({ flushing }: FlushContext) => (flushing ?? []).length > 0),
          isQueueEmpty: when(({ toLog }: FlushContext) => toLog.length === 0),
        },
        actions: { takeAll: does(takeAll), sync: does(sync) },
      }),
      provide({
        actions: { forgetSynchronization: does((follower) => ({ ...reload(follower), flushing: [] })) },
      }),
      patch({
        states: {
          synchronization: {
            states: {
              writingEpoch: { on: { LOG: onTheWay, WRITE: { guard: 'isQueueEmpty' } } },
              awaitingUptodate: { on: { LOG: onTheWay } },
            },
          },
          broadcast: {
            on: { LOG: [onTheWay[1]!, { guard: 'hasToLog', actions: ['logOldest', 'ackLogged'] }] },
          },
        },
      }),
      add({ states: { synchronization: {} } }),
    ),
  },
})
