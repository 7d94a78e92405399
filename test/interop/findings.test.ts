/** Plays the scenarios of docs/findings.md on whole ensembles: Apache's servers show the findings, and zoospec's lose nothing. */
import { readFileSync } from 'node:fs'
import test from 'ava'
import { type Played, playScenario } from '../../src/conform/real/io/play-scenario.js'
import { readCounterexampleFile } from '../../src/check/io/counterexample-files.js'
import { spaceOf } from '../../src/check/io/requested-space.js'
import { cliPath } from '../support/cli.js'
import { apacheCommand, canRun, isApacheInstalled, isAtLeast, releaseCommand } from './apache.js'
import { atNight, ifInstalled } from '../support/skips.js'

const apache = apacheCommand()
const own = `exec "${process.execPath}" "${cliPath}" serve {config}`
const patience = 900_000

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

async function play(name: string, launch: string): Promise<Played> {
  const scenario = readCounterexampleFile(`docs/findings/${name}.txt`)
  const { plain } = await spaceOf(scenario.request)
  return playScenario(scenario, plain, { launch })
}

// These depend on timing, need a quiet machine, and may take minutes.
const onApache = atNight(ifInstalled(isApacheInstalled && canRun('3.8.0'), 'zookeeper', test.serial))
for (const { name, title, broken, launch = apache } of findings)
  onApache(title, async (t) => {
    t.timeout(patience)
    let played = await play(name, launch)
    // The bug is a race within Apache's servers: on a busy machine, most plays miss it.
    for (let again = 0; again < 30 && !played.broken; again++) played = await play(name, launch)
    t.log(`${played.matched} of ${played.steps.length} steps`)
    t.is(played.broken?.rule, broken.rule)
    t.regex(played.broken?.found ?? '', broken.found)
  })

atNight(ifInstalled(canRun('3.9.6'), 'zookeeper', test.serial))(
  "BROADCAST-16: Apache's servers of 3.9.6 keep the write in that scenario",
  async (t) => {
    t.timeout(patience)
    // 3.8.0 loses the write in 7 of 10 plays.
    for (let plays = 0; plays < 5; plays++) {
      const { broken, matched, steps } = await play('committed-write-cut', releaseCommand('3.9.6'))
      t.is(broken, null, `after ${matched} of ${steps.length} steps`)
    }
  },
)

test('docs/testing-a-server.md shows what is found on Apache', (t) => {
  const page = readFileSync('docs/testing-a-server.md', 'utf8')
  const shown =
    /^```console\n\$ npx zoospec conform peer .*? --real 3 --scenario (.*)\n[^]*?^  (.*)\n```$/m.exec(page)
  const [, file, last] = shown ?? []
  t.is(file, `docs/findings/${findings[1]!.name}.txt`)
  t.regex(last ?? '', findings[1]!.broken.found)
})

test.serial('BROADCAST-61: our servers take the same steps, and lose nothing', async (t) => {
  t.timeout(patience)
  const { broken, matched, steps } = await play('acknowledged-write-lost', own)
  t.is(broken, null)
  t.true(matched > 0.8 * steps.length, `${matched} of ${steps.length} steps`)
})
