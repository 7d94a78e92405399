/** What Apache's servers do wrong when members change, without losing a write (docs/deviations.md). */
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { connectClient } from '../../src/client/io/client-socket.js'
import { ask } from '../../src/base/io/four-letter-words.js'
import { PacketType } from '../../src/core/wire/peer/quorum-packet.js'
import { create } from '../support/requests.js'
import { isApacheInstalled } from './apache.js'
import { ChangingEnsemble } from './changing-ensemble.js'
import type { Kind } from './mixed-ensemble.js'
import { ifInstalled } from '../support/skips.js'

const withApache = ifInstalled(isApacheInstalled, 'zookeeper', test.serial)
const apaches = (count: number): readonly Kind[] => Array<Kind>(count).fill('apache')

withApache('Apache’s joiner misses a reconfig that follows another write (RECONFIGURATION-24)', async (t) => {
  t.timeout(60_000)
  const ensemble = await ChangingEnsemble.dividedAt(apaches(3), [2])
  t.teardown(() => ensemble.stop())
  for (const sid of [3, 1]) ensemble.start(sid, [1, 2, 3])
  t.is(await ensemble.untilServing(1, 3), 3)
  const client = await connectClient({ port: ensemble.clientPort(3), timeOut: 20_000 })
  const reconfig = await ensemble.prepare(3, { observe: [2] })
  // Server 2 has received NEWLEADER, and not UPTODATE.
  ensemble.network!.silence(PacketType.ACK)
  ensemble.start(2, [1, 2, 3])
  await ensemble.network!.untilHeld(PacketType.ACK, 2, 3)
  t.is((await client.request(create('/w'))).err, 0)
  t.is(await reconfig(), 0)
  ensemble.network!.heal()
  await ensemble.untilServing(1, 2, 3)
  const isObserver = /^server\.2=.*:observer/m
  while (!isObserver.test((await ensemble.configurationOf(2)).join('\n'))) await sleep(50)
  t.is(await ensemble.mode(2), 'follower')
  t.notRegex(await ask(ensemble.clientPort(2), 'conf'), isObserver)
  t.regex(await ask(ensemble.clientPort(1), 'conf'), isObserver)
})

withApache(
  'Apache’s only voter stops serving when its quorum port changes (RECONFIGURATION-85)',
  async (t) => {
    t.timeout(60_000)
    const ensemble = await ChangingEnsemble.of(apaches(1))
    t.teardown(() => ensemble.stop())
    ensemble.start(1, [1])
    await ensemble.untilServing(1)
    await ensemble.move(1, 'quorum')
    await t.throwsAsync(ensemble.request(1, { vote: [1] }))
    await sleep(5000)
    t.is(await ensemble.mode(1), undefined)
    await ensemble.kill(1)
    ensemble.start(1)
    await sleep(5000)
    t.is(await ensemble.mode(1), undefined)
  },
)

withApache(
  'Apache’s server can’t return without reconfigEnabled and with another list (BROADCAST-105)',
  async (t) => {
    t.timeout(60_000)
    const ensemble = await ChangingEnsemble.of(apaches(4))
    t.teardown(() => ensemble.stop())
    for (const sid of [1, 2, 3]) ensemble.start(sid, [1, 2, 3])
    await ensemble.untilServing(1, 2, 3)
    await ensemble.kill(1)
    ensemble.start(1, [1, 2, 3, 4], { reconfigEnabled: false })
    await sleep(10_000)
    t.is(await ensemble.mode(1), undefined)
    await ensemble.untilServing(2, 3)
    await ensemble.kill(1)
    ensemble.start(1, [1, 2, 3], { reconfigEnabled: false })
    await ensemble.untilServing(1, 2, 3)
  },
)
