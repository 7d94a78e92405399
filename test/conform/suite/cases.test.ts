/** Every conformance case on a server in this process: it passes, and it tests the rules that it names. */
// runner: large
import test from 'ava'
import { rules } from '../../../src/base/io/read-rules.js'
import { serverActionsOf, serversOf } from '../../../src/conform/suite/case.js'
import { ensembleAuthName, superDigest } from '../../../src/conform/suite/target/configured.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import type { Result } from '../../../src/conform/suite/result.js'
import { undecided } from './undecided-rules.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import { startServer } from '../../../src/server/io/server.js'
import { newFolder, removeFolder } from '../../support/folders.js'

/** Cases for a single server that can run concurrently. */
const cases = readCases().filter((each) => serversOf(each) === 1 && serverActionsOf(each).length === 0)

async function run(): Promise<readonly Result[]> {
  const dataDir = newFolder()
  const known = { enforceQuota: true, superDigest }
  // Some cases reach their rules only on a server that accepts what 3.8 does.
  const release = '3.8'
  const config = { maxClientCnxns: 0, extendedTypes: true, tickTime: 500, containerCheckIntervalMs: 300 }
  const server = await startServer({
    port: 0,
    dataDir,
    config: { ...config, ...known, release, hasEnsembleScheme: true, ensembleNames: [ensembleAuthName] },
  })
  try {
    const address = { host: '127.0.0.1', port: server.port }
    const configured = { ...known, ensembleAuthName, checkInterval: config.containerCheckIntervalMs }
    return (await runSuite(address, cases, { destructive: true, replyTimeout: 60_000, configured })).results
  } finally {
    await server.stop()
    removeFolder(dataDir)
  }
}

// The first test starts the suite. At import it would run beside other files' tests, which can block it past a session's timeout.
let running: Promise<readonly Result[]> | undefined
const results = () => (running ??= run())

test('every case passes, including destructive ones', async (t) => {
  for (const { case: one, outcome, deviation, why, transcript } of await results())
    t.is(outcome, 'passed', `${one.name}\n${transcript.join('\n')}\n${deviation?.why ?? why ?? ''}`)
})

test('one of each case’s rules decides a step of the spec', async (t) => {
  for (const { case: one, decided } of await results())
    if (one.kind !== 'bytes')
      t.true(
        one.rules.some((id) => decided.includes(id)),
        `${one.name}: its steps are decided by ${decided.join(', ')}`,
      )
})

test('every other rule of a case decides a step of some case, or is listed with a reason', async (t) => {
  const written = (await results()).filter(({ case: one }) => one.kind !== 'bytes')
  const shown = new Set(
    written.flatMap(({ case: one, decided }) => one.rules.filter((id) => decided.includes(id))),
  )
  const claimed = new Set(written.flatMap(({ case: one }) => one.rules))
  const explained = undecided.flatMap(({ rules: ids }) => ids)
  const silent = [...claimed].filter((id) => !shown.has(id))
  t.deepEqual(
    silent.filter((id) => !explained.includes(id)),
    [],
    'without a reason',
  )
  t.deepEqual(
    explained.filter((id) => !silent.includes(id)),
    [],
    'with a reason, and not in need of one',
  )
})

test('every case has existing rules and a unique name', (t) => {
  const all = readCases()
  for (const { name, rules: ids } of all) for (const id of ids) t.true(rules().has(id), `${id} of "${name}"`)
  t.is(new Set(all.map(({ name }) => name)).size, all.length)
})
