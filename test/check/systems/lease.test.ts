/** The model `lease`: which renewals and timeouts are safe. */
// runner: computes, large
import test from 'ava'
import { patch, provide, type Variant } from '../../../spec/variants/index.js'
import { check } from '../../../src/check/io/explore-space.js'
import { type Bounds, boundsOf, spaceOf } from '../verdicts/compared-models.js'

async function verdictOn(given: Bounds, machines?: Variant['machines']) {
  const request = { model: 'lease', bounds: boundsOf('lease', given) }
  const variant = machines && { id: 'change', title: '', forbidden: [], bounds: {}, machines }
  const { verdict, violations } = await check(spaceOf('lease', request.bounds, variant), { request })
  return violations[0]?.violation.rule ?? verdict
}

test.serial(
  'SESSION-84, SESSION-85: a lease is safe if a sync and a write renew it, and not if any answer does',
  async (t) => {
    t.is(await verdictOn({}), 'holds')
    t.is(await verdictOn({ 'any-answer': true }), 'SESSION-85')
  },
)

test.serial('CLIENT-51: a sync alone is not enough, since a leader that is cut off answers it', async (t) => {
  const lease = patch({ states: { syncing: { on: { ANSWER: { target: 'idle', actions: 'renew' } } } } })
  t.is(await verdictOn({ delay: 0 }, { lease }), 'SESSION-85')
})

test.serial('CLIENT-52: a write alone is enough only while no PING is late', async (t) => {
  const always = [{ target: 'writing', actions: ['countFromLastRequest', 'noteRequest', 'sendWrite'] }]
  const lease = patch({ states: { renewing: { always } } })
  t.is(await verdictOn({ delay: 0 }, { lease }), 'holds')
  t.is(await verdictOn({ delay: 1 }, { lease }), 'SESSION-85')
})

test.serial(
  'CLIENT-24: a holder that stops with its connection needs 1.5 × (syncLimit + 1) ticks',
  async (t) => {
    const stopping = { 'any-answer': true, 'stop-on-disconnect': true, delay: 0 }
    for (const [limit, timeout] of [
      [3, 6],
      [5, 9],
    ] as const) {
      t.is(await verdictOn({ ...stopping, 'sync-limit': limit, timeout }), 'holds')
      t.is(await verdictOn({ ...stopping, 'sync-limit': limit, timeout: timeout - 1 }), 'SESSION-85')
    }
    t.is(await verdictOn({ 'any-answer': true, delay: 0, timeout: 20 }), 'SESSION-85')
  },
)

test.serial("SESSION-57: a dead client's session must expire, whichever machine keeps it", async (t) => {
  const sessionServer = patch({
    states: { following: { states: { touched: { on: { PING: { target: null } } } } } },
  })
  t.is(await verdictOn({ delay: 0 }, { sessionServer }), 'SESSION-57')
  t.is(
    await verdictOn({ delay: 0 }, { session: provide({ guards: { isOverdue: () => false } }) }),
    'SESSION-57',
  )
})

test.serial('CLIENT-51: a client that never gets a lease is no solution', async (t) => {
  const lease = patch({ states: { writing: { on: { ANSWER: { actions: [] } } } } })
  t.is(await verdictOn({ delay: 0, failures: 0 }, { lease }), 'CLIENT-51')
})
