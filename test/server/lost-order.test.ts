/** A server that has lost the order of its transactions stops before it promises anything. No input leads here: only a mistake in the code. */
import test from 'ava'
import { openAcl } from '../../spec/vocabulary/index.js'
import { assert } from '../../src/core/assert.js'
import { Acknowledgements } from '../../src/core/broadcast/learner-role.js'
import { KeptProposals } from '../../src/core/broadcast/kept-proposals.js'
import { Proposals } from '../../src/core/broadcast/proposals.js'
import { silent } from '../../src/base/platform/logger.js'
import { outsideOf } from '../../src/server/io/server.js'
import { defaultConfig } from '../../src/server/config/config.js'
import { MemberData } from '../../src/server/ensemble/member-data.js'
import { DiskMetrics } from '../../src/server/metrics/disk-metrics.js'
import type { Disk, WritableFile } from '../../src/server/storage/disk.js'
import { EpochFiles } from '../../src/server/storage/epoch-files.js'
import { foldersOf, makeFolders } from '../../src/server/storage/folders.js'
import { installSnapshot } from '../../src/server/storage/snapshot/install-snapshot.js'
import type { LogWriter } from '../../src/server/storage/log/log-writer.js'
import type { Transaction } from '../../src/core/tree/txn.js'
import { importMutated } from '../../tools/mutants/import-mutated.js'
import { mutants } from '../../tools/mutants/list/index.js'
import { Bench } from '../support/bench.js'
import { temporaryFolder } from '../support/folders.js'

const transaction = (zxid: bigint): Transaction => ({
  header: { clientId: 1n, cxid: 1, zxid, time: 1000, type: 1 },
  txn: { op: 'create', path: `/n${zxid}`, data: null, acl: openAcl, ephemeral: false, parentCVersion: -1 },
})
const lost = { name: 'AssertionError' }

function memberData(dataDir: string, Data = MemberData): MemberData {
  const config = { ...defaultConfig(), dataDir, preAllocSizeInKb: 64 }
  const [outside, folders] = [outsideOf(config), foldersOf(dataDir, null)]
  makeFolders(outside.disk, folders)
  const data = new Data({
    outside,
    config,
    logger: silent,
    metrics: new DiskMetrics(),
    onFailure() {},
  })
  data.load()
  return data
}

test('SERVICE-20: a transaction is logged once, and in order', async (t) => {
  const data = memberData(temporaryFolder(t))
  await data.saveFirstSnapshot()
  data.append(transaction(5n))
  t.throws(() => data.append(transaction(5n)), lost)
  t.throws(() => data.append(transaction(4n)), lost)
  await data.close()
})

test('SERVICE-41: a transaction is applied once, and in order, whether clients are served or not', (t) => {
  const data = memberData(temporaryFolder(t))
  data.apply(transaction(5n))
  t.throws(() => data.apply(transaction(5n)), lost)
  const { core } = new Bench()
  const commit = (): void =>
    core.replicate(() => [
      { type: 'COMMITTED', transaction: transaction(5n), origin: { cause: 'elsewhere' } },
    ])
  commit()
  t.throws(commit, lost)
})

test('BROADCAST-52, SERVICE-26: nothing is promised or shown before it is on disk', async (t) => {
  const data = memberData(temporaryFolder(t))
  await data.saveFirstSnapshot()
  t.throws(() => data.assertLogged(transaction(5n)), lost)
  data.append(transaction(5n))
  data.assertLogged(transaction(5n))
  t.throws(() => data.assertOnDisk(5n), lost)
  await data.close()
  data.assertOnDisk(5n)
})

test('BROADCAST-47: no epoch is acknowledged that is not on disk', async (t) => {
  const data = memberData(temporaryFolder(t))
  await data.epochs.writeAccepted(1)
  t.throws(() => data.assertOnDisk(1n << 32n), lost)
  await data.epochs.writeCurrent(1)
  data.assertOnDisk(1n << 32n)
})

test('SERVICE-26: a log that has more than was written to it answers nobody', (t) => {
  const bench = new Bench()
  bench.connect(1)
  t.throws(() => bench.core.logDurable(99n), { message: /a commit follows its proposal/ })
})

test('BROADCAST-52: a follower acknowledges each proposal once', (t) => {
  const acks = new Acknowledgements(() => {})
  acks.expect(5n)
  t.throws(() => acks.expect(5n), lost)
})

test('BROADCAST-54: a leader commits in the order of its proposals', (t) => {
  const proposals = new Proposals(1n, { isVoter: () => true, isQuorum: () => true })
  proposals.begin(5n)
  proposals.add(transaction(5n))
  t.throws(() => proposals.takeCommitted([]), lost)
})

test('BROADCAST-45: a snapshot replaces no log if the tree has changed meanwhile', async (t) => {
  const folder = temporaryFolder(t)
  const data = memberData(folder)
  data.apply(transaction(5n))
  const installed = installSnapshot(data.directory.place, foldersOf(folder, null), data.tree, [])
  data.apply(transaction(6n))
  await t.throwsAsync(installed, { message: /a snapshot that replaces the log/ })
})

const mutated = <Module>(module: string, id: string) =>
  importMutated(
    module,
    mutants.find((each) => each.id === id)!,
  ) as Promise<Module>

test('BROADCAST-41: a truncated log that keeps a later transaction serves nobody', async (t) => {
  const broken = await mutated<{ MemberData: typeof MemberData }>(
    'dist/src/server/ensemble/member-data.js',
    'trunc-keeps-the-first-transaction-behind',
  )
  const data = memberData(temporaryFolder(t), broken.MemberData)
  await data.acceptEpoch(1)
  for (const zxid of [1n, 2n, 3n]) data.append(transaction(zxid))
  await t.throwsAsync(data.truncate(1n), { message: /a truncated log ends where its leader says/ })
})

test('SERVICE-70: a log that counts what came during a sync reports nothing as durable', async (t) => {
  const broken = await mutated<{ LogWriter: typeof LogWriter }>(
    'dist/src/server/storage/log/log-writer.js',
    'sync-counts-what-came-meanwhile',
  )
  const folder = temporaryFolder(t)
  const { disk, clock } = outsideOf({ ...defaultConfig(), dataDir: folder })
  let endSync = (): void => t.fail('no sync has begun')
  const create = (path: string): WritableFile =>
    Object.assign(disk.create(path), {
      fsync: (done: (error: null) => void) => void (endSync = () => done(null)),
    })
  const failures: string[] = []
  const log = new broken.LogWriter({
    disk: Object.assign(Object.create(disk) as Disk, { create, background: undefined }),
    clock: Object.assign(Object.create(clock) as typeof clock, { soon: (run: () => void) => run() }),
    logger: silent,
    folder,
    forceSync: true,
    preAllocSize: 1024,
    sizeLimit: 0,
    syncWarningMs: 1000,
    onDurable: () => t.fail('reported as durable'),
    onFailure: ({ message }) => void failures.push(message),
  })
  log.append(transaction(1n))
  log.append(transaction(2n))
  endSync()
  t.regex(failures.join(), /written before it is durable/)
  void log.abandon()
})

test('BROADCAST-79: no epoch is promised or begun that contradicts an earlier promise', async (t) => {
  const { disk } = outsideOf({ ...defaultConfig(), dataDir: temporaryFolder(t) })
  const epochs = new EpochFiles(disk, temporaryFolder(t))
  await epochs.writeAccepted(5)
  await t.throwsAsync(epochs.writeAccepted(4), { message: /never goes back/ })
  await t.throwsAsync(epochs.writeCurrent(6), { message: /accepted before it is current/ })
})

test('BROADCAST-44: a learner commits only what was proposed, and applies it in order', (t) => {
  const kept = new KeptProposals(4n)
  t.throws(() => kept.markCommitted(), lost)
  kept.keep(transaction(5n))
  kept.markCommitted()
  t.throws(() => kept.take(), lost)
})

test('a failed assertion during a request is not taken for bad input', (t) => {
  const bench = new Bench()
  bench.connect(1)
  bench.logged.push = () => {
    assert(false, 'SERVICE-20', 'a claim')
  }
  t.throws(() => bench.send(1, 1, { op: 'delete', path: '/x', version: -1 }), {
    message: /^assertion failed: a claim \(SERVICE-20\)/,
  })
})
