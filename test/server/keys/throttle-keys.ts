/** Keys that limit how much clients may ask for. Time passes only when the test says so. */
import { ErrorCode, openAcl, type Request } from '../../../spec/vocabulary/index.js'
import { ConnectionThrottle } from '../../../src/server/connection-throttle.js'
import { Bench } from '../../support/bench.js'
import { get } from '../../support/requests.js'
import { configOf, create, type Effects } from './keyed-server.js'

const benchOf = (...lines: readonly string[]) => new Bench(configOf(lines))

/** The errors of a client's replies. */
const errorsOf = (bench: Bench, id: number) => bench.frames(id).map((frame) => frame.readInt32BE(12))

/** The replies to a client whose request waits for 100 ms, because another client's write isn't on disk yet. */
function late(request: Request, ...lines: readonly string[]): { bench: Bench; errors: readonly number[] } {
  const bench = benchOf('request_throttle_max_requests=1', 'tickTime=10', ...lines)
  bench.connect(1)
  bench.greet(2, { timeOut: 50 })
  bench.durable()
  bench.sent.delete(2)
  bench.send(1, 1, create('/a'))
  bench.send(2, 1, request)
  bench.now += 100
  bench.durable()
  return { bench, errors: errorsOf(bench, 2) }
}

/** How many of ten clients get a session at once, after some milliseconds. */
function admitted(lines: readonly string[], after = 0, session = {}): number {
  const bench = benchOf('connection_throttle_fill_count=0', ...lines)
  bench.now += after
  for (let id = 1; id <= 10; id++) bench.greet(id, session)
  return 10 - bench.ended.length
}

/** How many of many sessions are admitted at random while there are tokens, after the bucket was empty for some time. */
function afterFlood(...lines: readonly string[]): number {
  const settings = ['connection_throttle_tokens=1000', 'connection_throttle_fill_time=1000', ...lines]
  let drawn = 0
  const throttle = new ConnectionThrottle(configOf(settings), 0, () => (drawn++ % 100) / 100)
  for (let at = 0; at < 1000; at++) throttle.admits('global', 0)
  for (let now = 1; now <= 10; now++) throttle.admits('global', now * 10)
  drawn = 0
  return Array.from({ length: 100 }, () => throttle.admits('global', 1_000_000)).filter(Boolean).length
}
const freeze = 'connection_throttle_freeze_time=10'

/** How many of ten clients are admitted, if four use up the tokens and six come 100 ms later. */
function admittedAfterRefill(...settings: string[]): number {
  const bench = benchOf('connection_throttle_tokens=4', ...settings)
  for (let id = 1; id <= 4; id++) bench.greet(id)
  bench.now += 100
  for (let id = 5; id <= 10; id++) bench.greet(id)
  return 10 - bench.ended.length
}

export const throttleKeys: Effects = {
  async request_throttle_max_requests(t) {
    const { bench, errors } = late(get('/'))
    t.deepEqual(errors, [ErrorCode.Ok])
    bench.sent.delete(2)
    bench.send(1, 2, create('/b'))
    bench.send(2, 2, get('/'))
    t.deepEqual(errorsOf(bench, 2), [], 'it waits for the other client’s write')
    const free = benchOf()
    free.connect(1)
    free.connect(2)
    free.send(1, 1, create('/a'))
    free.send(2, 1, get('/'))
    t.is(errorsOf(free, 2).length, 1)
  },
  async throttled_op_wait_time(t) {
    const { bench, errors } = late(get('/'), 'throttled_op_wait_time=99')
    t.deepEqual(errors, [ErrorCode.ThrottledOp])
    const { throttled, throttleWaits } = bench.core.context.metrics
    t.deepEqual([throttled.value, throttleWaits.value], [1, 1])
    t.deepEqual(late(get('/'), 'throttled_op_wait_time=100').errors, [ErrorCode.Ok])
    t.deepEqual(late({ op: 'ping' }, 'throttled_op_wait_time=99').errors, [ErrorCode.Ok], 'WIRE-80')
    const auth = { op: 'auth', authType: 0, scheme: 'digest', auth: Buffer.from('a:b') } as const
    for (const request of [auth, { op: 'sasl', token: Buffer.alloc(0) } as const])
      t.deepEqual(late(request, 'throttled_op_wait_time=99').errors, late(request).errors)
  },
  async request_stale_latency_check(t) {
    t.deepEqual(late(get('/'), 'request_stale_latency_check=true').bench.ended, [2])
    t.deepEqual(late(get('/')).bench.ended, [])
  },
  async request_throttle_drop_stale(t) {
    const lines = ['request_stale_latency_check=true', 'request_throttle_drop_stale=false']
    t.deepEqual(late(get('/'), ...lines).bench.ended, [])
  },
  async largeRequestThreshold(t) {
    const sent = (...lines: readonly string[]) => {
      const bench = benchOf('largeRequestMaxBytes=2500', ...lines)
      bench.connect(1)
      bench.send(1, 1, create('/a'), create('/b'), create('/c'))
      bench.durable()
      return bench
    }
    const limited = sent('largeRequestThreshold=500')
    t.deepEqual(limited.ended, [1])
    t.is(limited.logged.length, 3, 'a session and two of the writes')
    t.deepEqual(sent('largeRequestThreshold=2000').ended, [])
    t.deepEqual(sent().ended, [])
  },
  async largeRequestMaxBytes(t) {
    for (const [max, isClosed] of [
      [900, true],
      [1100, false],
    ] as const) {
      const bench = benchOf('largeRequestThreshold=500', `largeRequestMaxBytes=${max}`)
      bench.connect(1)
      bench.send(1, 1, create('/a', 0, openAcl, Buffer.alloc(950)))
      t.is(bench.ended.length === 1, isClosed)
      if (isClosed) continue
      bench.durable()
      bench.send(1, 2, create('/b', 0, openAcl, Buffer.alloc(950)))
      t.deepEqual(bench.ended, [], 'answered requests don’t count')
    }
  },
  async connection_throttle_tokens(t) {
    t.is(admitted([]), 10)
    t.is(admitted(['connection_throttle_tokens=4']), 4)
  },
  async connection_throttle_fill_count(t) {
    const later = (count: number) =>
      admittedAfterRefill('connection_throttle_fill_time=100', `connection_throttle_fill_count=${count}`)
    t.is(later(1), 5)
    t.is(later(3), 7)
  },
  async connection_throttle_fill_time(t) {
    const later = (time: number) => admittedAfterRefill(`connection_throttle_fill_time=${time}`)
    t.is(later(100), 5)
    t.is(later(50), 6)
  },
  async connection_throttle_freeze_time(t) {
    t.is(afterFlood(), 100)
    t.is(afterFlood(freeze), 80, 'ten changes of 0.02')
    t.is(afterFlood('connection_throttle_freeze_time=50'), 96)
  },
  async connection_throttle_drop_increase(t) {
    t.is(afterFlood(freeze, 'connection_throttle_drop_increase=0.05'), 50)
  },
  async connection_throttle_drop_decrease(t) {
    t.is(afterFlood(freeze, 'connection_throttle_drop_decrease=0.1'), 90)
  },
  async connection_throttle_decrease_ratio(t) {
    // With half of the tokens taken, the probability sinks only if that counts as few.
    const refused = (ratio: number) => {
      const settings = ['connection_throttle_tokens=10', 'connection_throttle_fill_time=100000', freeze]
      settings.push(`connection_throttle_decrease_ratio=${ratio}`, 'connection_throttle_drop_increase=0.5')
      settings.push('connection_throttle_fill_count=6', 'connection_throttle_drop_decrease=0.5')
      const throttle = new ConnectionThrottle(configOf(settings), 0, () => 0.1)
      for (let at = 0; at < 10; at++) throttle.admits('global', 0)
      throttle.admits('global', 10)
      return !throttle.admits('global', 100_000)
    }
    t.true(refused(0.1))
    t.false(refused(0.5))
  },
  async connection_throttle_weight_enabled(t) {
    const local = ['localSessionsEnabled=true', 'connection_throttle_tokens=2']
    t.is(admitted(local), 2)
    t.is(admitted([...local, 'connection_throttle_weight_enabled=true']), 6, 'a local one takes a third')
  },
  async connection_throttle_global_session_weight(t) {
    const local = ['localSessionsEnabled=true', 'connection_throttle_tokens=1']
    const weighted = [...local, 'connection_throttle_weight_enabled=true']
    t.is(admitted([...weighted, 'connection_throttle_global_session_weight=5']), 5)
  },
  async connection_throttle_renew_session_weight(t) {
    const weighted = ['connection_throttle_tokens=2', 'connection_throttle_weight_enabled=true']
    const renewing = { sessionId: 1n }
    const throttled = (weight: number) => {
      const config = configOf([...weighted, `connection_throttle_renew_session_weight=${weight}`])
      const throttle = new ConnectionThrottle(config, 0, () => 1)
      return Array.from({ length: 10 }, () => throttle.admits('renewed', 0)).filter(Boolean).length
    }
    t.is(throttled(2), 3)
    t.is(throttled(6), 1)
    t.is(admitted(['connection_throttle_tokens=1'], 0, renewing), 0, 'no such session, or no token')
  },
  async connection_throttle_local_session_weight(t) {
    const local = ['localSessionsEnabled=true', 'connection_throttle_tokens=2']
    const weighted = [...local, 'connection_throttle_weight_enabled=true']
    t.is(admitted([...weighted, 'connection_throttle_local_session_weight=2']), 3)
  },
}
