/** The tutorial and the reference of the checker: each command prints what the page shows. */
// runner: alone
import test from 'ava'
import { checkPageCommands } from './page-commands.js'
import { atNight } from '../support/skips.js'

test('docs/changing-the-protocol.md', (t) => checkPageCommands(t, 'docs/changing-the-protocol.md', 5))
atNight(test)('docs/check.md', (t) => checkPageCommands(t, 'docs/check.md', 4))
atNight(test)('spec/variants/README.md', (t) => checkPageCommands(t, 'spec/variants/README.md', 1))
test('docs/recipes.md', (t) => checkPageCommands(t, 'docs/recipes.md', 3))
