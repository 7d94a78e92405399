/** Each generated faulty server passes its own baseline, and fails that of a correct server. */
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
import { buildServer, generateFaults } from './generated-servers.js'
import { baseline, passes, report } from './runs.js'

async function run(start: Awaited<ReturnType<typeof buildServer>>, args: readonly string[]) {
  const server = await start()
  const parsed = conformArguments([`${server.port}`, '--quick', ...args])
  // The cases that wait for timeouts would take most of the time.
  const cases = parsed.cases.filter((each) => !waits(each) && classOfCase(each) === 'Essential')
  const listeners = {
    suite: 'server',
    baseline: baselineOf(parsed.flags, { server: cases }),
    ended: () => {},
  } as const
  const { results, behaviours } = await runOnTarget({ ...parsed, cases }, listeners).finally(() =>
    server.stop(),
  )
  return { results, ...report(results, args, { suite: 'server', behaviours: { server: behaviours } }) }
}

for (const seed of Array.from({ length: runsWholeLists ? 30 : 1 }, (_, at) => firstSeed(30) + at))
  test.serial(`the generated server ${seed} passes its own baseline`, async (t) => {
    t.timeout(900_000)
    const faults = generateFaults(new Random(seed))
    t.log(`faults: ${faults.map(({ id }) => id).join(', ')}`)
    const start = await buildServer(faults)
    const args = ['--baseline', join(temporaryFolder(t), 'baseline.txt')]
    await run(start, [...args, '--update'])
    const { code, text, results } = await run(start, args)
    t.is(code, 0, text)
    const ofCorrect = baseline(t, [passes('TREE-49: a case')], { suite: 'server' })
    t.is(report(results, ofCorrect, { suite: 'server' }).code, 1)
  })
