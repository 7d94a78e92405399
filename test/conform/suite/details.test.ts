/** A case continues after a wrong detail, and each of its failures is waived or known by itself. */
// runner: large
import test, { type ExecutionContext } from 'ava'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { parseProgram } from '../../../src/conform/suite/case-file.js'
import { findingsOf, type Result } from '../../../src/conform/suite/result.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import { type Faults, startFaultyServer } from '../../support/faulty-server.js'
import { passes, report, waive } from '../report/runs.js'

type Alter = (frame: Buffer, op: string) => unknown

const steps = [
  'a: getData /x',
  'a: multiRead getData /x',
  'a: delete /x version=7',
  'a: multi delete /x version=7',
  'survey /',
]
const program = ['a: create /x', ...steps, ...steps, 'a: create /last'].join('\n')
const last = 'wrong-field create path value value'

/** The server also returns a wrong path for the program's last request. */
async function run(t: ExecutionContext, wrong: Alter, text = program): Promise<Result> {
  const alter: Faults['alter'] = (frame, op) => {
    if (op === 'create' && frame.includes('/last')) frame.write('X', frame.length - 1)
    else wrong(frame, op)
  }
  const server = await startFaultyServer({ alter })
  t.teardown(() => server.stop())
  const options = { destructive: true, replyTimeout: 60_000 }
  return (await runSuite({ host: '127.0.0.1', port: server.port }, parseProgram(text, 'own.txt'), options))
    .results[0]!
}

const codesOf = (result: Result) => findingsOf(result).map(({ deviation }) => deviation?.code)
const inEmptyData =
  (offset: number, value: number): Alter =>
  (frame, op) =>
    (op === 'getData' && frame.length === 88 && frame.writeInt32BE(value, offset)) ||
    (op === 'multiRead' && frame.length === 106 && frame.writeInt32BE(value, offset + 9))
const wrongAversion = inEmptyData(60, 9)
const isBadVersion = (frame: Buffer, offset: number) =>
  frame.length >= offset + 4 && frame.readInt32BE(offset) === ErrorCode.BadVersion

const details: Readonly<Record<string, Alter>> = {
  'wrong-field stat aversion value value': wrongAversion,
  'wrong-field stat dataLength value value': inEmptyData(72, 9),
  'wrong-field getData data null ""': inEmptyData(16, -1),
  'wrong-error delete NoNode BadVersion': (frame, op) => {
    for (const offset of op === 'multi' ? [21, 25] : [12])
      if (isBadVersion(frame, offset)) frame.writeInt32BE(ErrorCode.NoNode, offset)
  },
  'wrong-times': (frame, op) => [36, 44].map((offset) => inEmptyData(offset, 0)(frame, op)),
  'zxid-reused error': (frame) =>
    isBadVersion(frame, 12) && frame.writeBigInt64BE(frame.readBigInt64BE(4) - 1n, 4),
}

for (const [code, alter] of Object.entries(details))
  test.serial(`a case reports "${code}" once, and continues`, async (t) => {
    t.deepEqual(codesOf(await run(t, alter)), [code, last])
  })

test.serial(
  'a write that succeeds instead of failing ends its case, and any detail a destructive one',
  async (t) => {
    const succeed: Alter = (frame) => isBadVersion(frame, 12) && frame.writeInt32BE(ErrorCode.Ok, 12)
    t.deepEqual(codesOf(await run(t, succeed)), ['wrong-error delete Ok BadVersion'])
    t.is(codesOf(await run(t, wrongAversion, `destructive\n${program}`)).length, 1)
  },
)

test.serial('the waiver of a detail hides no later failure', async (t) => {
  const both = await run(t, wrongAversion)
  const codeWith = (args: readonly string[]) => report([both, passes('TREE-41: other')], args).code
  const printed = report([both]).text.match(/(?<=^ +to waive ).*/gm)!
  t.deepEqual(
    [...printed, printed.join('\n')].map((lines) => codeWith(waive(t, lines))),
    [1, 1, 0],
  )
})
