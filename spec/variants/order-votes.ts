/** `orderVotes` replaces the order of votes (ELECTION-13), for the machine `election` and for its invariants. */
import type { AnyStateMachine } from 'xstate'
import { joinRound } from '../election/election-actions.js'
import { isBetterProposal, isNothingBetter } from '../election/election-guards.js'
import type { ElectionContext, ElectionEvent, Vote } from '../election/election-types.js'
import { compareVotes, type VoteOrder } from '../election/vote.js'
import { named } from '../notation/named.js'
import { bring, provide } from './provide.js'
import { chain, type Change } from './variant.js'

/**
 * Returns a change of the machine `election` that replaces the order of votes. The order may break ties in any way, but a
 * later history must win (ELECTION-89).
 * @throws VariantError when the change is applied to another machine
 * @throws TypeError when votes are compared, if `order` doesn't return a number
 */
export function orderVotes(order: VoteOrder): Change {
  const { when, does } = named<ElectionContext, ElectionEvent, [VoteOrder]>(numeric(order))
  const isGreater = (_: unknown, votes: readonly [Vote, Vote]): boolean => order(...votes) > 0
  return chain(
    provide({
      guards: {
        isBetterProposal: when<'NOTIFICATION'>(isBetterProposal),
        isNothingBetter: when<'NOTIFICATION'>(isNothingBetter),
      },
      actions: { joinRound: does<'NOTIFICATION'>(joinRound) },
    }),
    // As a named guard, the order survives later changes of the machine.
    bring({ guards: { isGreaterVote: Object.assign(isGreater, { of: order }) } }),
  )
}

/** The order by which a version of the machine `election` compares votes. */
export function voteOrderOf({ implementations }: AnyStateMachine): VoteOrder {
  const guard = implementations.guards['isGreaterVote'] as { readonly of?: VoteOrder } | undefined
  return guard?.of === undefined ? compareVotes : numeric(guard.of)
}

/** A boolean would pass for a number, and no vote would ever be worse than another. */
const numeric =
  (order: VoteOrder): VoteOrder =>
  (one, other) => {
    const sign = order(one, other)
    if (typeof sign === 'number' && !Number.isNaN(sign)) return sign
    throw new TypeError(`the order of votes must return a number, as for sort; found ${sign}`)
  }
