/** Each generated faulty server passes its own baseline, and fails it after one more bug. Every third one has a race. */
// runner: alone
import { join } from 'node:path'
import test from 'ava'
import { Random } from '../../../src/base/random/random.js'
import { classOfCase } from '../../../src/conform/suite/case-class.js'
import { waits } from '../../../src/conform/suite/case.js'
import { baselineOf } from '../../../src/cli/conform/baseline-argument.js'
import { runOnTarget } from '../../../src/conform/suite/run/run-on-target.js'
import { conformArguments } from '../../support/conform-cases.js'
import { temporaryFolder } from '../../support/folders.js'
import { firstSeed, runsWholeLists } from '../../support/runs.js'
import { buildServer, generateFaults, generateRace, generateRegression } from './generated-servers.js'
import { report } from './runs.js'

async function run(start: Awaited<ReturnType<typeof buildServer>>, args: readonly string[]) {
  const server = await start()
  const parsed = conformArguments([`${server.port}`, '--quick', ...args])
  // The cases that wait for timeouts would take most of the time.
  const cases = parsed.cases.filter((each) => !waits(each) && classOfCase(each) === 'Essential')
  const baseline = baselineOf(parsed.flags, { server: cases }, () => cases)
  const { results, behaviours, unconfirmed } = await runOnTarget(
    { ...parsed, cases },
    { suite: 'server', baseline, ended: () => {} },
  ).finally(() => server.stop())
  return report(results, args, { suite: 'server', behaviours: { server: behaviours }, unconfirmed })
}

/** Each server takes minutes, mostly waiting for the notifications that it loses. */
const count = Number(process.env['GENERATED_SERVERS'] ?? (runsWholeLists ? 3 : 1))

for (const seed of Array.from({ length: count }, (_, at) => firstSeed(30) + at))
  test.serial(
    `the generated server ${seed} passes its own baseline, until it gets another bug`,
    async (t) => {
      t.timeout(1_800_000)
      const random = new Random(seed)
      const faults = [...generateFaults(random)]
      const regression = generateRegression(random)
      if (seed % 3 === 0) faults.push(generateRace(random))
      t.log(`faults: ${faults.map(({ id }) => id).join(', ')}; then ${regression.id}`)
      const start = await buildServer(faults)
      const args = ['--baseline', join(temporaryFolder(t), 'baseline.txt')]
      const varies = seed % 3 === 0 || faults.some((each) => 'late' in each)
      await run(start, [...args, '--update', '--repeat', varies ? '3' : '1'])
      for (let left = runsWholeLists ? 5 : 1; left > 0; left--) {
        const { code, text } = await run(start, args)
        t.is(code, 0, text)
      }
      const { code, text } = await run(await buildServer([...faults, regression]), args)
      t.regex(text, /SystemError/)
      t.is(code, 1)
    },
  )
