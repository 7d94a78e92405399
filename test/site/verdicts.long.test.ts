/** The explorer gives the shipped variants and counterexamples the verdict of the command line, and saves the same file. */
// runner: computes, alone
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { engine } from '../../src/check/io/engine.js'
import type { Replay } from '../../src/check/replay/replay-counterexample.js'
import { checkWith } from '../../src/cli/check/check-command.js'
import { replayWith } from '../../src/cli/replay/replay-command.js'
import type { Output } from '../../src/cli/terminal/output.js'
import { readAddress, writeAddress } from '../../src/site/explorer/address.js'
import { checkSetup } from '../../src/site/explorer/check-setup.js'
import {
  type JudgedPath,
  look,
  openFound,
  openRecorded,
  readCounterexample,
  writePath,
} from '../../src/site/explorer/judged-path.js'
import { setupOfVariant, usualSetup } from '../../src/site/explorer/setup.js'
import { variants } from '../../src/site/explorer/shipped-variants.js'
import { readStateCounts } from '../../tools/check/known-bugs.js'
import { keptCounterexamples } from '../support/kept-counterexamples.js'
import { rotate } from '../support/skips.js'
import { temporaryFolder } from '../support/folders.js'
import { kept } from '../support/output.js'

/** What a command prints, with the line width of the page. */
async function printedBy(run: (output: Output) => Promise<number>) {
  const output = kept()
  return { code: await run({ ...output, look }), text: output.text() }
}

const replay = (...args: string[]) => printedBy((output) => replayWith(engine, args, output))

/** The verdict and the rule, in the page's terms. */
async function replayedVerdict(file: string) {
  const { code, text } = await replay(file, '--json')
  return [{ 0: 'passed', 1: 'violated', 3: 'undecided' }[code], (JSON.parse(text) as Replay).violation?.rule]
}

const verdictOf = ({ verdict, counterexample }: JudgedPath) => [
  verdict,
  verdict === 'violated' ? counterexample.violation.rule : undefined,
]

/** Neither saving a path nor sharing its address changes its verdict. @returns the saved text */
async function assertKeepsVerdict(t: ExecutionContext, path: JudgedPath): Promise<string> {
  const [file, text] = [join(temporaryFolder(t), 'saved.txt'), await writePath(path)]
  writeFileSync(file, text)
  t.deepEqual(await replayedVerdict(file), verdictOf(path), 'the saved file')
  const shared = readAddress(writeAddress({ ...path, at: 0 }))
  t.deepEqual(verdictOf(shared), verdictOf(path), 'the address')
  t.is(shared.walked.steps.length, path.counterexample.steps.length)
  return text
}

const walks = readdirSync('docs/walks').flatMap((name) => (name.endsWith('.txt') ? `docs/walks/${name}` : []))
const open = (file: string) => openRecorded(readCounterexample(readFileSync(file, 'utf8'), file))

/** A rule that the spec doesn't check, and a goal of a recipe. */
const regressions = ['docs/findings/trunc-keeps-too-much.txt', 'docs/bugs/kazoo-170.txt']
const files = [...keptCounterexamples(), ...walks].filter((file) => !regressions.includes(file))

for (const [declare, file] of [
  ...regressions.map((each) => [test.serial, each] as const),
  ...rotate(test.serial, files, 10),
])
  declare(`${file}: the page says what replay says`, async (t) => {
    t.timeout(300_000)
    const path = open(file)
    t.deepEqual(verdictOf(path), await replayedVerdict(file))
    const { text } = await replay(file)
    t.true(text.endsWith(`${path.words}\n`), path.words)
    await assertKeepsVerdict(t, path)
  })

/** `known-bugs-page.long.test.ts` finds the larger ones, with the checker that the page uses too. */
const small = [...variants.keys()].filter((id) => readStateCounts()[id]! < 20_000)

/** `check --out` refers to a variant by a path from its own directory. */
const withoutDirectory = (text: string): string => text.replace(/^variant .*\//m, 'variant ')

for (const [declare, id] of rotate(test.serial, small, 15))
  declare(`${id}: the page finds, says and saves what check does`, async (t) => {
    t.timeout(900_000)
    const { verdict, words, found } = await checkSetup(setupOfVariant(id), () => {})
    t.is(verdict, 'violated')
    const path = openFound(found!)
    const out = temporaryFolder(t)
    const args = ['--variant', `spec/variants/${id}.ts`, '--model', path.setup.model, '--out', out]
    const limits = ['--no-beyond', '--no-apache', '--workers', '1']
    const { code, text } = await printedBy((output) =>
      checkWith(engine, [...args, ...limits], output, new AbortController().signal),
    )
    t.is(code, 1)
    const saved = await assertKeepsVerdict(t, path)
    t.true(text.includes(`${words}\n`), `${words}\n${text}`)
    t.true(text.includes(`${path.words}\n`), path.words)
    const [written] = readdirSync(out).filter((name) => name.endsWith('.txt'))
    t.is(withoutDirectory(saved), withoutDirectory(readFileSync(join(out, written!), 'utf8')))
  })

test('a check that reaches the page’s limit says how to go on', async (t) => {
  const { verdict, words } = await checkSetup(usualSetup('ensemble'), () => {}, 100)
  t.is(verdict, 'unfinished')
  t.regex(words!, /limits: 100 states.*\n +try +smaller bounds, or zoospec check/)
})

test('a file whose variant the page lacks gets no verdict, even if a known bug has the same name', (t) => {
  const text = readFileSync('docs/bugs/zookeeper-4685.txt', 'utf8').replace('../../spec/variants/', './')
  const message = /doesn't have the variant \.\/zookeeper-4685\.ts/
  t.throws(() => openRecorded(readCounterexample(text, 'mine.txt')), { message })
})

test('a variant’s own goal is checked, and its verdict survives in the address', async (t) => {
  const goal = { model: 'election', rule: 'MINE-1', name: 'never', holds: () => false }
  const bounds = { model: 'election', servers: 1, crashes: 0 }
  variants.set('goal.ts', {
    id: 'goal',
    title: '',
    forbidden: [],
    bounds,
    machines: {},
    goals: [goal],
  } as never)
  const { found } = await checkSetup(setupOfVariant('goal.ts'), () => {})
  t.deepEqual(verdictOf(readAddress(writeAddress({ ...openFound(found!), at: 0 }))), ['violated', 'MINE-1'])
})
