/**
 * Clients that are used carelessly leave nothing behind, and Apache's servers at work. `CARELESS_SECONDS=n` takes another time,
 * `SEED=n` the seed of an earlier run.
 */
// runner: alone
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import test from 'ava'
import { type Client, connect, ZooKeeperError } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { isApacheInstalled } from './apache.js'
import { CarelessProcesses } from './careless-processes.js'
import { MixedEnsemble } from './mixed-ensemble.js'
import { runs, seed } from '../support/runs.js'
import { ifInstalled } from '../support/skips.js'

const run = ifInstalled(isApacheInstalled, 'zookeeper', test)

/** Several at a time. */
async function often(times: number, use: (number: number) => Promise<unknown>): Promise<void> {
  let next = 0
  const line = async (): Promise<void> => {
    while (next < times) await use(next++)
  }
  await Promise.all(Array.from({ length: 100 }, line))
}

const uses: Readonly<Record<string, (client: Client) => Promise<unknown>>> = {
  'a counter object for each addition': (client) => often(2000, () => client.counter('/hits').add()),
  'a counter for each user': (client) => often(2000, (user) => client.counter(`/users/${user}`).add()),
  'more ephemeral znodes than a transaction can delete': async (client) => {
    const path = `/${'x'.repeat(900)}-`
    const create = (): Promise<unknown> => client.create(path, '', { ephemeral: true, sequential: true })
    let refused = 0
    await often(3000, () =>
      create().catch((error: unknown) => {
        if (!(error instanceof ZooKeeperError) || error.code !== 'TooManyEphemerals') throw error
        refused++
      }),
    )
    if (refused < 1800) throw new Error(`only ${refused} are refused`)
  },
}

run(
  'an ensemble of Apache’s servers works after clients have made very many objects and znodes',
  async (t) => {
    t.timeout(600_000)
    const ensemble = await MixedEnsemble.of(['apache', 'apache', 'apache'], ['forceSync=no'])
    t.teardown(() => ensemble.stop())
    ensemble.startAll()
    await ensemble.untilServing(...ensemble.sids)
    const servers = ensemble.sids.map((sid) => `127.0.0.1:${ensemble.clientPort(sid)}`).join()
    for (const [name, use] of Object.entries(uses)) {
      const client = await connect(servers)
      await use(client)
      await client.close()
      await using next = await connect(servers)
      await next.create('/after-', name, { sequential: true })
      t.is((await next.getChildren('/')).children.filter((child) => child.startsWith('xxx')).length, 0, name)
    }
    // They can load what they have logged.
    for (const sid of ensemble.sids) await ensemble.kill(sid)
    ensemble.startAll()
    await ensemble.untilServing(...ensemble.sids)
    t.pass()
  },
)

/** Its thread stands still for more than two thirds of its session’s timeout, again and again. */
const busy = `
  const { parentPort, workerData } = require('node:worker_threads')
  const { setTimeout: sleep } = require('node:timers/promises')
  import(workerData.module).then(async ({ connect }) => {
    const client = await connect(workerData.address, { sessionTimeout: 10_000 })
    const states = []
    const note = async () => { for await (const state of client.states()) states.push(state) }
    const noted = note()
    for (let times = 0; times < 3; times++) {
      await sleep(500)
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 7000)
    }
    await sleep(1000)
    await client.close()
    await noted
    parentPort.postMessage(states)
  })
`

// Before the others, which would keep its server busy.
test.serial(
  'CLIENT-26: a process that is busy for most of its session’s time keeps its connection',
  async (t) => {
    await using server = await startServer()
    const module = new URL('../../src/client/io/connect.js', import.meta.url).href
    const worker = new Worker(busy, { eval: true, workerData: { module, address: server.address } })
    const [states] = (await once(worker, 'message')) as [unknown]
    t.deepEqual(states, ['connected', 'closed'])
  },
)

const seconds = Number(process.env['CARELESS_SECONDS'] ?? runs(60))

for (const kind of ['zoospec', 'apache'] as const) {
  const runFor = kind === 'zoospec' ? test : run
  runFor(
    `CLIENT-50, LOCK-42, ${kind}: careless processes leave nothing behind, whatever fails`,
    async (t) => {
      t.timeout((seconds + 600) * 1000)
      const all = await CarelessProcesses.start(kind, seed)
      t.teardown(() => all.stop())
      await all.failUntil(Date.now() + seconds * 1000)
      if (all.complaints.length === 0) await all.validateServers()
      t.log(`${all.uses} uses; ${all.story.join('; ')}`)
      t.deepEqual(all.complaints, [])
    },
  )
}
