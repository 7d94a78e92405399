/** The reply to a request that has waited longer than `throttled_op_wait_time`. */
// runner: computes
import test from 'ava'
import { ErrorCode } from '../../spec/vocabulary/index.js'
import { Bench } from '../support/bench.js'
import { create, get } from '../support/requests.js'

test('WIRE-80, SERVICE-24: ThrottledOp behind a pending write has the zxid of that write', (t) => {
  const bench = new Bench({ requestThrottleMaxRequests: 2, throttledOpWaitTime: 10 })
  bench.connect(1)
  bench.connect(2)
  bench.send(2, 1, create('/a'))
  bench.send(1, 1, create('/b'), get('/'))
  bench.now += 100
  for (const zxid of [3n, 4n]) {
    bench.durable(zxid)
    bench.work()
  }
  // The last reply is only a header: xid, zxid, error.
  const header = Buffer.concat(bench.sent.get(1)!).subarray(-16)
  t.deepEqual([header.readBigInt64BE(4), header.readInt32BE(12)], [4n, ErrorCode.ThrottledOp])
})
