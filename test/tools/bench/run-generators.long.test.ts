/** The load generators on a real server. No assertion depends on its speed. */
import test from 'ava'
import { connect } from '../../../src/client/io/connect.js'
import { startContender } from '../../../tools/bench/contenders.js'
import { startCpuMeter } from '../../../tools/bench/cpu-time.js'
import { root } from '../../../tools/bench/loads.js'
import { prepare } from '../../../tools/bench/rounds.js'
import { Generators, sendWrites } from '../../../tools/bench/run-generators.js'
import { protectedTarget } from '../../../tools/bench/traffic.js'
import { temporaryFolder } from '../../support/folders.js'
import { skipUnless } from '../../support/skips.js'

test('generators authenticate for a protected znode, and timed loads leave the tree as it was', async (t) => {
  const server = await startContender('zoospec', temporaryFolder(t))
  t.teardown(() => server.stop())
  await prepare(server.port)
  await Generators.during(2, async (generators) => {
    for (const request of ['getProtected', 'create', 'create'] as const)
      await generators.trial(request, server, { request, connections: 3, outstanding: 250 }, 0).measure(100)
  })
  await sendWrites(server.port, 'create', 1000)
  const client = await connect(`127.0.0.1:${server.port}`)
  t.teardown(() => client.close())
  await t.throwsAsync(client.getData(protectedTarget), { code: 'NoAuth' })
  t.like(await client.exists(root), { numChildren: 1002 })
})

skipUnless(
  process.platform === 'linux',
  'needs /proc',
  test,
)('the CPU meter agrees with the process’s own count', (t) => {
  const before = process.cpuUsage()
  const usedMs = () => (process.cpuUsage(before).user + process.cpuUsage(before).system) / 1000
  const read = startCpuMeter([process.pid])
  const until = usedMs() + 200
  while (usedMs() < until);
  const { totalMs } = read()
  t.true(totalMs > 150 && totalMs < usedMs() + 50, String(totalMs))
})
