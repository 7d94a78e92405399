/** The output of `npm test`: failures like ava's, a count of passed tests, and the slowest files of a slow run. */
// runner: computes
import test from 'ava'
import {
  parseFileTimes,
  slowestFiles,
  summarize,
  TestProgress,
  timesOfAll,
} from '../../../tools/test-runner/test-progress.js'

const lines = [
  '',
  '  ✔ tree › data-tree › a znode (1.2s)',
  '    ℹ 40 paths',
  '  ✔ tree › data-tree › another znode',
  '  ✘ [fail]: wire › vectors › LAMP-1',
  '    ℹ its log',
  '  - [skip] wire › vectors › LAMP-3 [too dark]',
  '  ✔ wire › vectors › LAMP-2',
  '  ─',
  '',
  '  1 test failed',
]

function printed(isTTY: boolean, step: number): string {
  let text = ''
  let now = 0
  const progress = new TestProgress({ isTTY, write: (more) => (text += more) }, () => (now += step))
  for (const line of lines) progress.line(line)
  progress.end()
  return text
}

test('where the output is kept: what failed and the end, and a count now and then', (t) => {
  t.is(
    printed(false, 20_000),
    '\n40 s: 2 tests passed\n  ✘ [fail]: wire › vectors › LAMP-1\n    ℹ its log\n  ─\n\n  1 test failed\n',
  )
})

test('results are counted with ava’s marks for the console of Windows too', (t) => {
  const progress = new TestProgress({ isTTY: false, write: () => true }, () => 0)
  for (const line of lines) progress.line(line.replace('✔', '√').replace('✘', '×'))
  progress.end()
  t.like(progress, { passed: 3, failed: 1 })
})

test('on a terminal: a line that is written over, and taken away before anything else', (t) => {
  const clear = '\r\u001b[2K'
  const text = printed(true, 1000)
  t.true(text.includes(`${clear}2.0 s: 2 tests passed${clear}  ✘ [fail]`))
  t.true(text.includes(`3 tests passed${clear}  ─\n`))
})

test('a run over the limit lists its ten slowest files, the slowest first', (t) => {
  const times = Array.from({ length: 12 }, (_, at) => `${(at + 30) * 1000}\ttest/${at}.test.ts\t90000`)
  const files = parseFileTimes(`${times.join('\n')}\n`)
  t.is(files.length, 12)
  const text = slowestFiles(files)
  t.regex(text, /^npm test used 7 min 6 s of processor time; 7 min 0 s is the limit/)
  t.true(text.includes('      41 s of       90 s  test/11.test.ts\n'), text)
  const listed = [...text.matchAll(/test\/(\d+)\.test\.ts/g)].map(([, at]) => Number(at))
  t.deepEqual(listed, [11, 10, 9, 8, 7, 6, 5, 4, 3, 2])
  t.is(slowestFiles(files.slice(1)), '')
  t.regex(slowestFiles(files.slice(1), true), /^The tests used .* The slowest files:\n/)
})

test('--times lists every file, the slowest first', (t) => {
  const files = parseFileTimes('1000\ttest/a.test.ts\t2000\n12000\ttest/b.test.ts\t13000\n')
  t.is(
    timesOfAll(files),
    `2 files used 13 s of processor time:
      12 s of       13 s  test/b.test.ts
     1.0 s of      2.0 s  test/a.test.ts
`,
  )
})

const green = { code: 0, seed: 7, needsAllPackages: false }
const skipped = ['a [not installed: zookeeper]', 'b [x] c [too dark]', 'd [too dark]', 'e']

test('the last lines count skipped tests by reason, and name the seed', (t) => {
  t.deepEqual(summarize({ passed: 5, failed: 0, skipped }, green), {
    isGreen: true,
    text: `2 skipped: too dark
1 skipped: not installed: zookeeper
1 skipped: no reason is given; use test/support/skips.ts
SEED=7 repeats this run.
5 passed, 0 failed, 4 skipped
`,
  })
})

test('the gate fails for a missing package, and for a skipped test without a reason', (t) => {
  const { text, isGreen } = summarize({ passed: 5, failed: 0, skipped }, { ...green, needsAllPackages: true })
  t.false(isGreen)
  t.regex(text, /^1 must run, but did not: not installed: zookeeper$/m)
  t.true(text.endsWith('5 passed, 2 failed, 2 skipped\n'))
})

test('a run fails if ava does, if a test does, and if no test ran', (t) => {
  for (const [passed, failed, code] of [
    [5, 0, 1],
    [5, 0, null],
    [5, 1, 0],
    [0, 0, 0],
  ] as const) {
    const { text, isGreen } = summarize({ passed, failed, skipped: [] }, { ...green, code })
    t.false(isGreen)
    t.regex(text, / passed, 1 failed, /)
  }
})
