/** Operators often want the leader in one data centre. A priority is safe if it only breaks ties. */
import type { Vote } from 'zoospec/spec/election/election-types'
import { compareHistories } from 'zoospec/spec/election/vote'
import { defineVariant, orderVotes } from 'zoospec/variant'

const priority = ({ leader }: Vote): number => (leader === 1 ? 100 : leader)

export const variant = defineVariant({
  id: 'leader-priority',
  title: 'of servers with the same history, server 1 is preferred',
  forbidden: [],
  bounds: { model: 'election' },
  machines: { election: orderVotes((a, b) => compareHistories(a, b) || priority(a) - priority(b)) },
})
