/** The model `client`: every state with three requests, and detected mistakes. */
// runner: computes, large
import test from 'ava'
import type { ClientContext, ClientEvents } from '../../../spec/client/client-machine.js'
import { named } from '../../../spec/notation/named.js'
import { patch } from '../../../spec/variants/patch.js'
import { provide } from '../../../spec/variants/provide.js'
import type { Change } from '../../../spec/variants/variant.js'
import { client } from '../../../src/check/models/client-model.js'
import { explore, firstBroken, variantOf } from './explore-model.js'

const { does } = named<ClientContext, ClientEvents>()

test('CLIENT-60, CLIENT-61, CLIENT-62, CLIENT-63, CLIENT-64, CLIENT-65, CLIENT-66: hold, whatever connections are lost and sessions end', async (t) => {
  const result = await explore(client())
  t.is(result.verdict, 'holds')
  t.true(result.exhausted)
  t.is(result.distinct, 30412)
})

const noOutcomes = (requests: ClientContext['sent']) =>
  Object.fromEntries(requests.map(({ number }) => [number, 'none'] as const))

/** Mistakes, each with the rule that it breaks. */
const mistakes: readonly (readonly [rule: string, what: string, change: Change])[] = [
  [
    'CLIENT-60',
    'a client that takes writes without an answer for writes without an effect',
    provide({
      actions: {
        failWrites: does(({ sent, outcomes }) => ({
          sent: [],
          outcomes: { ...outcomes, ...noOutcomes(sent) },
        })),
      },
    }),
  ],
  [
    'CLIENT-61',
    'a client that sends writes again',
    provide({
      actions: { failWrites: does(({ sent, waiting }) => ({ sent: [], waiting: [...sent, ...waiting] })) },
    }),
  ],
  [
    'CLIENT-62',
    'a client that sends the newest request first',
    provide({
      actions: {
        sendWaiting: does(({ sent, waiting }) => ({ sent: [...sent, ...waiting.toReversed()], waiting: [] })),
      },
    }),
  ],
  [
    'CLIENT-63',
    'a client that forgets with its session what it has seen',
    provide({ actions: { forgetSession: does(() => ({ session: 0, zxid: 0 })) } }),
  ],
  [
    'CLIENT-64',
    'a client that takes whatever session it is given',
    patch({
      states: {
        greeting: { on: { WELCOME: { '#3': { actions: ['takeSession', 'setWatches', 'sendWaiting'] } } } },
      },
    }),
  ],
  [
    'CLIENT-65',
    'a client that forgets unsent requests when it is closed',
    provide({
      actions: {
        failAll: does(({ sent, outcomes }) => ({ sent: [], outcomes: { ...outcomes, ...noOutcomes(sent) } })),
      },
    }),
  ],
  [
    'CLIENT-66',
    'a client that sends nothing after a reconnection',
    patch({
      states: { greeting: { on: { WELCOME: { '#2': { actions: ['takeSession', 'setWatches'] } } } } },
    }),
  ],
]
for (const [rule, what, change] of mistakes)
  test(`${rule}: ${what} is found`, async (t) => {
    const model = client({}, variantOf('client', change))
    const only = { ...model, invariants: model.invariants.filter((each) => each.rule === rule) }
    t.is((await firstBroken(only))[0], rule)
  })
