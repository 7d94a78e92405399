/** What of a step's effects reaches others, in which order, and what a server's machine decides when a role ends. */
// runner: computes
import test from 'ava'
import { add, bring, chain, patch, type Variant } from 'zoospec/variant'
import { close, send } from '../../../spec/broadcast/effects.js'
import type { FollowerContext, FollowerEvent } from '../../../spec/broadcast/follower-actions.js'
import {
  type Event,
  newServer,
  type Server,
  type ServerStep,
  stepServer,
} from '../../../spec/ensemble/ensemble-server.js'
import { named } from '../../../spec/notation/named.js'
import { machinesOf } from '../../../src/check/models/ensemble-model.js'
import { refusalOf } from '../../../src/check/variants/refused-changes.js'
import { serverMachine } from '../../../spec/ensemble/server-machine.js'
import { tooLate, variant as farewell } from '../../check/changes/farewell.js'
import { variant as processEnds } from '../../check/changes/process-ends.js'
import { specEnsemble } from '../broadcast/store-of.js'

const ensemble = specEnsemble({ counterLimit: 2 ** 32 })

/** The last step of server 1 that takes some events, one after the other. */
function taking(changed: Variant['machines'], ...events: readonly Event[]): ServerStep {
  const variant = { id: 'v', title: 'v', forbidden: [], bounds: {}, machines: changed }
  const machines = machinesOf(variant)
  let server: Server = newServer(1, ensemble, [])
  let step: ServerStep | null = null
  for (const event of events) {
    step = stepServer(machines, server, event)
    if (step === null) throw new Error(`${event.type} is not taken`)
    server = step.server
  }
  return step!
}

const leads: readonly Event[] = [
  { type: 'ELECTED', leader: 1 },
  { type: 'FOLLOWERINFO', from: 2, acceptedEpoch: 0 },
]

test('ENSEMBLE-50: a step’s writes are on disk when its packets are sent', (t) => {
  const offered: readonly Event[] = [
    { type: 'ELECTED', leader: 2 },
    { type: 'LEADERINFO', from: 2, epoch: 4 },
  ]
  t.deepEqual(taking({}, ...offered).sends, [])
  const { sends, server } = taking({}, ...offered, { type: 'WRITE' })
  t.is(sends[0]?.packet.type, 'ACKEPOCH')
  t.is(server.peer.disk.acceptedEpoch, 4)
})

test('ENSEMBLE-51: a packet sent right before the connection is closed is its last', (t) => {
  const { sends, closes } = taking(farewell.machines, ...leads, { type: 'GIVE_UP' })
  t.deepEqual(sends as readonly unknown[], [{ to: 2, packet: { type: 'BYE' }, isLast: true }])
  t.deepEqual(closes, [2])
})

test('ENSEMBLE-52: a packet sent after the connection was closed is dropped', (t) => {
  const { sends, closes } = taking({ leader: tooLate }, ...leads, { type: 'GIVE_UP' })
  t.deepEqual(sends, [])
  t.deepEqual(closes, [2])
})

const { does } = named<FollowerContext, FollowerEvent>()
/** A follower that hangs up at PING and stays, and says something whenever it is asked to write. */
const staying = chain(
  bring({
    actions: {
      hangUp: does((follower) => close(follower, follower.leader)),
      say: does((follower) => send(follower, follower.leader, { type: 'PING' })),
      connect: does((follower) =>
        send(follower, follower.leader, { type: 'FOLLOWERINFO', acceptedEpoch: follower.disk.acceptedEpoch }),
      ),
    },
  }),
  add({
    on: { PING: { actions: 'hangUp' }, CLIENT: { actions: 'say' }, LOG: { actions: ['connect', 'say'] } },
  }),
)

test('ENSEMBLE-53: packets after a connection’s end are dropped until the server reconnects', (t) => {
  const asked: Event = { type: 'CLIENT', request: 1 }
  const follows: Event = { type: 'ELECTED', leader: 2 }
  const pinged: Event = { type: 'PING', from: 2 }
  t.is(taking({ follower: staying }, follows, asked).sends.length, 1)
  const silent = taking({ follower: staying }, follows, pinged, asked)
  t.deepEqual(silent.sends, [])
  t.deepEqual('ended' in silent.server && silent.server.ended, [2])
  t.deepEqual(taking({ follower: staying }, follows, pinged, pinged).closes, [])
  const again = taking({ follower: staying }, follows, pinged, { type: 'LOG' })
  t.deepEqual(
    again.sends.map(({ packet }) => packet.type),
    ['FOLLOWERINFO', 'PING'],
  )
  t.false('ended' in again.server)
})

test('ENSEMBLE-54: a server that crashes says nothing', (t) => {
  const shout = does((follower) => send(follower, 2, { type: 'PING' }))
  const server = chain(
    bring({ actions: { shout } }),
    patch({ states: { following: { on: { CRASH: { actions: ['shout', 'loseMemory'] } } } } }),
  )
  t.deepEqual(taking({ server }, { type: 'ELECTED', leader: 2 }, { type: 'CRASH' }).sends, [])
})

test('ENSEMBLE-22, ENSEMBLE-55: the machine says where a role leads, and a process that ends closes its connections', (t) => {
  const { server, closes } = taking(processEnds.machines, ...leads, { type: 'GIVE_UP' })
  t.is(server.life, 'down')
  t.deepEqual(closes, [2])
  // Not even the role's machine closes them.
  const leader = patch({ on: { GIVE_UP: { actions: ['flushLog'] } } })
  t.deepEqual(taking({ ...processEnds.machines, leader }, ...leads, { type: 'GIVE_UP' }).closes, [2])
  t.deepEqual(taking({ leader }, ...leads, { type: 'GIVE_UP' }).closes, [])
})

test('a role begins where its machine does, and ends in any of its final states', (t) => {
  const follower = chain(
    add({ states: { waiting: { on: { FOLLOW: {} } }, expelled: { type: 'final' } } }),
    patch({ initial: 'waiting' }),
  )
  const begun = taking({ follower }, { type: 'ELECTED', leader: 2 }).server
  t.is('state' in begun && begun.state, 'waiting')
  const leader = patch({ on: { GIVE_UP: { target: '.retired' } } })
  const retires = chain(add({ states: { retired: { type: 'final' } } }), leader)
  t.is(taking({ leader: retires }, ...leads, { type: 'GIVE_UP' }).server.life, 'looking')
})

test('a change of a decision that the models make for a server is refused, with an alternative', (t) => {
  const more = add({ states: { asleep: {} } })(serverMachine)
  t.regex(refusalOf(more)!, /asleep can't be added; .* Add it to the machine follower or leader instead/)
  const inner = add({ states: { looking: { initial: 'idle', states: { idle: {} } } } })(serverMachine)
  t.regex(refusalOf(inner)!, /looking can't have inner states/)
  t.is(refusalOf(serverMachine), null)
})
