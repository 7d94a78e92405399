/** ELECTION-22 among Apache's servers: who has lost its disk votes for nobody, and is sent the data, whichever server leads. */
// runner: alone
import test from 'ava'
import { openAcl } from '../../spec/vocabulary/index.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { isApacheInstalled, wholeTree } from './apache.js'
import { type Kind, MixedEnsemble } from './mixed-ensemble.js'
import { ifInstalled } from '../support/skips.js'

const ensembles: readonly (readonly Kind[])[] = [
  ['apache', 'apache', 'zoospec'],
  ['zoospec', 'zoospec', 'apache'],
]

const run = ifInstalled(isApacheInstalled, 'zookeeper', test.serial)

for (const kinds of ensembles) {
  run(
    `ELECTION-22: an empty ${kinds[2]} with db.autocreate=false joins two ${kinds[0]} servers`,
    async (t) => {
      // Advice: Set `db.autocreate=false`, so that an empty server doesn't vote until it has the data.
      const ensemble = await MixedEnsemble.of(kinds, (sid) => (sid === 3 ? ['db.autocreate=false'] : []))
      try {
        ensemble.start(1)
        ensemble.start(2)
        // With a vote it would have the highest number, and lead.
        ensemble.start(3)
        t.true((await ensemble.untilServing(1, 2)) < 3)
        const client = await connectClient({ port: ensemble.clientPort(1) })
        await client.request({ op: 'create', path: '/a', data: Buffer.from('a'), acl: openAcl, flags: 0 })
        await client.close()
        t.true((await ensemble.untilServing(1, 2, 3)) < 3)
        const [ours, theirs] = await Promise.all([3, 1].map((sid) => wholeTree(ensemble.clientPort(sid))))
        t.deepEqual(ours!['/a'], theirs!['/a'])
      } finally {
        await ensemble.stop()
      }
    },
  )
}
