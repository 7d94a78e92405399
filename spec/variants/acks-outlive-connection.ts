/**
 * Apache ZooKeeper: an acknowledgement still counts after its learner's connection ended, although the
 * returning learner has to cut and receive the proposal again.
 */
import { named } from '../notation/named.js'
import type { LeaderContext, LeaderEvent, On } from '../broadcast/leader-context.js'
import { provide } from './provide.js'
import { defineVariant } from './variant.js'

const { does } = named<LeaderContext, LeaderEvent>()

const dropLearner = (leader: LeaderContext, { from }: On<'CLOSED'>): LeaderContext => ({
  ...leader,
  learners: leader.learners.filter(({ sid }) => sid !== from),
})

export const variant = defineVariant({
  id: 'acks-outlive-connection',
  title: "an acknowledgement counts after its learner's connection ended",
  forbidden: ['BROADCAST-61'],
  bounds: { epochs: 1, transactions: 1, crashes: 1 },
  machines: { leader: provide({ actions: { dropLearner: does<'CLOSED'>(dropLearner) } }) },
})
