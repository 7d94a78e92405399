/**
 * The second ambiguity of the Zab paper: when is a request in the leader's history? Here, one step before it is
 * proposed, so a follower that is synchronized in between gets it twice.
 */
import { note } from '../broadcast/effects.js'
import { named } from '../notation/named.js'
import { forward, isForwarded, type LeaderContext, type LeaderEvent } from '../broadcast/leader-context.js'
import type { Txn } from '../broadcast/broadcast-types.js'
import { add } from './patch.js'
import { bring, provide } from './provide.js'
import { chain, defineVariant } from './variant.js'

type SlowLeaderContext = LeaderContext & { readonly toPropose?: readonly Txn[] }
const { does, when } = named<SlowLeaderContext, LeaderEvent>()

const takeRequest = (
  leader: SlowLeaderContext,
  { request }: { readonly request: number },
): SlowLeaderContext => {
  const txn = { zxid: leader.lastProposed + 1, request }
  const taken = {
    ...leader,
    lastProposed: txn.zxid,
    outstanding: [...leader.outstanding, { txn, acks: [] }],
    toLog: [...leader.toLog, txn],
    toPropose: [...(leader.toPropose ?? []), txn],
  }
  return note(taken, { type: 'proposed', epoch: leader.epoch, txn })
}

const proposeTaken = (leader: SlowLeaderContext): SlowLeaderContext => {
  const [txn, ...rest] = leader.toPropose ?? []
  return txn === undefined
    ? leader
    : forward({ ...leader, toPropose: rest } as SlowLeaderContext, { type: 'PROPOSAL', txn }, isForwarded)
}

export const variant = defineVariant({
  id: 'paper-redundant-proposal',
  title: 'a request enters the history in one step and is proposed in another',
  forbidden: ['BROADCAST-51'],
  bounds: { history: 1, epochs: 1, transactions: 1, crashes: 0 },
  machines: {
    leader: chain(
      bring({
        guards: { hasToPropose: when(({ toPropose }: SlowLeaderContext) => (toPropose ?? []).length > 0) },
        actions: { proposeTaken: does(proposeTaken) },
      }),
      provide({ actions: { propose: does<'CLIENT' | 'REQUEST'>(takeRequest) } }),
      add({
        states: {
          broadcast: {
            on: { WRITE: { guard: 'hasToPropose', actions: 'proposeTaken', meta: { rule: 'BROADCAST-51' } } },
          },
        },
      }),
    ),
  },
})
