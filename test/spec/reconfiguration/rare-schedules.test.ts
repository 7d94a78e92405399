/** Schedules with more faults than an exploration can afford, checked by the invariants and by the proof's mapping. */
// runner: computes
import test from 'ava'
import type { World } from '../../../spec/ensemble/ensemble-world.js'
import { changingInvariants } from '../../../spec/reconfiguration/changing-invariants.js'
import type { ChangingSetup } from '../../../spec/reconfiguration/changing-network.js'
import { makeZxid } from '../../../spec/broadcast/zxid.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { brokenIn } from '../../../src/check/model/findings.js'
import { inParts } from '../../../src/check/model/in-parts.js'
import { commandOf, type EnsembleAction } from '../../../src/check/scenario/ensemble-command.js'
import { isAmong, isOwn } from '../../../src/check/scenario/run-ensemble.js'
import { networkModel } from '../../../src/check/spaces/network-model.js'
import { mappedChangingNetwork } from '../../../src/check/models/changing-refinement-model.js'
import { machinesOf } from '../../../src/check/models/ensemble-model.js'
import type { RefinedWorld } from '../../../src/check/models/mapped-network.js'
import { variant as firstVersionEarly } from '../../check/changes/first-version-early.js'
import { inGate } from '../../support/skips.js'

const voters = (...participants: number[]) => ({ participants, observers: [] })

/** Runs the commands of a scenario, separated by semicolons or lines. Any server can win a tie. */
function run(setup: Omit<ChangingSetup, 'anyTie'>, script: string, variant?: Variant) {
  const network = mappedChangingNetwork(machinesOf(variant), { ...setup, anyTie: true })
  const model = networkModel({ ...network, worldSteps: inParts(network.worldSteps) })
  let state = model.initial()[0]!
  const broken = new Set<string>()
  function takes(isMeant: (action: EnsembleAction) => boolean): boolean {
    const action = model.actions(state).find((each) => isMeant(each as EnsembleAction))
    if (action === undefined) return false
    state = model.next(state, action)
    for (const { rule } of brokenIn(model, state)) broken.add(rule)
    return true
  }
  for (const command of script.trim().split(/[;\n]\s*/)) {
    const [verb, ...sids] = command.split(' ')
    if (verb === 'run') {
      const among = sids.length === 0 ? null : sids.map((sid) => Number(sid) - 1)
      while (takes((action) => isOwn(action) && isAmong(action, among)));
    } else if (!takes((action) => commandOf(action) === command)) throw new Error(`${command} is not enabled`)
  }
  const { abstract } = state.world as RefinedWorld<World>
  return {
    broken: [...broken],
    proof: typeof abstract === 'string' ? abstract : 'within',
    world: state.world,
    server: (sid: number) => state.locals[sid - 1]!.peer,
  }
}

const safe = { broken: [], proof: 'within' }

/** A learner accepts a new epoch that its leader has on disk. */
const accepts = (sid: number, leader: number) =>
  `deliver ${leader} to ${sid}; write ${sid}; deliver ${sid} to ${leader}`
const discovers = (leader: number, sid: number) =>
  `elect ${leader} by ${Math.min(leader, sid)} ${Math.max(leader, sid)}; deliver ${sid} to ${leader}; write ${leader}; ${accepts(sid, leader)}`
const joins = (sid: number, leader: number) =>
  `join ${sid} to ${leader}; deliver ${sid} to ${leader}; ${accepts(sid, leader)}`
/** A learner receives SNAP or an empty DIFF, and NEWLEADER. */
const receives = (sid: number, leader: number) =>
  `synchronize ${sid}; deliver ${leader} to ${sid}; deliver ${leader} to ${sid}`

const moving = { servers: 5, snap: false, members: [voters(1, 2, 3), voters(3, 4, 5)] } as const
// Server 3 offers epoch 2 in vain, and epoch 1 changes the members. Later, server 3 crashes just before it writes currentEpoch.
const failedOffer = `
  ${discovers(2, 1)}; cut 1 2; run; heal 1 2
  elect 3 by 1 3; deliver 1 to 3; write 3; crash 3; cut 1 3; run; heal 1 3
  join 1 to 2; run; join 4 to 2; join 5 to 2; run; reconfigure 2 to 3 4 5; run; give up 2; run
  elect 5 by 4 5; run; request 5; run
  start 3; join 3 to 5; deliver 3 to 5; deliver 5 to 3; deliver 3 to 5; ${receives(3, 5)}; write 3
  crash 3; crash 5; run; start 3; start 5`

inGate(test)('BROADCAST-101: a leader that fails in discovery keeps no version of the first list', (t) => {
  const { broken, proof, server } = run(moving, `${failedOffer}; elect 3 by 3 4; run`)
  t.deepEqual({ broken, proof }, safe)
  t.like(server(3).ensemble, { version: makeZxid(1, 1), pending: null })
})

inGate(test)('BROADCAST-101, PROOF-130: a version that is stored in discovery splits the ensemble', (t) => {
  const split = `${failedOffer}
    elect 3 by 1 3 4; join 5 to 3; deliver 1 to 3; deliver 4 to 3; deliver 5 to 3; write 3; ${accepts(1, 3)}; ${accepts(4, 3)}
    ${receives(4, 3)}; write 4; deliver 4 to 3; ${receives(1, 3)}; write 1; write 1; deliver 1 to 3; write 3
    reconfigure 3 to 3 4 5; ${accepts(5, 3)}; run 3 5; cut 1 3; cut 3 4; cut 3 5; run
    elect 5 by 1 2 4 5; cut 1 5; cut 2 5; run; request 5; run
    heal 1 3; join 1 to 3; crash 3; run; elect 1 by 1 2; run`
  const { broken, proof } = run(moving, split, firstVersionEarly)
  t.is(broken[0], 'BROADCAST-101')
  for (const rule of ['RECONFIGURATION-80', 'RECONFIGURATION-82']) t.true(broken.includes(rule), rule)
  t.regex(proof, /server 3 has the first configuration as version 0x200000000, which outranks the reconfig/)
})

// The model tells lists apart by their text, so this reconfig keeps the voters.
const three = { servers: 3, snap: true, members: [voters(1, 2, 3), voters(3, 2, 1)] } as const

test('RECONFIGURATION-80: a leader may have missed the version of the first list, but no reconfig', (t) => {
  const { broken, proof, world } = run(
    three,
    `${discovers(3, 2)}; ${joins(1, 3)}; write 3; ${receives(2, 3)}; write 2; write 2; deliver 2 to 3
    reconfigure 3 to 3 2 1; run 1 3; cut 2 3; crash 3; run; elect 1 by 1 2; run`,
  )
  t.deepEqual({ broken, proof }, safe)
  const [first, change] = world.activations!
  t.deepEqual([change!.before.version, change!.members.version], [0, makeZxid(1, 1)])
  const rival = { ...change!, before: first!.members, members: { ...voters(3), version: makeZxid(2, 1) } }
  const forked = { ...world, activations: [first!, change!, rival] }
  t.regex(changingInvariants.world[0]!.broken(forked) ?? '', /is followed by/)
})

test('BROADCAST-14, PROOF-88: a server takes its currentEpoch from a snapshot of an epoch without writes', (t) => {
  const { broken, proof, server } = run(
    { ...three, servers: 4 },
    `elect 3 by 2 3; run; join 1 to 3; run; crash 3; run; ${discovers(1, 2)}
    ${joins(4, 1)}; ${receives(4, 1)}; write 4; crash 4; start 4`,
  )
  t.like(server(4).disk, { acceptedEpoch: 2, currentEpoch: 1 })
  t.deepEqual({ broken, proof }, safe)
})

inGate(test)('RECONFIGURATION-24: its limit, a discarded list that returns, loses no write', (t) => {
  // Server 3 keeps the discarded reconfig of epoch 1. At server 2, its NEWLEADER replaces the logged one of epoch 2.
  const { broken, proof, server } = run(
    { servers: 4, snap: true, members: [voters(1, 2, 3), voters(1, 2, 3, 4)] },
    `elect 3 by 2 3; run; join 1 to 3; run; request 3; run; reconfigure 3 to 1 2 3 4; crash 3; run; start 3
    elect 2 by 1 2; run; join 4 to 2; run; request 2; run
    ${joins(3, 2)}; ${receives(3, 2)}; write 3; crash 3; run; start 3
    reconfigure 2 to 1 2 3 4; log 2; crash 2; run; start 2
    elect 3 by 1 3 4; deliver 1 to 3; deliver 4 to 3; write 3; ${accepts(1, 3)}; ${accepts(4, 3)}
    ${joins(2, 3)}; ${receives(2, 3)}; crash 2; crash 3; run; start 2; elect 2 by 1 2 4; run`,
  )
  t.deepEqual({ broken, proof }, { ...safe, broken: ['RECONFIGURATION-24'] })
  for (const { ensemble, database } of [1, 2, 4].map(server)) {
    t.is(ensemble.version, makeZxid(1, 2))
    t.deepEqual(
      database.txns.map(({ zxid }) => zxid),
      [makeZxid(1, 1), makeZxid(2, 1), makeZxid(2, 2)],
    )
  }
})
