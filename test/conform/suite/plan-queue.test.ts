/** The order of the cases, without a server. */
// runner: computes
import test from 'ava'
import { emptyFile } from '../../../src/conform/suite/baseline/baseline-file.js'
import { Baseline } from '../../../src/conform/suite/baseline/baseline.js'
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
  planQueue({ cases, measuresLimits: true }, options).map((entry) =>
    entry.kind === 'probe'
      ? `probe ${entry.operations}`
      : entry.kind === 'measure limits'
        ? entry.kind
        : `${entry.kind}: ${'take' in entry.cases ? entry.cases.length : titlesOf(entry.cases)}`,
  )

test("a server that can't be restarted gets ordinary requests first, and unusual ones last", (t) => {
  t.deepEqual(describeQueue({}), [
    ...['probe ordinary', 'in turns: ordinary', 'together: waiting'],
    ...['probe all', 'in turns: ordinary,rarer', 'together: waiting'],
    ...['one by one: restart', 'measure limits', 'in turns: unusual'],
  ])
})

test('a server that can be restarted is probed once, and restarts after the shared cases', (t) => {
  const control = { kill: async () => {}, start: async () => {} }
  t.deepEqual(describeQueue({ control }), [
    'probe all',
    'in turns: ordinary,rarer,unusual',
    'together: waiting',
    'one by one: restart',
    'measure limits',
  ])
})

function expectCrashes(...subjects: readonly (readonly ['case' | 'feature' | 'probe', string])[]) {
  const entries = subjects.map(([kind, name]) => ({ suite: 'server', kind, name, value: 'fatal' }) as const)
  return { suite: 'server', waivers: new Map(), baseline: new Baseline({ ...emptyFile, entries }) } as const
}

test('unusual cases wait for all repeats of the others, and fatal ones for all phases', (t) => {
  const phases = planPhases(cases, {
    repeat: 2,
    criteria: expectCrashes(['case', 'ordinary'], ['feature', 'create2']),
  })
  t.deepEqual(
    phases.map((each) => titlesOf(each.cases)),
    ['waiting,restart', 'unusual', 'rarer,ordinary'],
  )
})

test('the limits are measured in the first phase, or after all cases if that may stop the server', (t) => {
  const plan = (criteria: ReturnType<typeof expectCrashes>) =>
    planPhases(cases, { measuresLimits: true, criteria }).map((each) => each.measuresLimits === true)
  t.deepEqual(plan(expectCrashes(['case', 'ordinary'])), [true, false])
  t.deepEqual(plan(expectCrashes(['probe', 'the server keeps serving'])), [false, true])
})
