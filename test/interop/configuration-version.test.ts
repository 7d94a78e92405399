/** The version of the ensemble's configuration, which Apache's servers give it with `reconfigEnabled`, and what it is to a leader of ours. */
import test from 'ava'
import { connectClient } from '../../src/client/io/client-socket.js'
import { isApacheInstalled } from './apache.js'
import { MixedEnsemble } from './mixed-ensemble.js'
import { skipMissing } from '../support/skips.js'

const enabled = ['reconfigEnabled=true']

async function configurationOf(ensemble: MixedEnsemble, sid: number): Promise<string> {
  const client = await connectClient({ port: ensemble.clientPort(sid) })
  const { result } = await client.request({ op: 'getData', path: '/zookeeper/config', watch: false })
  await client.close()
  return result?.op === 'getData' ? Buffer.from(result.data ?? []).toString() : ''
}

for (const [about, settings] of [
  ['with reconfigEnabled', enabled],
  ['without', []],
] as const) {
  const title = `BROADCAST-101 to BROADCAST-105: Apache’s leader dies, and a server of ours, ${about}, leads whom it led`
  if (!isApacheInstalled) {
    skipMissing(title, 'zookeeper')
    continue
  }
  test.serial(title, async (t) => {
    t.timeout(120_000)
    const ensemble = await MixedEnsemble.of(['apache', 'apache', 'zoospec'], (sid) =>
      sid === 3 ? settings : enabled,
    )
    t.teardown(() => ensemble.stop())
    ensemble.start(1)
    ensemble.start(2)
    t.is(await ensemble.untilServing(1, 2), 2)
    ensemble.start(3)
    await ensemble.untilServing(1, 2, 3)
    t.regex(await configurationOf(ensemble, 1), /^version=100000000$/m)
    t.regex(
      await configurationOf(ensemble, 3),
      settings === enabled ? /^version=100000000$/m : /^version=0$/m,
    )
    await ensemble.kill(2)
    const killed = performance.now()
    t.is(await ensemble.untilServing(1, 3), 3)
    t.log(`a leader after ${Math.round(performance.now() - killed)} ms`)
    t.regex(await configurationOf(ensemble, 1), /^version=100000000$/m)
  })
}
