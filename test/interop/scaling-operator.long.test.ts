/**
 * An operator of Kubernetes scales an ensemble as Strimzi 0.45 does. Each new pod generates its `zoo.cfg` from the number of pods.
 * To grow, the operator adds a pod and then sends a `reconfig`. To shrink, it sends the `reconfig` first.
 */
// runner: alone
import test from 'ava'
import { ErrorCode, type Request } from '../../spec/vocabulary/index.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { create } from '../support/requests.js'
import { ChangingEnsemble } from './changing-ensemble.js'

const sidsUpTo = (count: number) => Array.from({ length: count }, (_, at) => at + 1)

test('RECONFIGURATION-56: generated lists scale to 3, 5, 3, 1 and 2 servers without an override', async (t) => {
  t.timeout(300_000)
  const ensemble = await ChangingEnsemble.of(sidsUpTo(5).map(() => 'zoospec'))
  t.teardown(() => ensemble.stop())
  let pods = 1
  const written: string[] = []

  // A pod with peers has the wildcard in its own line.
  const lineIn = (pod: number, sid: number) =>
    pods > 1 && sid === pod ? ensemble.line(sid).replace('127.0.0.1', '0.0.0.0') : ensemble.line(sid)
  const linesOf = (pod: number) => sidsUpTo(pods).map((sid) => lineIn(pod, sid))

  async function ask(sid: number, request: Request) {
    const client = await connectClient({ port: ensemble.clientPort(sid), timeOut: 20_000 })
    const reply = await client.request(request)
    await client.close()
    return reply
  }

  /** Replaces pods. Then the first `serving` ones must have every write, whichever of them has accepted it. */
  async function recreate(sids: readonly number[], serving = pods): Promise<void> {
    await Promise.all(sids.map((sid) => ensemble.recreate(sid, linesOf(sid))))
    await ensemble.untilServing(...sidsUpTo(serving))
    for (const sid of sidsUpTo(serving)) {
      const name = `write-${written.length}`
      t.is((await ask(sid, create(`/${name}`))).err, ErrorCode.Ok)
      written.push(name)
      const { result } = await ask(sid, { op: 'getChildren', path: '/', watch: false })
      const children = result?.op === 'getChildren' ? result.children : []
      t.deepEqual(children.toSorted(), [...written, 'zookeeper'].toSorted())
    }
  }

  await recreate([1])
  for (const goal of [3, 5, 3, 1, 2]) {
    while (pods < goal) {
      await recreate([++pods])
      // Midway, the list of a new pod is ahead of the ensemble's.
      await recreate([1])
      await ensemble.reconfig(1, { vote: sidsUpTo(pods) })
    }
    while (pods > goal) {
      await ensemble.reconfig(1, { vote: sidsUpTo(pods - 1), leave: [pods] })
      // Midway, the list of a new pod still has the removed server.
      await recreate([1], pods - 1)
      await ensemble.kill(pods--)
    }
    await recreate(sidsUpTo(pods))
    t.deepEqual(
      (await ensemble.configurationOf(pods)).slice(0, -1),
      sidsUpTo(pods).map((sid) => ensemble.line(sid)),
    )
  }
})
