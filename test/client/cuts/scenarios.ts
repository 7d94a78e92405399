/** A short scenario with concurrent calls for each recipe, cache and watch loop. Each ends by comparing its views with the server. */
import assert from 'node:assert/strict'
import type { Client, Held } from '../../../src/client/io/connect.js'
import { orNull } from '../../../src/client/result-of.js'
import { ZooKeeperError } from '../../../src/client/zookeeper-error.js'
import { held, type Scenario, type Stage } from './cut-stage.js'
import { childrenAt, dataAt, readTree } from './server-tree.js'
import { viewScenarios } from './view-scenarios.js'

/** A call may fail only if a session ends, and must then say whether it may have taken effect. */
async function effectOf({ expires }: Stage, call: Promise<unknown>): Promise<ZooKeeperError['effect']> {
  try {
    await call
    return 'done'
  } catch (error) {
    if (expires && error instanceof ZooKeeperError) return error.effect
    throw error
  }
}

function assertTimes(count: number, effects: readonly ZooKeeperError['effect'][]): void {
  const min = effects.filter((effect) => effect === 'done').length
  const max = effects.filter((effect) => effect !== 'none').length
  assert.ok(count >= min && count <= max, `${count} writes took effect, and calls reported ${effects.join()}`)
}

/** Two calls of the client and one of the other compete, and at most `limit` hold at a time. */
const competing =
  (acquire: (client: Client, number: number) => Promise<Held | null>, limit: number): Scenario =>
  async (stage) => {
    const { client, other } = stage
    const holders: Held[] = []
    const work = async (who: Client, number: number): Promise<void> => {
      const own = await acquire(who, number)
      if (own === null) return
      holders.push(own)
      assert.ok(holders.filter(({ isHeld }) => isHeld).length <= limit, 'too many holders')
      await stage.sleep(30)
      await own.release()
    }
    stage.begin({ outage: () => work(other, 3), offline: () => work(client, 4) })
    await Promise.all([work(other, 0), work(client, 1), work(client, 2)])
    await stage.end()
    const left = Object.keys(await readTree(stage, '/r')).filter((path) => path.includes('_c_'))
    assert.deepEqual(left, [])
  }

/** A reader gets every event in order. If it misses any, it gets a null, and at the end it reads again. */
const reading =
  (outage: (stage: Stage, publish: () => Promise<void>) => Promise<unknown>, isLossy: boolean): Scenario =>
  async (stage) => {
    const { client, other } = stage
    let count = 0
    const publish = () => other.topic('/t').publish(String(count++))
    for (let at = 0; at < 3; at++) await publish()
    stage.begin({ outage: () => outage(stage, publish) })
    const events = stage.collect(await client.topic('/t').subscribe())
    const first = count
    await Promise.all([publish(), publish()])
    await stage.end()
    await publish()
    await stage.sleep(100)
    const numbers = events.map((event) => event && Number(event))
    assert.equal(numbers.at(-1), count - 1)
    assert.ok(isLossy || stage.expires || !numbers.includes(null), 'a gap without a cause')
    assert.ok(numbers[0] === null || numbers[0]! <= first, `it began late: ${numbers.join()}`)
    for (const [at, number] of numbers.entries()) {
      const previous = numbers[at - 1] ?? null
      assert.ok(number === null || previous === null || number === previous + 1, `a gap: ${numbers.join()}`)
    }
    assert.equal((await childrenAt(stage, '/t')).filter((name) => name.includes('-at-')).length, 1)
  }

/** Concurrent writes take effect as often as their calls report, and in their order. */
const appending =
  (append: (client: Client, data: string) => Promise<void>, prefix: string): Scenario =>
  async (stage) => {
    const effects: Promise<ZooKeeperError['effect']>[] = []
    const add = () =>
      (effects[effects.length] = held(effectOf(stage, append(stage.client, `${effects.length}`))))
    stage.begin({ outage: () => append(stage.other, 'other'), offline: add })
    await Promise.all([add(), add()])
    await stage.end()
    const tree = Object.entries(await readTree(stage, '/q'))
    const stored = tree.flatMap(([path, data]) => (path.includes(prefix) && data !== 'other' ? [data] : []))
    assert.deepEqual(stored, stored.toSorted())
    for (const [at, effect] of effects.entries())
      assertTimes(stored.filter((data) => data === `${at}`).length, [await effect])
  }

export const scenarios: Readonly<Record<string, Scenario>> = {
  lock: competing((client) => client.lock('/r/lock'), 1),
  tryLock: competing((client) => client.tryLock('/r/lock'), 1),
  'readLock and writeLock': competing(
    (client, number) => (number === 0 || number === 2 ? client.readLock('/r') : client.writeLock('/r')),
    2,
  ),
  semaphore: competing((client) => client.semaphore('/r', 2), 2),

  async 'a lock that is given up'(stage) {
    const { client, other } = stage
    const lock = await other.lock('/r')
    const giveUp = new AbortController()
    stage.begin({ offline: async () => giveUp.abort() })
    const waiting = assert.rejects(client.lock('/r', { signal: giveUp.signal }), { name: 'AbortError' })
    await stage.sleep(50)
    giveUp.abort()
    await waiting
    await stage.end()
    await lock.release()
    assert.deepEqual(await childrenAt(stage, '/r'), [])
  },

  async 'a lock whose znode is deleted'(stage) {
    const { client, other } = stage
    stage.begin({ outage: () => orNull(other.delete('/r', { recursive: true })) })
    const lock = await client.lock('/r')
    await stage.end()
    assert.equal(lock.isHeld, (await childrenAt(stage, '/r')).length === 1)
  },

  async 'lock.multi'(stage) {
    await stage.other.create('/w')
    const lock = await stage.client.lock('/r')
    const effects: Promise<ZooKeeperError['effect']>[] = []
    const job = { create: '/w/job-', options: { sequential: true } }
    const write = () => (effects[effects.length] = held(effectOf(stage, lock.multi([job]))))
    stage.begin({ outage: () => stage.other.create('/w/other'), offline: write })
    await Promise.all([write(), write()])
    await stage.end()
    await lock.release()
    const jobs = (await childrenAt(stage, '/w')).filter((name) => name !== 'other')
    assertTimes(jobs.length, await Promise.all(effects))
    assert.deepEqual(await childrenAt(stage, '/r'), [])
  },

  async 'lead and leader'(stage) {
    const { client, other } = stage
    const first = await other.lead('/r', 'first')
    stage.begin({ outage: () => first.release() })
    const leaders = stage.collect(client.leader('/r'))
    await Promise.all([client.lead('/r', 'second'), stage.sleep(30).then(() => first.release())])
    await stage.end()
    assert.equal(leaders.at(-1)?.data.toString(), (await other.contenders('/r'))[0]?.name)
  },

  // A member whose session ends counts as having left, and its call waits for another group. So a latecomer keeps arriving.
  async barrier(stage) {
    const { client, other } = stage
    const pass = async (who: Client, signal?: AbortSignal) =>
      (await who.barrier('/r', 2, { signal })).release()
    const done = new AbortController()
    const arriveLate = async (): Promise<void> => {
      for (await stage.sleep(15_000); stage.expires; await stage.sleep(1000)) await pass(other, done.signal)
    }
    void arriveLate().catch(() => {})
    stage.begin()
    await Promise.all([pass(client), pass(client)])
    done.abort()
    await stage.end()
    assert.deepEqual(
      (await childrenAt(stage, '/r')).filter((name) => !stage.expires || !name.startsWith('gate')),
      [],
    )
  },

  async 'barrier of one'(stage) {
    stage.begin()
    await (await stage.client.barrier('/r', 1)).release()
    await stage.end()
    if (!stage.expires) assert.deepEqual(await childrenAt(stage, '/r'), [])
  },

  async counter(stage) {
    const effects: Promise<ZooKeeperError['effect']>[] = []
    const add = (who = stage.client) =>
      (effects[effects.length] = held(effectOf(stage, who.counter('/c/n').add())))
    stage.begin({ outage: () => add(stage.other), offline: add })
    await Promise.all([add(), add()])
    await stage.end()
    assertTimes(Number(await stage.client.counter('/c/n').get()), await Promise.all(effects))
  },

  'queue.put': appending((client, data) => client.queue('/q').put(data), 'item-'),
  'topic.publish': appending((client, data) => client.topic('/q').publish(data), 'event-'),

  // Two consumers wait, and items arrive one by one. The first item is released once.
  async 'queue.take'(stage) {
    const { client, other } = stage
    await other.create('/q')
    const stop = new AbortController()
    const handling = new Set<Held & { readonly data: Buffer }>()
    let hasReleased = false
    const consume = async (): Promise<void> => {
      for (;;) {
        const item = await client.queue('/q').take({ signal: stop.signal })
        for (const { isHeld, data } of handling)
          assert.ok(!isHeld || !data.equals(item.data), 'two hold an item')
        handling.add(item)
        await stage.sleep(20)
        if (!hasReleased) hasReleased = true
        else if ((await effectOf(stage, item.finish())) === 'done') {
          handling.delete(item)
          continue
        }
        await item.release()
      }
    }
    stage.begin({ outage: async () => await other.queue('/q').put('more') })
    const consumers = [consume(), consume()].map((run) => held(assert.rejects(run, { name: 'AbortError' })))
    await stage.sleep(30)
    await other.queue('/q').put('task')
    await stage.end()
    await stage.sleep(1000)
    stop.abort()
    await Promise.all(consumers)
    assert.deepEqual(
      (await childrenAt(stage, '/q')).filter((name) => !name.startsWith('_c_')),
      [],
    )
  },

  // The call that is given up may have claimed the item already. The other call must get it, and keep it.
  async 'a take that is given up'(stage) {
    const { client, other } = stage
    await other.queue('/q').put('task')
    const giveUp = new AbortController()
    stage.begin({ offline: async () => giveUp.abort() })
    const first = client.queue('/q').take({ signal: giveUp.signal })
    const second = held(client.queue('/q').take())
    void second.then(() => giveUp.abort())
    await first.then(
      (item) => item.release(),
      () => assert.ok(giveUp.signal.aborted),
    )
    const item = await second
    await stage.end()
    assert.ok(item.isHeld || stage.expires, 'the claim is gone')
    assert.equal(item.isHeld, (await other.exists(item.paths.claim)) !== null)
  },

  async 'queue.take against another consumer'(stage) {
    const { client, other } = stage
    await other.queue('/q').put('task')
    const borrow = async () => {
      const giveUp = new AbortController()
      void stage.sleep(20).then(() => giveUp.abort())
      await other
        .queue('/q')
        .take({ signal: giveUp.signal })
        .then(
          (item) => item.release(),
          () => {},
        )
    }
    stage.begin({ outage: borrow })
    const [item] = await Promise.all([client.queue('/q').take(), borrow()])
    await stage.end()
    assert.equal(item.isHeld, (await other.exists(item.paths.claim)) !== null)
  },

  'topic.subscribe': reading(async ({ other }, publish) => {
    await publish()
    await other.topic('/t').clean()
  }, false),
  'a topic that is deleted': reading(async (stage, publish) => {
    await stage.other.delete('/t', { recursive: true })
    await publish()
  }, true),

  async 'topic.clean'(stage) {
    const { client, other } = stage
    for (const data of ['a', 'b', 'c']) await other.topic('/t').publish(data)
    stage.begin({ outage: () => other.topic('/t').clean() })
    const clean = () => effectOf(stage, client.topic('/t').clean())
    const effects = await Promise.all([clean(), clean()])
    await stage.end()
    const events = (await childrenAt(stage, '/t')).filter((name) => name.startsWith('event-'))
    if (effects.includes('done')) assert.deepEqual(events, [])
  },

  async join(stage) {
    const { client, other } = stage
    let count = 0
    let setData = async (): Promise<void> => {}
    stage.begin({ outage: () => orNull(other.delete('/g/me')), offline: () => setData() })
    const member = await client.join('/g', 'me', '0')
    setData = () => member.setData(String(++count))
    await Promise.all([setData(), setData()])
    await stage.end()
    assert.equal(await dataAt(stage, '/g/me'), String(count))
    assert.equal((await other.exists('/g/me'))!.ephemeralOwner, client.session.id)
  },

  async 'leave and join again'(stage) {
    const { client, other } = stage
    const [first, last] = await Promise.all([client.join('/g', 'me', 'first'), client.join('/g', 'last')])
    stage.begin({ outage: () => orNull(other.delete('/g/last')) })
    await Promise.all([first.leave(), client.join('/g', 'me', 'second'), last.leave()])
    await stage.end()
    assert.deepEqual(await readTree(stage, '/g'), { '/g': '', '/g/me': 'second' })
  },

  async 'recursive delete'(stage) {
    const { client, other } = stage
    await other.multi(['/v', '/v/a', '/v/a/x', '/v/b'].map((create) => ({ create })))
    stage.begin({ outage: () => orNull(other.create('/v/a/y')) })
    await client.delete('/v', { recursive: true })
    await stage.end()
    assert.equal(await other.exists('/v'), null)
  },

  ...viewScenarios,
}
