/** Variants with packets and events that the spec's `answers` doesn't have. */
// runner: computes, large
import test from 'ava'
import { type AnswersEventWith, sendPacket, sentBy } from '../../../spec/answers/added-events.js'
import { type AnswersContext, newAnswers } from '../../../spec/answers/answers-machine.js'
import { send } from '../../../spec/broadcast/effects.js'
import { forward, type LeaderContext, type LeaderEvent } from '../../../spec/broadcast/leader-context.js'
import { named } from '../../../spec/notation/named.js'
import { add, bring, chain, newPacket, patch } from '../../../spec/variants/index.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { summaryRows } from '../../../src/check/report/format-result.js'
import { type Bounds, boundsOf, spaceOf } from '../../check/verdicts/compared-models.js'
import { exampleVariant } from '../../support/example-variant.js'

const answers = named<AnswersContext, AnswersEventWith>()
const leader = named<LeaderContext, LeaderEvent>()

async function explore(change: Partial<Variant>, given: Bounds = {}) {
  const variant = { id: 'added', title: 'added events', forbidden: [], bounds: {}, machines: {}, ...change }
  const request = { model: 'answers', bounds: boundsOf('answers', { requests: 1, crashes: 0, ...given }) }
  const result = await exploreSpace(spaceOf('answers', request.bounds, variant), { request })
  const limit = new Map(summaryRows(request, result)).get('limit')
  return { verdict: result.verdict, ...result.violations[0]?.violation, limit }
}

/** The `sync` of a leader's own client waits for an event. */
const waitsFor = (event: string) =>
  chain(
    patch({ states: { leading: { on: { ASK: { '#2': { guard: 'isSync', actions: 'keep' } } } } } }),
    add({ states: { leading: { on: { [event]: { actions: 'finishSync' } } } } }),
  )

const pings = chain(
  bring({ actions: { ping: leader.does((context) => forward(context, { type: 'PING' }, () => true)) } }),
  add({ states: { broadcast: { on: { CLIENT_SYNC: { actions: 'ping' } } } } }),
)

/** A follower sends a packet beside each `sync`. */
const sendsTo = (to: number, type = 'HELLO') =>
  chain(
    bring({ actions: { greet: answers.does((server) => sendPacket(server, to, newPacket({ type }))) } }),
    patch({
      states: { following: { on: { ASK: { '#2': { actions: ['keep', 'forwardSync', 'greet'] } } } } },
    }),
  )

test("a leader sees its own client's sync, and answers takes a packet of the spec after the leader", async (t) => {
  t.like(await explore({ machines: { leader: pings, answers: waitsFor('PING') } }), { verdict: 'holds' })
})

test("a leader's packet to its own server reaches answers", async (t) => {
  const report = leader.does((context) => send(context, context.sid, newPacket({ type: 'HEARD' })))
  const reports = patch({ states: { broadcast: { on: { PING: { actions: 'report' } } } } })
  const machines = {
    leader: chain(pings, bring({ actions: { report } }), reports),
    answers: waitsFor('HEARD'),
  }
  t.like(await explore({ machines }), { verdict: 'holds' })
})

test("ANSWERS-14: a leader that leaves because of a sync closes its clients' connections", async (t) => {
  const leaves = add({
    states: { broadcast: { on: { CLIENT_SYNC: { target: 'left', actions: 'closeLearners' } } } },
  })
  const machines = { leader: leaves, answers: waitsFor('HEARD') }
  t.like(await explore({ machines }, { servers: 1, epochs: 1 }), { verdict: 'holds' })
})

test('answers may wait for the response to a periodic PING', async (t) => {
  t.like(await explore({ machines: { answers: waitsFor('PING') } }), { verdict: 'holds' })
})

test("the summary names the model's limit if a variant waits for an event that nothing causes", async (t) => {
  const { rule, limit = '' } = await explore({ machines: { answers: waitsFor('TICK') } })
  t.is(rule, 'SERVICE-12')
  t.regex(limit, /^no server took TICK\. The model causes no new event/)
})

test('the summary names no limit if a variant gets its PING, and is stuck all the same', async (t) => {
  const ignores = patch({ states: { leading: { on: { PING: { actions: [] } } } } })
  const machines = { leader: pings, answers: chain(waitsFor('PING'), ignores) }
  t.like(await explore({ machines }), { rule: 'SERVICE-12', limit: undefined })
})

test('BROADCAST-82: a new packet needs a transition in the state in which it arrives', async (t) => {
  const takenIn = (state: string, type = 'HELLO') =>
    explore({
      machines: { answers: chain(sendsTo(1, type), add({ states: { [state]: { on: { [type]: {} } } } })) },
    })
  t.like(await takenIn('leading'), { verdict: 'holds' })
  t.like(await takenIn('following'), { rule: 'BROADCAST-82' })
  // A packet of the spec still needs the role's transition.
  t.like(await takenIn('leading', 'UPTODATE'), { rule: 'BROADCAST-82' })
})

test('a packet of answers from one follower to another is refused by name', async (t) => {
  const { verdict, found = '' } = await explore({ machines: { answers: sendsTo(3) } }, { servers: 3 })
  t.is(verdict, 'failed')
  t.regex(found, /server 2 can't send HELLO to server 3/)
})

test('a packet follows the SYNC that was sent before it', (t) => {
  const sent = sentBy(sendPacket({ ...newAnswers(1), syncsTo: [2] }, 2, { type: 'PING' }))
  t.deepEqual(
    sent.map(({ packet }) => packet.type),
    ['SYNC', 'PING'],
  )
})

test("SERVICE-33: a deposed leader's client misses a write of the next leader, and a variant's invariant sees it", async (t) => {
  const bounds = { requests: 2, epochs: 1, partitions: 1 }
  t.like(await explore(await exampleVariant('stale-sync'), bounds), { rule: 'SYNC-1' })
})
