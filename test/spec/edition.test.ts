/** An edition stands for one set of requirements, and every report names it. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { readSpecEdition } from '../../src/base/io/read-rules.js'
import {
  editionsFile,
  findChanges,
  findLastEdition,
  formatEdition,
  readChapters,
} from '../../tools/generate/spec-editions.js'
import { runConform } from '../conform/suite/run-conform.js'
import { temporaryFolder } from '../support/folders.js'
import { serveFor } from '../support/server.js'
import { inGate } from '../support/skips.js'

test('no requirement has changed since the edition that the first page names', (t) => {
  const editions = readFileSync(editionsFile, 'utf8')
  t.deepEqual(findChanges(editions, readChapters()), [], 'run npm run generate edition')
  t.is(readSpecEdition(), findLastEdition(editions))
})

const page = `# Title

An introduction.

*Class: Peer.*

## Section

A term means this.

**RULE-1** (a) It MUST [stop](a.md) here.

(b) It MAY wait.

> A note.
`
const first = formatEdition(1, findChanges('', new Map([['page', page]])))

for (const [what, from, to, expected] of [
  ['a level', 'MAY', 'SHOULD', ['RULE-1b']],
  ['a word', 'here', 'there', ['RULE-1a']],
  ['a class', 'Peer', 'Exact', ['RULE-1a', 'RULE-1b']],
  ['a definition', 'this', 'that', ['page']],
  ['a letter', '(b)', '(c)', ['RULE-1c', 'RULE-1b']],
  ['a note', 'A note', 'Another note', []],
  ['a link', 'a.md', 'b.md', []],
  ['a heading', 'Section', 'Part', []],
  ['the introduction', 'An intro', 'The intro', []],
  ['a line break', ' here', '\r\nhere', []],
] as const)
  test(`changing ${what} needs ${expected.length > 0 ? 'a' : 'no'} new edition`, (t) => {
    const edited = new Map([['page', page.replace(from, to)]])
    const changes = findChanges(first, edited)
    t.deepEqual(
      changes.map(([name]) => name),
      [...expected],
    )
    t.deepEqual(findChanges(first + formatEdition(2, changes), edited), [])
  })

inGate(test)('each format of a conformance report names the edition', async (t) => {
  const { port } = await serveFor(t)
  const folder = temporaryFolder(t)
  const formats = ['tap', 'junit', 'html']
  const args = [`${port}`, '--only', 'a deletion with a wrong version fails']
  const { text } = await runConform(...args, ...formats.flatMap((name) => [`--${name}`, join(folder, name)]))
  for (const report of [text, ...formats.map((name) => readFileSync(join(folder, name), 'utf8'))])
    t.regex(report, new RegExp(`edition( |" value=")${readSpecEdition()}\\b`))
  t.like(JSON.parse((await runConform(...args, '--json')).text), { specEdition: readSpecEdition() })
})
