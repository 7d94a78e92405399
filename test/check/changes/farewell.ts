/** A leader that gives up sends BYE to its learners before it closes their connections. Learners ignore it. */
import { send } from 'zoospec/spec/broadcast/effects'
import type { followerMachine } from 'zoospec/spec/broadcast/follower-machine'
import type { LeaderContext, LeaderEvent } from 'zoospec/spec/broadcast/leader-context'
import type { leaderMachine } from 'zoospec/spec/broadcast/leader-machine'
import { named } from 'zoospec/spec/notation/named'
import { add, bring, chain, defineVariant, newPacket, patch } from 'zoospec/variant'

interface Bye {
  readonly type: 'BYE'
}

const { does } = named<LeaderContext, LeaderEvent>()

const sayBye = (leader: LeaderContext): LeaderContext =>
  leader.learners.reduce((saying, { sid }) => send(saying, sid, newPacket<Bye>({ type: 'BYE' })), leader)

const leaderThat = (...actions: ('sayBye' | 'closeLearners' | 'flushLog' | 'catchUpWithLog')[]) =>
  chain(
    bring({ actions: { sayBye: does(sayBye) } }),
    patch<typeof leaderMachine, 'sayBye'>({ on: { GIVE_UP: { actions } } }),
  )

/** The same from behind the end of the connections: nobody hears it. */
export const tooLate = leaderThat('closeLearners', 'sayBye', 'flushLog', 'catchUpWithLog')

export const variant = defineVariant({
  id: 'farewell',
  title: 'a leader that gives up says BYE, and then closes the connections',
  forbidden: [],
  bounds: { model: 'ensemble', epochs: 1, transactions: 0, crashes: 1 },
  machines: {
    leader: leaderThat('sayBye', 'closeLearners', 'flushLog', 'catchUpWithLog'),
    follower: add<typeof followerMachine, never, 'BYE'>({ on: { BYE: { meta: { rule: 'BYE-1' } } } }),
  },
})
