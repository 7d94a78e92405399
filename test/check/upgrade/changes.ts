/** Changes that are right on all servers at once, and differ in how they can be deployed. */
import { send } from '../../../spec/broadcast/effects.js'
import * as follower from '../../../spec/broadcast/follower-actions.js'
import * as leader from '../../../spec/broadcast/leader-actions.js'
import type { LeaderContext, LeaderEvent } from '../../../spec/broadcast/leader-context.js'
import { record } from '../../../spec/election/election-actions.js'
import type { ElectionContext, ElectionEvent } from '../../../spec/election/election-types.js'
import { named } from '../../../spec/notation/named.js'
import { add, newPacket, provide } from '../../../spec/variants/index.js'
import { chain, type Variant } from '../../../spec/variants/variant.js'

const follows = named<follower.FollowerContext, follower.FollowerEvent>()
const leads = named<LeaderContext, LeaderEvent>()

const bounds = { model: 'ensemble', servers: 2, epochs: 1, transactions: 1, crashes: 0 }
const change = (machines: Variant['machines'], more: Partial<Variant> = {}): Variant => ({
  id: 'change',
  title: 'a change',
  forbidden: [],
  bounds,
  machines,
  ...more,
})

const hint = newPacket({ type: 'HINT' })
const knowsHint = add({ on: { HINT: { meta: { rule: 'HINT-1' } } } })

/** A learner sends a new packet before one of its actions. */
const hinting = (
  name: 'ackEpoch' | 'ackNewLeader' | 'ackLogged',
  isSender: typeof follower.hasToLog = () => true,
) => ({
  leader: knowsHint,
  follower: provide({
    actions: {
      [name]: follows.does((each) => follower[name](isSender(each) ? send(each, each.leader, hint) : each)),
    },
  }),
})

const writesMark = provide({
  actions: {
    writeCurrentEpoch: leads.does((each) =>
      leader.writeCurrentEpoch({ ...each, disk: Object.assign({ isMarked: true }, each.disk) }),
    ),
  },
})
const refusesMark = provide({ guards: { isConsistent: leads.when(({ disk }) => !('isMarked' in disk)) } })

/** A learner forwards writes in a new packet. */
const forwarding = {
  follower: provide({
    actions: {
      forwardRequest: follows.does<'CLIENT'>((each, { request }) =>
        send(each, each.leader, newPacket({ type: 'WRITE2', request })),
      ),
    },
  }),
  leader: add({
    states: { broadcast: { on: { WRITE2: { actions: 'propose', meta: { rule: 'BROADCAST-51' } } } } },
  }),
}
const closesAtWrite = add({
  states: { broadcast: { on: { WRITE2: { actions: 'closeLearners', meta: { rule: 'BROADCAST-67' } } } } },
})

/** A leader stamps each transaction. */
const stamps = provide({
  actions: {
    propose: leads.does<'CLIENT' | 'REQUEST'>((before, write) => {
      const each = leader.propose(before, write)
      const txn = { ...each.toLog.at(-1)!, stamp: true }
      return {
        ...each,
        toLog: [...before.toLog, txn],
        outstanding: [...before.outstanding, { ...each.outstanding.at(-1)!, txn }],
        sends: each.sends.map((sent) => ({ ...sent, packet: { ...sent.packet, txn } })),
      }
    }),
  },
})

/** The same change beside different old versions. */
export const stamped = {
  besideSpec: change({ leader: stamps }),
  besideDropper: change({ leader: stamps }, { from: change({ leader: knowsHint }, { keeps: [] }) }),
  besideKeeper: change({ leader: stamps }, { from: change({}, { keeps: ['stamp'] }) }),
}

const mark = <Packet extends object>(packet: Packet): Packet => ({ ...packet, isMarked: true })

/** A new learner refuses each INFORM of an old leader. The guard that it replaces also serves PROPOSAL. */
const marksInforms = {
  leader: provide({
    actions: {
      commitAcked: leads.does((before) => {
        const each = leader.commitAcked(before)
        return {
          ...each,
          sends: each.sends.map((sent) => ({ ...sent, packet: mark(sent.packet) })),
          learners: each.learners.map((learner) => ({ ...learner, queue: learner.queue.map(mark) })),
        }
      }),
    },
  }),
  follower: provide({
    guards: {
      isNextProposal: follows.when<'PROPOSAL' | 'INFORM'>(
        (each, packet) =>
          follower.isNextProposal(each, packet) && (packet.type === 'PROPOSAL' || 'isMarked' in packet),
      ),
    },
  }),
}

export const changes = {
  local: change({ leader: writesMark }),
  localVote: change({
    election: provide({
      actions: {
        record: named<ElectionContext, ElectionEvent>().does<'NOTIFICATION'>((each, heard) => ({
          ...record(each, heard),
          hasHeard: true,
        })),
      },
    }),
  }),
  ownInvariant: change(
    { leader: writesMark },
    {
      invariants: [
        {
          model: 'ensemble',
          rule: 'MARK-1',
          name: 'an established leader has marked its disk',
          broken: ({ locals, world }) =>
            world.established.every((each) => 'isMarked' in locals[each.leader - 1]!.peer.disk)
              ? null
              : 'no mark',
        },
      ],
    },
  ),
  hintInBroadcast: change(hinting('ackLogged')),
  hintInHandshake: change(hinting('ackEpoch')),
  secondRelease: change(hinting('ackEpoch'), { from: change({ leader: knowsHint }) }),
  hintOfObservers: change(hinting('ackNewLeader', follower.isObserver), {
    bounds: { ...bounds, servers: 1, observers: 1, symmetry: false },
  }),
  hintNeverSent: change({ leader: chain(writesMark, knowsHint) }),
  markedInforms: change(marksInforms),
  undeclaredStamp: change({ leader: stamps }, { from: change({ follower: knowsHint }) }),
  writeIgnored: change(forwarding),
  writeRefused: change(forwarding, { from: change({ leader: closesAtWrite }) }),
  writeKnown: change(forwarding, { from: change({ leader: forwarding.leader }) }),
  hintUnderLoad: change({
    follower: knowsHint,
    leader: provide({
      actions: {
        sendSynchronization: leads.does<'SYNCHRONIZED'>((each, event) =>
          leader.sendSynchronization(
            each.database.txns.length > 3 ? send(each, event.to, hint) : each,
            event,
          ),
        ),
      },
    }),
  }),
  hintBeforeSync: change({
    follower: knowsHint,
    leader: provide({
      actions: {
        sendSynchronization: leads.does<'SYNCHRONIZED'>((each, event) =>
          leader.sendSynchronization(send(each, event.to, hint), event),
        ),
      },
    }),
  }),
  oldCantStart: change({ leader: writesMark }, { from: change({ server: refusesMark }) }),
  newCantStart: change({ server: refusesMark }, { from: change({ leader: writesMark }) }),
  oldIsBroken: change(
    { leader: writesMark },
    { from: change({ follower: provide({ actions: { ackLogged: follows.does(() => ({})) } }) }) },
  ),
  largerQuorums: change(
    {},
    { quorums: { write: ({ length }) => length === 3 }, bounds: { ...bounds, servers: 3 } },
  ),
}
