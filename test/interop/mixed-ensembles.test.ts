/** Ensembles of zoospec's and Apache's servers: whichever leads or crashes, all have the same data in the end. */
import test, { type ExecutionContext } from 'ava'
import { CreateMode, type Request } from '../../spec/vocabulary/index.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import type { Client } from '../../src/client/recording-client.js'
import { create, createWithData } from '../support/requests.js'
import { isApacheInstalled } from './apache.js'
import { type Kind, MixedEnsemble } from './mixed-ensemble.js'
import { skipMissing } from '../support/skips.js'
import { eventually } from '../support/until.js'

/** A client of one server, as soon as that accepts one. */
async function clientOf(ensemble: MixedEnsemble, sid: number): Promise<Client> {
  for (const end = Date.now() + 30_000; ; await new Promise((resolve) => setTimeout(resolve, 100))) {
    const client = await connectClient({ port: ensemble.clientPort(sid), timeOut: 10_000 }).catch(
      () => undefined,
    )
    if (client !== undefined && client.sessionId !== 0n) return client
    if (Date.now() > end) throw new Error(`server ${sid} takes no client`)
  }
}

/** Requests to each server: znodes of all kinds, a multi, a watch that another client's write triggers. */
async function work(ensemble: MixedEnsemble, name: string, sids: readonly number[]): Promise<string[]> {
  const problems: string[] = []
  const must = async (client: Client, request: Request) => {
    const { err } = await client.request(request)
    if (err !== 0) problems.push(`${name}: ${request.op} gave ${err}`)
  }
  for (const sid of sids) {
    const client = await clientOf(ensemble, sid)
    const base = `/${name}-${sid}`
    await must(client, createWithData(base))
    await must(client, createWithData(`${base}/n-`, CreateMode.persistentSequential))
    await must(client, createWithData(`${base}/e`, CreateMode.ephemeral))
    await must(client, { op: 'getData', path: base, watch: true })
    const other = await clientOf(ensemble, sids[0]!)
    await must(other, { op: 'sync', path: base })
    await must(other, {
      op: 'multi',
      ops: [{ op: 'setData', path: base, data: Buffer.from(name), version: 0 }, create(`${base}/m`)],
    })
    await must(client, { op: 'sync', path: base })
    // Apache's leader may answer a sync before it has applied its own commits.
    const isTold = () => client.events.some(({ type }) => type === 'notification')
    if (!(await eventually(isTold, 30_000))) problems.push(`${name}: the watch on ${sid} was not told`)
    await must(client, { op: 'delete', path: `${base}/m`, version: -1 })
    await other.close()
    await client.close()
  }
  return problems
}

const ensembles: Record<string, Kind[]> = {
  'two of Apache’s servers and one of ours, which has the greatest sid': ['apache', 'apache', 'zoospec'],
  'one of Apache’s servers, which has the greatest sid, and two of ours': ['zoospec', 'zoospec', 'apache'],
}

for (const [about, kinds] of Object.entries(ensembles)) {
  const title = `BROADCAST-90 to BROADCAST-95: ${about}: each is killed, one loses its disk, and all have the same in the end`
  if (!isApacheInstalled) {
    skipMissing(title, 'zookeeper')
    continue
  }
  test.serial(title, async (t) => {
    t.timeout(600_000)
    const ensemble = await MixedEnsemble.of(kinds)
    t.teardown(() => ensemble.stop())
    await killEach(t, ensemble)
  })
}

async function killEach(t: ExecutionContext, ensemble: MixedEnsemble): Promise<void> {
  ensemble.startAll()
  await ensemble.untilServing(...ensemble.sids)
  t.deepEqual(await work(ensemble, 'first', ensemble.sids), [])
  for (const victim of [...ensemble.sids].reverse()) {
    await ensemble.kill(victim)
    const rest = ensemble.sids.filter((sid) => sid !== victim)
    await ensemble.untilServing(...rest)
    t.deepEqual(await work(ensemble, `without-${victim}`, rest), [])
    if (victim === 2) ensemble.wipe(victim)
    ensemble.start(victim)
    await ensemble.untilServing(...ensemble.sids)
    t.deepEqual(await work(ensemble, `with-${victim}`, ensemble.sids), [])
  }
  const [first, ...others] = await ensemble.trees()
  for (const other of others) t.deepEqual(other, first)
  // The same is on disk.
  for (const sid of ensemble.sids) await ensemble.kill(sid)
  ensemble.startAll()
  await ensemble.untilServing(...ensemble.sids)
  for (const tree of await ensemble.trees()) t.deepEqual(Object.keys(tree), Object.keys(first!))
}
