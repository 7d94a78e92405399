/** Runs the scenarios of docs/deviations.md on whole ensembles: Apache's servers show the findings, and zoospec's lose nothing. */
import { readFileSync } from 'node:fs'
import test from 'ava'
import { type ScenarioOutcome, runScenario } from '../../src/conform/real/io/run-scenario.js'
import { readCounterexampleFile } from '../../src/check/io/counterexample-files.js'
import { spaceOf } from '../../src/check/io/requested-space.js'
import { cliPath } from '../support/cli.js'
import { apacheCommand, canRun, isApacheInstalled, isAtLeast, releaseCommand } from './apache.js'
import { atNight, ifInstalled } from '../support/skips.js'

const apache = apacheCommand()
const own = `exec "${process.execPath}" "${cliPath}" serve {config}`
const replyTimeout = 900_000

const findings = [
  {
    name: 'acknowledged-write-lost',
    title: "BROADCAST-61: Apache's servers lose a write that was acknowledged",
    broken: { rule: 'SERVICE-20', found: /write 1 was acknowledged, and is lost/ },
  },
  {
    name: 'two-trees',
    title: "BROADCAST-58, 41: Apache's servers end with two trees",
    broken: { rule: 'BROADCAST-74', found: /server 3 has \/write-2, which servers 1, 2 lack/ },
  },
  {
    name: 'committed-write-cut',
    title: "BROADCAST-16: Apache's servers of 3.8 cut a write that was acknowledged",
    broken: { rule: 'SERVICE-20', found: /write 2 was acknowledged, and is lost/ },
    // ZOOKEEPER-4925 has fixed it in 3.9.4.
    launch: isAtLeast('3.9.6') ? releaseCommand('3.8.0') : apache,
  },
]

async function run(name: string, launch: string): Promise<ScenarioOutcome> {
  const scenario = readCounterexampleFile(`docs/findings/${name}.txt`)
  const { plain } = await spaceOf(scenario.request)
  return runScenario(scenario, plain, { launch })
}

// These depend on timing, need a quiet machine, and may take minutes.
const onApache = atNight(ifInstalled(isApacheInstalled && canRun('3.8.0'), 'zookeeper', test.serial))
for (const { name, title, broken, launch = apache } of findings)
  onApache(title, async (t) => {
    t.timeout(replyTimeout)
    let outcome = await run(name, launch)
    // The bug is a race within Apache's servers: on a busy machine, most runs miss it.
    for (let again = 0; again < 30 && !outcome.broken; again++) outcome = await run(name, launch)
    t.log(`${outcome.matched} of ${outcome.steps.length} steps`)
    t.is(outcome.broken?.rule, broken.rule)
    t.regex(outcome.broken?.found ?? '', broken.found)
  })

atNight(ifInstalled(canRun('3.9.6'), 'zookeeper', test.serial))(
  "BROADCAST-16: Apache's servers of 3.9.6 keep the write in that scenario",
  async (t) => {
    t.timeout(replyTimeout)
    // 3.8.0 loses the write in 7 of 10 runs.
    for (let runs = 0; runs < 5; runs++) {
      const { broken, matched, steps } = await run('committed-write-cut', releaseCommand('3.9.6'))
      t.is(broken, null, `after ${matched} of ${steps.length} steps`)
    }
  },
)

test('docs/conform.md shows what is found on Apache', (t) => {
  const page = readFileSync('docs/conform.md', 'utf8')
  const shown =
    /^```console\n\$ npx zoospec conform peer .*? --real 3 --scenario (.*)\n[^]*?^  (.*)\n```$/m.exec(page)
  const [, file, last] = shown ?? []
  t.is(file, `docs/findings/${findings[1]!.name}.txt`)
  t.regex(last ?? '', findings[1]!.broken.found)
})

test.serial('BROADCAST-61: our servers take the same steps, and lose nothing', async (t) => {
  t.timeout(replyTimeout)
  const { broken, matched, steps } = await run('acknowledged-write-lost', own)
  t.is(broken, null)
  t.true(matched > 0.8 * steps.length, `${matched} of ${steps.length} steps`)
})
