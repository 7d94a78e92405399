/** A name has one meaning within the checker. */
// runner: computes
import { globSync, readFileSync } from 'node:fs'
import test from 'ava'

test('no two exported types of src/check share a name', (t) => {
  const names = globSync('src/check/**/*.ts').flatMap(
    (file) =>
      readFileSync(file, 'utf8').match(/(?<=^export (?:type|interface|(?:abstract )?class) )\w+/gm) ?? [],
  )
  t.true(names.includes('CheckPlan'))
  t.deepEqual(
    names.filter((name, at) => names.indexOf(name) !== at),
    [],
  )
})
