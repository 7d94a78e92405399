/** Files of earlier versions can be read. Each folder of `files/` has those of one commit. */
// runner: alone, large
import { cpSync, readFileSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { inspect } from 'node:util'
import test, { type ExecutionContext } from 'ava'
import { service } from '../../spec/service/standard-service.js'
import { defaultSettings } from '../../spec/tree/default-settings.js'
import { checkWith } from '../../src/cli/check/check-command.js'
import { replayWith } from '../../src/cli/replay/replay-command.js'
import { traceCheckWith } from '../../src/compare/traces/check-trace.js'
import { readCounterexampleFile } from '../../src/check/io/counterexample-files.js'
import { engine } from '../../src/check/io/engine.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { firstDifference, runScenario } from '../support/scenario/run-scenario.js'
import { parseScenario } from '../../src/compare/scenario/scenario-file.js'
import { postmortemStory } from '../../src/site/animation/opened/postmortem-story.js'
import { runCli } from '../support/cli.js'
import { refused } from '../support/data-directory.js'
import { temporaryFolder } from '../support/folders.js'
import { kept } from '../support/output.js'
import { SpecWorld } from '../support/scenario/spec-world.js'
import { serveFor } from '../support/server.js'

const checkout = resolve('.')
const never = new AbortController().signal

/** What a commit wrote, in a folder that the test may change. */
function copied(t: ExecutionContext, commit: string): string {
  const folder = temporaryFolder(t)
  cpSync(join(checkout, 'test/stored-data/files', commit), folder, { recursive: true })
  return folder
}

async function assertServed(t: ExecutionContext, dataDir: string): Promise<void> {
  const { port } = await serveFor(t, { dataDir })
  const client = await connectClient({ port, timeOut: 10_000 })
  const dataOf = async (path: string) => {
    const { err, result } = await client.request({ op: 'getData', path, watch: false })
    return result?.op === 'getData' ? Buffer.from(result.data ?? []).toString() : err
  }
  t.is(await dataOf('/app'), 'hello again')
  t.is(await dataOf('/app/m'), 'multi')
  t.is(await dataOf('/second'), 'start')
  t.is(await dataOf('/app/private'), -102)
  t.is(await dataOf('/app/n-0000000001'), -101)
  await client.request({ op: 'auth', authType: 0, scheme: 'digest', auth: Buffer.from('ben:secret') })
  t.is(await dataOf('/app/private'), 'mine')
  client.destroy()
}

for (const commit of ['8060f58', '985c210', '557b43db', 'df7baa61', '94b87f46', '45775178']) {
  test.serial(`a data directory of ${commit} is served`, (t) =>
    assertServed(t, join(copied(t, commit), 'data')),
  )

  test(`a trace of ${commit} is judged`, async (t) => {
    const lines = readFileSync(join(copied(t, commit), 'trace.ndjson'), 'utf8').split('\n')
    const said: string[] = []
    t.is(await traceCheckWith(service, lines, { json: false, write: (text) => said.push(text) }), 0)
    t.regex(said.join(''), new RegExp(`^accepted: ${lines.length - 1} events\n`))
  })

  test(`a scenario of ${commit} is played`, async (t) => {
    const scenario = parseScenario(readFileSync(join(copied(t, commit), 'scenario.txt'), 'utf8'))
    t.is(
      firstDifference(scenario, await runScenario(scenario, new SpecWorld(service, defaultSettings))),
      undefined,
    )
  })
}

for (const release of ['0.5.0', '0.6.0'])
  test.serial(`a data directory of ${release} is served`, (t) =>
    assertServed(t, join(copied(t, release), 'data')),
  )

test.serial('HISTORY-41: the mark of 0.6.0 still shows that a log is missing', async (t) => {
  const dataDir = join(copied(t, '0.6.0'), 'data')
  rmSync(join(dataDir, 'version-2/log.e'))
  t.regex(await refused(t, dataDir), /has committed the newer change 0xf,/)
})

test.serial('the trace of a 0.5.0 member that had run standalone is accepted', (t) => {
  const { status, stdout } = runCli([
    'trace',
    'check',
    'test/stored-data/files/0.5.0/grown-standalone.ndjson',
  ])
  t.is(status, 0, stdout)
})

// df7baa61 writes the same bytes as 557b43db.
for (const [file, rule, ...commits] of [
  ['election-election-82.json', 'ELECTION-82', '8060f58', '985c210'],
  ['session-session-10.txt', 'SESSION-10', '8060f58', '985c210'],
  ['lost-update-count-1.txt', 'COUNT-1', '8060f58', '985c210', '557b43db'],
  ['lost-update-count-1.json', 'COUNT-1', '557b43db'],
] as const)
  for (const commit of commits)
    test(`the counterexample ${file} of ${commit} is replayed`, async (t) => {
      const output = kept()
      t.is(await replayWith(engine, [join(copied(t, commit), file)], output), 1)
      t.regex(output.text(), new RegExp(`still there\\nviolated after step \\d+: ${rule}`))
    })

for (const commit of ['557b43db', 'df7baa61', '94b87f46', '45775178']) {
  test.serial(`a backup of ${commit} is restored`, async (t) => {
    const dataDir = temporaryFolder(t)
    const { status, stderr } = runCli(['restore', join(copied(t, commit), 'backup.bak'), dataDir])
    t.is(status, 0, stderr)
    await assertServed(t, dataDir)
  })

  test.serial(`the report of a part of ${commit} is merged`, (t) => {
    const { status, stderr } = runCli(['merge', join(copied(t, commit), 'parts')])
    t.is(status, 0, stderr)
  })

  test(`a post-mortem of ${commit} opens as a film`, (t) => {
    const story = postmortemStory(readFileSync(join(copied(t, commit), 'postmortem.json'), 'utf8'))
    t.regex(inspect(story, { depth: null }), /no fault in the files/i)
  })
}

test('a counterexample of 8060f58 has today’s names: past is find', (t) => {
  const folder = copied(t, '8060f58')
  for (const file of ['broadcast-broadcast-74.json', 'trunc-into-snapshot.txt']) {
    const [first] = readCounterexampleFile(join(folder, file)).steps
    t.like(first!.action, { kind: 'world', action: { do: 'find' } })
  }
})

for (const commit of ['8060f58', '985c210'])
  test.serial(`a checkpoint of ${commit} is refused, with what to do`, async (t) => {
    process.chdir(copied(t, commit))
    t.teardown(() => process.chdir(checkout))
    const args = '--model ./lost-update.ts --workers 1 --checkpoint checkpoint --resume'.split(' ')
    await t.throwsAsync(() => checkWith(engine, args, kept(), never), {
      message: /another version of zoospec.*zoospec-checkpoint\/\d.* start over/,
    })
  })
