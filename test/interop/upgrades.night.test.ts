/** Rolling upgrades from Apache's earlier releases, to the current one and to zoospec. Every server keeps every znode, Stat and ACL. */
import test, { type ExecutionContext } from 'ava'
import { CreateMode } from '../../spec/vocabulary/index.js'
import { ask } from '../../src/base/io/four-letter-words.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { connectWhenReady } from '../../src/conform/suite/suite-sessions.js'
import { apacheReleases, newestRelease } from '../../tools/install/apache-releases.js'
import { create } from '../support/requests.js'
import { ifInstalled } from '../support/skips.js'
import { canRun, populate, wholeTree } from './apache.js'
import { MixedEnsemble } from './mixed-ensemble.js'

type Tree = Record<string, unknown>

const settings = ['extendedTypesEnabled=true', 'snapCount=20', 'maxSessionTimeout=600000']

/** A server's tree after all earlier writes, without the list of members, which each program formats in its own way. */
async function treeOf(ensemble: MixedEnsemble, sid: number): Promise<Tree> {
  const port = ensemble.clientPort(sid)
  // A server answers a new session after it has applied all earlier writes.
  await (await connectWhenReady({ host: '127.0.0.1', port })).close()
  const tree = await wholeTree(port)
  delete tree['/zookeeper/config']
  return tree
}

async function demandEverywhere(
  t: ExecutionContext,
  ensemble: MixedEnsemble,
  expected: Tree,
  when: string,
): Promise<void> {
  for (const sid of ensemble.sids) {
    const describe = (what: string) =>
      `${when}, the ${what} of server ${sid}, whose log ends with:\n${ensemble.output(sid)}`
    t.deepEqual(await treeOf(ensemble, sid), expected, describe('tree'))
    t.regex(
      await ask(ensemble.clientPort(sid), 'mntr'),
      /^zk_digest_mismatches_count\t0$/m,
      describe('digest'),
    )
  }
}

/** Writes znodes of all kinds through a server, and returns its tree. */
async function write(t: ExecutionContext, ensemble: MixedEnsemble, sid: number, name: string): Promise<Tree> {
  const before = await treeOf(ensemble, sid)
  await populate(ensemble.clientPort(sid), name)
  const after = await treeOf(ensemble, sid)
  t.true(Object.keys(after).length > Object.keys(before).length + 8, name)
  return after
}

// Advice: Upgrade.
// Advice: Upgrade. Until then, restart servers when clients write least.
for (const from of apacheReleases)
  for (const to of ([newestRelease, 'zoospec'] as const).filter((release) => release !== from)) {
    const run = ifInstalled(canRun(from, newestRelease), 'zookeeper', test.serial)
    run(
      `an ensemble goes from ${from} to ${to} server by server, and keeps its data and a session`,
      async (t) => {
        t.timeout(600_000)
        const ensemble = await MixedEnsemble.of([from, from, from], settings)
        t.teardown(() => ensemble.stop())
        ensemble.startAll()
        await ensemble.untilServing(...ensemble.sids)
        const holder = await connectClient({ port: ensemble.clientPort(1), timeOut: 600_000 })
        t.is((await holder.request(create('/held', CreateMode.ephemeral))).err, 0)
        holder.destroy()
        let tree = await write(t, ensemble, 1, 'before')

        for (const sid of ensemble.sids) {
          await ensemble.kill(sid)
          const others = ensemble.sids.filter((other) => other !== sid)
          const leader = await ensemble.untilServing(...others)
          t.deepEqual(await treeOf(ensemble, leader), tree, `without server ${sid}`)
          tree = await write(t, ensemble, leader, `without-${sid}`)
          ensemble.replace(sid, to)
          ensemble.start(sid)
          await ensemble.untilServing(...ensemble.sids)
          await demandEverywhere(t, ensemble, tree, `after the upgrade of server ${sid}`)
          tree = await write(t, ensemble, sid, `through-${sid}`)
          await demandEverywhere(t, ensemble, tree, `after writes through server ${sid}`)
        }

        await ensemble.kill(...ensemble.sids)
        ensemble.startAll()
        await ensemble.untilServing(...ensemble.sids)
        await demandEverywhere(t, ensemble, tree, 'after a restart of all')
        for (const sid of ensemble.sids)
          t.true((await ask(ensemble.clientPort(sid), 'srvr')).includes(to), `server ${sid} runs ${to}`)
        const { sessionId, passwd } = holder
        const resumed = await connectClient({ port: ensemble.clientPort(1), sessionId, passwd })
        t.is(resumed.sessionId, sessionId)
        await resumed.close()
        t.deepEqual(['/held' in tree, '/held' in (await treeOf(ensemble, 1))], [true, false])
      },
    )
  }
