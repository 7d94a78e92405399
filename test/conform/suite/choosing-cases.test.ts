/** The flags of `zoospec conform` that select cases, and cases in the user's own files. */
// runner: large
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { conformArguments } from '../../support/conform-cases.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { startFaultyServer } from '../../support/faulty-server.js'
import { newFolder, removeFolder } from '../../support/folders.js'
import { runConform } from './run-conform.js'

const folder = newFolder()
test.after.always(() => removeFolder(folder))

const chosen = (...args: string[]) => conformArguments(['2181', ...args]).cases

test('--except skips cases by rule or by a text in their name', (t) => {
  t.false(chosen('--except', 'TREE-49').some(({ rules }) => rules.includes('TREE-49')))
  t.false(chosen('--except', 'a null path').some(({ name }) => name.includes('a null path')))
  t.throws(() => chosen('--except', 'nothing of the kind'), { message: /matches no case/ })
  t.throws(() => chosen('--only', 'TREE-49', '--except', 'TREE-49'), { message: /excludes all cases/ })
  t.throws(() => chosen('--level', 'all'), { message: /--level is "all"; expected core/ })
})

test('--level core passes on a server with only the first operations', async (t) => {
  const core = ['ping', 'create', 'delete', 'exists', 'getData', 'setData', 'getChildren'] as const
  const server = await startFaultyServer({ operations: core })
  t.teardown(() => server.stop())
  const { code, text } = await runConform(String(server.port), '--level', 'core', '--destructive')
  t.is(code, 0, text)
  t.regex(text, /: passed\. [5-9]\d cases passed, 0 failed, 0 skipped/)
})

test('--case plays a user’s file, and a case copied from a report', async (t) => {
  const server = await startServer()
  t.teardown(() => server.stop())
  const file = join(folder, 'own.txt')
  const validated = async (text: string) => {
    writeFileSync(file, text)
    return runConform(String(server.port), '--case', file)
  }
  t.regex((await validated('a: create /x\r\n  delete /x\r\n')).text, /: passed\. 1 case passed/)
  const printed = '    > a: create /x\n    >   b: exists /x\n    < a: reply to xid 1, zxid 0x1a, Ok\n'
  t.regex((await validated(printed)).text, /: passed\. 1 case passed/)
  await t.throwsAsync(validated('a: fly /x'), { message: /own\.txt:1: unknown operation "fly"/ })
  await t.throwsAsync(validated('\n'), { message: /own\.txt has no case/ })
})
