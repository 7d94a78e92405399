/** `conform peer --real` on processes of zoospec's own server. */
// runner: alone
import test from 'ava'
import { InputError } from '../../../src/check/model/input-error.js'
import { conformPeerWith } from '../../../src/cli/conform-peer/conform-peer-command.js'
import { runScenario } from '../../../src/conform/real/io/run-scenario.js'
import { readCounterexampleFile } from '../../../src/check/io/counterexample-files.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'
import { UsageError } from '../../../src/cli/usage.js'
import { cliPath } from '../../support/cli.js'
import { kept } from '../../support/output.js'
import { rotate } from '../../support/skips.js'

const own = `exec "${process.execPath}" "${cliPath}" serve {config}`

/** Runs `zoospec conform peer` and returns its output and messages. */
async function run(launch: string, ...args: string[]) {
  const output = kept()
  const code = await conformPeerWith(['--launch', launch, ...args], output)
  return { text: output.text(), aside: output.said(), code }
}

interface ScenarioReport {
  readonly matched: number
  readonly broken: unknown
  readonly acknowledged: number
  readonly sids: readonly number[]
  readonly steps: readonly { readonly text: string; readonly as: string; readonly why: string }[]
}

test('BROADCAST-41, 58: three processes follow two-trees.txt and end with one tree', async (t) => {
  const { code, text } = await run(own, '--real', '3', '--scenario', 'docs/findings/two-trees.txt', '--json')
  const { broken, matched, steps, acknowledged, sids } = JSON.parse(text) as ScenarioReport
  t.is(broken, null)
  t.is(code, 0)
  t.deepEqual(sids, [1, 2, 3])
  // The initial history and the committed write; the write between them has no reply.
  t.is(acknowledged, 2)
  t.true(matched >= 0.9 * steps.length, `${matched} of ${steps.length} steps`)
  t.like(
    steps.find((step) => step.text.startsWith('server 3 takes TRUNC')),
    { as: 'same', why: '' },
  )
})

/** Server 2 exits at one of its starts. It has two before the steps of this scenario, and one after the final crash. */
const runWithExit = (start: number) =>
  run(
    `echo >>{dir}/starts; [ {sid} = 2 ] && [ $(wc -l <{dir}/starts) -eq ${start} ] && exit 1; ${own}`,
    ...['--real', '3', '--scenario', 'docs/bugs/zookeeper-4394.txt'],
  )

test('the report names a server that has exited', async (t) => {
  const { code, text } = await runWithExit(1)
  t.is(code, 0, text)
  t.regex(text, /^not checked in zookeeper-4394.txt: why server \d exited by itself$/m)
})

test('BROADCAST-80: a server that exits once without a fault fails', async (t) => {
  const { code, text } = await runWithExit(3)
  t.is(code, 1, text)
  t.regex(text, /BROADCAST-80\n +after a crash of all, server \d exits, and needs another start/)
})

test('the output of a failed command is reported', async (t) => {
  const { code, aside } = await run('echo "no jar" >&2; exit 1', '--real', '3')
  t.is(code, 2)
  t.regex(aside, /server \d ends whenever it is started: no jar/)
})

test('a scenario that can not be played is rejected, with the possible ones', async (t) => {
  const refused = async (wanted: RegExp, ...args: string[]) =>
    t.throwsAsync(run(own, ...args), { instanceOf: UsageError, message: wanted })
  const scenario = ['--scenario', 'docs/findings/two-trees.txt']
  await refused(/need --real N/, ...scenario)
  await refused(/scenario of 3 servers; expected --real 3/, '--real', '5', ...scenario)
  await refused(/has no scenario for 6 servers; expected --real 3 or 4 or 5/, '--real', '6')
  await refused(/--level can't be combined with --real/, '--real', '3', '--level', 'election')
  await refused(/--only can't be combined with --real/, '--real', '3', '--only', 'TRUNC')
})

test('BROADCAST-41: servers begin with given disks, and one that can not truncate its log starts over', async (t) => {
  const scenario = ['--scenario', 'docs/bugs/trunc-into-snapshot.txt']
  const { code, text } = await run(own, '--real', '4', ...scenario, '--json')
  const { broken, matched, steps } = JSON.parse(text) as ScenarioReport
  t.is(broken, null)
  t.is(code, 0)
  t.true(matched >= steps.length - 2, `${matched} of ${steps.length} steps`)
  // The observer reports the history that was written to its disk.
  t.like(
    steps.find((step) => step.text.startsWith('server 2 takes ACKEPOCH current 2, last 0x100000001 from')),
    { as: 'same', why: '' },
  )
  t.like(
    steps.find((step) => step.text.startsWith('observer 4 takes TRUNC')),
    { as: 'same', why: '' },
  )
})

test('ENSEMBLE-41: a scenario’s single election messages become whole elections', async (t) => {
  const scenario = ['--scenario', 'docs/findings/acknowledged-write-lost-with-elections.txt']
  const { code, text } = await run(own, '--real', '3', ...scenario, '--json')
  const { broken, matched, steps, acknowledged } = JSON.parse(text) as ScenarioReport
  t.is(broken, null)
  t.is(code, 0)
  t.is(acknowledged, 1)
  t.true(matched >= steps.length - 2, `${matched} of ${steps.length} steps`)
})

test('a scenario with initial disks is rejected if the server has another dataDir', async (t) => {
  const elsewhere = `mkdir -p {dir}/own && cp {dir}/data/myid {dir}/own && sed -i 's|^dataDir=.*|dataDir={dir}/own|' {config} && ${own}`
  const scenario = ['--scenario', 'docs/findings/trunc-behind-the-log.txt']
  const { code, aside } = await run(elsewhere, '--real', '4', ...scenario)
  t.is(code, 2)
  t.regex(aside, /begins with disks that earlier epochs have left, .*; server 1 keeps its data elsewhere/)
})

test('a scenario of another model is rejected, with the possible ones', async (t) => {
  const { scenario, spec } = await electionScenario()
  const found = runScenario(scenario, spec, { launch: own })
  await t.throwsAsync(found, {
    instanceOf: InputError,
    message: /of the models ensemble, broadcast, composed, reconfiguration; this one is of election/,
  })
})

async function electionScenario() {
  const scenario = readCounterexampleFile('docs/findings/two-trees.txt')
  const { plain } = await spaceOf(scenario.request)
  return { scenario: { ...scenario, request: { ...scenario.request, model: 'election' } }, spec: plain }
}

const changes = [
  ['old-quorum-only', 4],
  ['two-changes-pending', 3],
  ['pending-members-activated', 3],
  ['zookeeper-2172', 3],
  ['zookeeper-3829', 3],
] as const

for (const [declare, [name, servers]] of rotate(test, changes))
  declare(`RECONFIGURATION-21, 80: real servers change their members along ${name}.txt`, async (t) => {
    const scenario = ['--scenario', `docs/bugs/${name}.txt`]
    const { code, text } = await run(own, '--real', `${servers}`, ...scenario, '--json')
    const { broken, matched, steps } = JSON.parse(text) as ScenarioReport
    t.is(broken, null)
    t.is(code, 0)
    t.true(matched >= 0.7 * steps.length, `${matched} of ${steps.length} steps`)
  })
