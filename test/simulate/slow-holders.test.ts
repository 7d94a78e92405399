/** Locks on an ensemble with Apache's sample configuration, over slow links and failovers. `FAILOVERS=n` takes n seeds. */
// runner: computes, large
import test from 'ava'
import type { Lock } from '../../src/client/recipes/lock.js'
import { applyFault } from '../../src/simulate/ensemble/apply-fault.js'
import { SimulatedEnsemble } from '../../src/simulate/ensemble/simulated-ensemble.js'
import type { RecipeClient } from '../../src/simulate/recipes/recipe-client.js'
import type { User } from '../../src/simulate/recipes/recipe-workload.js'

const forever = 1_000_000

/** Starts three servers, and clients that each call `use` once. */
function start(
  seed: number,
  clients: number,
  timeout: number,
  use: (user: User) => Promise<void>,
): SimulatedEnsemble {
  const config = {
    tickTime: 2000,
    initLimit: 10,
    syncLimit: 5,
    minSessionTimeout: timeout,
    maxSessionTimeout: timeout,
  }
  const member = () => ({ network: <Own>(own: Own) => own, elect: () => undefined, holdsSync: () => false })
  const lock = () => ({
    progress: 'LOCK-44',
    use: (user: User) => use(user).then(() => user.sleep(forever)),
    checkEnd() {},
  })
  const ensemble = new SimulatedEnsemble(
    { seed, servers: 3, observers: 0, clients, duration: forever, recipes: ['lock'], faults: [] },
    { steering: { config, member, committed() {} }, recipes: { lock } },
  )
  ensemble.start()
  return ensemble
}

test("SESSION-85: a lock ends before its session, if the client's link stalls and then its server crashes", async (t) => {
  for (const seed of [1, 2, 3]) {
    let session = 0n
    const ensemble = start(seed, 1, 30_000, async ({ client, name, sleep, holds }) => {
      const { network, queue, clients, members } = ensemble
      const host = (clients[0] as RecipeClient).tap.heardFrom
      await client.create('/lock')
      await sleep(8700)
      network.cut(name, host)
      queue.after(10_200, () => network.heal(name, host))
      holds(await client.lock('/lock'))
      session = client.session.id
      members.find((each) => each.host === host)!.crash('kill')
      applyFault(ensemble, { type: 'isolateClient', client: 0, for: forever })
    })
    await ensemble.runUntil(80_000)
    t.is(ensemble.violation?.message, undefined)
    t.true(session !== 0n && !ensemble.order.isAlive(session))
  }
})

test('CLIENT-55, LOCK-31: over a slow link a lock fails, and leaves no znode; tryLock outlasts an outage', async (t) => {
  t.plan(4)
  const ensemble = start(1, 1, 4000, async ({ client, name, sleep, inTime }) => {
    await client.create('/lock')
    ensemble.network.lag = (_, to) => (to === name ? 900 : 0)
    await t.throwsAsync(client.lock('/lock'), { code: 'OperationTimeout' })
    await sleep(8000)
    t.deepEqual((await client.getChildren('/lock')).children, [])
    applyFault(ensemble, { type: 'isolateClient', client: 0, for: 25_000 })
    ensemble.network.lag = () => 0
    t.truthy(await inTime(client.tryLock('/lock')))
  })
  await ensemble.runUntil(70_000)
  t.is(ensemble.violation?.message, undefined)
})

test('CLIENT-55: tryLock fails if connections keep ending before its answers', async (t) => {
  t.plan(2)
  const ensemble = start(1, 1, 4000, async ({ client, name, inTime }) => {
    ensemble.network.lag = (_, to) => (to === name && client.state === 'connected' ? 3000 : 0)
    await t.throwsAsync(inTime(client.tryLock('/lock')), { code: 'OperationTimeout', message: /tryLock/ })
  })
  await ensemble.runUntil(40_000)
  t.is(ensemble.violation?.message, undefined)
})

const seeds = Number(process.env['FAILOVERS'] ?? 1)
const holders = 12

/** @param kind `ordered` switches the leader's machine off, so it closes no connection */
async function keptLocks(kind: 'kill' | 'ordered', timeout: number): Promise<number> {
  let kept = 0
  for (let seed = 1; seed <= seeds; seed++) {
    const locks: Lock[] = []
    const ensemble = start(seed, holders, timeout, async ({ client, name, random, sleep, holds }) => {
      await sleep((random.part() * timeout) / 2)
      locks.push(await client.lock(`/${name}`))
      holds(locks.at(-1)!)
    })
    await ensemble.runUntil(5000 + timeout + 370 * seed)
    ensemble.members.find(({ server }) => server?.mode === 'leading')!.crash(kind)
    await ensemble.runUntil(ensemble.queue.now + timeout)
    if (ensemble.violation !== undefined) throw ensemble.violation
    kept += locks.filter(({ isHeld }) => isHeld).length
  }
  return kept
}

test('CLIENT-53: a timeout of 4 s keeps all locks when the leader is killed', async (t) => {
  t.is(await keptLocks('kill', 4000), seeds * holders)
})

test("CLIENT-56: 30 s keep all locks when the leader's machine goes silent, and 10 s keep none", async (t) => {
  t.is(await keptLocks('ordered', 30_000), seeds * holders)
  t.is(await keptLocks('ordered', 10_000), 0)
})
