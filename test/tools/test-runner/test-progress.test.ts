/** The output of `npm test`: failures, a count of passed tests, and the times of files. */
// runner: computes
import test from 'ava'
import { parseFileTimes, formatTimes } from '../../../tools/test-runner/file-times.js'
import { AvaOutput } from '../../../tools/test-runner/ava-output.js'
import { summarize, TestProgress } from '../../../tools/test-runner/test-progress.js'

const output = `
  ✔ run-7 › computing-quick-1 › the concurrent tests of test/wire/vectors.test.ts (120ms)
  ✔ run-7 › computing-quick-2 › the serial tests of test/tree/data-tree.test.ts
  ✔ run-7 › computing-quick-2 › a znode
    ℹ 40 paths
  √ test › cli › serve › another znode
  ✘ [fail]: run-7 › computing-quick-1 › LAMP-1 it is dark
    ℹ its log
  - [skip] run-7 › computing-quick-1 › LAMP-3 [too dark]
  ✔ run-7 › computing-quick-1 › LAMP-2
  ─
  run-7 › computing-quick-1 › LAMP-1
  ✔ was expected
  ─
  1 test failed`

function printed(isTTY: boolean, step: number): string {
  let text = ''
  let now = 0
  const progress = new TestProgress({ isTTY, write: (more) => (text += more) }, () => (now += step))
  const results = new AvaOutput((result) => progress.add(result))
  for (const line of output.split('\n')) results.line(line)
  progress.end()
  return text
}

test('in a log: each failure under the name of its file, and a count now and then', (t) => {
  t.is(
    printed(false, 20_000),
    '40 s: 2 tests passed\n\n✘ test/wire/vectors.test.ts › LAMP-1 it is dark\n    ℹ its log\n  LAMP-1\n  ✔ was expected\n',
  )
})

test('on a terminal: a line that is written over, and taken away before anything else', (t) => {
  const clear = '\r\u001b[2K'
  const text = printed(true, 1000)
  t.true(text.includes(`${clear}2.0 s: 2 tests passed${clear}\n✘ `))
  t.true(text.includes(`3 tests passed${clear}`))
})

test('--times lists every file, the slowest first', (t) => {
  const files = parseFileTimes('1000\ttest/a.test.ts\t2000\n12000\ttest/b.test.ts\t13000\n')
  t.is(
    formatTimes(files),
    `2 files used 13 s of processor time:
      12 s of       13 s  test/b.test.ts
     1.0 s of      2.0 s  test/a.test.ts
`,
  )
})

test('the gate lists only its slowest files, and the time of all', (t) => {
  const files = parseFileTimes('1000\ttest/a.test.ts\t2000\n12000\ttest/b.test.ts\t13000\n')
  t.is(
    formatTimes(files, 1),
    '2 files used 13 s of processor time; the 1 slowest:\n      12 s of       13 s  test/b.test.ts\n',
  )
})

const green = { code: 0, seed: 7, sample: 3, needsAllPackages: false }
const skipped = ['a [not installed: zookeeper]', 'b [x] c [too dark]', 'd [too dark]', 'e']

test('the last lines count skipped tests by reason, and name the seed', (t) => {
  t.deepEqual(summarize({ passed: 5, failed: 0, skipped }, green), {
    isGreen: true,
    text: `2 skipped: too dark
1 skipped: not installed: zookeeper
1 skipped: no reason is given; use test/support/skips.ts
SEED=7 SAMPLE=3 repeats this run.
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
