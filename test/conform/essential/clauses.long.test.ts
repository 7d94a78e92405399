/** Mistakes at the border between Essential and Exact are reported under the right clause. */
// runner: alone
import { rmSync } from 'node:fs'
import test from 'ava'
import { bundleMutated } from '../../../tools/mutants/import-mutated.js'
import { exactMutants } from '../../../tools/mutants/list/exact.js'
import { clientMutants } from '../../../tools/mutants/list/index.js'
import { rotate } from '../../support/skips.js'
import { runConform } from '../suite/run-conform.js'

const all = [...exactMutants, ...clientMutants.map((each) => [each])]

/** A mutant, the cases that find it, and their only problem. */
const trials = [
  ['cversion-omitted', 'the cversion grows', 'Essential TREE-22a'],
  ['cversion-is-child-count', 'the cversion grows', 'Essential TREE-22a'],
  ['cversion-doubled', 'the cversion grows', 'Exact TREE-22b'],
  ['empty-data-is-null', 'null data stay null', 'Essential TREE-73b'],
  ['null-data-is-empty', 'null data stay null', 'Exact TREE-59b'],
  ['occupied-container-reaped', 'a container stays while', 'Essential TREE-86a'],
  ['reaping-unheard', 'fires watches like any deletion', 'Essential WATCHER-32'],
  ['children-cut', '5,000', 'Essential TREE-74'],
  ['ephemerals-cut', 'session loses 2,500', 'Essential SESSION-33a'],
  ['restored-watches-cut', '2,500 watches', 'Essential WATCHER-32'],
  ['empty-acl-accepted', ['must have an entry', 'multi create refuses each kind'], 'Exact ACL-40a'],
  ['one-event-told-twice', 'of a deletion once', 'Exact WATCHER-35b'],
] as const

for (const [declare, [id, only, problem]] of rotate(test.serial, trials, 3))
  declare(`${id} violates ${problem}`, async (t) => {
    const file = await bundleMutated(
      'dist/test/conform/serve.js',
      ...all.find((each) => each.at(-1)!.id === id)!,
    )
    t.teardown(() => rmSync(file))
    const command = `"${process.execPath}" "${file}" {config}`
    const selection = [only].flat().flatMap((each) => ['--only', each])
    const { text } = await runConform('--launch', command, ...selection, '--reply-timeout', '30', '--json')
    const { problems } = JSON.parse(text) as { problems: { class: string; clause: string }[] }
    t.deepEqual(
      problems.map((each) => `${each.class} ${each.clause}`),
      [problem],
    )
  })
