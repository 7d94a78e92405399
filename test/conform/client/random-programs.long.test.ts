/** Random programs find mistakes that take several steps, and accept a correct client. */
// runner: alone
import test from 'ava'
import { runProgram } from '../../../src/conform/client/random/run-one-program.js'
import { type Fault, faults, type ProgramStep } from '../../../src/conform/client/random/program.js'
import { defaultPrograms, runClientPrograms } from '../../../src/conform/client/random/run-programs.js'
import { runClientCase } from '../../../src/conform/client/run-client-case.js'
import { withFindings } from '../../../src/conform/client/run-client-suite.js'
import { launches } from '../peer/run-command.js'
import { rotate } from '../../support/skips.js'

const correct = `'${process.execPath}' adapters/zoospec-client.mjs {servers}`
const mistaken = (mistake: string) =>
  `${launches('test/conform/client/mistaken-client.js')} '${mistake}' {servers}`

const fault = (fault: Fault): ProgramStep => ({ type: 'fault', fault })
const write: ProgramStep = { type: 'write', op: 'setData', path: '/a' }
const read: ProgramStep = { type: 'read', op: 'getData', path: '/a', watch: false }
const watch: ProgramStep = { ...read, watch: true }
const wait: ProgramStep = { type: 'wait' }
const cut = fault('the connection ends')

const run = (command: string, steps: readonly ProgramStep[]) =>
  runClientCase(
    { name: 'a program', rules: [], file: '', run: (stage) => runProgram(stage, steps) },
    { command, replyTimeout: 10_000 },
  ).then((outcome) => withFindings(outcome))

test('zoospec/client passes a program with every fault', async (t) => {
  const other: ProgramStep = { type: 'other', op: 'create', path: '/a/c' }
  const steps = faults.flatMap((each) => [watch, fault(each), write, other, read, wait])
  const { deviation, transcript } = await run(correct, steps)
  t.is(deviation, undefined, transcript.join('\n'))
})

for (const [declare, program] of rotate(test.serial, defaultPrograms, 6))
  declare(`zoospec/client passes ${program.name}`, async (t) => {
    const { outcome, deviation, transcript } = withFindings(
      await runClientCase(program, { command: correct, replyTimeout: 10_000 }),
    )
    t.is(outcome, 'passed', [deviation?.why, ...transcript].join('\n'))
  })

const found: readonly (readonly [mistake: string, rule: string, steps: readonly ProgramStep[]])[] = [
  ['repeats writes', 'CLIENT-33', [fault('the next answer is lost, and the connection ends'), write, wait]],
  ['sends every other request later', 'CLIENT-30', [write, write, write]],
  ['answers reads from its memory', 'CLIENT-44', [read, wait, write, wait, read]],
  ['forgets what it has seen', 'CLIENT-13', [cut]],
  ['forgets its session', 'CLIENT-16', [cut]],
  ['hides the end of a session', 'CLIENT-17', [fault('the session expires')]],
  ['loses its watches without a word', 'CLIENT-41', [watch, wait, cut]],
  [
    'reports lost writes as done',
    'CLIENT-33',
    [fault('the next request is lost, and the connection ends'), write, wait],
  ],
]

for (const [declare, [mistake, rule, steps]] of rotate(test.serial, found, 4))
  declare(`${rule}: a program finds a client that ${mistake}`, async (t) => {
    const { deviation, transcript } = await run(mistaken(mistake), steps)
    t.is(deviation?.rule, rule, transcript.join('\n'))
  })

test.serial('a random program that fails is shortened to the fault that matters', async (t) => {
  t.timeout(300_000)
  const options = { command: mistaken('forgets its session'), replyTimeout: 10_000, atOnce: 1 }
  const { case: each, deviation } = await runClientPrograms(options, { seed: 1, milliseconds: 120_000 })
  t.is(each.name, 'a random program of seed 1, 1 step')
  t.is(deviation?.rule, 'CLIENT-16')
})
