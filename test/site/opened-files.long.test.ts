/** The pages say what is wrong with a file that they open, and the explorer claims no more than it has checked. */
import { readFileSync } from 'node:fs'
import { variantModules } from '../../src/site/io/variant-modules.js'
import { runCli } from '../support/cli.js'
import { temporaryFolder } from '../support/folders.js'
import { readerTests } from './reader.js'

const bug = readFileSync('docs/bugs/zookeeper-4643.txt', 'utf8')
const trace = readFileSync('dist/site/opened/wrong-version.ndjson', 'utf8')
const ackEarly = 'docs/examples/ack-early.ts'
const modules = variantModules(ackEarly)
const files: Record<string, string> = {
  's.log': trace,
  'garbage.ndjson': trace.split('\n').toSpliced(3, 0, 'garbage').join('\n'),
  'cut.ndjson': trace.slice(0, trace.split('\n', 3).join('\n').length + 20),
  'no-variant.txt': bug.replace(/^variant .*/m, 'variant ../my-change.ts'),
  'no-model.txt': bug.replace(/^model .*/m, 'model nosuch'),
  'zoo.cfg': 'tickTime=2000\ndataDir=/data\n',
}
const test = readerTests((path) => files[path.replace('opened/', '')] ?? modules(path))

test('each page names what is wrong with a file', async (t, { page, go }) => {
  const [animation, explorer, traces] = ['index.html', 'explorer.html', 'explorer.html?tab=play-trace']
  for (const [pages, file, remark] of [
    [[animation, traces], 'garbage.ndjson', /line 4/],
    [[animation, traces], 'cut.ndjson', /line 4/],
    [[animation, explorer], 'no-variant.txt', /my-change\.ts/],
    [[animation, explorer], 'no-model.txt', /no model nosuch/],
    [[animation, explorer, traces], 'zoo.cfg', /zoo\.cfg: expected a counterexample or a trace/],
    [[animation, explorer, traces], 'missing.txt', /missing\.txt: no such file/],
  ] as const)
    for (const name of pages) {
      await go(`${name}#file=${file}`)
      t.regex(await page.locator('.remark').innerText(), remark, name)
    }
  await go(animation)
  await page.locator('.play').waitFor()
  await page.evaluate('location.hash = "file=missing.txt"')
  t.regex(await page.locator('.remark').innerText(), /no such file/)
})

test('a trace opens in its own tab, whatever its name', async (t, { page, go }) => {
  await go('index.html#file=s.log')
  await page.getByRole('link', { name: 'every value' }).click()
  await t.notThrowsAsync(page.locator('.events tbody tr').first().waitFor())
})

test('a chosen variant is checked with its own bounds, and a verdict names its bounds', async (t, {
  page,
  go,
}) => {
  // One of these bugs needs 600,000 states, which take a busy machine minutes.
  const timeout = 600_000
  t.timeout(timeout)
  const check = async (): Promise<string> => {
    await page.getByRole('button', { name: 'Check every state' }).click()
    return page.locator('.verdict', { hasNotText: 'checking' }).innerText({ timeout })
  }
  await go('explorer.html')
  for (const bug of [3911, 4643, 4785]) {
    await page.getByLabel(/^variant/).selectOption(`zookeeper-${bug}`)
    t.regex(await check(), /^violated: ensemble with 3 servers/)
  }
  await go('explorer.html#model=ensemble&variant=zookeeper-3911')
  t.regex(
    await check(),
    /^holds: ensemble with [^]* within these bounds\n +not checked +the variant’s own bounds: /,
  )
  t.is(await page.locator('.verdict.holds').count(), 0)
})

test('a verdict stays beside its counterexample, and both name a goal that is missed', async (t, reader) => {
  const { page, go } = reader
  await go('explorer.html#model=lock')
  await page.getByLabel(/^variant/).selectOption('kazoo-170')
  await page.getByRole('button', { name: 'Check every state' }).click()
  t.regex(await page.locator('.violation').innerText(), /^unreachable after step 9: LOCK-44/)
  t.regex(await page.locator('.verdict').innerText(), /^violated: lock with 2 clients/)
  await page.getByLabel(/^variant/).selectOption('')
  t.is(await page.locator('.verdict, .violation').count(), 0)
})

test('a file whose rule is not checked gets no verdict', async (t, { page, go }) => {
  for (const name of ['index.html', 'explorer.html']) {
    await go(`${name}#file=trunc-keeps-too-much.txt`)
    t.regex(await page.locator('.remark').innerText(), /^undecided: BROADCAST-35\s+is not checked here/)
  }
  t.is(await page.getByRole('button', { name: 'Check every state' }).count(), 0)
})

test('the counterexamples of a user’s variant keep it, and one without an animation is a list', async (t, reader) => {
  const { page, go } = reader
  const out = temporaryFolder(t)
  for (const model of ['ensemble', 'answers']) {
    const name = `${model}-broadcast-77.txt`
    runCli(['check', '--variant', ackEarly, '--model', model, '--no-beyond', '--no-apache', '--out', out])
    files[name] = readFileSync(`${out}/${name}`, 'utf8')
    await go(`index.html#file=${name}&variant=${ackEarly}`)
    if (model === 'ensemble') await page.getByRole('link', { name: 'every value' }).click()
    const [, steps] = /broken in (\d+) steps/.exec(files[name])!
    const verdict = new RegExp(`^violated after step ${steps}: BROADCAST-77`)
    t.regex(await page.locator('.violation').innerText(), verdict)
    await reader.reopen()
    t.regex(await page.locator('.violation').innerText(), verdict)
    await go('explorer.html')
    await page.getByLabel('or a file').setInputFiles(`${out}/${name}`)
    t.regex(await page.locator('.violation').innerText(), verdict)
  }
})
