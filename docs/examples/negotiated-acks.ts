/**
 * A change that survives a rolling upgrade: a follower sends fewer acknowledgements only if its leader has announced that
 * it counts each for all earlier proposals. The announcement is a new field of LEADERINFO, which old followers ignore.
 */
import { ackLogged, hasToLog, rememberEpoch } from 'zoospec/spec/broadcast/follower-actions'
import type { FollowerContext, FollowerEvent } from 'zoospec/spec/broadcast/follower-actions'
import type { followerMachine } from 'zoospec/spec/broadcast/follower-machine'
import { addAck, addLateLearner, offerEpoch } from 'zoospec/spec/broadcast/leader-actions'
import type { LeaderContext, LeaderEvent } from 'zoospec/spec/broadcast/leader-context'
import type { leaderMachine } from 'zoospec/spec/broadcast/leader-machine'
import { named } from 'zoospec/spec/notation/named'
import { defineVariant, provide } from 'zoospec/variant'

interface Follower extends FollowerContext {
  /** The permission ends with the role, and is not on disk: the next leader may be an old one. */
  readonly maySkipAcks?: boolean
}

const follower = named<Follower, FollowerEvent>()
const leader = named<LeaderContext, LeaderEvent>()

/** Adds the new field to the packets of this step, which are all LEADERINFO. */
const announce = (context: LeaderContext): LeaderContext => ({
  ...context,
  sends: context.sends.map((sent) => ({ ...sent, packet: { ...sent.packet, cumulativeAcks: true } })),
})

export const variant = defineVariant({
  id: 'negotiated-acks',
  title: 'a follower sends fewer acknowledgements if its leader announces that they are cumulative',
  forbidden: [],
  bounds: { servers: 2, epochs: 1, transactions: 2, crashes: 0 },
  machines: {
    leader: provide<typeof leaderMachine>({
      actions: {
        offerEpoch: leader.does((context) => announce(offerEpoch(context))),
        addLateLearner: leader.does<'FOLLOWERINFO' | 'OBSERVERINFO'>((context, info) =>
          announce(addLateLearner(context, info)),
        ),
        addAck: leader.does<'ACK'>((context, ack) =>
          context.outstanding
            .filter(({ txn }) => txn.zxid <= ack.zxid)
            .reduce((adding, { txn }) => addAck(adding, { ...ack, zxid: txn.zxid }), context),
        ),
      },
    }),
    follower: provide<typeof followerMachine>({
      actions: {
        rememberEpoch: follower.does<'LEADERINFO'>((context, info) => ({
          ...rememberEpoch(context, info),
          maySkipAcks: 'cumulativeAcks' in info,
        })),
        ackLogged: follower.does((context) =>
          context.maySkipAcks === true && hasToLog(context) ? context : ackLogged(context),
        ),
      },
    }),
  },
})
