/** A `reconfig` and a partition between servers 1 and 2 and the others: both sides of Apache's servers elect a leader. */
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { PacketType } from '../../src/core/wire/peer/quorum-packet.js'
import { isApacheInstalled } from './apache.js'
import type { Change } from './changing-ensemble.js'
import type { Kind } from './mixed-ensemble.js'
import { create, splitByForgotten, splitByPending, threeServers } from './split-ensembles.js'
import { skipMissing } from '../support/skips.js'

const changes: Readonly<Record<string, Change>> = {
  'one of three servers is replaced': { vote: [4], leave: [1] },
  'three servers become five': { vote: [4, 5] },
}

for (const [what, change] of Object.entries(changes)) {
  const title = `RECONFIGURATION-40: ${what}, and Apache’s servers become two ensembles`
  if (!isApacheInstalled) skipMissing(title, 'zookeeper')
  else
    test.serial(title, async (t) => {
      const ensemble = await splitByPending(t, change)
      // Each side gives the same lock to a client.
      t.deepEqual([await create(ensemble, 1, '/lock'), await create(ensemble, 4, '/lock')], [0, 0])
    })
}

interface Safe {
  readonly what: string
  readonly members: Kind
  readonly joining: Kind
  readonly change: Change
}

const safe: readonly Safe[] = [
  {
    what: 'one of zoospec’s servers is replaced by another',
    members: 'zoospec',
    joining: 'zoospec',
    change: { vote: [4], leave: [1] },
  },
  {
    what: 'one of zoospec’s servers is replaced by Apache’s',
    members: 'zoospec',
    joining: 'apache',
    change: { vote: [4], leave: [1] },
  },
  {
    what: 'Apache’s servers get a fourth one',
    members: 'apache',
    joining: 'apache',
    change: { vote: [4] },
  },
]

for (const { what, members, joining, change } of safe) {
  const title = `RECONFIGURATION-40: ${what}, and only one side has a leader`
  if (joining === 'apache' && !isApacheInstalled) skipMissing(title, 'zookeeper')
  else
    test.serial(title, async (t) => {
      const ensemble = await threeServers(t, members, joining)
      const network = ensemble.network!
      const ask = await ensemble.prepare(3, change)
      network.silence()
      const answer = ask().catch(() => 'none')
      await network.untilHeld(PacketType.PROPOSAL, 3, 1)
      ensemble.start(4, [1, 2, 3, 4])
      await sleep(5000)
      network.cut()
      t.not(await answer, 0)
      await ensemble.untilServing(1, 2)
      t.is(await create(ensemble, 1, '/lock'), 0)
      await sleep(5000)
      t.deepEqual([await ensemble.mode(3), await ensemble.mode(4)], [undefined, undefined])
    })
}

const forgotten =
  'BROADCAST-100: Apache’s servers forget a configuration that they have acknowledged when they start twice'
if (!isApacheInstalled) skipMissing(forgotten, 'zookeeper')
else
  test.serial(forgotten, async (t) => {
    const ensemble = await splitByForgotten(t)
    t.deepEqual([await create(ensemble, 1, '/lock'), await create(ensemble, 4, '/lock')], [0, 0])
  })
