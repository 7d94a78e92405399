/** How invariants recognize a serving server, whatever a variant changes. */
import test from 'ava'
import { add, provide, type Variant } from 'zoospec/variant'
import { establish } from '../../../spec/broadcast/leader-actions.js'
import type { LeaderContext, LeaderEvent } from '../../../spec/broadcast/leader-context.js'
import { named } from '../../../spec/notation/named.js'
import { networkSpace } from '../../../src/check/spaces/network-space.js'
import { ensemble } from '../../../src/check/systems/ensemble-system.js'
import { check, requestOf } from '../../../src/check/io/explore-space.js'

async function found(machines: Variant['machines']): Promise<string> {
  const variant: Variant = { id: 'serving', title: 'a change', forbidden: [], bounds: {}, machines }
  const space = networkSpace(ensemble({ servers: 2, epochs: 1, crashes: 0 }, variant))
  const { verdict, violations } = await check(space, { request: requestOf('ensemble') })
  return violations[0]?.violation.rule ?? verdict
}

test('BROADCAST-39: a leader that serves without a word of being established is found', async (t) => {
  const { does } = named<LeaderContext, LeaderEvent>()
  const silently = does((leader) => ({ ...establish(leader), notes: leader.notes }))
  t.is(await found({ leader: provide({ actions: { establish: silently } }) }), 'BROADCAST-39')
})

test('a server serves in the states that a variant adds within broadcast', async (t) => {
  const within = add({ states: { broadcast: { initial: 'idle', states: { idle: {} } } } })
  t.is(await found({ follower: within, leader: within }), 'holds')
})
