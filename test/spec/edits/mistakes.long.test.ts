/** The checker's models find a mistake that is edited into the spec. */
import { readFileSync } from 'node:fs'
import test from 'ava'
import { root } from '../../../tools/checkout.js'
import type { Mutant } from '../../../tools/mutants/mutant.js'
import { makeWorkspace, type Workspace } from '../../../tools/mutants/workspace.js'
import { printedBy } from '../../support/cli.js'
import { rotate } from '../../support/skips.js'
import { compileEdit } from './compile-edit.js'
import { mistakes } from './mistakes.js'

let copy: Workspace
test.before(async () => {
  copy = await makeWorkspace(root)
})
test.after.always(() => copy.remove())

test('each mistake still fits the source of the spec', (t) => {
  for (const [title, [, file, find, replace]] of Object.entries(mistakes)) {
    const source = readFileSync(`spec/${file}.ts`, 'utf8')
    t.true(source.replace(find, replace) !== source, title)
  }
})

for (const [declare, [title, [rule, file, find, replace, model = 'service']]] of rotate(
  test.serial,
  Object.entries(mistakes),
  14,
))
  declare(`${rule}: the spec is violated if ${title}`, async (t) => {
    t.timeout(300_000)
    t.is(await search([compileEdit(`spec/${file}.ts`, find, replace)], model, rule), rule)
  })

for (const [title, paths, group, found] of [
  [
    'names unreadable descendants',
    '[...tree.keys()].filter((each) => each.startsWith(path))',
    'read',
    'TREE-72',
  ],
  ['needs no permission', '[]', 'none', 'TREE-72'],
  ['is right', 'childrenOf(tree, path)', 'read', ''],
] as const)
  test.serial(`TREE-72: the scenes check a landed read that ${title}`, async (t) => {
    t.timeout(300_000)
    const row =
      "mine: { code: 900, ...read, rule: 'TREE-74', request: { path }, result: { paths: 'unorderedStrings' } },"
    const edits = [
      compileEdit('spec/vocabulary/operations.ts', 'getAllChildrenNumber: {', `${row} $&`),
      compileEdit('spec/acl/permission-machine.ts', `${group}: [`, "$&'mine', "),
      compileEdit(
        'spec/tree/reads.ts',
        "case 'exists':",
        `case 'mine': return found({ op, paths: ${paths} }, 'TREE-74'); $&`,
      ),
    ]
    t.is(await search(edits, 'service', 'TREE-72'), found)
  })

/** Runs `findViolation` in the copy, with all edits. */
function search([edit, ...others]: readonly Mutant[], model: string, rule: string): Promise<string> {
  if (edit !== undefined) return copy.withMutant(edit, () => search(others, model, rule))
  const program = `import { findViolation } from './dist/test/spec/edits/find-violation.js'
    process.stdout.write(findViolation('${model}', '${rule}'))`
  return printedBy(program, { cwd: copy.folder })
}
