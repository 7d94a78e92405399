/**
 * A timer: a follower collects its ACKs, and sends them when the timer fires, so that they can share a TCP segment.
 * The models have no clock. A timer may fire at any moment while its state is active, so the change must be safe for every delay.
 */
import { send } from 'zoospec/spec/broadcast/effects'
import { type FollowerContext, type FollowerEvent, isObserver } from 'zoospec/spec/broadcast/follower-actions'
import type { followerMachine } from 'zoospec/spec/broadcast/follower-machine'
import { lastLogged } from 'zoospec/spec/broadcast/store'
import type { Zxid } from 'zoospec/spec/broadcast/zxid'
import { named } from 'zoospec/spec/notation/named'
import { add, bring, chain, defineVariant, patch } from 'zoospec/variant'

interface Follower extends FollowerContext {
  /** What is logged and not acknowledged yet. */
  readonly unacked?: readonly Zxid[]
}

const { when, does } = named<Follower, FollowerEvent>()

const unackedOf = ({ unacked = [] }: Follower): readonly Zxid[] => unacked

const delayAck = (follower: Follower): Follower =>
  isObserver(follower)
    ? follower
    : { ...follower, unacked: [...unackedOf(follower), lastLogged(follower.disk)] }

/** Acknowledging `follower.toLog` too would be a bug: those proposals are not on its disk yet. */
const sendAcks = (follower: Follower): Follower =>
  unackedOf(follower).reduce<Follower>((each, zxid) => send(each, each.leader, { type: 'ACK', zxid }), {
    ...follower,
    unacked: [],
  })

export const variant = defineVariant({
  id: 'delayed-acks',
  title: 'a follower delays its ACKs until a timer fires',
  forbidden: [],
  bounds: { servers: 2, epochs: 2, transactions: 2, crashes: 1 },
  machines: {
    follower: chain(
      bring({
        guards: { hasUnacked: when((follower) => unackedOf(follower).length > 0) },
        actions: { delayAck: does(delayAck), sendAcks: does(sendAcks) },
      }),
      patch<typeof followerMachine, 'delayAck'>({
        states: { broadcast: { on: { LOG: { actions: ['logOldest', 'delayAck'] } } } },
      }),
      add({
        states: {
          broadcast: {
            after: { 5: { guard: 'hasUnacked', actions: 'sendAcks', meta: { rule: 'BROADCAST-52' } } },
          },
        },
      }),
    ),
  },
})
