/** A leader proposes other members to nobody, because the network fails. The others elect another leader, and it has to follow that one. */
// runner: alone
import { setTimeout as sleep } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import { PacketType } from '../../src/core/wire/peer/quorum-packet.js'
import { isApacheInstalled } from './apache.js'
import { ChangingEnsemble } from './changing-ensemble.js'
import type { Kind } from './mixed-ensemble.js'
import { skipMissing } from '../support/skips.js'

/** Server 3 has led. Server 4, which it proposed in place of server 1, doesn't run. */
async function afterFailure(t: ExecutionContext, kind: Kind): Promise<ChangingEnsemble> {
  t.timeout(120_000)
  const ensemble = await ChangingEnsemble.dividedAt([kind, kind, kind, kind], [1, 2])
  t.teardown(() => ensemble.stop())
  const network = ensemble.network!
  for (const sid of [3, 1]) ensemble.start(sid, [1, 2, 3])
  t.is(await ensemble.untilServing(1, 3), 3)
  ensemble.start(2, [1, 2, 3])
  await ensemble.untilServing(1, 2, 3)
  const ask = await ensemble.prepare(3, { vote: [4], leave: [1] })
  network.silence()
  const answer = ask().catch(() => 'none')
  await network.untilHeld(PacketType.PROPOSAL, 3, 1)
  network.cut()
  t.is(await answer, 'none')
  await ensemble.untilServing(1, 2)
  network.heal()
  return ensemble
}

test.serial(
  'RECONFIGURATION-44: zoospec’s leader follows the next one after a reconfig that failed',
  async (t) => {
    const ensemble = await afterFailure(t, 'zoospec')
    await ensemble.untilServing(1, 2, 3)
    t.false((await ensemble.configurationOf(3)).some((line) => line.startsWith('server.4=')))
  },
)

const apache = 'RECONFIGURATION-44: Apache’s leader can’t follow the next one before it has started twice'
if (!isApacheInstalled) skipMissing(apache, 'zookeeper')
else
  test.serial(apache, async (t) => {
    const ensemble = await afterFailure(t, 'apache')
    await sleep(8000)
    t.is(await ensemble.mode(3), undefined)
    await ensemble.kill(3)
    ensemble.start(3)
    await sleep(8000)
    t.is(await ensemble.mode(3), undefined)
    await ensemble.kill(3)
    ensemble.start(3)
    await ensemble.untilServing(1, 2, 3)
  })
