/** No order of upgrades is recommended while some of the variant's own code has not run in a mixed-version ensemble. */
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
  t.timeout(600_000)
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

const large = (comment: string) =>
  `if ('large' in packet)\nreturn { ...packet, label: 'large' }${comment}\nreturn { ...packet, label: 'small' }`

test.serial(
  'a branch that never ran is listed with its file and line, and no order is recommended',
  async (t) => {
    const { code, advice } = await checkUpgrade(t, large(''))
    t.is(code, 3)
    t.regex(advice, /not known: .* label\.ts:3 in label\. /)
  },
)

test.serial('the advice counts a line that is marked as unreachable', async (t) => {
  const { code, advice } = await checkUpgrade(t, large(' // unreachable'))
  t.is(code, 0)
  t.regex(advice, /any order.* 1 line marked as unreachable/)
})

test.serial('a branch that only runs once all servers are new has not run in a mix', async (t) => {
  t.timeout(600_000)
  // The members must be fixed, because a third server that joins would let the branch run beside an old one.
  const source = variant
    .replace('crashes: 0', 'crashes: 0, symmetry: false')
    .replace(
      "import { label } from './label.js'",
      "import { ackEpoch } from 'zoospec/spec/broadcast/follower-actions'",
    )
    .replace('import { commitAcked }', 'import { acceptLearner, commitAcked }')
    .replace('label(sent.packet)', 'before.hasNewLearner ?\n{ ...sent.packet, label: 1 } : sent.packet')
    .replace(
      'commitAcked: labelling } }) }',
      `commitAcked: labelling, acceptLearner: named().does((l, ack) => ({ ...acceptLearner(l, ack), hasNewLearner: 'isNew' in ack })) } }),
      follower: provide({ actions: { ackEpoch: named().does((f) => ({ ...f, sends: ackEpoch(f).sends.map((s) => ({ ...s, packet: { ...s.packet, isNew: true } })) })) } }) }`,
    )
  const file = join(temporaryFolder(t), 'late.ts')
  writeFileSync(file, source)
  const output = kept()
  const args = [
    '--variant',
    file,
    '--upgrade',
    '--model',
    'ensemble',
    '--no-beyond',
    '--servers',
    '2',
    '--observers',
    '0',
  ]
  t.is(await checkWith(engine, [...args, '--workers', '1'], output, new AbortController().signal), 3)
  t.regex(output.text(), /not known: .* ran the code at late\.ts:9 /)
})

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
