/** The table of assumptions in docs/prove.md. */
import { existsSync, readFileSync } from 'node:fs'
import test from 'ava'

test('each assumption of the proof names tests that exist', (t) => {
  const [section] = /^## Assumptions[^]*?^## /m.exec(readFileSync('docs/prove.md', 'utf8'))!
  for (const row of section.match(/^\|.*/gm)!.slice(2)) {
    const files = [...row.split('|')[3]!.matchAll(/`(.*?)`/g)].map(([, name]) => `test/${name}.test.ts`)
    t.true(files.length > 0 && files.every((file) => existsSync(file)), row)
  }
})
