/** The line `proof` of `zoospec check`, and the exit codes of `--proof`. */
// runner: alone
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { engine } from '../../src/check/io/engine.js'
import type { Engine } from '../../src/check/run/context.js'
import { checkWith } from '../../src/cli/check/check-command.js'
import { replayWith } from '../../src/cli/replay/replay-command.js'
import { exampleFile } from '../support/example-variant.js'
import { temporaryFile, temporaryFolder } from '../support/folders.js'
import { kept } from '../support/output.js'
import { atNight } from '../support/skips.js'

async function check(t: ExecutionContext, flags: string, ...more: string[]) {
  t.timeout(900_000)
  const output = kept()
  const args = ['--model', 'ensemble', '--workers', '2', '--verbose', ...flags.split(' '), ...more]
  const code = await checkWith(engine, args, output, new AbortController().signal)
  return { code, text: output.text().replaceAll(/\n {15}/g, ' ') }
}

const small = '--servers 2 --epochs 1 --transactions 1 --crashes 0 --no-beyond'

const variantFile = (t: ExecutionContext, fields: string): string =>
  temporaryFile(
    t,
    'change.ts',
    `import { joined } from 'zoospec/spec/broadcast/leader-context'
import { named } from 'zoospec/spec/notation/named'
import { lemmas } from 'zoospec/spec/proof/zab-lemmas'
import { defineVariant, provide } from 'zoospec/variant'
const { does } = named()
const withoutEpoch = provide({ actions: { writeCurrentEpoch: does((leader) => ({ synced: joined(leader, leader.synced, leader.sid) })) } })
export const variant = defineVariant({ id: 'change', title: 'a change', forbidden: [], bounds: {}, machines: {}, ${fields} })\n`,
  )

const worlds = [
  '--servers 2 --epochs 2 --transactions 1 --crashes 2',
  '--servers 1 --observers 1 --history 1 --epochs 2 --transactions 2 --crashes 1',
  '--servers 2 --epochs 2 --transactions 2 --crashes 1 --snap --snapshots 1',
  '--servers 2 --epochs 2 --transactions 1 --crashes 0 --errors 1 --partitions 1',
]
for (const world of worlds)
  test.serial(`PROOF-55: the spec stays within the proof with ${world}`, async (t) => {
    const { code, text } = await check(t, `${world} --no-beyond --proof`)
    t.is(code, 0)
    t.regex(text, /^holds: [^]*proof {8}stays within the proof: in all [\d,]+ states within the bounds\n/)
  })

test.serial(
  'PROOF-55: a change that holds and leaves the proof exits with 0, and with --proof with 3',
  async (t) => {
    const [file, out] = [variantFile(t, 'machines: { leader: withoutEpoch }'), temporaryFolder(t)]
    const { code, text } = await check(t, small, '--variant', file, '--out', out)
    t.is(code, 0)
    t.regex(text, /^holds: ensemble, .*; it leaves the proof\n/)
    t.regex(
      text,
      /leaves the proof: in step 19: .*This condition is false: .*currentEpoch\. The lemma PROOF-41 needs it/,
    )
    t.regex(text, /\nthe machines leave the proof after 19 steps/)
    t.regex(readFileSync(join(out, 'report.md'), 'utf8'), /^## change: holds, but leaves the proof\n/)
    t.is(await replayWith(engine, [join(out, 'refinement-proof-55.txt')], kept()), 1)
    t.is((await check(t, small, '--variant', file, '--proof')).code, 3)
  },
)

test.serial('a violation keeps exit code 1, and its line names the step that leaves the proof', async (t) => {
  const { code, text } = await check(t, small, '--variant', exampleFile('ack-early'))
  t.is(code, 1)
  t.regex(text, /^violated: [^]*leaves the proof: in step \d+ of the counterexample: .*PROOF-28/)
})

test.serial('PROOF-11: quorums that are apart leave the proof before any step', async (t) => {
  const file = variantFile(t, 'quorums: { epoch: (servers) => servers.length >= 1 }')
  const { code, text } = await check(t, `${small} --epochs 0 --transactions 0 --proof`, '--variant', file)
  t.is(code, 3)
  t.regex(text, /leaves the proof: in step 0: the proof assumes that any two quorums for an epoch/)
})

test.serial('with --proof, a variant that never differs from the spec exits with 3', async (t) => {
  const file = variantFile(
    t,
    `invariants: [{ model: 'ensemble', rule: 'MINE-1', name: 'always', broken: () => null }]`,
  )
  t.is((await check(t, small, '--variant', file)).code, 0)
  const { code, text } = await check(t, small, '--variant', file, '--proof')
  t.is(code, 3)
  t.regex(text, /differs from the spec in no explored state/)
})

test.serial(
  'a change that is allowed by a protocol of its own, which is refuted, exits with 3',
  async (t) => {
    const proof = `proof: { steps: { acknowledge: { guards: { isCurrent: null } } }, lemmas: { acksStay: null } }`
    const file = variantFile(t, `machines: { leader: withoutEpoch }, ${proof}`)
    const { code, text } = await check(t, small, '--variant', file, '--proof')
    t.is(code, 3)
    t.regex(
      text,
      /not known: it stays within its own abstract protocol .* not proved: the step PROOF-\d+ breaks/,
    )
  },
)

test.serial(
  'a check that is interrupted in the corners is unfinished, and says nothing of the proof',
  async (t) => {
    const [stop, output] = [new AbortController(), kept()]
    const stopping: Engine = { ...engine, runJob: (...args) => (stop.abort(), engine.runJob(...args)) }
    const args = ['--model', 'ensemble', '--servers', '2', '--variant', exampleFile('batched-acks')]
    t.is(await checkWith(stopping, args, output, stop.signal), 3)
    t.regex(output.text(), /^unfinished: [^]*proof {8}not known/m)
  },
)

test.serial(
  'PROOF-66, PROOF-68: a false lemma is found without a solver, and the changes are listed',
  async (t) => {
    const proof = `proof: { steps: { acknowledge: { guards: { isCurrent: null } } } }`
    const [file, out] = [variantFile(t, `machines: { leader: withoutEpoch }, ${proof}`), temporaryFolder(t)]
    const { text } = await check(t, small, '--variant', file, '--out', out)
    for (const page of [text, readFileSync(join(out, 'report.md'), 'utf8')])
      t.regex(
        page,
        /leaves the proof: .*the lemma acksStay .* is false.* The variant removes the guard acknowledge.isCurrent/,
      )
  },
)

test.serial('PROOF-61: a proof with an axiom about the state exits with 3', async (t) => {
  const file = variantFile(
    t,
    'machines: { leader: withoutEpoch }, proof: { axioms: { moved: lemmas.acksStay } }',
  )
  const { code, text } = await check(t, small, '--variant', file, '--proof')
  t.is(code, 3)
  t.regex(text, /not known: its own proof is refused: the axiom moved/)
})

const changing = '--model reconfiguration --no-beyond'

for (const world of [
  changing,
  `${changing} --no-messages --crashes 0 --weighted --transactions 1`,
  `${changing} --empty --servers 3 --joining 0 --crashes 0`,
  `${changing} --empty --joining 0 --epochs 2 --crashes 2`,
  `${changing} --servers 1 --transactions 1`,
])
  test.serial(`PROOF-130 to PROOF-132: the spec stays within the proof with ${world}`, async (t) => {
    const { code, text } = await check(t, `${world} --proof`)
    t.is(code, 0)
    t.regex(text, /^holds: reconfiguration[^]*proof {8}stays within the proof: in all [\d,]+ states/)
  })

test.serial(
  'a variant of changing members is told its step out of the proof, which can be replayed',
  async (t) => {
    const out = temporaryFolder(t)
    const file = variantFile(t, 'machines: { leader: withoutEpoch }')
    const { code, text } = await check(
      t,
      `${changing} --crashes 0 --epochs 0 --leaving 0 --proof`,
      '--variant',
      file,
      '--out',
      out,
    )
    t.is(code, 3)
    t.regex(text, /leaves the proof: in step 1: NEWLEADER .*PROOF-91.* The lemma PROOF-113 needs it/)
    t.is(await replayWith(engine, [join(out, 'changing-refinement-proof-55.txt')], kept()), 1)
  },
)

test('--proof refuses runs that are partial or of another model', async (t) => {
  await t.throwsAsync(check(t, '--proof --walk'), { message: /can't be combined with --walk/ })
  await t.throwsAsync(check(t, '--proof --model election'), { message: /add --model ensemble/ })
})

atNight(test.serial)(
  'PROOF-55: the spec stays within the proof at its usual bounds and in the corners',
  async (t) => {
    const { code, text } = await check(t, '--proof')
    t.is(code, 0, text)
    t.regex(text, /stays within the proof: .* and in \d+ corners/)
  },
)

for (const name of ['batched-acks', 'log-then-leave', 'flexible-quorums', 'witness-proved'])
  atNight(test.serial)(`${name} stays within the proof`, async (t) => {
    const { code, text } = await check(t, '--proof --no-beyond --variant', exampleFile(name))
    t.is(code, 0, text)
  })

test.serial(
  'a departure in a failover is reported before any search, and stays in the verdict',
  async (t) => {
    const [stop, output] = [new AbortController(), kept()]
    const write = (text: string) => (text.startsWith('warning:') && stop.abort(), output.aside.write(text))
    const runJob = () => t.fail('the search has begun') as never
    const bounds = '--model ensemble --servers 2 --epochs 1 --crashes 0 --history 0'.split(' ')
    const args = ['--variant', 'spec/variants/zookeeper-4643.ts', ...bounds]
    t.is(await checkWith({ ...engine, runJob }, args, { ...output, aside: { write } }, stop.signal), 3)
    t.regex(output.said().replaceAll(/\s+/g, ' '), /warning: .* leaves the proof .*PROOF-37/)
    t.regex(output.text(), /\nverdict on zookeeper-4643: unfinished; it leaves the proof/)
  },
)

test.serial('a pass that leaves the proof shows the steps, and its verdict warns', async (t) => {
  const output = kept()
  const file = variantFile(t, 'machines: { leader: withoutEpoch }')
  const args = ['--model', 'ensemble', '--variant', file, ...small.split(' ')]
  t.is(await checkWith(engine, args, output, new AbortController().signal), 0)
  t.regex(output.text(), /★[^]*\noutside the proof after step 19[^]*\nverdict on change: .*may be unsafe/)
})
