/** How invariants recognize a serving server and a closing session, whatever a variant changes. */
// runner: computes
import test from 'ava'
import { add, provide, type Variant } from 'zoospec/variant'
import type { LeaderContext, LeaderEvent } from '../../../spec/broadcast/leader-context.js'
import { named } from '../../../spec/notation/named.js'
import { networkSpace } from '../../../src/check/spaces/network-space.js'
import { ensemble } from '../../../src/check/models/ensemble-model.js'
import { exploreSpace, requestOf } from '../../../src/check/io/explore-space.js'
import { spaceOf } from '../verdicts/compared-models.js'

async function found(machines: Variant['machines']): Promise<string> {
  const variant: Variant = { id: 'serving', title: 'a change', forbidden: [], bounds: {}, machines }
  const space = networkSpace(ensemble({ servers: 2, epochs: 1, crashes: 0 }, variant))
  const { verdict, violations } = await exploreSpace(space, { request: requestOf('ensemble') })
  return violations[0]?.violation.rule ?? verdict
}

test('BROADCAST-39: a leader whose zxids do not begin anew is found', async (t) => {
  const { does } = named<LeaderContext, LeaderEvent>()
  t.is(await found({ leader: provide({ actions: { establish: does((leader) => leader) } }) }), 'BROADCAST-39')
})

test('a server serves in the states that a variant adds within broadcast', async (t) => {
  const within = add({ states: { broadcast: { initial: 'idle', states: { idle: {} } } } })
  t.is(await found({ follower: within, leader: within }), 'holds')
})

test('a session is closing in the states that a variant adds within closing', async (t) => {
  const within = add({ states: { closing: { initial: 'idle', states: { idle: {} } } } })
  const variant: Variant = {
    id: 'closing',
    title: 'a change',
    forbidden: [],
    bounds: {},
    machines: { session: within },
  }
  const space = spaceOf('session', { sessions: 1, connections: 1 }, variant)
  const { violations } = await exploreSpace(space, { request: requestOf('session') })
  t.deepEqual(
    violations.map(({ violation }) => violation.found),
    [],
  )
})
