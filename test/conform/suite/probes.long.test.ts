/** A wrong answer to a probe is a problem of its own. It neither ends the suite nor fails a case that doesn't get it. */
import test, { type ExecutionContext } from 'ava'
import { UnusableTarget } from '../../../src/conform/io/unusable-target.js'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { withTarget } from '../../support/with-target.js'
import { type Faults, startFaultyServer } from '../../support/faulty-server.js'
import { rotate } from '../../support/skips.js'
import { report } from '../report/runs.js'

const [ordinary] = parseCases(
  '# TREE-49: a case\na: create /x\na: getData /x\na: delete /x version=7\na: delete /x',
  'own.txt',
)

/** The server makes its mistake only until the probes have ended. */
async function probeWith(t: ExecutionContext, alter: NonNullable<Faults['alter']>) {
  t.timeout(300_000)
  let isProbing = true
  const server = await startFaultyServer({ alter: (frame, op) => (isProbing ? alter(frame, op) : frame) })
  t.teardown(() => server.stop())
  return withTarget(
    { host: '127.0.0.1', port: server.port },
    { destructive: true },
    async ({ run, faults, target }) => {
      isProbing = false
      return { faults, target, result: await run(ordinary!) }
    },
  )
}

/** The offsets of 32-bit words in a frame. A record begins with a length, a count or a czxid. */
const header = { xid: 0, epoch: 4, counter: 8, err: 12, record: 16, 'second word': 20 }
const operations = [
  ...['create', 'ping', 'exists', 'getData', 'setData', 'getChildren', 'getChildren2', 'delete', 'sync'],
  ...['getACL', 'setACL', 'auth', 'multi', 'setWatches', 'closeSession', 'create2', 'sasl', 'reconfig'],
  ...['createContainer', 'createTTL', 'addWatch', 'checkWatches', 'removeWatches', 'multiRead', 'check'],
  ...['getEphemerals', 'getAllChildrenNumber'],
]
const fields: Record<string, Record<string, number>> = {
  connect: { protocolVersion: 0, 'high id': 8, 'low id': 12, 'password length': 16, password: 20 },
  notification: { ...header, 'path length': 24, path: 28 },
  whoAmI: { ...header, 'user length': 26, user: 30 },
  ...Object.fromEntries(operations.map((op) => [op, header])),
}
const mistakes = Object.entries(fields).flatMap(([op, own]) =>
  Object.entries(own).flatMap(([field, offset]) =>
    [0, -1, 2 ** 31 - 1].map((value) => ({ op, field, offset, value })),
  ),
)

for (const [declare, { op, field, offset, value }] of rotate(test.serial, mistakes, 29))
  declare(`probes get ${value} as the ${field} of ${op}`, async (t) => {
    const found = await probeWith(t, (frame, of) => {
      if (of === op && frame.length >= offset + 4) frame.writeInt32BE(value, offset)
    }).catch((error: unknown) => {
      // Without a session or a znode there is nothing to test.
      t.true(error instanceof UnusableTarget && ['connect', 'create'].includes(op), (error as Error).stack)
    })
    if (found === undefined) return
    const { text } = report([...found.faults, found.result], [], { suite: 'server' })
    t.is(found.result.deviation, undefined, text)
    t.is(found.target.clientAddress, '127.0.0.1')
  })

test.serial('SESSION-11: probes report a session id that the server repeats', async (t) => {
  const { faults, result } = await probeWith(
    t,
    (frame, op) => void (op === 'connect' && frame.writeBigInt64BE(7n, 8)),
  )
  t.true(faults.some(({ deviation }) => deviation!.code === 'session-id-reused'))
  t.is(result.outcome, 'passed')
})
