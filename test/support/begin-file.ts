/**
 * A shared process loads this module before each test file, whose path is the query. ava knows only the process, so these headings
 * show the runner whose turn it is. The runner doesn't count them as tests.
 */
import test, { type ExecutionContext } from 'ava'
import { chargeTo } from './file-time.js'

const path = decodeURI(new URL(import.meta.url).search.slice(1))

function begin(t: ExecutionContext): void {
  chargeTo(path)
  t.pass()
}

chargeTo(path)
// ava runs the hooks of all files, then their serial tests, then their other tests.
test.serial.before(begin)
test.serial(`the serial tests of ${path}`, begin)
test(`the concurrent tests of ${path}`, begin)
