/** Unusual but harmless changes of leaders. */
import { send } from '../../../../spec/broadcast/effects.js'
import type { followerMachine } from '../../../../spec/broadcast/follower-machine.js'
import * as leader from '../../../../spec/broadcast/leader-actions.js'
import type { LeaderContext, LeaderEvent } from '../../../../spec/broadcast/leader-context.js'
import { named } from '../../../../spec/notation/named.js'
import { add, bring, chain, newPacket, patch, provide } from '../../../../spec/variants/index.js'
import type { Case } from './case.js'

const leads = named<LeaderContext, LeaderEvent>()

const two = { servers: 2, epochs: 1, transactions: 1, crashes: 0 }
const restarting = { servers: 2, epochs: 2, transactions: 1, crashes: 1 }

interface Bye {
  readonly type: 'BYE'
}
const sayBye = (context: LeaderContext): LeaderContext =>
  context.learners.reduce((saying, { sid }) => send(saying, sid, newPacket<Bye>({ type: 'BYE' })), context)

export const safeLeaders: readonly Case[] = [
  {
    change: 'an action that does the same',
    why: 'no state is another',
    model: 'ensemble',
    bounds: two,
    machines: {
      leader: provide({ actions: { establish: leads.does((context) => leader.establish(context)) } }),
    },
    verdict: 'not exercised',
  },
  {
    change: 'observers are told nothing, where there are none',
    why: 'who is not there misses nothing',
    model: 'ensemble',
    bounds: two,
    machines: {
      leader: patch({
        states: { discovery: { states: { awaitingLearners: { on: { OBSERVERINFO: null } } } } },
      }),
    },
    verdict: 'not exercised',
  },
  {
    change: 'a leader counts itself twice',
    why: 'servers that have a write are a set',
    model: 'ensemble',
    bounds: two,
    machines: {
      leader: patch({
        states: { broadcast: { on: { LOG: { actions: ['logOldest', 'ackOwn', 'ackOwn', 'commitAcked'] } } } },
      }),
    },
    verdict: 'not exercised',
  },
  {
    change: 'a leader takes one write of its own clients at a time',
    why: 'a client that is not heard asks again, and the write before it is committed by then',
    model: 'ensemble',
    bounds: { ...two, transactions: 2 },
    machines: {
      leader: provide({
        actions: {
          propose: leads.does<'CLIENT' | 'REQUEST'>((context, event) =>
            event.type === 'CLIENT' && context.outstanding.length > 0
              ? context
              : leader.propose(context, event),
          ),
        },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a leader flushes its log before it closes its connections',
    why: 'a step is one: nobody sees what comes first in it',
    model: 'ensemble',
    bounds: restarting,
    machines: {
      leader: patch({ on: { GIVE_UP: { actions: ['flushLog', 'closeLearners', 'catchUpWithLog'] } } }),
    },
    verdict: 'not exercised',
  },
  {
    change: 'a leader that gives up says BYE, and closes',
    why: 'what is sent last arrives before the end or not at all, and nobody need heed it',
    model: 'ensemble',
    bounds: { ...restarting, transactions: 0 },
    machines: {
      leader: chain(
        bring({ actions: { sayBye: leads.does(sayBye) } }),
        patch({ on: { GIVE_UP: { actions: ['sayBye', 'closeLearners', 'flushLog', 'catchUpWithLog'] } } }),
      ),
      follower: add<typeof followerMachine, never, 'BYE'>({ on: { BYE: { meta: { rule: 'BYE-1' } } } }),
    },
    verdict: 'holds',
  },
  {
    change: 'a leader remembers who acknowledged last',
    why: 'nobody asks for it, and there are only so many servers',
    model: 'ensemble',
    bounds: two,
    machines: {
      leader: provide({
        actions: {
          addAck: leads.does<'ACK'>((context, event) => ({
            ...leader.addAck(context, event),
            last: event.from,
          })),
        },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a leader commits one write a step',
    why: 'of two servers both must have a write, and each acknowledges them one by one: two are never due at once',
    model: 'ensemble',
    bounds: { ...two, transactions: 2 },
    machines: {
      leader: provide({
        actions: {
          commitAcked: leads.does((context) => {
            const [first, ...others] = context.outstanding
            if (first === undefined) return context
            const committed = leader.commitAcked({ ...context, outstanding: [first] })
            return { ...committed, outstanding: [...committed.outstanding, ...others] }
          }),
        },
      }),
    },
    verdict: 'not exercised',
  },
  {
    change: 'a leader sends UPTODATE before it begins its zxids anew',
    why: 'a step is one: no request comes between',
    model: 'ensemble',
    bounds: two,
    machines: {
      leader: patch({
        states: {
          synchronization: {
            states: {
              awaitingNewLeaderAcks: {
                on: { ACK: { '#1': { actions: ['addSynced', 'sendUptodate', 'establish'] } } },
              },
            },
          },
        },
      }),
    },
    verdict: 'not exercised',
  },
]
