/** The model `session`: number of states, and detected mistakes. */
// runner: computes, alone, large
import test from 'ava'
import type { sessionMachine } from '../../../spec/session/session-machine.js'
import { patch } from '../../../spec/variants/patch.js'
import { provide } from '../../../spec/variants/provide.js'
import { session } from '../../../src/check/models/session-model.js'
import { exampleVariant } from '../../support/example-variant.js'
import { explore, firstBroken, variantOf } from './explore-model.js'

const silentLearner = await exampleVariant('silent-learner')

test('one session and two connections: every state is found', async (t) => {
  const result = await explore(session({ sessions: 1 }))
  t.is(result.verdict, 'holds')
  t.true(result.exhausted)
  t.is(result.distinct, 155)
})

test('SESSION-81: a session that can be renewed after its end was decided is found', async (t) => {
  const change = patch({
    states: { closing: { on: { RENEW: { target: 'attached', actions: ['takeOver', 'welcome'] } } } },
  })
  const [rule, , steps] = await firstBroken(session({ sessions: 1 }, variantOf('session', change)))
  t.deepEqual([rule, steps], ['SESSION-81', 4])
})

test('SESSION-31: a session that is given up before it is overdue is found', async (t) => {
  const change = provide({ guards: { isOverdue: () => true } })
  const [rule, , steps] = await firstBroken(session({ sessions: 1 }, variantOf('session', change)))
  t.deepEqual([rule, steps], ['SESSION-83', 3])
})

test('SESSION-72: a new leader that keeps the old deadline is found', async (t) => {
  const change = patch({ states: { detached: { on: { NEW_LEADER: { actions: 'detach' } } } } })
  const { violations } = await explore(session({ sessions: 1 }, variantOf('session', change)))
  t.regex(violations[0]!.steps.at(-1)!.text, /^a new leader/)
})

test('SESSION-72: a session that ignores a new leader is found', async (t) => {
  for (const state of ['attached', 'detached', 'closing']) {
    const change = patch({ states: { [state]: { on: { NEW_LEADER: null } } } })
    const { violations } = await explore(session({ sessions: 1 }, variantOf('session', change)))
    t.regex(violations[0]!.steps.at(-1)!.text, /^a new leader/, state)
  }
})

test('SESSION-55: a session that one silent learner ends is found', async (t) => {
  const [rule, , steps] = await firstBroken(session({ sessions: 1 }, silentLearner))
  t.deepEqual([rule, steps], ['SESSION-83', 3])
})

test('SESSION-33: every session can end, and one whose closing never takes effect is found', async (t) => {
  t.is((await explore(session({ sessions: 1 }))).verdict, 'holds')
  const change = patch({ states: { closing: { on: { ENDED: null } } } })
  const stuck = session({ sessions: 1 }, variantOf('session', change))
  const { violations } = await explore(stuck)
  t.is(violations[0]?.violation.kind, 'goal')
  t.is(violations[0]?.violation.rule, 'SESSION-33')
  const [, ...onwards] = violations[0]!.steps.map(({ text }) => text)
  t.deepEqual([...new Set(onwards)], ['session 1: created', 'half a tick passes', 'session 1: check expiry'])
})

/** A session without a connection ends some ticks later than others. */
const patient = (ticks: number) =>
  provide<typeof sessionMachine>({
    guards: {
      isOverdue: ({ context, event }) =>
        event.type === 'CHECK_EXPIRY' &&
        event.now >=
          context.expiresAt + (context.connection === null ? ticks * context.settings.tickTime : 0),
    },
  })

test('a change that waits a tick longer is explored, and one that waits for ever longer is refused', async (t) => {
  const { verdict } = await explore(session({ sessions: 1 }, variantOf('session', patient(1))))
  t.is(verdict, 'holds')
  const late = await explore(session({ sessions: 1 }, variantOf('session', patient(2))))
  t.is(late.verdict, 'failed')
  t.regex(late.violations[0]!.violation.found, /the clock .* stops 1 tick after .* this change waits longer/)
})

test('SESSION-33: a session that does not end while its client hangs on an open connection is found', async (t) => {
  const change = provide<typeof sessionMachine>({
    guards: {
      isOverdue: ({ context, event }) =>
        event.type === 'CHECK_EXPIRY' && context.connection === null && event.now >= context.expiresAt,
    },
  })
  const { violations } = await explore(session({ sessions: 1 }, variantOf('session', change)))
  t.is(violations[0]?.violation.rule, 'SESSION-33')
})

test('SESSION-25: a machine that ignores a request or a close is found', async (t) => {
  const ignoring = (event: 'TOUCH' | 'CLOSE') => patch({ states: { detached: { on: { [event]: null } } } })
  const untouched = session({ sessions: 1 }, variantOf('session', ignoring('TOUCH')))
  t.is((await firstBroken(untouched))[0], 'SESSION-30')
  const unclosed = session({ sessions: 1 }, variantOf('session', ignoring('CLOSE')))
  t.is((await firstBroken(unclosed))[0], 'SESSION-10')
})
