/**
 * A write needs a majority and all followers that are up to date. When one of these crashes, its acknowledgement is still
 * awaited.
 */
import { isParticipant } from 'zoospec/spec/broadcast/leader-context'
import type { leaderMachine } from 'zoospec/spec/broadcast/leader-machine'
import { isQuorum } from 'zoospec/spec/broadcast/ensemble-quorums'
import { defineVariant, provide } from 'zoospec/variant'
import { commitIf } from './all-must-acknowledge.js'

export const variant = defineVariant({
  id: 'all-and-majority',
  title: 'a proposal needs a majority, and all followers that are up to date',
  forbidden: [],
  bounds: { model: 'ensemble', epochs: 1, transactions: 1, crashes: 1 },
  machines: {
    leader: provide<typeof leaderMachine>({
      actions: {
        commitAcked: commitIf(
          (leader, acks) =>
            isQuorum(leader.ensemble, acks) &&
            leader.learners
              .filter(({ sid, stage }) => stage === 'uptodate' && isParticipant(leader, sid))
              .every(({ sid }) => acks.includes(sid)),
        ),
      },
    }),
  },
})
