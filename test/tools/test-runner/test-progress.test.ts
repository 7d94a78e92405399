/** The output of `npm test`: failures like ava's, a count of passed tests, and the slowest files of a slow run. */
import test from 'ava'
import {
  failedFiles,
  parseFileTimes,
  slowestFiles,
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

test('an exception outside of tests is told apart from tests that fail', (t) => {
  const progress = new TestProgress({ write: () => {} }, () => 0)
  progress.line('  ✘ [fail]: wire › vectors › a frame')
  t.deepEqual(progress.failed, ['wire › vectors › a frame'])
  t.false(progress.hasBroken)
  for (const line of [
    '  Uncaught exception in dist/test/a.test.js',
    '  ✘ dist/test/a.test.js exited with a non-zero exit code: 1',
  ]) {
    const other = new TestProgress({ write: () => {} }, () => 0)
    other.line(line)
    t.true(other.hasBroken, line)
  }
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
  t.regex(slowestFiles(files.slice(1), true), /^npm run test:long used .* The slowest files:\n/)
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

test('the file of a test that failed is found by the names before its title', (t) => {
  const files = new Set(['dist/test/wire/vectors.test.js', 'dist/test/together/computing-1.js'])
  const titles = ['wire › vectors › a frame', 'wire › vectors › a › b', 'together › computing-1 › it grows']
  const isFile = (path: string) => files.has(path)
  t.deepEqual(failedFiles(titles, isFile), [...files])
  t.deepEqual(failedFiles([...titles, 'gone › x'], isFile), [], 'a second run would hide that failure')
})
