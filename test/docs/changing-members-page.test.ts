/** docs/changing-members.md shows the procedures that are checked, and its example behaves as it says. */
// runner: large
import { readdirSync, readFileSync } from 'node:fs'
import test from 'ava'
import { folder, shipped } from '../support/procedures.js'
import { checkPageCommands } from './page-commands.js'

const page = 'docs/changing-members.md'
const text = readFileSync(page, 'utf8')
const verdicts = readFileSync('spec/reconfiguration/README.md', 'utf8')

test('every procedure has a verdict, and the page shows those that it recommends as they are checked', (t) => {
  const listed = [...verdicts.matchAll(/^\| \[(\S+)\]\(procedures\/(\S+)\) \|/gm)]
  t.deepEqual(listed.map(([, , path]) => path).sort(), readdirSync(folder).sort())
  const shown = [...text.matchAll(/^```text procedure=(\S+)\n([^]*?)^```$/gm)]
  t.true(shown.length >= 6)
  for (const [, name = '', steps] of shown) {
    t.is(shipped(name).replace(/^#.*\n/, ''), steps!, name)
    t.regex(verdicts, new RegExp(`^\\| \\[${name}\\]\\(\\S+\\) \\| safe`, 'm'))
  }
})

test('each check on the page has the verdict that it shows', (t) => checkPageCommands(t, page, 1))
