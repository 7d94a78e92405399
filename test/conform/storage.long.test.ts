/** The cases about logs and snapshots accuse no correct server: zoospec's, or one whose files have another format. */
import { join } from 'node:path'
import test from 'ava'
import { LaunchedTarget } from '../../src/conform/io/launched-target.js'
import type { Case } from '../../src/conform/suite/case.js'
import { crashCases } from '../../src/conform/suite/crashes/crash-cases.js'
import { runSuite } from '../../src/conform/suite/run-suite.js'
import { fileCases } from '../../src/conform/suite/storage/file-cases.js'
import { connectWhenReady } from '../../src/conform/suite/suite-sessions.js'
import { seed } from '../support/runs.js'

const serve = `"${process.execPath}" "${join(import.meta.dirname, 'serve.js')}"`

/** The outcome of each case, or what is wrong with it. */
async function played(command: string, cases: readonly Case[]): Promise<readonly string[]> {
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
  const cases = [...fileCases(seed), ...crashCases().filter(({ crashes }) => crashes!.settings !== undefined)]
  t.deepEqual(
    await played(`${serve} {config}`, cases),
    cases.map(() => 'kept'),
  )
})

test('a server whose dataDir has other files is skipped with the reason', async (t) => {
  const foreign =
    'mkdir -p {dir}/data/version-2; echo own | tee {dir}/data/version-2/log.1 >{dir}/data/version-2/snapshot.0'
  const elsewhere = `sed 's,/data$,/own,' {config} >{dir}/own.cfg; mkdir -p {dir}/own; ${serve} {dir}/own.cfg`
  t.deepEqual(await played(`${foreign}; ${elsewhere}`, fileCases().slice(0, 1)), [
    'the server does not keep the files of spec/files in its dataDir',
  ])
})
