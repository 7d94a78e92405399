/** Symmetry refuses variants that depend on the names of servers. */
// runner: computes
import test from 'ava'
import { defineVariant, patch, provide, type Variant } from 'zoospec/variant'
import { send } from '../../../spec/broadcast/effects.js'
import {
  ackLogged,
  type FollowerContext,
  type FollowerEvent,
  logOldest,
} from '../../../spec/broadcast/follower-actions.js'
import type { LeaderContext, LeaderEvent } from '../../../spec/broadcast/leader-context.js'
import { addAck } from '../../../spec/broadcast/leader-actions.js'
import { named } from '../../../spec/notation/named.js'
import { builtInModels } from '../../../src/check/models/built-in-models.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'

const follower = named<FollowerContext, FollowerEvent>()
const leader = named<LeaderContext, LeaderEvent>()
const bounds = { epochs: 1, transactions: 1, crashes: 0 }

const change = (machines: Variant['machines'], more: Partial<Variant> = {}): Variant =>
  defineVariant({ id: 'change', title: 'a change', forbidden: [], bounds: {}, machines, ...more })

/** What is broken first, or the verdict. */
async function found(variant: Variant, symmetry: boolean, model = 'ensemble'): Promise<string> {
  const builtIn = builtInModels.find(({ name }) => name === model)!
  const all = {
    ...defaultsOf(builtIn),
    ...(model === 'ensemble' ? bounds : { committed: 0, uncommitted: 0 }),
    symmetry,
  }
  const { verdict, violations } = await exploreSpace(builtIn.make(all, variant), {
    request: { model, bounds: all },
  })
  const [first] = violations
  return first === undefined ? verdict : `${first.violation.rule}: ${first.violation.found}`
}

/** Server 1 acknowledges what it doesn't log. */
const oneForgets = change({
  follower: provide({
    actions: {
      logOldest: follower.does((context) =>
        context.sid === 1 ? { ...context, toLog: context.toLog.slice(1) } : logOldest(context),
      ),
      ackLogged: follower.does((context) =>
        context.sid === 1
          ? send(context, context.leader, { type: 'ACK', zxid: context.pending.at(-1)?.zxid ?? 0 })
          : ackLogged(context),
      ),
    },
  }),
})

for (const model of ['ensemble', 'broadcast'])
  test(`${model}: symmetry does not hide the behaviour of a single server`, async (t) => {
    t.regex(await found(oneForgets, false, model), /^BROADCAST-77/)
    t.regex(
      await found(oneForgets, true, model),
      /^exception: .*depends on the names of servers.*--no-symmetry/,
    )
  })

test('a guard of what a server does by itself tells them by their names too', async (t) => {
  const idle = change({
    follower: provide({
      guards: { hasToLog: follower.when(({ sid, toLog }) => sid !== 1 && toLog.length > 0) },
    }),
  })
  t.regex(await found(idle, true), /depends on the names of servers/)
})

test('an invariant of one server is not asked of others that are taken for it', async (t) => {
  const never = change(
    { follower: patch({}) },
    {
      invariants: [
        {
          model: 'ensemble',
          rule: 'OWN-1',
          name: 'server 1 never leads',
          broken: ({ locals }) => (locals[0]!.life === 'leading' ? 'it leads' : null),
        },
      ],
    },
  )
  t.regex(await found(never, true), /OWN-1 depends on the names of servers/)
})

test('variables that hold the names of servers tell nobody from another', async (t) => {
  const remembers = change({
    leader: provide({
      actions: {
        addAck: leader.does<'ACK'>((context, event) => ({
          ...addAck(context, event),
          lastHeard: event.from,
          heard: [event.from],
        })),
      },
    }),
  })
  t.is(await found(remembers, true), 'holds')
  t.is(
    await found(change({ follower: patch({}), leader: patch({}), server: patch({}) }), true),
    'not exercised',
  )
})
