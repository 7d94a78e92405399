/** `conform --quick`, and repeated selections. */
// runner: large
import test from 'ava'
import { conformArguments } from '../../support/conform-cases.js'
import { startFaultyServer } from '../../support/faulty-server.js'
import { runConform } from './run-conform.js'

const casesOf = (...args: string[]) => conformArguments(['2181', ...args]).cases

test('--quick has the written cases, and none of sizes, programs or combinations', (t) => {
  const cases = casesOf('--quick')
  t.true(cases.length > 600)
  t.deepEqual(
    cases.filter(({ name }) => /^combination |, program \d|\d,\d00 /.test(name)),
    [],
  )
})

test('the report of --quick names what it left out, and no class is complete', async (t) => {
  t.timeout(120_000)
  const server = await startFaultyServer({})
  t.teardown(() => server.stop())
  const { code, text } = await runConform(
    `${server.port}`,
    '--quick',
    '--only',
    'TREE-49',
    '--reply-timeout',
    '60',
    '--details',
  )
  t.is(code, 0)
  t.regex(text, /^--quick leaves out sizes, generated programs, combinations/m)
  t.regex(text, /^Essential +incomplete .*\n.*: omit --quick and --only$/m)
})

test('several --except add up, and each must match', (t) => {
  const count = (...texts: string[]) =>
    casesOf('--only', 'TREE-49', ...texts.flatMap((text) => ['--except', text])).length
  t.is(count('only -1 matches', 'a deletion with a wrong version fails'), count() - 2)
  t.throws(() => count('no such case', 'only -1 matches'), { message: /"no such case" matches no case/ })
})
