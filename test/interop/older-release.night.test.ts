/** The README's `conform` command leaves an older release of Apache ZooKeeper as it was. */
import { existsSync } from 'node:fs'
import test from 'ava'
import { freePort } from '../../src/base/io/free-ports.js'
import { execCommand, ServerProcess } from '../../src/base/io/server-process.js'
import { connectWhenReady, disconnect } from '../../src/conform/suite/suite-sessions.js'
import { apacheJars, olderRelease } from '../../tools/install/apache-releases.js'
import { runConform } from '../conform/suite/run-conform.js'
import { temporaryFolder } from '../support/folders.js'
import { create } from '../support/requests.js'
import { ifInstalled } from '../support/skips.js'
import { java, wholeTree } from './apache.js'

const jars = apacheJars(olderRelease)

ifInstalled(
  [java, ...jars].every(existsSync),
  'zookeeper',
  test,
)(
  `after a default run, Apache ${olderRelease} serves, and restarts with its other znodes unchanged`,
  async (t) => {
    t.timeout(1_800_000)
    const port = await freePort()
    const main = 'org.apache.zookeeper.server.ZooKeeperServerMain'
    const server = new ServerProcess({
      command: execCommand(java, '-Xmx512m', '-cp', jars.join(':'), main, '{config}'),
      folder: temporaryFolder(t),
      settings: ['tickTime=2000', 'clientPortAddress=127.0.0.1', 'admin.enableServer=false'],
      clientPort: port,
    })
    t.teardown(() => server.kill())
    const start = () => {
      server.start()
      return connectWhenReady({ host: '127.0.0.1', port }, { hasEnded: () => !server.isRunning })
    }
    // The root's Stat counts the suite's znode.
    const readOthers = async () =>
      Object.entries(await wholeTree(port)).filter(([path]) => !/^\/($|zoospec-)/.test(path))

    const client = await start()
    for (const path of ['/x', '/x/y']) await client.request(create(path))
    await disconnect(client)
    const before = await readOthers()
    const { text } = await runConform(`127.0.0.1:${port}`)
    t.regex(text, / \d{3,} cases passed/)
    t.deepEqual(await readOthers(), before)
    await server.kill()
    await disconnect(await start())
    t.deepEqual(await readOthers(), before)
  },
)
