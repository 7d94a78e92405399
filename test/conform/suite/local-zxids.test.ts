/** A read that takes a zxid on its own member is found, and the members are levelled again. */
import test, { type ExecutionContext } from 'ava'
import { connect } from '../../../src/conform/suite/suite-sessions.js'
import { findLocalZxids } from '../../../src/conform/suite/target/local-zxids.js'
import { startServer } from '../../../src/server/io/embedded-server.js'

const reads = [{ op: 'ping' }, { op: 'getACL', path: '/' }, { op: 'sync', path: '/' }] as const

/** Each connection stands for a member, whose czxids are ahead by its count. `culprit` raises that count. */
async function find(t: ExecutionContext, counts: bigint[], culprit?: string) {
  const server = await startServer()
  t.teardown(() => server.stop())
  const clients = await Promise.all(
    counts.map(() => connect({ host: '127.0.0.1', port: server.port }, 40_000, 60_000)),
  )
  for (const [at, client] of clients.entries())
    client.correct = (op, reply) => {
      if (op === culprit) counts[at]!++
      const { result } = reply
      if (result?.op !== 'exists') return reply
      return {
        ...reply,
        result: { ...result, stat: { ...result.stat, czxid: result.stat.czxid + counts[at]! } },
      }
    }
  return (await findLocalZxids(clients, '', reads, 60_000)).map(({ op }) => op)
}

test('SERVICE-20: the read that moves a member ahead is named, and levels the members', async (t) => {
  const counts = [4n, 0n, 2n]
  t.deepEqual(await find(t, counts, 'getACL'), ['getACL'])
  t.deepEqual(counts, [4n, 4n, 4n])
})

test('SERVICE-20: no read is blamed for zxids that differ for another reason', async (t) => {
  t.deepEqual(await find(t, [4n, 0n, 2n]), [])
  t.deepEqual(await find(t, [4n, 0n, 2n], 'create'), [])
})
