/** The types of variants accept correct ones and reject wrong names and values. */
// runner: needs types
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import test from 'ava'
import { runNode } from '../../support/cli.js'
import { temporaryFolder } from '../../support/folders.js'

const head = `import { add, chain, defineVariant, patch, provide } from 'zoospec/variant'
import type { sessionMachine } from 'zoospec/spec/session/session-machine'
`
const variant = (machines: string, rest = 'forbidden: [], bounds: { servers: 3, snap: true }') =>
  `${head}export const variant = defineVariant({ id: 'x', title: 'x', ${rest}, machines: { ${machines} } })
void [add, chain, patch, provide]
export type Uses = typeof sessionMachine\n`

const files: Readonly<Record<string, string>> = {
  'right.ts': variant(`session: chain(
    provide<typeof sessionMachine>({ guards: { passwordIsRight: ({ context }) => context.connection === null } }),
    provide({ actions: { detach: ({ context }) => void context } }),
    patch({ states: { attached: { on: { RENEW: { '#2': null }, CLOSE: { guard: null, actions: ['detach'] }, TOUCH: null } } } }),
    add({ states: { gone: { on: { CLOSE: 'ended' } } } }),
  )`),
  'request.ts': `import { asks } from 'zoospec/spec/recipes/request'
import type { QueueContext, queueMachine } from 'zoospec/spec/recipes/queue/queue-machine'
import { add, defineVariant } from 'zoospec/variant'
const resting = { meta: asks<QueueContext>(({ item }) => ({ delete: item! })), on: { DONE: 'idle' } }
export const variant = defineVariant({ id: 'x', title: 'x', forbidden: [], bounds: { clients: 2 }, machines: {
  queue: add<typeof queueMachine>({ states: { resting } }),
} })\n`,
  'guard.ts': variant('session: provide<typeof sessionMachine>({ guards: { passwordIsWrong: () => true } })'),
  'context.ts': variant(
    'session: provide<typeof sessionMachine>({ guards: { isOverdue: ({ context }) => context.expired } })',
  ),
  'patch.ts': variant('session: patch({ states: { attached: { on: { CLOSE: { gard: null } } } } })'),
  'shape.ts': variant('', "forbidden: 'SOME-RULE', bounds: {}"),
  'machines.ts': variant('session: { guards: {} }'),
  'machine-id.ts': variant('sesion: patch({})'),
  'state.ts': variant('session: patch<typeof sessionMachine>({ states: { atached: {} } })'),
  'bound.ts': variant('', "forbidden: [], bounds: { model: 'session', servers: 3 }"),
}

test("the compiler marks what is wrong in a variant's file, and nothing in one that is right", (t) => {
  const path = temporaryFolder(t)
  writeFileSync(join(path, 'package.json'), '{ "type": "module" }')
  mkdirSync(join(path, 'node_modules'))
  symlinkSync(resolve('.'), join(path, 'node_modules/zoospec'), 'junction')
  for (const [name, text] of Object.entries(files)) writeFileSync(join(path, name), text)
  const options = '--noEmit --strict --module nodenext --target es2023 --skipLibCheck --pretty false'.split(
    ' ',
  )
  const compiler = resolve('node_modules/typescript-7/bin/tsc')
  const { stdout } = runNode([compiler, ...options, ...Object.keys(files)], { cwd: path })
  const said = (file: string) => stdout.split('\n').filter((line) => line.startsWith(`${file}(`))
  t.deepEqual([...said('right.ts'), ...said('request.ts')], [])
  for (const [file, message] of [
    ['guard.ts', /'passwordIsWrong' does not exist/],
    ['context.ts', /Property 'expired' does not exist on type 'SessionContext'/],
    ['patch.ts', /'gard' does not exist/],
    ['shape.ts', /Type 'string' is not assignable to type 'readonly string\[\]'/],
    ['machine-id.ts', /'sesion' does not exist .*Did you mean to write 'session'/],
    ['state.ts', /'atached' does not exist .*Did you mean to write 'attached'/],
    ['bound.ts', /'servers' does not exist/],
    ['machines.ts', /'guards' does not exist in type 'Change'/],
  ] as const)
    t.regex(said(file).join('\n'), message, `${file}: ${stdout}`)
})
