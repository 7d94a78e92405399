/** The machines of the overviews decide: an edit of one shows in every tool, and so does the same edit as a variant. */
import test from 'ava'
import { root } from '../../../tools/checkout.js'
import { testsIn } from '../../../tools/mutants/suite.js'
import { makeWorkspace } from '../../../tools/mutants/workspace.js'
import { printedBy, runNode } from '../../support/cli.js'
import { temporaryFile } from '../../support/folders.js'
import { serveFor } from '../../support/server.js'
import { compileEdit } from './compile-edit.js'
import { type Edit, edits } from './edits.js'
import { machineOf, observe } from './observe.js'

let copy: Awaited<ReturnType<typeof makeWorkspace>>
test.before(async () => {
  copy = await makeWorkspace(root)
})
test.after.always(() => copy.remove())

async function observeCopy(edit: Edit, server: string) {
  const inCopy = { cwd: copy.folder, env: { ...process.env, ZOOSPEC_BUILT: '1', FORCE_COLOR: '0' } }
  const program = `import { observe } from './dist/test/spec/edits/observe.js'
    console.log(JSON.stringify(await observe(...${JSON.stringify([edit, server])})))`
  const observed = JSON.parse(await printedBy(program, inCopy)) as Awaited<ReturnType<typeof observe>>
  const [file, title] = edit.modelTest
  const ava = [...testsIn(copy.folder, [`dist/test/model/${file}.test.js`]), '--match', title]
  return { ...observed, modelTest: runNode(ava, inCopy).stdout }
}

const formatVariant = ({ machine, states }: Edit): string =>
  `import { patch } from 'zoospec/variant'
  const machines = { ${machine}: patch(${JSON.stringify({ states })}) }
  export const variant = { id: 'edit', title: 'an edit', forbidden: [], bounds: {}, machines }`

for (const [title, edit] of Object.entries(edits))
  test.serial(`${title}, by an edit of ${edit.machine} and by a variant`, async (t) => {
    t.timeout(600_000)
    const server = `127.0.0.1:${(await serveFor(t)).port}`
    const usual = await observe(edit, server)
    const edited = await copy.withMutant(compileEdit(machineOf(edit).file, ...edit.source), () =>
      observeCopy(edit, server),
    )
    const variant = await observe(edit, server, temporaryFile(t, 'edit.mjs', formatVariant(edit)))

    for (const part of ['diagram', 'answers'] as const) {
      t.notDeepEqual(edited[part], usual[part], part)
      t.deepEqual(variant[part], edited[part], part)
    }
    for (const verb of ['check', 'conform'] as const) {
      if (usual[verb] === undefined) continue
      const runs = [usual, edited, variant].map((each) => each[verb]!)
      t.deepEqual(
        runs.map(({ code }) => code),
        [0, 1, 1],
        runs.map(({ text }) => text).join('\n'),
      )
    }
    t.regex(edited.modelTest, /\b1 test failed/)
  })
