/** Votes are compared by zxid first, then by peer epoch. */
import { isBetterProposal } from '../../../spec/election/election-guards.js'
import type { ElectionContext, ElectionEvent, On, Vote } from '../../../spec/election/election-types.js'
import { named } from '../../../spec/notation/named.js'
import { defineVariant, provide } from '../../../spec/variants/index.js'

const { when } = named<ElectionContext, ElectionEvent>()

const zxidFirst = (vote: Vote, than: Vote): number =>
  vote.zxid - than.zxid || vote.peerEpoch - than.peerEpoch || vote.leader - than.leader

export const variant = defineVariant({
  id: 'zxid-first',
  title: 'a later zxid wins over a later epoch',
  forbidden: [],
  bounds: {},
  machines: {
    election: provide({
      guards: {
        isBetterProposal: when<'NOTIFICATION'>((context, event: On<'NOTIFICATION'>) =>
          isBetterProposal(context, event, zxidFirst),
        ),
      },
    }),
  },
})
