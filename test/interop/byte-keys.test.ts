/**
 * Each key of Apache's that changes the bytes on disk or between servers, in a mixed ensemble. TLS, SASL, reconfiguration and
 * `dataLogDir` have tests of their own.
 */
import { renameSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { openAcl } from '../../spec/vocabulary/index.js'
import { main as logVerify } from '../../src/cli/log/verify-command.js'
import { main as snapshotVerify } from '../../src/cli/snapshot/verify-command.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { ask } from '../../src/base/io/four-letter-words.js'
import { freePort } from '../../src/base/io/free-ports.js'
import { runCli } from '../support/cli.js'
import { create } from '../support/requests.js'
import { atNight, ifInstalled, rotate } from '../support/skips.js'
import { isApacheInstalled, populate } from './apache.js'
import { MixedEnsemble } from './mixed-ensemble.js'

const withApache = ifInstalled(isApacheInstalled, 'zookeeper', test.serial)

/** Keys that don't affect each other share a line. */
const settings = [
  'closeSessionTxn.enabled=false',
  'closeSessionTxn.enabled=false digest.enabled=false',
  'digest.enabled=false serializeLastProcessedZxid.enabled=true snapCount=10',
  'serializeLastProcessedZxid.enabled=false snapshot.trust.empty=true snapCount=10',
  'snapshot.compression.method=GZ snapSizeLimitInKb=8',
  'snapshot.compression.method=snappy forceSnapshotSync=true',
  'extendedTypesEnabled=true emulate353TTLNodes=true znode.container.checkIntervalMs=100',
  'preAllocSize=1 txnLogSizeLimitInKb=2 snapshotSizeFactor=1 commitLogCount=600',
  'forceSync=no flushDelay=5 maxBatchSize=3 snapshotSizeFactor=-1',
  'localSessionsEnabled=true',
  'localSessionsEnabled=true localSessionsUpgradingEnabled=true closeSessionTxn.enabled=false',
  'multiAddress.enabled=true learner.asyncSending=true follower.skipLearnerRequestToNextProcessor=true',
  'jute.maxbuffer=3000000 jute.maxbuffer.extrasize=2048',
  'skipACL=yes enforceQuota=true DigestAuthenticationProvider.digestAlg=SHA256',
  'enableEagerACLCheck=true group.1=1:2:3 weight.1=2 weight.2=2 weight.3=2',
]

/** Checks that the servers have the same tree, and returns it. */
async function agreedTree(t: ExecutionContext, ensemble: MixedEnsemble, sids = ensemble.sids) {
  const trees = await ensemble.trees(sids)
  for (const [at, sid] of sids.entries()) t.deepEqual(trees[at], trees[0], `server ${sid}`)
  return trees[0]!
}

/** Writes through each server, with data near the limit. */
async function write(t: ExecutionContext, ensemble: MixedEnsemble, name: string, sids: number[], size = 9) {
  for (const sid of sids) {
    const port = ensemble.clientPort(sid)
    await populate(port, `${name}-${sid}`)
    const client = await connectClient({ port })
    const path = `/${name}-${sid}/sized`
    t.is((await client.request(create(path, 0, openAcl, Buffer.alloc(size)))).err, 0)
    t.is((await client.request({ op: 'delete', path, version: -1 })).err, 0)
    await client.close()
  }
}

/**
 * Apache leads, then zoospec. Then both go on from the other one's files, which the tools read, too.
 * @param sids the servers that have the keys; 2 is Apache's
 */
async function tryKeys(t: ExecutionContext, keys: string, sids = [1, 2, 3]): Promise<void> {
  t.timeout(240_000)
  // Apache reads the keys of jute only from Java's options.
  const lines = keys.split(' ')
  const options = lines.filter((line) => line.startsWith('jute.')).map((line) => `-D${line}`)
  const size = options.length > 0 ? 2_500_000 : undefined
  // The validator of traces knows only the default hash.
  const tracing = keys.includes('digestAlg') ? 'untraced' : 'traced'
  const ensemble = await MixedEnsemble.of(
    ['zoospec', 'apache', 'zoospec'],
    (sid) => (sids.includes(sid) ? lines : []),
    [],
    options,
    tracing,
  )
  t.teardown(() => ensemble.stop())
  for (const sid of [1, 2]) ensemble.start(sid)
  t.is(await ensemble.untilServing(1, 2), 2)
  await write(t, ensemble, 'first', [1, 2], size)
  ensemble.start(3)
  await ensemble.untilServing(1, 2, 3)
  await agreedTree(t, ensemble)

  await ensemble.kill(2)
  await ensemble.untilServing(1, 3)
  await write(t, ensemble, 'second', [1], size)
  ensemble.start(2)
  t.not(await ensemble.untilServing(1, 2, 3), 2)
  await write(t, ensemble, 'third', [2], size)
  const tree = await agreedTree(t, ensemble)
  t.true('/third-2/multi' in tree)
  // A snapshot that Apache takes in the middle of a transaction can differ from its own digest.
  const isFuzzy = /snapCount|snapSize/.test(keys)
  for (const sid of isFuzzy ? [1, 3] : ensemble.sids)
    t.notRegex(await ask(ensemble.clientPort(sid), 'mntr'), /^zk_digest_mismatches_count\t[1-9]/m)

  await ensemble.kill(...ensemble.sids)
  const folders = ensemble.sids.map((sid) => ensemble.dataDir(sid))
  const printed: string[] = []
  const output = { line: (text: string) => void printed.push(text), flush: async () => {} }
  await logVerify([folders[1]!], output)
  await snapshotVerify([folders[1]!], output)
  // A leader's snapshot leaves a gap before the next log.
  const isExpected = (line: string) =>
    /: intact, |: byte 16: .* missing$/.test(line) || (isFuzzy && line.includes('should have the digest'))
  t.true(printed.length > 1 && printed.every(isExpected), printed.join('\n'))
  const postmortem = runCli(['postmortem', ...folders])
  t.is(postmortem.status, 0, postmortem.stdout)

  const [ours, apaches] = folders.map((folder) => join(folder, 'version-2')) as [string, string]
  renameSync(ours, `${apaches}.next`)
  renameSync(apaches, ours)
  renameSync(`${apaches}.next`, apaches)
  // Without this key, Apache 3.9 with digests off refuses a snapshot that has a digest, even its own.
  if (keys === 'digest.enabled=false')
    ensemble.configure((sid) =>
      sids.includes(sid) ? [keys, 'serializeLastProcessedZxid.enabled=false'] : [],
    )
  for (const sid of [1, 2]) ensemble.start(sid)
  await ensemble.untilServing(1, 2)
  t.deepEqual(await agreedTree(t, ensemble, [1, 2]), tree)
}

withApache(
  'FILES-21: a mixed ensemble and its files, where only Apache has closeSessionTxn.enabled=false',
  (t) => tryKeys(t, 'closeSessionTxn.enabled=false', [2]),
)

atNight(withApache)('a mixed ensemble and its files, where only Apache has digest.enabled=false', (t) =>
  tryKeys(t, 'digest.enabled=false', [2]),
)

for (const [declare, keys] of rotate(withApache, settings, settings.length))
  declare(`a mixed ensemble and its files with ${keys}`, (t) => tryKeys(t, keys))

withApache('Apache’s observer without a log follows our leader through observerMasterPort', async (t) => {
  t.timeout(240_000)
  const lines = [`observerMasterPort=${await freePort()}`, 'syncEnabled=false']
  const ensemble = await MixedEnsemble.of(['apache', 'zoospec', 'apache'], lines, [3])
  t.teardown(() => ensemble.stop())
  ensemble.startAll()
  t.is(await ensemble.untilServing(1, 2, 3), 2)
  await write(t, ensemble, 'observed', [1, 2, 3])
  await agreedTree(t, ensemble)
})
