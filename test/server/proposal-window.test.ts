/** The writes of a standalone server that wait for their zxid. */
// runner: computes
import test from 'ava'
import { CreateMode, type Request } from '../../spec/vocabulary/index.js'
import { defaultConfig } from '../../src/server/config/config.js'
import { deriveLimits } from '../../src/server/limits.js'
import { LocalReplication } from '../../src/server/replication/local-replication.js'
import { Bench } from '../support/bench.js'
import { create } from '../support/requests.js'

const limits = deriveLimits({ ...defaultConfig(), juteMaxBuffer: 4096 }, { unit: 4096, clientSliceMs: 0 })
const set = (bytes: number): Request => ({ op: 'setData', path: '/', data: Buffer.alloc(bytes), version: -1 })
const remove = (path: string): Request => ({ op: 'delete', path, version: -1 })

class PacedBench {
  isCongested = false
  private readonly later: (() => void)[] = []
  private replication!: LocalReplication
  readonly bench: Bench = new Bench(
    {},
    (journal, parts) =>
      (this.replication = new LocalReplication(journal, parts, {
        limits,
        clock: { elapsed: () => 0, soon: (action) => void this.later.push(action) },
        congestion: () => (this.isCongested ? 'log' : undefined),
        run: (work) => this.bench.core.replicate(work),
      })),
  )

  /** Ends the congestion, and makes all writes final. */
  settle(): void {
    this.isCongested = false
    this.replication.window.wake()
    while (this.later.length > 0) this.later.shift()!()
    this.bench.durable()
  }
}

test('WIRE-85: sessions that expire together end over several time slices', (t) => {
  const pacedBench = new PacedBench()
  const { bench } = pacedBench
  for (const id of [1, 2, 3]) bench.connect(id)
  bench.wait(20_000)
  t.is(bench.logged.length, 3 + 1)
  bench.durable()
  t.false(bench.core.isIdle)
  pacedBench.settle()
  t.is(bench.core.context.parts.sessions.count, 0)
})

test('WIRE-84: only a limited weight of short writes passes a waiting write', (t) => {
  const pacedBench = new PacedBench()
  const { bench } = pacedBench
  for (const id of [1, 2]) bench.connect(id)
  pacedBench.isCongested = true
  bench.send(1, 1, set(1000))
  for (let xid = 1; xid <= 70; xid++) {
    bench.send(2, xid, set(1))
    bench.durable()
  }
  const passed = bench.xids(2).length
  t.true(passed > 10 && passed < 70, `${passed}`)
  t.deepEqual(bench.xids(1), [])
  pacedBench.settle()
  t.true(bench.core.isIdle)
})

test('SERVICE-60: a reaping that has waited spares a znode that was replaced meanwhile', (t) => {
  const pacedBench = new PacedBench()
  const { bench } = pacedBench
  bench.connect(1)
  for (const path of ['/a', '/b'])
    bench.send(
      1,
      1,
      { ...create(path, CreateMode.container), op: 'createContainer' },
      create(`${path}/x`),
      remove(`${path}/x`),
    )
  bench.durable()
  pacedBench.isCongested = true
  bench.send(1, 1, set(1000), remove('/a'), create('/a'))
  bench.core.reap()
  pacedBench.settle()
  t.truthy(bench.core.state.tree.get('/a'))
  t.falsy(bench.core.state.tree.get('/b'))
})

test('WIRE-84, SERVICE-23: writes beyond the window wait, and a short one of their session stays behind them', (t) => {
  const pacedBench = new PacedBench()
  const { bench } = pacedBench
  bench.connect(1)
  const half = set(limits.proposals / 2)
  bench.send(1, 1, half, half, half, set(1))
  t.is(bench.logged.length, 1 + 2)
  bench.durable()
  pacedBench.settle()
  t.deepEqual(
    bench.logged.map(({ header }) => header.cxid),
    [0, 1, 2, 3, 4],
  )
})

test('SESSION-57, SERVICE-23: an expiry passes the waiting writes of other sessions, and follows those of its own', (t) => {
  const pacedBench = new PacedBench()
  const { bench } = pacedBench
  for (const id of [1, 2]) bench.connect(id)
  pacedBench.isCongested = true
  bench.send(1, 1, set(1000), create('/lock', CreateMode.ephemeral))
  for (const id of [1, 2]) bench.core.connectionClosed(id)
  bench.wait(20_000)
  const logged = () => bench.logged.slice(2).map(({ txn }) => txn.op)
  t.deepEqual(logged(), ['closeSession'])
  pacedBench.settle()
  t.deepEqual(logged(), ['closeSession', 'setData', 'create', 'closeSession'])
  t.falsy(bench.core.state.tree.get('/lock'))
})
