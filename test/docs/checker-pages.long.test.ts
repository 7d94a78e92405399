/** The README, the tutorial and the reference of the checker: each command prints what the page shows. */
// runner: alone
import { readFileSync } from 'node:fs'
import test from 'ava'
import { checkPageCommands } from './page-commands.js'
import { atNight } from '../support/skips.js'

test.serial('README.md', (t) => checkPageCommands(t, 'README.md', 1))
test.serial('docs/changing-the-protocol.md', (t) => checkPageCommands(t, 'docs/changing-the-protocol.md', 5))
test.serial('docs/more-changes.md', (t) => checkPageCommands(t, 'docs/more-changes.md', 3))
atNight(test.serial)('docs/check.md', (t) => checkPageCommands(t, 'docs/check.md', 5))
atNight(test.serial)('spec/variants/README.md', (t) => checkPageCommands(t, 'spec/variants/README.md', 1))
test.serial('docs/client.md', (t) => checkPageCommands(t, 'docs/client.md', 2))

test('the README quotes the exploration of docs/check.md, which the night repeats', (t) => {
  const claim = /all ([\d,]+) states of (\d) servers with (\d) elections, (\d) writes and (\d) crashes/
  const [, states, servers, epochs, writes, crashes] = claim.exec(readFileSync('README.md', 'utf8'))!
  const flags = `--servers ${servers} --epochs ${epochs} --transactions ${writes} --crashes ${crashes}`
  t.regex(readFileSync('docs/check.md', 'utf8'), new RegExp(`${flags}\nholds: .*\n.* all ${states} states`))
})
