/** The verdict of `npm run coverage`. */
// runner: computes
import { readFileSync } from 'node:fs'
import test from 'ava'
import {
  coreFolders,
  floors,
  validateCoverage,
  pathOfCore,
} from '../../../tools/test-runner/folder-coverage.js'

const file = (lines: number, branches: number, total = 100) => ({
  lines: { total, covered: lines },
  branches: { total, covered: branches },
})
const atFloors = Object.fromEntries(
  coreFolders.map((name) => [`src/${pathOfCore(name)}/a.ts`, file(floors.lines, floors.branches)]),
)

test('core folders at their floors pass, whatever other folders have', (t) => {
  const { table, missed } = validateCoverage({ ...atFloors, 'src/core/trees/a.ts': file(0, 0) })
  t.deepEqual(missed, [])
  t.regex(table, new RegExp(`^src/core/tree +${floors.lines}.0 % +${floors.branches}.0 %$`, 'm'))
})

test('one more file without coverage fails its folder, and so does a folder without files', (t) => {
  t.regex(
    validateCoverage({ ...atFloors, 'src/core/acl/deep/b.ts': file(0, 1, 1) }).missed.join('\n'),
    /^src\/core\/acl: [\d.]+ % of lines are covered, the floor is \d+ %$/,
  )
  t.is(validateCoverage({}).missed.length, 2 * coreFolders.length)
})

test('the docs state the floors', (t) => {
  const page = readFileSync('docs/architecture.md', 'utf8')
  t.true(page.includes(`${floors.lines} % of its lines or ${floors.branches} % of its branches`))
})
