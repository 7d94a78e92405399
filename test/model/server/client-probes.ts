/** Paths through a connection's life and its waits, on a server's core. Each returns what clients and operators see. */
import { passwordOf } from '../../../spec/session/password.js'
import type { Request } from '../../../spec/vocabulary/index.js'
import { figuresOf } from '../../../src/server/metrics/figures.js'
import { Bench } from '../../support/bench.js'
import { Replicas } from '../../support/replicas.js'
import { create, get } from '../../support/requests.js'
import {
  benchWith,
  encode,
  limits,
  long,
  numbers,
  ping,
  readAll,
  receive,
  set,
  times,
  watchAll,
} from '../../support/small-bench.js'
import type { Probe } from '../support/redirects.js'

type Step = (bench: Bench) => unknown

function observe(bench: Bench, steps: readonly Step[]): unknown {
  const seen = steps.map((step) => {
    step(bench)
    bench.core.flush()
    const sent = [...bench.sent].map(([id, chunks]) => [id, chunks.map(({ length }) => length)])
    return JSON.stringify([
      sent,
      bench.ended,
      [...bench.paused],
      bench.logged.length,
      bench.warnings,
      bench.notes,
    ])
  })
  return [seen, [...figuresOf(bench.core.context.metrics.families())].join()]
}

const send =
  (...requests: Request[]): Step =>
  (bench) =>
    bench.send(1, 1, ...requests)
const pass =
  (ms: number): Step =>
  (bench) =>
    bench.pass(ms)
const commit: Step = (bench) => bench.logged.length > 0 && bench.durable()
const open: Step = ({ core }) => core.connectionOpened(1, '127.0.0.1', 1)
const greet: Step = (bench) => bench.greet(1)
const renew = (bench: Bench, sessionId: bigint) =>
  bench.greet(1, { sessionId, passwd: passwordOf(sessionId) })
const badLength: Step = (bench) => receive(bench, 1, Buffer.alloc(4, 0xff))
const badAuth = send({ op: 'auth', authType: 0, scheme: 'unknown', auth: Buffer.alloc(0) })
const end: Step = ({ core }) => core.closeAll()
const lose: Step = ({ core }) => core.connectionClosed(1)
const write = send(set('/'))

const onStandalone: readonly (readonly Step[])[] = [
  [open],
  [open, (bench) => receive(bench, 1, Buffer.from('ruok'))],
  [open, (bench) => bench.wait(60_000)],
  [greet],
  [(bench) => bench.greet(1, { lastZxidSeen: 99n })],
  [(bench) => renew(bench, 99n)],
  [(bench) => bench.connect(2), (bench) => renew(bench, bench.sessionOf(2))],
  [greet, commit],
  [greet, commit, write],
  [greet, commit, badAuth],
  [greet, commit, write, badAuth],
  [(bench) => Object.assign(bench.core.context.parts, { isReadOnly: true }), greet],
]

/** Each path continues with each interruption. The last steps get another reaction from each state. */
export const connectionProbes = [[], [badLength], [end], [lose]].flatMap((interruption): Probe[] => {
  const suffix = (settle: Step) => [...interruption, send(ping), settle, send(ping), end, lose]
  const onLearner = (isAlive: boolean) => () => {
    const replicas = new Replicas(1)
    replicas.connect(1, 1)
    const session = isAlive ? replicas.leader.sessionOf(1) : 99n
    return observe(replicas.server(2), [(bench) => renew(bench, session), ...suffix(() => replicas.settle())])
  }
  return [
    ...onStandalone.map((path) => () => observe(new Bench(), [...path, ...suffix(commit)])),
    () => observe(new Bench({ localSessionsEnabled: true }), [greet, ...suffix(commit)]),
    onLearner(true),
    onLearner(false),
  ]
})

const stall: Step = (bench) => bench.stalled.add(1)
const read: Step = (bench) => readAll(bench, 1)
const work: Step = (bench) => bench.work()
const writes = (count: number) => send(...times(count, () => set('/')))

/** Each look at the clock ends a time slice. The first comes after 32 requests. */
function slowDown({ core }: Bench): void {
  let ms = 0
  core.context.parts.clock.elapsed = () => (ms += limits.clientSliceMs)
}

/** Time passes while the clients ping. */
const passPinging =
  (ms: number, eachTick: Step = () => {}): Step =>
  (bench) => {
    for (let left = ms; left > 0 && bench.ended.length === 0; left -= limits.stallMs) {
      for (const id of bench.core.connections.keys()) if (!bench.paused.has(id)) bench.send(id, -2, ping)
      eachTick(bench)
      bench.pass(limits.stallMs)
    }
  }

/** The notifications of client 1 fill the output, which client 3 needs for a long reply. */
function fillWithEvents(bench: Bench): void {
  const path = `/${'x'.repeat(8000)}`
  bench.send(2, 1, create(path))
  for (const step of [commit, work, send(watchAll), stall]) step(bench)
  for (let left = 1000; left > 0 && bench.core.connections.get(2)!.input.backlog === undefined; left--) {
    bench.send(2, 2, set(path))
    bench.durable()
  }
  bench.send(3, 1, get('/0'))
}

/** More incomplete frames arrive than fit the memory. */
function fillWithFrames(bench: Bench): void {
  for (const id of numbers(bench.core.connections.size))
    receive(bench, id, encode(set('/0', long)).subarray(0, long - 200))
}

const waits: readonly (readonly [Parameters<typeof benchWith>[0], ...Step[]])[] = [
  [{}, stall, send(...times(8, () => get('/0'))), read],
  [{}, stall, send(get('/0')), pass(500), read, pass(500)],
  [{}, send(set('/'), ...times(8, () => get('/0'))), commit, work],
  [{}, write, pass(1000), commit, pass(500)],
  [{}, slowDown, send(...times(31, () => ping), set('/'), ping), commit, work],
  [
    { globalOutstandingLimit: 0 },
    writes(2),
    (bench) => bench.send(2, 1, set('/')),
    (bench) => bench.durable(bench.logged.at(-2)!.header.zxid),
    commit,
  ],
  [{ globalOutstandingLimit: 0 }, writes(2), pass(15_000)],
  [{}, write, passPinging(2 * limits.maxWaitMs)],
  [{ clients: 3 }, fillWithEvents, passPinging(2 * limits.maxWaitMs, (bench) => bench.drain(1))],
  [{ clients: 20 }, fillWithFrames, pass(3 * limits.stallMs)],
]

export const flowProbes = waits.map(
  ([options, ...steps]): Probe =>
    () =>
      observe(benchWith(options), steps),
)
