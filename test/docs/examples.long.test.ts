/** The examples of `docs/examples`: they compile for outsiders, and the checker reports what the reference says. */
// runner: alone
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import test from 'ava'
import type { OwnInvariant, Variant } from 'zoospec/variant'
import { builtInModels } from '../../src/check/models/built-in-models.js'
import { checkWith } from '../../src/cli/check/check-command.js'
import { exploreSpace } from '../../src/check/io/explore-space.js'
import { atItsBounds } from '../support/at-its-bounds.js'
import { exampleFile, exampleVariant } from '../support/example-variant.js'
import { defaultsOf } from '../../src/check/model/model-options.js'
import { temporaryFolder } from '../support/folders.js'
import { kept } from '../support/output.js'
import { rotate } from '../support/skips.js'

test("they and the tutorial's files compile with TypeScript's default options in a folder that has installed zoospec", (t) => {
  const folder = temporaryFolder(t)
  cpSync('docs/examples', folder, { recursive: true })
  const tutorial = ['changing-the-protocol', 'more-changes'].map((page) => readFileSync(`docs/${page}.md`, 'utf8')).join('')
  for (const [, file = '', text = ''] of tutorial.matchAll(/^```ts file=(\S+)\n([^]*?)^```$/gm))
    writeFileSync(join(folder, file), text)
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }')
  mkdirSync(join(folder, 'node_modules'))
  symlinkSync(resolve('.'), join(folder, 'node_modules/zoospec'))
  const tsc = (...args: readonly string[]) =>
    spawnSync(process.execPath, [resolve('node_modules/typescript-7/bin/tsc'), ...args], {
      cwd: folder,
      encoding: 'utf8',
    })
  t.is(tsc('--init').status, 0)
  t.is(tsc('--noEmit').stdout, '')
})

const rows = readFileSync('spec/variants/README.md', 'utf8').matchAll(/\]\(\S*examples\/(.*)\.ts\) \| .* \| (?:(holds)|violates ([A-Z]+-\d+))/g)
for (const [declare, [, name = '', holds, rule]] of rotate(test.serial, [...rows], 16))
  declare(`${name}: ${holds ?? `violates ${rule}`}`, async (t) => {
    t.timeout(300_000)
    const output = kept()
    const args = ['--variant', exampleFile(name), '--workers', '1', '--no-beyond']
    const code = await checkWith(atItsBounds, args, output, new AbortController().signal)
    t.is(code, holds === undefined ? 1 : 0)
    t.regex(output.text(), holds === undefined ? new RegExp(`${rule} is (violated|unreachable) after`) : /^holds: /)
  })

/** The first rule that a variant violates within its bounds; null if it holds. */
async function firstViolated(variant: Variant): Promise<string | null> {
  const { model: name = 'ensemble', ...given } = variant.bounds
  const builtIn = builtInModels.find((each) => each.name === name)!
  const request = { model: String(name), bounds: { ...defaultsOf(builtIn), ...given } }
  const { violations, exhausted } = await exploreSpace(builtIn.make(request.bounds, variant), { request })
  if (violations.length === 0 && !exhausted) throw new Error(`${variant.id} was not explored completely`)
  return violations[0]?.violation.rule ?? null
}

/** An invariant that is violated as soon as a state shows what the example adds. */
const unused = (isUsed: (of: Parameters<(OwnInvariant & { model: 'ensemble' })['broken']>[0]) => boolean) => ({
  invariants: [
    {
      model: 'ensemble' as const,
      rule: 'USED-1',
      name: 'it is never used',
      broken: (state: Parameters<typeof isUsed>[0]) => (isUsed(state) ? 'it is used' : null),
    },
  ],
})

test.serial('batched-acks: acknowledgements wait for each other', async (t) => {
  const isUsed = unused(({ locals }) =>
    locals.some(({ peer }) => 'unacked' in peer && (peer.unacked as readonly unknown[]).length > 0),
  )
  t.is(await firstViolated({ ...(await exampleVariant('batched-acks')), ...isUsed }), 'USED-1')
})

test.serial('log-then-leave: a follower has something to log in its new state', async (t) => {
  const isUsed = unused(({ locals }) =>
    locals.some((local) => 'state' in local && local.state === 'finishingLog' && local.peer.toLog.length > 0),
  )
  t.is(await firstViolated({ ...(await exampleVariant('log-then-leave')), ...isUsed }), 'USED-1')
})

test.serial('leader-heard: its invariant is violated without the change', async (t) => {
  t.is(await firstViolated({ ...(await exampleVariant('leader-heard')), machines: {} }), 'HEARD-1')
})

test.serial('fewer-messages: the change of the broadcast holds alone', async (t) => {
  const variant = await exampleVariant('fewer-messages')
  t.is(await firstViolated({ ...variant, machines: { follower: variant.machines['follower']! } }), null)
})
