/** Which files the runner selects, and how it runs them. */
// runner: computes
import { resolve } from 'node:path'
import test from 'ava'
import { allSteps } from '../../../tools/build/build-steps.js'
import { relatedTests } from '../../../tools/test-runner/related-tests.js'
import { evenParts } from '../../../tools/test-runner/shared-processes.js'
import { parseTestFile, selectTests } from '../../../tools/test-runner/test-files.js'

test('markers say how a file runs, and a misspelt one is refused', (t) => {
  const parse = (source: string) => parseTestFile('test/a.test.ts', source)
  t.deepEqual(parse(''), {
    path: 'test/a.test.ts',
    set: 'quick',
    computes: false,
    isAlone: false,
    isLarge: false,
    needs: [],
  })
  t.like(parse('/** A. */\r\n// runner: needs site, computes,alone\r\n'), {
    computes: true,
    isAlone: true,
    needs: ['site'],
  })
  t.throws(() => parse('// runner: allone'), {
    message: /^test\/a\.test\.ts: .* "allone"; use computes, alone/,
  })
})

test('a slow test that starts programs needs the whole build', (t) => {
  for (const path of ['test/a.long.test.ts', 'test/a.night.test.ts', 'test/interop/a.test.ts']) {
    t.deepEqual(parseTestFile(path, '').needs, [...allSteps])
    t.deepEqual(parseTestFile(path, '// runner: computes').needs, [])
  }
})

test('tests are named by source, compiled file, folder or pattern', (t) => {
  const tests = ['test/tree/a.test.ts', 'test/tree/b.test.ts', 'test/trees/c.test.ts']
  const select = (...args: string[]) => selectTests(args, tests)
  for (const path of ['./test/tree/a.test.ts', 'dist/test/tree/a.test.js', resolve('test/tree/a.test.ts')])
    t.deepEqual(select(path, '-m', 'test'), {
      named: [tests[0]],
      compiled: ['dist/test/tree/a.test.js', '-m', 'test'],
    })
  t.deepEqual(select('test/tree/'), { named: tests.slice(0, 2), compiled: ['dist/test/tree'] })
  t.deepEqual(select('test/tree/*.test.ts'), {
    named: tests.slice(0, 2),
    compiled: ['dist/test/tree/*.test.js'],
  })
  t.throws(() => select('test/tree', 'test/gone.test.ts'), {
    message: /^test\/gone\.test\.ts: there is no such test/,
  })
})

test('a saved file leads to its nearest quick tests, then to the model test of its subsystem', (t) => {
  const imports = new Map([
    ['src/core/acl/access.ts', ['src/core/acl/ids.ts']],
    ['src/core/acl/ids.ts', ['src/core/acl/access.ts']],
    ['src/server/server.ts', ['src/core/acl/access.ts']],
    ['test/cli/users.test.ts', ['src/core/acl/access.ts']],
    ['test/core/acl/access.test.ts', ['src/core/acl/access.ts']],
    ['test/core/acl/ids.long.test.ts', ['src/core/acl/ids.ts']],
    ['test/model/acl.test.ts', ['src/server/server.ts']],
    ['test/server/server.test.ts', ['src/server/server.ts']],
    ['test/tools/traceability/traceability.test.ts', []],
  ])
  const related = (path: string) => relatedTests([path], imports)
  t.deepEqual(related('src/core/acl/ids.ts'), [
    'test/core/acl/access.test.ts',
    'test/cli/users.test.ts',
    'test/model/acl.test.ts',
  ])
  t.deepEqual(related('test/core/acl/ids.long.test.ts'), ['test/core/acl/ids.long.test.ts'])
  t.deepEqual(related('spec/acl/README.md'), ['test/tools/traceability/traceability.test.ts'])
  t.deepEqual(related('test/deleted.test.ts'), [])
})

test('files are divided evenly, and each of them runs once', (t) => {
  const files = Array.from({ length: 25 }, (_, at) => at)
  const parts = evenParts(files, 12)
  t.deepEqual(
    parts.map(({ length }) => length),
    [8, 9, 8],
  )
  t.deepEqual(parts.flat(), files)
  t.deepEqual(evenParts([], 12), [])
})
