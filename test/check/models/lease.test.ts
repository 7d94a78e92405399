/** The model `lease`: which renewals and timeouts are safe. */
// runner: computes, large
import test from 'ava'
import { named } from '../../../spec/notation/named.js'
import type { SessionContext, SessionEvents } from '../../../spec/session/session-machine.js'
import { endOfTick } from '../../../spec/session/timeouts.js'
import { add, chain, patch, provide, type Variant } from '../../../spec/variants/index.js'
import { variant as fromSending } from '../../../spec/variants/lease-from-sending.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { lease as leaseModel } from '../../../src/check/models/lease-model.js'
import { type Bounds, boundsOf, spaceOf } from '../verdicts/compared-models.js'

async function verdictOn(given: Bounds, machines?: Variant['machines'], replaces: string[] = []) {
  const request = { model: 'lease', bounds: boundsOf('lease', { stalls: false, releases: false, ...given }) }
  const variant = machines && { id: 'change', title: '', forbidden: [], bounds: {}, machines, replaces }
  const { verdict, violations } = await exploreSpace(spaceOf('lease', request.bounds, variant), { request })
  return violations[0]?.violation.rule ?? verdict
}

test.serial(
  'SESSION-84, SESSION-85: a lease is safe if a sync and a write renew it, and not if any answer does',
  async (t) => {
    t.is(await verdictOn({ delay: 0, stalls: true, releases: true }), 'holds')
    t.is(await verdictOn({ 'any-answer': true }), 'SESSION-85')
  },
)

test.serial('CLIENT-51: a sync alone is not enough, since a leader that is cut off answers it', async (t) => {
  const lease = patch({ states: { syncing: { on: { ANSWER: { target: 'idle', actions: 'renew' } } } } })
  t.is(await verdictOn({ delay: 0 }, { lease }), 'SESSION-85')
})

test.serial('CLIENT-52: a write alone is enough only while no PING is late', async (t) => {
  const actions = ['countFromLastRequest', 'noteRequest', 'sendWrite']
  const always = [
    { guard: 'mayRenew', target: 'writing', actions },
    { target: 'touching', actions: ['noteRequest', 'sendPing'] },
  ]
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

test.serial(
  'SESSION-85: the wait for a report counts from the answer, since the request may have been stalled',
  async (t) => {
    t.is(await verdictOn({ delay: 0, stalls: true }, fromSending.machines), 'SESSION-85')
  },
)

const small = { timeout: 2, delay: 0 }
const { does } = named<SessionContext, SessionEvents>()

test.serial("SESSION-57: a variant's ticks are the model's ticks", async (t) => {
  const withGrace = (ticks: number) => {
    const restartTimeout = does<'NEW_LEADER'>(({ settings: { tickTime } }, { timeOut, now }) => ({
      expiresAt: endOfTick(now + timeOut, tickTime) + ticks * tickTime,
      connection: null,
    }))
    return { session: provide({ actions: { restartTimeout } }) }
  }
  t.is(await verdictOn(small, withGrace(4), ['SESSION-72']), 'holds')
  t.is(await verdictOn(small, withGrace(7), ['SESSION-72']), 'SESSION-57')
  t.is(await verdictOn(small, withGrace(1)), 'SESSION-30')
})

test.serial('SESSION-85: a session that ends with its connection breaks locks', async (t) => {
  const DISCONNECT = { target: 'closing', actions: ['detach', 'orderCloseSession'] }
  const session = patch({ states: { attached: { on: { DISCONNECT } } } })
  t.is(await verdictOn(small, { session }), 'SESSION-83')
  t.is(await verdictOn(small, { session }, ['SESSION-46']), 'SESSION-85')
})

test.serial("SESSION-82: the session's own invariants are checked", async (t) => {
  const detach = does(() => ({ connection: null, timeOut: 0 }))
  t.is(await verdictOn(small, { session: provide({ actions: { detach } }) }), 'SESSION-82')
})

test.serial('a server gets an event in any state that handles it', (t) => {
  const sessionServer = chain(
    add({ states: { restarted: { on: { FOLLOW: 'following' } } } }),
    patch({ states: { following: { on: { LEAVE: { target: 'restarted' } } } } }),
  )
  const variant = { id: 'change', title: '', forbidden: [], bounds: {}, machines: { sessionServer } }
  const model = leaseModel(small, variant)
  const connected = model.next(model.initial()[0]!, { kind: 'connect', sid: 1 })
  const steps = model.actions(model.next(connected, { kind: 'crash', sid: 1 }))
  t.deepEqual(
    steps.filter((step) => 'sid' in step && step.sid === 1),
    [{ kind: 'join', sid: 1 }],
  )
})
