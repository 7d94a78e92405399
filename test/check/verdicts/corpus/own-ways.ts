/** Changes with states and actions of their own, which are validated by their effects: ZOOKEEPER-4466, ZOOKEEPER-4883 and unsafe twins. */
import type { Store } from '../../../../spec/broadcast/broadcast-types.js'
import * as follower from '../../../../spec/broadcast/follower-actions.js'
import type { FollowerContext, FollowerEvent } from '../../../../spec/broadcast/follower-actions.js'
import * as leader from '../../../../spec/broadcast/leader-actions.js'
import type { LeaderContext, LeaderEvent } from '../../../../spec/broadcast/leader-context.js'
import { epochOf, makeZxid, type Zxid } from '../../../../spec/broadcast/zxid.js'
import { named } from '../../../../spec/notation/named.js'
import { add, provide } from '../../../../spec/variants/index.js'
import type { Case } from './case.js'

const follows = named<FollowerContext, FollowerEvent>()
const leads = named<LeaderContext, LeaderEvent>()

const meta = { rule: 'WATCHER-12' }

/** A read beside a persistent watch leads to `both`, and the next change to `target`. */
function sideBySide(target: string, more: object = {}) {
  const firing = (actions: string) => ({ guard: 'isHere', target, actions, meta })
  const on = {
    CREATED: firing('tellCreated'),
    DATA_CHANGED: firing('tellDataChanged'),
    DELETED: firing('tellDeleted'),
  }
  const states = {
    persistent: { on: { GET_DATA: { guard: 'succeeds', target: 'both', meta } } },
    both: { on },
    ...more,
  }
  return { watcher: add({ states: { watching: { states: { data: { states } } } } }) }
}

const watched = { model: 'watcher', bounds: { connections: 1, paths: 1 }, replaces: ['WATCHER-12'] }

type Role = Store & { readonly epoch: number }

const isLastOf = ({ ensemble, epoch }: Role, zxid: Zxid): boolean =>
  zxid === makeZxid(epoch, ensemble.counterLimit - 1)

/** A server that has logged the last zxid of its epoch accepts the next epoch. */
const fence = <Server extends Role>(server: Server): Server =>
  isLastOf(server, server.disk.log.at(-1)?.zxid ?? 0)
    ? { ...server, disk: { ...server.disk, acceptedEpoch: server.epoch + 1 } }
    : server

/** A server that has applied the last zxid of its epoch is in the next one. */
function confirm<Server extends Role>(server: Server): Server {
  if (!isLastOf(server, server.database.lastProcessed)) return server
  const epoch = server.epoch + 1
  return { ...server, epoch, disk: { ...server.disk, acceptedEpoch: epoch, currentEpoch: epoch } }
}

/** The leader takes writes for the next epoch once the last zxid is committed. */
const rollingLeader = provide({
  guards: {
    isCounterUsedUp: leads.when(
      (context) => leader.isCounterUsedUp(context) && epochOf(context.lastProposed) === context.epoch,
    ),
  },
  actions: {
    propose: leads.does<'CLIENT' | 'REQUEST'>((context, event) => {
      const lastProposed = Math.max(context.lastProposed, makeZxid(context.epoch, 0))
      return leader.propose({ ...context, lastProposed }, event)
    }),
    logOldest: leads.does((context) => fence(leader.logOldest(context))),
    commitAcked: leads.does((context) => confirm(leader.commitAcked(context))),
  },
})
const confirming = { commit: follows.does((context) => confirm(follower.commit(context))) }

/** An action without its notes. */
const silently =
  <Rest extends readonly unknown[]>(act: (context: LeaderContext, ...rest: Rest) => LeaderContext) =>
  (context: LeaderContext, ...rest: Rest): LeaderContext => ({
    ...act(context, ...rest),
    notes: context.notes,
  })

const two = { servers: 2, epochs: 1, transactions: 2, crashes: 0 }
const rolling = { ...two, crashes: 1, counters: 1 }

export const ownWays: readonly Case[] = [
  {
    change: 'a standard watch and a persistent one exist side by side',
    why: 'the persistent watch stays when the standard one fires',
    ...watched,
    machines: sideBySide('persistent'),
    verdict: 'holds',
  },
  {
    change: 'a persistent watch is lost when the standard one beside it fires',
    why: 'its client has not removed it, and misses the next change',
    ...watched,
    machines: sideBySide('none'),
    verdict: 'violated',
    rule: 'WATCHER-11',
  },
  {
    change: 'a persistent watch falls silent when the standard one beside it fires',
    why: 'it is still in the table, and its client misses the next change',
    ...watched,
    machines: sideBySide('silent', { silent: {} }),
    verdict: 'violated',
    rule: 'WATCHER-11',
  },
  {
    change: 'a leader goes on in the next epoch when its counters are used up',
    why: 'a quorum has accepted the next epoch with the last write, and both servers are synchronized by then',
    model: 'ensemble',
    bounds: rolling,
    machines: {
      leader: rollingLeader,
      follower: provide({
        actions: { ...confirming, logOldest: follows.does((context) => fence(follower.logOldest(context))) },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a leader goes on in the next epoch, which no follower has accepted',
    why: 'a follower logs a write of epoch 2, and restarts in an epoch that it never accepted',
    model: 'ensemble',
    bounds: rolling,
    machines: { leader: rollingLeader },
    verdict: 'violated',
    rule: 'BROADCAST-79',
  },
  {
    change: "a leader's actions note nothing",
    why: 'packets and disks are those of the spec',
    model: 'ensemble',
    bounds: two,
    machines: {
      leader: provide({
        actions: {
          establish: leads.does(silently(leader.establish)),
          propose: leads.does<'CLIENT' | 'REQUEST'>(silently(leader.propose)),
          commitAcked: leads.does(silently(leader.commitAcked)),
        },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a leader commits what it alone has logged, and notes nothing',
    why: 'it serves a write that one disk of two has',
    model: 'ensemble',
    bounds: two,
    machines: {
      leader: provide({
        actions: {
          commitAcked: leads.does(
            silently((context: LeaderContext) => {
              const acks = context.ensemble.participants
              return leader.commitAcked({
                ...context,
                outstanding: context.outstanding.map(({ txn }) => ({ txn, acks })),
              })
            }),
          ),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-77',
  },
]
