/** Which refusals the suite accepts, and which rule it names for the others. */
// runner: large
import test, { type ExecutionContext } from 'ava'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import type { Case } from '../../../src/conform/suite/case.js'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { withTarget } from '../../support/with-target.js'
import { requestNames } from '../../../src/core/wire/index.js'
import { type Faults, type Operation, startFaultyServer } from '../../support/faulty-server.js'

/** The rule and code of each case. @param errors replace the replies to these operations, once the suite has probed the server */
async function failures(
  t: ExecutionContext,
  cases: readonly Case[],
  errors: Partial<Record<Operation, number>>,
  faults: Faults = {},
) {
  let active: Readonly<Record<string, number>> = {}
  const alter: Faults['alter'] = (frame, op) => {
    if (active[op] === undefined) return frame
    frame.writeInt32BE(active[op], 12)
    return frame.subarray(0, 16)
  }
  const server = await startFaultyServer({ ...faults, alter })
  t.teardown(() => server.stop())
  return withTarget({ host: '127.0.0.1', port: server.port }, { destructive: true }, async ({ run }) => {
    active = errors
    const results = await Promise.all(cases.map((each) => run(each)))
    return results.map(({ outcome, deviation }) =>
      deviation ? `${deviation.rule} ${deviation.code}` : outcome,
    )
  })
}

const ownOperation = readCases().filter(({ rules }) => rules.includes('TREE-88'))
const operations = [...requestNames.values()].filter((op) => op !== 'deleteContainer')

for (const others of ['closed', 'refused'] as const)
  test(`TREE-88: a connection with deleteContainer may be ${others}`, async (t) => {
    t.deepEqual(await failures(t, ownOperation, {}, { operations, others }), ['passed', 'passed'])
  })

test('TREE-88: deleteContainer must not succeed, not even before its connection is closed', async (t) => {
  for (const each of await failures(t, ownOperation, { deleteContainer: ErrorCode.Ok }))
    t.is(each, 'TREE-88 wrong-error deleteContainer Ok BadArguments')
  const gone = await failures(t, ownOperation, { delete: ErrorCode.NoNode }, { operations, others: 'closed' })
  t.true(gone.includes('TREE-88 wrong-error delete NoNode Ok'), gone.join())
})

test('ACL-61: only a pending setACL of its own znode explains a wrong NoAuth', async (t) => {
  const text = ['setACL /x\n  ', 'setACL /x\na: ', 'setACL /\n  ', 'setACL /x version=7\n  '].map(
    (before, at) => `# TREE-59: case ${at}\na: create /x\na: ${before}setData /x data=1\n`,
  )
  const [first, ...others] = await failures(t, parseCases(text.join(''), 'own.txt'), {
    setData: ErrorCode.NoAuth,
  })
  t.is(first, 'ACL-61 pending-acl-ignored')
  for (const each of others) t.is(each, 'TREE-59 wrong-error setData NoAuth Ok')
})
