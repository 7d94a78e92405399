/** Each npm script of fecbd58d and 5ab5cf12 still exists, and names a task that exists. */
// runner: computes
import { existsSync, readFileSync } from 'node:fs'
import test from 'ava'
import { generators, tasks } from '../../tools/tasks.js'

const offered =
  `architecture bench bench:check bugs build bytes-page check check:bounds clients-page coverage crash diagrams generate
  format fuzz growth incidents mutants pack pack:client picture prepare scenarios scenarios:renew schedules seeds site start test
  test:long test:night task traceability watch`.split(/\s+/)

test('the names of earlier scripts still run something', (t) => {
  const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: Record<string, string> }
  t.deepEqual(
    offered.filter((name) => !(name in scripts)),
    [],
  )
  for (const script of Object.values(scripts)) {
    const [, task, generator] = /^node tools\/run\.js (\S+)(?: (\S+))?/.exec(script) ?? []
    if (task === 'generate') t.true(generator === undefined || generator in generators, script)
    else t.true(task === undefined || task in tasks, script)
  }
  const files = Object.values({ ...tasks, ...generators }).flatMap(({ command = [] }) =>
    command.filter((word) => word.includes('/')),
  )
  t.deepEqual(
    files.filter((file) => !existsSync(file)),
    [],
  )
})
