/** Servers that serve a write before their leader has committed it are validated by the disks. */
// runner: computes, large
import test from 'ava'
import type { FollowerContext, FollowerEvent } from '../../../spec/broadcast/follower-actions.js'
import { makeZxid } from '../../../spec/broadcast/zxid.js'
import { commitServed, recordNote, newWorld } from '../../../spec/ensemble/ensemble-world.js'
import { named } from '../../../spec/notation/named.js'
import type { QuorumRules } from '../../../spec/quorum/quorum.js'
import { bring, chain, patch } from '../../../spec/variants/index.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { type Bounds, boundsOf, spaceOf } from '../../check/verdicts/compared-models.js'

const { when } = named<FollowerContext, FollowerEvent>()

const appliesOn = (on: object): Variant['machines'] => ({
  follower: chain(
    bring({
      guards: { isKnown: when<'COMMIT'>(({ database }, { zxid }) => zxid <= database.lastProcessed) },
    }),
    patch({
      states: { broadcast: { on: { ...on, COMMIT: [{ guard: 'isKnown' }, { actions: 'commit' }] } } },
    }),
  ),
})

const whenLogged: Variant = {
  id: 'applies-early',
  title: 'a follower applies a write without COMMIT',
  forbidden: [],
  bounds: {},
  machines: appliesOn({ LOG: { actions: ['logOldest', 'ackLogged', 'commit'] } }),
}

/** One disk is a quorum for writes, so a follower's own disk justifies a commit. */
const quorums: QuorumRules = { epoch: ({ length }) => length === 2, write: ({ length }) => length >= 1 }

async function explore(model: string, given: Bounds, variant: Variant) {
  const bounds = boundsOf(model, { servers: 2, crashes: 0, ...given })
  const { verdict, violations } = await exploreSpace(spaceOf(model, bounds, variant), {
    request: { model, bounds },
  })
  return { verdict, ...violations[0]?.violation }
}

test('BROADCAST-74: a follower may be the first to serve a write that a quorum has on disk', async (t) => {
  const variant = { ...whenLogged, quorums }
  t.deepEqual(await explore('ensemble', { epochs: 1 }, variant), { verdict: 'holds' })
  t.deepEqual(await explore('answers', { requests: 1 }, variant), { verdict: 'holds' })
})

test('BROADCAST-74: a follower must not serve a write that only its own disk has', async (t) => {
  t.like(await explore('ensemble', { epochs: 1 }, whenLogged), {
    rule: 'BROADCAST-74',
    found: '0x100000001 (write 1) was served before a leader committed it, and only server 2 has it on disk',
  })
})

test('a variant that replaces BROADCAST-74 may lose a write that it has served', async (t) => {
  const machines = appliesOn({ PROPOSAL: { actions: ['takeProposal', 'commit'] } })
  const variant = { ...whenLogged, machines, replaces: ['BROADCAST-74'] }
  t.deepEqual(await explore('ensemble', { epochs: 2, crashes: 2 }, variant), { verdict: 'holds' })
})

test('BROADCAST-74: the message names what commits earlier writes before a leader is established', async (t) => {
  const on = { WRITE: { target: '#follower.broadcast' } }
  const early = patch({ states: { synchronization: { states: { writingEpoch: { on } } } } })
  const { found = '' } = await explore('broadcast', {}, { ...whenLogged, machines: { follower: early } })
  t.regex(found, /Its epoch has no established leader/)
})

const [first, second] = [
  { zxid: makeZxid(1, 1), request: 1 },
  { zxid: makeZxid(1, 2), request: 2 },
]
const world = { ...newWorld([]), proposed: [first, second] }
const served = { type: 'served', rule: 'BROADCAST-74', epoch: 1, txns: [first] } as const

test('BROADCAST-71: the next leader needs a write that only a follower has served', (t) => {
  const established = { type: 'established', epoch: 2, leader: 1, history: [] } as const
  t.is(recordNote(commitServed(world, served), established).broken?.rule, 'BROADCAST-71')
})

test("BROADCAST-74: serving commits only proposals of the server's epoch that continue the committed writes", (t) => {
  t.deepEqual(commitServed(world, { ...served, epoch: 2 }).committed, [])
  t.deepEqual(commitServed(newWorld([]), served).committed, [])
  const other = newWorld([{ ...first, request: 3 }])
  const forked = commitServed({ ...other, proposed: [second] }, { ...served, txns: [first, second] })
  t.deepEqual(forked.committed, other.committed)
})

test("after the leader's commit, the world doesn't show who served a write first", (t) => {
  const committed = { type: 'committed', txn: first } as const
  t.deepEqual(recordNote(commitServed(world, served), committed), recordNote(world, committed))
})
