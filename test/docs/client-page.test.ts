/** `docs/client.md`: its programs run as they stand there. */
// runner: large
import { readFileSync } from 'node:fs'
import test from 'ava'
import { runPrograms } from './client-programs.js'

test('its programs print what it says', (t) => runPrograms(t, readFileSync('docs/client.md', 'utf8'), '.'))
