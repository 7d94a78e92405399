/** The order of the cases, without a server. */
// runner: computes
import test from 'ava'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import type { SuiteOptions } from '../../../src/conform/suite/run/options.js'
import { planPhases, planQueue } from '../../../src/conform/suite/run/plan-queue.js'
import type { Case } from '../../../src/conform/suite/case.js'
import { idOf } from '../../../src/conform/suite/result.js'

const bodies = {
  unusual: 'a: create x',
  rarer: 'a: create2 /x',
  waiting: 'a: create /x\nwait 1',
  ordinary: 'a: create /x',
  restart: 'a: create /x\nserver: kill\nserver: start',
}
const cases = parseCases(
  Object.entries(bodies)
    .map(([title, body]) => `# TREE-41: ${title}\n${body}\n`)
    .join(''),
  'own.txt',
)
const titlesOf = (own: readonly Case[]) => own.map(({ name }) => idOf(name)).join()

const describeQueue = (options: SuiteOptions) =>
  planQueue({ cases }, options).map((entry) =>
    entry.kind === 'probe'
      ? `probe ${entry.operations}`
      : `${entry.kind}: ${'take' in entry.cases ? entry.cases.length : titlesOf(entry.cases)}`,
  )

test("a server that can't be restarted gets ordinary requests first, and unusual ones last", (t) => {
  t.deepEqual(describeQueue({}), [
    ...['probe ordinary', 'in turns: ordinary', 'together: waiting'],
    ...['probe all', 'in turns: ordinary,rarer', 'together: waiting'],
    ...['one by one: restart', 'in turns: unusual'],
  ])
})

test('a server that can be restarted is probed once, and restarts after the shared cases', (t) => {
  const control = { kill: async () => {}, start: async () => {} }
  t.deepEqual(describeQueue({ control }), [
    'probe all',
    'in turns: ordinary,rarer,unusual',
    'together: waiting',
    'one by one: restart',
  ])
})

test('unusual cases wait for all repeats of the others, and fatal ones for all phases', (t) => {
  const riskOf = ({ name }: Case) => (name.endsWith('ordinary') ? 'fatal' : 'safe')
  const phases = planPhases(cases, { repeat: 2, expected: { fatalFeatures: ['create2'], riskOf } })
  t.deepEqual(
    phases.map((each) => titlesOf(each.cases)),
    ['waiting,restart', 'unusual', 'rarer,ordinary'],
  )
})
