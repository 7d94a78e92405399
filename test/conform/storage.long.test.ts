/** The cases about logs and snapshots accuse no correct server: zoospec's, or one whose files have another format. */
// runner: alone
import { appendFileSync, readFileSync, truncateSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import test from 'ava'
import { DataFolder } from '../../src/conform/io/data-folder.js'
import { LaunchedTarget } from '../../src/conform/io/launched-target.js'
import type { Case } from '../../src/conform/suite/case.js'
import { crashCases } from '../../src/conform/suite/crashes/crash-cases.js'
import { runSuite } from '../../src/conform/suite/run/run-suite.js'
import { fileCases } from '../../src/conform/suite/storage/file-cases.js'
import { connectWhenReady } from '../../src/conform/suite/suite-sessions.js'
import { makeFolders, versionOf, writes } from '../postmortem/made-files.js'
import { temporaryFolder } from '../support/folders.js'
import { seed } from '../support/runs.js'

const serve = `"${process.execPath}" "${join(import.meta.dirname, 'serve.js')}"`

/** The outcome of each case, or what is wrong with it. */
async function run(command: string, cases: readonly Case[]): Promise<readonly string[]> {
  const control = await LaunchedTarget.launch(command)
  try {
    await (await connectWhenReady(control.addresses[0]!)).close()
    const { results } = await runSuite(control.addresses, cases, { control })
    return results.map(({ outcome, deviation, why, transcript }) =>
      deviation === undefined ? (why ?? outcome) : [...transcript, deviation.why].join('\n'),
    )
  } finally {
    await control.remove()
  }
}

test('FILES-12, FILES-46: zoospec recovers from the files of any seed, and from its own many logs', async (t) => {
  t.timeout(120_000)
  const cases = [...fileCases(seed), ...crashCases().filter(({ crashes }) => crashes.settings !== undefined)]
  t.deepEqual(
    await run(`${serve} {config}`, cases),
    cases.map(() => 'passed'),
  )
})

test('a server whose dataDir has other files is skipped with the reason', async (t) => {
  const foreign =
    'mkdir -p {dir}/data/version-2; echo own | tee {dir}/data/version-2/log.1 >{dir}/data/version-2/snapshot.0'
  const elsewhere = `sed 's,/data$,/own,' {config} >{dir}/own.cfg; mkdir -p {dir}/own; ${serve} {dir}/own.cfg`
  t.deepEqual(await run(`${foreign}; ${elsewhere}`, fileCases().slice(0, 1)), [
    'the server does not keep the files of spec/files in its dataDir',
  ])
})

test('crashes between many logs are skipped if the server takes no snapshot', async (t) => {
  t.timeout(120_000)
  const cases = crashCases().filter(({ crashes }) => crashes.needsSnapshot === true)
  const unrolled = `grep -v snapCount {config} >{dir}/own.cfg; ${serve} {dir}/own.cfg`
  t.deepEqual(await run(unrolled, cases), ['with snapCount=10, the server wrote no snapshot in time'])
})

test('a snapshot counts as complete only with its seal, unless its format is unknown', (t) => {
  const version = versionOf(makeFolders(temporaryFolder(t), { log: writes(1, 1, 2) }), 1)
  const whole = readFileSync(join(version, 'snapshot.0'))
  const folder = new DataFolder(dirname(version))
  folder.write('snapshot.1', whole.subarray(0, 40))
  folder.write('snapshot.2', Buffer.alloc(0))
  folder.write('snapshot.3.gz', gzipSync(whole))
  t.deepEqual(folder.listComplete(), ['snapshot.0', 'snapshot.3.gz', 'log.100000001'])
})

test('polling reads only the ends of a snapshot', (t) => {
  const version = versionOf(makeFolders(temporaryFolder(t), { log: writes(1, 1, 2) }), 1)
  const whole = readFileSync(join(version, 'snapshot.0'))
  const folder = new DataFolder(dirname(version))
  folder.write('snapshot.5', whole)
  // Node refuses to read so long a file at once. It is sparse, and takes no space.
  truncateSync(join(version, 'snapshot.5'), 2 ** 31)
  t.false(folder.hasSnapshotFrom(5n))
  appendFileSync(join(version, 'snapshot.5'), whole)
  t.deepEqual(
    [5n, 6n].map((zxid) => folder.hasSnapshotFrom(zxid)),
    [true, false],
  )
})
