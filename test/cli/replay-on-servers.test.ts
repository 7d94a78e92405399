/** `zoospec replay --on-servers`: its JSON, and the input that it refuses. */
// runner: computes
import test from 'ava'
import { InputError } from '../../src/check/model/input-error.js'
import { replayWith } from '../../src/cli/replay/replay-command.js'
import { UsageError } from '../../src/cli/usage.js'
import { engine } from '../../src/check/io/engine.js'
import { temporaryFile } from '../support/folders.js'
import { runCliCommand } from '../support/output.js'

const file = 'docs/bugs/zookeeper-4785.txt'

const run = (...args: string[]) => runCliCommand((output) => replayWith(engine, args, output))

test('--json says how much of the scenario was followed, step by step, and what is broken', async (t) => {
  const { code, text } = await run(file, '--on-servers', '--json')
  const { matched, of, broken, rule, steps } = JSON.parse(text) as Record<string, unknown>
  t.is(code, 0)
  t.deepEqual({ matched, of, broken, rule }, { matched: 30, of: 30, broken: null, rule: 'BROADCAST-77' })
  t.deepEqual((steps as unknown[])[0], {
    text: 'servers 1, 2 elect server 1',
    as: 'same',
    why: '',
    changes: [
      { what: 'server 1', before: 'looking', after: 'leading, discovery.awaitingLearners' },
      { what: 'server 2', before: 'looking', after: 'following, discovery.awaitingLeaderInfo' },
    ],
  })
})

test('--json without servers is the replay on the spec', async (t) => {
  const { code, text } = await run(file, '--json')
  t.is(code, 1)
  t.is((JSON.parse(text) as { violation: { rule: string } }).violation.rule, 'BROADCAST-77')
})

test('flags that say nothing beside each other are refused', async (t) => {
  for (const flags of [['--on-servers', '--sequence'], ['--json', '--as-test'], ['--log']])
    await t.throwsAsync(run(file, ...flags), { instanceOf: UsageError }, flags.join(' '))
})

test('a scenario that has no servers is refused, with the models that have', async (t) => {
  const other = temporaryFile(
    t,
    'session.txt',
    'model session\n----\n\nbroken invariant SESSION-11: a name\n----\nvalues\n',
  )
  await t.throwsAsync(run(other, '--on-servers'), { instanceOf: InputError, message: /ensemble.*of session/ })
})
