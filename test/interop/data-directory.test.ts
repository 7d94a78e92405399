/** A data directory goes from Apache ZooKeeper to this server and back, with every znode, Stat and ACL as it was. */
import test from 'ava'
import { main as verifyLogs } from '../../src/cli/log/verify-command.js'
import { main as verifySnapshots } from '../../src/cli/snapshot/verify-command.js'
import { ask } from '../../src/base/io/four-letter-words.js'
import { startServer } from '../../src/server/io/server.js'
import { temporaryFolder } from '../support/folders.js'
import { apacheRelease, canRun, populate, startApache, wholeTree } from './apache.js'
import { ifInstalled } from '../support/skips.js'

const settings = ['extendedTypesEnabled=true']

// Our server's data must open in the oldest release too.
for (const release of new Set([apacheRelease, '3.8.0'] as const)) {
  const run = ifInstalled(canRun(release), 'zookeeper', test.serial)
  run(
    `a data directory goes Apache ${release}, zoospec, Apache, zoospec, with every node, Stat and ACL intact`,
    async (t) => {
      const dataDir = temporaryFolder(t)
      const config = { extendedTypes: true, fourLetterWords: ['*'], snapCount: 20, preAllocSizeInKb: 64 }
      let before: Record<string, unknown> | undefined
      for (const turn of ['apache', 'zoospec', 'apache', 'zoospec'] as const) {
        const server =
          turn === 'apache'
            ? await startApache(
                dataDir,
                [...settings, 'snapCount=20', '4lw.commands.whitelist=*'],
                [],
                release,
              )
            : await startServer({ dataDir, port: 0, config: { ...config, release: '3.8' } })
        try {
          const found = await wholeTree(server.port)
          if (before !== undefined) t.deepEqual(found, before, turn)
          await populate(server.port, `${turn}-${Object.keys(found).length}`)
          before = await wholeTree(server.port)
          t.true(Object.keys(before).length > Object.keys(found).length + 8)
          t.regex(await ask(server.port, 'mntr'), /^zk_digest_mismatches_count\t0$/m, turn)
        } finally {
          await server.stop()
        }
        const output = { line() {}, flush: async () => {} }
        t.is(await verifySnapshots([dataDir], output), 0, turn)
        t.is(await verifyLogs([dataDir], output), 0, turn)
      }
    },
  )
}
