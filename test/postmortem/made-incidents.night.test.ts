/** Makes incidents on Apache's servers, and has `postmortem` name each from the folders. With `RENEW_INCIDENTS=1` they are kept. */
import { cpSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import { openAcl } from '../../spec/vocabulary/index.js'
import { runScenario } from '../../src/conform/real/io/run-scenario.js'
import { readCounterexampleFile } from '../../src/check/io/counterexample-files.js'
import { spaceOf } from '../../src/check/io/requested-space.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import type { ApacheRelease } from '../../tools/install/apache-releases.js'
import { apacheRelease, canRun, logsToFile, releaseCommand } from '../interop/apache.js'
import type { ChangingEnsemble } from '../interop/changing-ensemble.js'
import { MixedEnsemble } from '../interop/mixed-ensemble.js'
import { create, splitByForgotten, splitByPending } from '../interop/split-ensembles.js'
import { temporaryFolder } from '../support/folders.js'
import { archiveOf, incidents } from './known-incidents.js'
import { packIncident } from './pack-incident.js'
import { reportOf } from './run-postmortem.js'
import { ifInstalled } from '../support/skips.js'

/** Leaves a folder for each server in `to`. */
type Maker = (t: ExecutionContext, to: string) => Promise<void>

const played =
  (file: string, rule: string, release: ApacheRelease = apacheRelease): Maker =>
  async (t, keep) => {
    const scenario = readCounterexampleFile(`docs/${file}.txt`)
    const { plain } = await spaceOf(scenario.request)
    const launch = releaseCommand(release, '-Dzookeeper.preAllocSize=64', ...logsToFile)
    // The bug is a race within Apache's servers: on a busy machine, most plays miss it.
    for (let tries = 1; tries <= 30; tries++) {
      const { broken } = await runScenario(scenario, plain, { launch, keep })
      t.log(broken?.found ?? 'nothing broke')
      if (broken?.rule === rule) return
    }
    t.fail(`${rule} did not break`)
  }

const split =
  (how: (t: ExecutionContext) => Promise<ChangingEnsemble>): Maker =>
  async (t, to) => {
    const ensemble = await how(t)
    t.deepEqual([await create(ensemble, 1, '/lock'), await create(ensemble, 4, '/lock')], [0, 0])
    cpSync(ensemble.folder, to, { recursive: true })
  }

async function createMany(port: number, prefix: string, count: number): Promise<void> {
  const client = await connectClient({ port })
  const paths = Array.from({ length: count }, (_, at) => `${prefix}${at}`)
  await Promise.all(
    paths.map((path) => client.request({ op: 'create', path, data: null, acl: openAcl, flags: 0 })),
  )
  await client.close()
}

/** Server 2 gets writes by SNAP, then leads, and synchronizes the observer from its log. An observer of 3.9.6 refuses the gap. */
const logWithoutSnap: Maker = async (t, to) => {
  const settings = (sid: number) => [
    'preAllocSize=64',
    `snapshotSizeFactor=${sid === 2 ? 1 : -1}`,
    ...(sid === 4 ? ['peerType=observer'] : []),
  ]
  const ensemble = await MixedEnsemble.of(['apache', 'apache', 'apache', '3.8.0'], settings, [4], logsToFile)
  t.teardown(() => ensemble.stop())
  for (const sid of [3, 1]) ensemble.start(sid)
  await ensemble.untilServing(1, 3)
  for (const sid of [2, 4]) ensemble.start(sid)
  await ensemble.untilServing(1, 2, 3, 4)
  await createMany(ensemble.clientPort(4), '/first-', 3)
  await ensemble.kill(4)
  await createMany(ensemble.clientPort(2), '/second-', 3)
  await ensemble.kill(2)
  // More than the committed log keeps.
  await createMany(ensemble.clientPort(3), '/missed-', 520)
  ensemble.start(2)
  await ensemble.untilServing(1, 2, 3)
  await createMany(ensemble.clientPort(2), '/third-', 520)
  await sleep(500)
  await ensemble.kill(3)
  await sleep(500)
  t.is(await ensemble.untilServing(1, 2), 2)
  ensemble.start(4)
  await ensemble.untilServing(1, 2, 4)
  const client = await connectClient({ port: ensemble.clientPort(4) })
  t.not((await client.request({ op: 'exists', path: '/missed-7', watch: false })).err, 0)
  await client.close()
  cpSync(ensemble.folder, to, { recursive: true })
}

const makers: Partial<Record<keyof typeof incidents, Maker>> = {
  'two-trees': played('findings/two-trees', 'BROADCAST-74'),
  // Fixed in 3.9.4.
  'committed-write-cut': played('findings/committed-write-cut', 'SERVICE-20', '3.8.0'),
  'trunc-kept-in-memory': played('bugs/trunc-kept-in-memory', 'BROADCAST-74'),
  'acknowledged-write-lost': played('findings/acknowledged-write-lost', 'SERVICE-20'),
  'trunc-behind-the-log': played('findings/trunc-behind-the-log', 'BROADCAST-80'),
  'log-without-snap': logWithoutSnap,
  'pending-members': split((t) => splitByPending(t, { vote: [4], leave: [1] })),
  'forgotten-members': split(splitByForgotten),
}

for (const [name, make] of Object.entries(makers))
  ifInstalled(
    canRun(apacheRelease, '3.8.0'),
    'zookeeper',
    test.serial,
  )(`${name} on Apache’s servers is recognized`, async (t) => {
    t.timeout(900_000)
    const folder = temporaryFolder(t)
    await make(t, folder)
    const { sentence } = await reportOf(folder)
    if (process.env['RENEW_INCIDENTS'] !== undefined) packIncident(folder, archiveOf(name))
    t.regex(sentence, incidents[name as keyof typeof incidents])
  })
