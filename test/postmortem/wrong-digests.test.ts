/** Servers can agree on a tree that their leader never had. The digests in their logs show it. */
// runner: large
import { cpSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { openAcl } from '../../spec/vocabulary/index.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { digestVersion } from '../../src/core/tree/digest/znode-digest.js'
import { isApacheInstalled, startApache } from '../interop/apache.js'
import { temporaryFolder } from '../support/folders.js'
import { ifInstalled } from '../support/skips.js'
import { filesIn } from './find-writes.js'
import { at, create, type FileContents, makeFolders, withDigests, writes } from './made-files.js'
import { reportOf, run } from './run-postmortem.js'

const history = [...writes(1, 1, 4), at(1, 5, create('/1-2/child'))]
const logged = withDigests(history)
const [whole, lacking] = [history.slice(0, 3), [history[0]!, history[2]!]]
const onAll = (folder: string, contents: FileContents) => makeFolders(folder, contents, contents, contents)

test('right digests leave the verdict clean', async (t) => {
  const { verdict, unknowns } = await reportOf(onAll(temporaryFolder(t), { snapshot: whole, log: logged }))
  t.is(verdict, 'clean')
  t.notRegex(unknowns.join(), /digests/)
})

test('digests of an unknown version are named as not checked', async (t) => {
  const log = withDigests(history, digestVersion + 1).slice(3, 4)
  const { verdict, unknowns } = await reportOf(onAll(temporaryFolder(t), { snapshot: lacking, log }))
  t.is(verdict, 'clean')
  t.regex(unknowns.join(), /servers 1, 2 and 3 have digests of the unknown version 3/)
})

test('PROOF-38: a wrong digest is not clean, even if no file has the missing write', async (t) => {
  const report = await reportOf(onAll(temporaryFolder(t), { snapshot: lacking, log: logged.slice(3, 4) }))
  t.is(report.verdict, 'unknown')
  t.regex(report.sentence, /^not certain: by the digest in 0x100000004/)
})

test('PROOF-38: logged writes that all servers lack are named and saved', async (t) => {
  const folder = onAll(temporaryFolder(t), { snapshot: lacking, log: logged })
  const saved = temporaryFolder(t)
  const { code, text } = await run(folder, '--recover', saved)
  t.is(code, 1)
  t.regex(text, /^\/1-2, 2 znodes: missing on servers 1, 2 and 3/)
  const lists = [...filesIn(saved)].filter(([path]) => path.endsWith('transactions.ndjson')).join()
  t.true(lists.includes('"/1-2"') && lists.includes('"/1-2/child"'))
})

/** Leaves the snapshot 0x3 with one znode, and a log after it. */
async function serveTwice(dataDir: string, first: string): Promise<void> {
  for (const path of [first, '/later']) {
    const apache = await startApache(dataDir, ['preAllocSize=64'])
    try {
      const client = await connectClient({ port: apache.port })
      await client.request({ op: 'create', path, data: null, acl: openAcl, flags: 0 })
      await client.close()
    } finally {
      await apache.stop()
    }
  }
}

ifInstalled(
  isApacheInstalled,
  'zookeeper',
  test,
)('PROOF-38: Apache’s digests show a snapshot of another server', async (t) => {
  t.timeout(180_000)
  const [own, other] = [temporaryFolder(t), temporaryFolder(t)]
  await Promise.all([serveTwice(own, '/own'), serveTwice(other, '/other')])
  t.true(readdirSync(join(own, 'version-2')).includes('snapshot.3'))
  t.is((await reportOf(own)).verdict, 'clean')
  cpSync(join(other, 'version-2/snapshot.3'), join(own, 'version-2/snapshot.3'))
  // With this log, the missing write itself would be reported.
  rmSync(join(own, 'version-2/log.1'))
  const { verdict, causes } = await reportOf(own)
  t.not(verdict, 'clean')
  t.regex(causes.map(({ trace }) => trace).join('\n'), /by the digest in 0x4,/)
})
