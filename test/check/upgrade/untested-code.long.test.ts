/** The advice on an upgrade lists the branches of the variant's own files that no mixed-version ensemble has run. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { engine } from '../../../src/check/io/engine.js'
import { checkWith } from '../../../src/cli/check/check-command.js'
import { temporaryFolder } from '../../support/folders.js'
import { kept } from '../../support/output.js'

const variant = `import { commitAcked } from 'zoospec/spec/broadcast/leader-actions'
import { named } from 'zoospec/spec/notation/named'
import { defineVariant, provide } from 'zoospec/variant'
import { label } from './label.js'

const labelling = named().does((before) => {
  const after = commitAcked(before)
  return { ...after, sends: after.sends.map((sent) => ({ ...sent, packet: label(sent.packet) })) }
})

export const variant = defineVariant({
  id: 'labelled',
  title: 'a leader labels its commits',
  forbidden: [],
  bounds: { servers: 2, epochs: 1, transactions: 1, crashes: 0 },
  machines: { leader: provide({ actions: { commitAcked: labelling } }) },
})
`

/** @param label the body of a function in a second file, from its second line on */
async function checkUpgrade(t: ExecutionContext, label: string) {
  t.timeout(300_000)
  const directory = temporaryFolder(t)
  writeFileSync(join(directory, 'labelled.ts'), variant)
  writeFileSync(join(directory, 'label.ts'), `export function label(packet: object) {\n${label}\n}\n`)
  const output = kept()
  const args = [
    '--variant',
    join(directory, 'labelled.ts'),
    '--upgrade',
    '--model',
    'ensemble',
    '--no-beyond',
  ]
  const code = await checkWith(engine, [...args, '--workers', '1'], output, new AbortController().signal)
  return { code, text: output.text(), advice: /^ {2}upgrade: .*/m.exec(output.text())![0] }
}

test.serial(
  'a branch that never ran is listed with its file and line, and keeps the exit code',
  async (t) => {
    const { code, advice } = await checkUpgrade(
      t,
      "if ('large' in packet)\nreturn { ...packet, label: 'large' }\nreturn { ...packet, label: 'small' }",
    )
    t.is(code, 0)
    t.regex(advice, /any order/)
    t.deepEqual(advice.match(/\w+\.ts:\d+/g), ['label.ts:3'])
  },
)

test.serial('no line is listed if each has run', async (t) => {
  const { code, advice } = await checkUpgrade(t, "return { ...packet, label: 'small' }")
  t.is(code, 0)
  t.notRegex(advice, /\.ts:/)
})

test.serial('an error in a run with two versions is reported with its line', async (t) => {
  // Only the copy that records its blocks has a query, and only runs with two versions load that copy.
  const { text } = await checkUpgrade(
    t,
    "if (import.meta.url.includes('?'))\nthrow new Error('no label')\nreturn { ...packet, label: 1 }",
  )
  t.regex(text.replaceAll(/\s+/g, ' '), /no label \(at label\.ts:3\)/)
})
