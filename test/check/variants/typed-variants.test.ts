/**
 * Variants that must not compile: `@ts-expect-error` fails the build if they do. Most also fail when they are applied; an
 * action at the wrong event does not.
 */
// runner: computes
import test from 'ava'
import type { FollowerContext, FollowerEvent } from '../../../spec/broadcast/follower-actions.js'
import { followerMachine } from '../../../spec/broadcast/follower-machine.js'
import { named } from '../../../spec/notation/named.js'
import { send } from '../../../spec/broadcast/effects.js'
import {
  add,
  bring,
  chain,
  defineVariant,
  machineIds,
  newPacket,
  patch,
  provide,
} from '../../../spec/variants/index.js'
import { modelBounds } from '../../../spec/variants/model-bounds.js'
import { builtInModels } from '../../../src/check/models/built-in-models.js'
import { specMachines } from '../../../src/check/variants/spec-machines.js'

type Machine = typeof followerMachine
const { does, when } = named<FollowerContext, FollowerEvent>()

test('functions for the events that the ones before them took, and for more, are right', (t) => {
  const right = provide<Machine>({
    guards: { isNextCommit: when<'COMMIT'>((_, { zxid }) => zxid > 0), isNewEpoch: () => true },
    actions: {
      takeProposal: does<'PROPOSAL' | 'INFORM'>((_, { txn }) => ({ toLog: [txn] })),
      // The one before takes whatever comes: here that is a COMMIT.
      keepCommit: does<'COMMIT'>((follower, { zxid }) => ({
        committed: follower.committed + Math.sign(zxid),
      })),
      rememberEpoch: does((follower) => follower),
    },
  })
  t.is(right(followerMachine).id, 'follower')
  const brought = bring({ actions: { ackAtOnce: does((follower) => follower) } })
  const early = patch<Machine, 'ackAtOnce'>({
    states: {
      broadcast: {
        on: {
          PROPOSAL: { actions: ['takeProposal', 'ackAtOnce'] },
          LOG: { guard: 'hasToLog', actions: 'logOldest' },
        },
      },
    },
  })
  t.is(chain(brought, early)(followerMachine).id, 'follower')
})

test('a function for another event is marked', (t) => {
  const wrong = [
    provide<Machine>({
      // @ts-expect-error LEADERINFO has no transaction
      actions: { rememberEpoch: does<'PROPOSAL'>((_, { txn }) => ({ toLog: [txn] })) },
    }),
    provide<Machine>({
      // @ts-expect-error it is taken on INFORM as well
      actions: { keepProposal: does<'PROPOSAL'>((_, { txn }) => ({ toLog: [txn] })) },
    }),
    // @ts-expect-error LEADERINFO has no zxid
    provide<Machine>({ guards: { isNewEpoch: when<'COMMIT'>((_, { zxid }) => zxid > 0) } }),
  ]
  for (const change of wrong) t.notThrows(() => change(followerMachine))
  // @ts-expect-error LOG has no transaction: takeProposal takes PROPOSAL
  patch<Machine>({ states: { broadcast: { on: { LOG: { actions: ['logOldest', 'takeProposal'] } } } } })
  // @ts-expect-error LOG has no zxid: isNextCommit takes COMMIT
  patch<Machine>({ states: { broadcast: { on: { LOG: { guard: 'isNextCommit' } } } } })
  // @ts-expect-error takeProposal takes PROPOSAL, in a new state too
  add<Machine>({ states: { waiting: { on: { LOG: { actions: 'takeProposal' } } } } })
  // @ts-expect-error and no packet that the machine doesn't know
  add<Machine, never, 'MINE'>({ states: { waiting: { on: { MINE: { actions: 'takeProposal' } } } } })
  // @ts-expect-error nobody sends MINE
  add<Machine>({ states: { waiting: { on: { MINE: { actions: 'logOldest' } } } } })
  const right = add<Machine, 'mine', 'MINE'>({
    states: {
      waiting: { on: { MINE: { actions: ['logOldest', 'mine'] }, PROPOSAL: { actions: 'takeProposal' } } },
    },
  })
  t.throws(() => right(followerMachine), { message: /there is no action mine/ })
  // @ts-expect-error nobody brings ackAtOnce
  patch<Machine>({ states: { broadcast: { on: { PROPOSAL: { actions: ['takeProposal', 'ackAtOnce'] } } } } })
})

test('a name that is not there is marked, and refused', (t) => {
  const wrong = [
    // @ts-expect-error it is takeProposal
    provide<Machine>({ actions: { takePropsal: () => {} } }),
    // @ts-expect-error it is broadcast
    patch<Machine>({ states: { brodcast: {} } }),
    // @ts-expect-error it is receiving
    patch<Machine>({ states: { synchronization: { states: { recieving: {} } } } }),
    // @ts-expect-error it is PROPOSAL
    patch<Machine>({ states: { broadcast: { on: { PROPOSE: null } } } }),
    // @ts-expect-error it is guard
    patch<Machine>({ states: { broadcast: { on: { PROPOSAL: { gard: null } } } } }),
  ]
  for (const change of wrong) t.throws(() => change(followerMachine), { message: /there is no / })
})

test('machines, bounds and fields are known, with the bounds of each model', (t) => {
  const it = { id: 'x', title: 'x', forbidden: [], bounds: {}, machines: {} } as const
  const wrong = [
    // @ts-expect-error it is follower
    defineVariant({ ...it, machines: { folower: patch({}) } }),
    // @ts-expect-error it is servers
    defineVariant({ ...it, bounds: { severs: 3 } }),
    // @ts-expect-error a number
    defineVariant({ ...it, bounds: { servers: '3' } }),
    // @ts-expect-error composed has rounds, and no epochs
    defineVariant({ ...it, bounds: { model: 'composed', epochs: 2 } }),
    // @ts-expect-error it is replaces
    defineVariant({ ...it, replace: ['BROADCAST-77'] }),
    defineVariant({
      ...it,
      // @ts-expect-error servers are in locals
      invariants: [{ model: 'ensemble', rule: 'OWN-1', name: 'x', broken: ({ servers }) => String(servers) }],
    }),
  ]
  t.is(wrong.length, 6)
  t.deepEqual([...machineIds].sort(), specMachines.map(({ id }) => id).sort())
  const kinds = builtInModels.map(({ name, bounds }) => [
    name,
    Object.fromEntries(Object.entries(bounds).map(([bound, option]) => [bound, typeof option.default])),
  ])
  t.deepEqual(modelBounds as object, Object.fromEntries(kinds) as object)
})

test('a packet that the spec does not have is marked, unless it is said to be new', (t) => {
  const nowhere: FollowerContext['sends'] = []
  const follower = { sends: nowhere } as FollowerContext
  const right = send(follower, 1, newPacket({ type: 'ACKS', zxids: [1] }))
  // @ts-expect-error it is ACK
  const wrong = send(follower, 1, { type: 'AKC', zxid: 1 })
  t.deepEqual(
    [right, wrong].map(({ sends }) => String(sends[0]?.packet.type)),
    ['ACKS', 'AKC'],
  )
})
