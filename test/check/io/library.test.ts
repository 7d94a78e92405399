/** `zoospec/check` gives the command's verdict, and leaves its caller alone. */
// runner: alone, large
import { execFile } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import test, { type ExecutionContext } from 'ava'
import { check, type CheckOptions } from 'zoospec/check'
import { temporaryFile, temporaryFolder } from '../../support/folders.js'

/** A model that counts up to the bound `top`, and must stay below 3. */
const counter = (t: ExecutionContext, prelude = '') =>
  temporaryFile(
    t,
    'counter.mjs',
    `${prelude}
export const model = ({ top }) => ({
  name: 'counter',
  processes: ['counter'],
  initial: () => [0],
  actions: (count) => (count < top ? ['add'] : []),
  next: (count) => count + 1,
  mayEnd: () => true,
  invariants: [{ rule: 'COUNT-1', name: 'it stays small', broken: (count) => (count < 3 ? null : 'it is 3') }],
  tell: () => ({ text: 'it counts', rules: [] }),
  show: (count) => ({ count }),
})`,
  )

test.serial('two checks run at once, and each returns its own verdict and counterexamples', async (t) => {
  const [model, out] = [counter(t), temporaryFolder(t)]
  const [small, large] = await Promise.all([
    check({ model, bounds: { top: 2 } }),
    check({ model, bounds: { top: 5 }, out }),
  ])
  t.deepEqual(small, { verdict: 'holds', exitCode: 0, counterexamples: [], leavesProof: false, warnings: [] })
  t.like(large, { verdict: 'violated', exitCode: 1 })
  t.deepEqual(
    large.counterexamples.map(({ violation, steps }) => [violation.rule, steps.length]),
    [['COUNT-1', 3]],
  )
  t.deepEqual(
    readdirSync(out)
      .filter((name) => /report|txt/.test(name))
      .sort(),
    ['counter-count-1.txt', 'report.md'],
  )
})

test.serial(
  'a check prints nothing, and changes neither the globals nor the module loading of its caller',
  async (t) => {
    const model = counter(t, "console.log('out'); console.error('aside')")
    // The checker's hooks would resolve this import, although the directory has no packages.
    const orphan = pathToFileURL(temporaryFile(t, 'orphan.mjs', "import 'xstate'"))
    const program = `
import { check } from 'zoospec/check'
const globals = () => [Date, Date.now, Math.random, performance.now, console]
const before = globals()
const { verdict } = await check(${JSON.stringify({ model, bounds: { top: 5 } })})
const loaded = await import('${orphan.href}').catch(({ code }) => code)
process.stdout.write([verdict, globals().every((each, at) => each === before[at]), loaded].join())`
    const { stdout, stderr } = await promisify(execFile)(process.execPath, [
      '--input-type=module',
      '-e',
      program,
    ])
    t.deepEqual([stdout, stderr], ['violated,true,ERR_MODULE_NOT_FOUND', ''])
  },
)

test.serial('a signal ends a check as unfinished, whether it aborts before or after the call', async (t) => {
  const stop = new AbortController()
  const endless = check({
    model: 'ensemble',
    bounds: { servers: 5, crashes: 4 },
    workers: 1,
    signal: stop.signal,
  })
  stop.abort()
  t.like(await endless, { verdict: 'unfinished', exitCode: 3 })
  t.like(await check({ model: counter(t), bounds: { top: 5 }, signal: stop.signal }), {
    verdict: 'unfinished',
  })
})

test.serial('a variant gets its warnings, and a departure from the proof is reported', async (t) => {
  const bug = pathToFileURL(join(import.meta.dirname, '../../../spec/variants/zookeeper-4643.js'))
  const source = `import { variant as bug } from '${bug.href}'\nexport const variant = { ...bug, replaces: ['BRODCAST-31'] }`
  const bounds = { servers: 2, epochs: 2, crashes: 1, transactions: 1 }
  const found = await check({
    variant: temporaryFile(t, 'bug.mjs', source),
    model: 'ensemble',
    bounds,
    noBeyond: true,
    noApache: true,
    workers: 1,
  })
  t.true(found.leavesProof)
  t.regex(found.warnings.join(), /bug\.mjs: replaces names BRODCAST-31/)
})

const refused: readonly (readonly [options: object, message: RegExp])[] = [
  [{ varaint: 'a.ts' }, /has no field varaint; .*did you mean variant\?/],
  [{ variant: { id: 'a' } }, /^variant must be text/],
  [{ workers: 0 }, /^workers must be an integer of 1 or more, found 0/],
  [{ seed: 3 }, /^--seed needs --walk/],
  [{ raiseBounds: true, noBeyond: true }, /^--raise-bounds and --no-beyond can't be combined/],
  [
    { model: 'ensemble', bounds: { servers: true } },
    /^bounds\.servers must be an integer from 1 to \d+, found true/,
  ],
  [{ model: 'ensemble', bounds: { serves: 2 } }, /^ensemble has no bound serves/],
  [{ variant: 'missing.ts' }, /^missing\.ts: no such file/],
]

for (const [options, message] of refused)
  test.serial(`check refuses ${JSON.stringify(options)}`, async (t) => {
    await t.throwsAsync(check(options as CheckOptions), { message })
  })

test.serial('check refuses a directory of several variants, and a file that ends its thread', async (t) => {
  const bug = pathToFileURL(join(import.meta.dirname, '../../../spec/variants/zookeeper-4643.js'))
  const source = `export { variant } from '${bug.href}'`
  const variant = temporaryFolder(t, { 'a.mjs': source, 'b.mjs': source })
  await t.throwsAsync(check({ variant }), { message: /contains 2 variants; call check for each/ })
  await t.throwsAsync(check({ model: counter(t, 'process.exit(0)') }), {
    message: /must not call process\.exit/,
  })
})
