/** The workloads raise no alarm on servers that work. */
import test from 'ava'
import { startServer } from '../../../src/server/io/server.js'
import { isApacheInstalled, startApache } from '../../interop/apache.js'
import { temporaryFolder } from '../../support/folders.js'
import { ifInstalled } from '../../support/skips.js'
import { canRunWorkloads, Workloads, workloadSettings } from './workloads.js'

const withLibraries = ifInstalled(canRunWorkloads, 'Curator and kazoo', test.serial)
const withApache = ifInstalled(isApacheInstalled, 'zookeeper', withLibraries)
const { 'znode.container.checkIntervalMs': containerCheckIntervalMs, ...times } = workloadSettings

let workloads: Workloads | undefined
test.after.always(() => workloads?.stop())

withLibraries('the recipes and caches of Curator and kazoo work on our server', async (t) => {
  workloads ??= await Workloads.start()
  const server = await startServer({
    port: 0,
    dataDir: temporaryFolder(t),
    config: { ...times, containerCheckIntervalMs },
  })
  t.teardown(() => server.stop())
  t.deepEqual(await workloads.run(server.port), [])
})

withApache("the recipes and caches of Curator and kazoo work on Apache's server", async (t) => {
  workloads ??= await Workloads.start()
  const lines = Object.entries(times).map(([key, value]) => `${key}=${value}`)
  const server = await startApache(undefined, lines, [
    `-Dznode.container.checkIntervalMs=${containerCheckIntervalMs}`,
  ])
  t.teardown(() => server.stop())
  t.deepEqual(await workloads.run(server.port), [])
})
