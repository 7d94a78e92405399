/** `conform --variant` passes a server that implements the variant, and no other. */
import { readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { exampleFile } from '../../support/example-variant.js'
import { temporaryFile, temporaryFolder } from '../../support/folders.js'
import { mutatedServer } from '../mutated-server.js'
import { runConform } from './run-conform.js'

const unchanged = `"${process.execPath}" "${resolve('dist/test/conform/serve.js')}" {config}`
const ownAcl = ['--variant', exampleFile('delete-own-acl')]
const deletions = ['--only', 'ACL-50']
const oneCase = ['--only', 'only -1 matches any version']

const checkParent = "this.permit({ op: 'delete', parent: parent.acl }, by);"
const checkZnode = "this.permit({ op: 'delete', parent: this.existing(path).acl }, by);"
const serverWith = (t: ExecutionContext, id: string, replace: string) =>
  mutatedServer(t, { id, file: 'src/core/tree/operations.ts', find: checkParent, replace, rules: [] })

function variantWith(t: ExecutionContext, fields: string): string[] {
  const text = `import { defineVariant, provide } from 'zoospec/variant'
    export const variant = defineVariant({ id: 'own', title: 'a change', forbidden: [], bounds: {}, ${fields} })`
  return ['--variant', temporaryFile(t, 'own.ts', text)]
}

test.serial(
  'a server that implements the variant passes, and reports and baselines name the variant',
  async (t) => {
    t.timeout(900_000)
    const launch = ['--launch', await serverWith(t, 'delete-own-acl', checkParent + checkZnode)]
    const folder = temporaryFolder(t)
    const formats = ['junit', 'tap', 'html']
    const files = formats.flatMap((name) => [`--${name}`, join(folder, name)])
    const { code, text } = await runConform(...launch, ...ownAcl, ...deletions, ...files, '--json')
    t.is(code, 0, text)
    for (const name of formats) t.regex(readFileSync(join(folder, name), 'utf8'), /variant delete-own-acl/)

    const baseline = ['--baseline', temporaryFile(t, 'baseline.json', text)]
    const again = await runConform(...launch, ...ownAcl, ...deletions, ...baseline)
    t.regex(again.text, /: passed \(variant delete-own-acl\)/)
    await t.throwsAsync(runConform(...launch, ...baseline), {
      message: /against the variant delete-own-acl; expected one against the unchanged spec/,
    })
  },
)

test.serial('the unchanged server fails', async (t) => {
  const { code, text } = await runConform('--launch', unchanged, ...ownAcl, ...deletions)
  t.is(code, 1, text)
  t.regex(text, /own ACL doesn't matter/)
  t.regex(text, /variant {2}differs from the spec in this case/)
})

test.serial("a server that forgets the parent's ACL fails", async (t) => {
  const command = await serverWith(t, 'delete-forgets-parent', checkZnode)
  const { code, text } = await runConform('--launch', command, ...ownAcl, ...deletions)
  t.is(code, 1, text)
  t.regex(text, /deleting needs DELETE on the parent/)
})

test.serial('a run that never reaches the change is incomplete', async (t) => {
  const { code, text } = await runConform('--launch', unchanged, ...ownAcl, ...oneCase)
  t.is(code, 2, text)
  t.regex(text, /^not exercised: /m)
})

test.serial('new requests are named as not sent', async (t) => {
  const variant = variantWith(
    t,
    "machines: {}, requests: { count: { kind: 'read', samples: [{}], evaluate: () => ({}) } }",
  )
  const { code, text } = await runConform('--launch', unchanged, ...variant, ...oneCase)
  t.is(code, 0, text)
  t.regex(text, /^not sent, 1 new request: count /m)
})

test.serial("a variant that throws is not the server's failure", async (t) => {
  const variant = variantWith(
    t,
    "machines: { tree: provide({ guards: { mayDelete() { throw Error('oops') } } }) }",
  )
  await t.throwsAsync(runConform('--launch', unchanged, ...variant, ...oneCase), {
    message: /own has no answer.*oops/,
  })
})

test.serial("changes that the suite can't test are refused", async (t) => {
  const refused = [
    [['--variant', exampleFile('flexible-quorums')], /changes quorums; conform tests only/],
    [['--variant', exampleFile('ack-early')], /changes follower; conform tests only/],
    [
      variantWith(t, 'machines: { session: provide({ guards: { isOverdue: () => false } }) }'),
      /session on CHECK_EXPIRY/,
    ],
    [variantWith(t, 'machines: {}'), /changes no machine/],
  ] as const
  for (const [variant, message] of refused)
    await t.throwsAsync(runConform('--launch', unchanged, ...variant), { message })
})
