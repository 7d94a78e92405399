/**
 * The rule of baselines holds for generated faulty servers. Each passes its own baseline, also after a fix, except where the fixed fault
 * had cancelled another. A new Essential fault fails the run or is reported as hidden.
 */
// runner: alone
import test from 'ava'
import { Random } from '../../../src/base/random/random.js'
import { classOfCase, mainClause } from '../../../src/conform/suite/case-class.js'
import { waits } from '../../../src/conform/suite/case.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { isQuick } from '../../../src/conform/suite/quick-cases.js'
import { behavioursOf } from '../../../src/conform/suite/report/behaviours.js'
import { runSuite } from '../../../src/conform/suite/run-suite.js'
import { firstSeed, runsWholeLists } from '../../support/runs.js'
import { hideCancelledFaults } from './cancelled-faults.js'
import { buildServer, canCombine, type Fault, generateFaults, mutantFaults } from './generated-servers.js'
import { baseline, report } from './runs.js'

/** The cases that wait for timeouts would take most of the time. */
const cases = readCases().filter((each) => isQuick(each) && !waits(each) && classOfCase(each) === 'Essential')

async function run(start: Awaited<ReturnType<typeof buildServer>>) {
  const server = await start()
  const address = { host: '127.0.0.1', port: server.port }
  const { target, faults, results } = await runSuite(address, cases).finally(() => server.stop())
  const more = { suite: 'server', behaviours: { server: behavioursOf(target) } } as const
  return { results: [...faults, ...results], more }
}

async function compare(faults: readonly Fault[], args: readonly string[]) {
  const { results, more } = await run(await buildServer(faults))
  return report(results, [...args, '--details'], more)
}

const keptSeeds = [
  1022913693, // A watch that fires twice distorts the detected behaviours.
  97430036, // Lost notifications of creations cancel those of unreadable znodes.
  97430044, // Lost notifications of children cancel the watch that a failed read leaves.
  97430059, // A surplus notification is late, and arrives after its case.
  97430062, // One fault makes the watch tables look like those of 3.8, and another matches that.
  97430064, // A late surplus notification arrives within its case only at times.
]
const drawn = Array.from({ length: runsWholeLists ? 30 : 1 }, (_, at) => firstSeed(30) + at)
const seeds = new Set([...drawn, ...(runsWholeLists ? keptSeeds : [])])

for (const seed of seeds)
  test.serial(`the generated server ${seed} passes its baseline until it regresses`, async (t) => {
    t.timeout(900_000)
    const random = new Random(seed)
    const faults = generateFaults(random)
    t.log(`faults: ${faults.map(({ id }) => id).join(', ')}`)
    const start = await buildServer(faults)
    const [first, second] = [await run(start), await run(start)]
    const args = baseline(t, first.results, first.more)
    const unchanged = report(second.results, args, second.more)
    t.is(unchanged.code, 0, `unchanged: ${unchanged.text}`)

    const removed = random.pick(faults)
    const startFixed = await buildServer(faults.filter((each) => each !== removed))
    const after = await run(startFixed)
    let fixed = report(after.results, args, after.more)
    if (fixed.code !== 0) {
      t.log(`${removed.id} may have cancelled another fault`)
      const [again, sound] = [await run(startFixed), await run(await buildServer([]))]
      const { results, more } = hideCancelledFaults([first, second], [after, again], sound)
      fixed = report(results, args, more)
    }
    t.is(fixed.code, 0, `without ${removed.id}: ${fixed.text}`)

    for (const added of random.shuffled(mutantFaults)) {
      const isEssential = mainClause(added.rules[0]!)?.class === 'Essential'
      if (!isEssential || faults.includes(added) || !canCombine([...faults, added])) continue
      const { code, text } = await compare([...faults, added], args)
      const hidden = /^hidden behind .*: (.*)/m.exec(text)?.[1]!.split(', ') ?? []
      const isReported = code === 1 || added.rules.some((rule) => hidden.includes(rule))
      // A fault that these cases don't find in a sound server says nothing about the baseline.
      if (!isReported && (await compare([added], [])).code === 0) continue
      t.log(`${added.id} ${code === 1 ? 'fails the run' : 'passes'}`)
      t.true(
        isReported,
        `${added.id} violates ${added.rules.join(', ')}, but only these are hidden: ${hidden.join(', ')}`,
      )
      break
    }
  })
