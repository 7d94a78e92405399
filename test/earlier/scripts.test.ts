/** Each npm script of earlier versions is a script, or an argument of `npm run task` or `npm run generate`. */
// runner: computes
import { existsSync, readFileSync } from 'node:fs'
import test from 'ava'
import { generators, tasks } from '../../tools/tasks.js'

const offered =
  `architecture bench bench:check bugs build bytes-page check check:bounds clients-page coverage crash diagrams findings
  format fuzz growth incidents mutants pack pack:client picture prepare scenarios scenarios:renew schedules seeds site start test
  test:long test:night test:release traceability`.split(/\s+/)

test('the names of earlier scripts still run something', (t) => {
  const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: object }
  t.deepEqual(
    offered.filter((name) => !(name in { ...scripts, ...tasks, ...generators })),
    [],
  )
  const files = Object.values({ ...tasks, ...generators }).flatMap(({ command = [] }) =>
    command.filter((word) => word.includes('/')),
  )
  t.deepEqual(
    files.filter((file) => !existsSync(file)),
    [],
  )
})
