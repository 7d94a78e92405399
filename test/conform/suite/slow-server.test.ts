/** No rule sets a rate, so a slow server is accused of nothing. */
// runner: alone, large
import test from 'ava'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { isOfSizes, shrinkCase } from '../../../src/conform/suite/generated/generated-cases.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import { RunningCases } from '../../../src/conform/suite/running-cases.js'
import { DeviatingServer } from './deviating-server.js'

for (const members of [1, 2])
  test(`the load follows the pace of ${members === 1 ? 'a server' : 'an ensemble'}`, async (t) => {
    t.timeout(180_000)
    const server = await DeviatingServer.start(t, { writeTime: 25 }, members)
    const text = [1, 2, 3]
      .map(
        (nth) =>
          `# TREE-59: ${nth}\na: create /x\na: setData /x data={1..30}\n  b: setData /x data={1..30}\n`,
      )
      .join('')
    const { faults, results } = await runSuite(server.addresses, parseCases(text, 'own.txt'), {
      replyTimeout: 60_000,
    })
    t.deepEqual(
      [...faults, ...results].map(({ outcome }) => outcome),
      ['passed', 'passed', 'passed'],
    )
    // The disk writes 100 in 2.5 seconds, and the concurrent cases have 180 to send.
    t.true(server.maxBacklog < 140, `${server.maxBacklog} writes were pending`)
  })

test('the cases of sizes run last, one at a time', async (t) => {
  const { addresses } = await DeviatingServer.start(t, {}, 1)
  const sizes = readCases()
    .filter((each) => isOfSizes(each) && /a multi has|a path has/.test(each.name))
    .map((each) => shrinkCase(each, 0.1)!)
  const unusual = readCases().find(({ kind }) => kind === 'bytes')!
  const steps: string[] = []
  const running = new RunningCases()
  running.during = ({ name }, work) => {
    steps.push(name)
    return work().finally(() => steps.push(name))
  }
  await runSuite(addresses, [...sizes, unusual], { replyTimeout: 60_000, running })
  t.deepEqual(
    steps,
    [unusual, ...sizes].flatMap(({ name }) => [name, name]),
  )
})

test('the progress names the oldest case once it has run for long', async (t) => {
  const running = new RunningCases()
  const later = () => performance.now() + 3_600_000
  await running.during({ name: 'old' }, () =>
    running.during({ name: 'new' }, async () => {
      t.is(running.addTo('1 of 3', 0), '1 of 3')
      t.regex(running.addTo('1 of 3', later()), /^1 of 3; for \d+ s: old$/)
    }),
  )
  t.is(running.addTo('3 of 3', later()), '3 of 3')
})
