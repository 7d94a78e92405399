/** The checker's models find a mistake that is edited into the spec. */
import { readFileSync } from 'node:fs'
import test from 'ava'
import { root } from '../../../tools/checkout.js'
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
    const program = `import { findViolation } from './dist/test/spec/edits/find-violation.js'
      process.stdout.write(findViolation('${model}', '${rule}'))`
    const edit = compileEdit(`spec/${file}.ts`, find, replace)
    t.is(await copy.withMutant(edit, () => printedBy(program, { cwd: copy.folder })), rule)
  })
