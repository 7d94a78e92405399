/** `zoospec diff`: versions by name, file and folder; pictures; the checker's verdicts. */
// runner: alone
import { readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { InputError } from '../../src/check/model/input-error.js'
import { diffWith } from '../../src/cli/diff/diff-command.js'
import { UsageError } from '../../src/cli/usage.js'
import { engine } from '../../src/check/io/engine.js'
import { temporaryFile } from '../support/folders.js'
import { kept } from '../support/output.js'
import { smallEngine } from '../support/small-engine.js'

const never = new AbortController().signal

function variantFile(t: ExecutionContext, bounds = '{}'): string {
  return temporaryFile(
    t,
    'change.ts',
    `import { defineVariant, patch } from 'zoospec/variant'
export const variant = defineVariant({
  id: 'never-overdue', title: 'no session ends by itself', forbidden: [], bounds: ${bounds},
  machines: { session: patch({ states: { attached: { on: { CHECK_EXPIRY: null } } } }) },
})\n`,
  )
}

async function diff(...args: string[]) {
  const output = kept()
  const code = await diffWith(smallEngine(), args, output, never)
  return { code, text: output.text() }
}

test('the spec and a variant differ only in the variant’s changes', async (t) => {
  const file = variantFile(t)
  const { code, text } = await diff('spec', file)
  t.is(code, 0)
  t.true(
    text.startsWith(
      `- spec  the unchanged spec\n+ ${file}  never-overdue: no session ends by itself\n\nmachine session\n  - attached: CHECK_EXPIRY [isOverdue] / orderCloseSession`,
    ),
    text,
  )
  t.is(text.match(/^ {2}[-+~] /gm)?.length, 1)
})

test('each changed transition has its place in Apache’s source', async (t) => {
  const { text } = await diff('spec', 'spec/variants/acks-outlive-connection.ts')
  const [, places = ''] = text
    .replaceAll(/\s+/g, ' ')
    .split("in Apache's source leader: CLOSED (BROADCAST-61) ")
  // The first names are those of the rule's section, and the last those of its deviation.
  t.regex(places, /^Leader\.lead, .*, Leader\.removeLearnerHandler, Leader\.processAck $/)
  t.notRegex((await diff('spec', 'spec')).text, /Apache/)
})

test('a built checkout is a version: this one is the spec', async (t) => {
  for (const folder of ['.', 'dist']) t.regex((await diff('spec', folder)).text, /nothing differs/)
  const { text } = await diff(variantFile(t), resolve('.'))
  t.regex(text, /\n {2}\+ attached: CHECK_EXPIRY /)
})

test('--out draws both in one, for each machine that differs', async (t) => {
  const file = variantFile(t)
  const out = join(file, '..', 'drawn')
  const { text } = await diff('spec', file, '--out', out)
  t.deepEqual(readdirSync(out).sort(), ['diff-session.md', 'diff-session.svg'])
  t.regex(text, /2 files in /)
})

test('--check says what the checker says of each, at the bounds that the variant names, and exits with 1', async (t) => {
  const file = variantFile(t, '{ lease: true }')
  const { code, text } = await diff('spec', file, '--check')
  t.is(code, 1)
  t.regex(text, /verdicts {2}lease, lease, servers 1\n {2}spec +violated after 7 steps: LEASE-9 at most one/)
  const holds = await diff('spec', variantFile(t), '--check')
  t.is(holds.code, 0)
  t.regex(holds.text, /change\.ts {2}holds, \d+ distinct states, depth \d+/)
  const none = await diff('spec', 'spec', '--check')
  t.regex(none.text, /no model runs a machine that differs/)
})

test('--check also says how often each change was taken, and whether it made a difference', async (t) => {
  const output = kept()
  await diffWith(
    engine,
    ['spec', variantFile(t, "{ model: 'session', sessions: 1 }"), '--check'],
    output,
    never,
  )
  t.regex(
    output.text(),
    /change\.ts {2}\w+.*\n +session attached: CHECK_EXPIRY \[isOverdue\] \(SESSION-31\): removed, differs from the spec\n/,
  )
})

test('an invalid version is refused', async (t) => {
  await t.throwsAsync(diff('spec'), { instanceOf: UsageError, message: /needs two versions/ })
  await t.throwsAsync(diff('spec', 'spce'), {
    instanceOf: InputError,
    message: /expected spec, a variant's file, or/,
  })
  await t.throwsAsync(diff('spec', 'test'), {
    instanceOf: InputError,
    message: /test: no built checkout found/,
  })
  await t.throwsAsync(diff('spec', './none.ts'), { instanceOf: InputError, message: /no such file/ })
})
