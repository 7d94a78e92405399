/** One proposal a second is followed to each server's acknowledgement. */
// runner: computes
import test from 'ava'
import { AckSample } from '../../../src/server/metrics/ack-sample.js'

const header = (zxid: bigint, time: number) => ({ clientId: 1n, cxid: 0, zxid, time, type: 5 })

test('each server’s latency is measured once a second, and a late one keeps its sample', (t) => {
  let now = 0
  const took: [bigint, number][] = []
  const sample = new AckSample(
    () => now,
    (sid, ms) => took.push([sid, ms]),
  )
  for (const sid of [1n, 2n]) sample.acknowledged(sid, 0n) // that of NEWLEADER
  sample.proposed(header(1n, 5000))
  sample.proposed(header(2n, 5001))
  now = 5004
  sample.acknowledged(1n, 1n)
  sample.acknowledged(1n, 2n)
  t.deepEqual(took, [[1n, 4]])
  sample.proposed(header(3n, 6500))
  now = 6600
  sample.acknowledged(1n, 3n)
  sample.acknowledged(2n, 3n)
  t.deepEqual(took.slice(1), [
    [1n, 100],
    [2n, 1600],
  ])
})

test('a server that reconnects is not blamed for the time in between', (t) => {
  const sample = new AckSample(
    () => 99_000,
    () => t.fail(),
  )
  sample.acknowledged(1n, 0n)
  sample.proposed(header(1n, 5000))
  sample.forget(1n)
  sample.acknowledged(1n, 1n)
  t.pass()
})
