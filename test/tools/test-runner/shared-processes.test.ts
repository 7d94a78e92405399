/** Which test files `npm test` runs in one process. */
// runner: computes, alone
import test from 'ava'
import { canShare, evenParts, onlyComputes } from '../../../tools/test-runner/shared-processes.js'

const modules: Record<string, string> = {
  'test/tree.test.js': "import { Tree } from '../src/tree.js'\nimport { readFileSync } from 'node:fs'\n",
  'test/session.test.js': "import {\n  connect,\n} from '../src/client.js'\n",
  'test/lazy.test.js': "const later = () => import('../src/client.js')\n",
  'test/waiting.test.js': "import { variant } from './variant.js'\n",
  'test/hooks.test.js': 'test.beforeEach(() => {})\n',
  'test/snapshot.test.js': "test('a page', (t) => t.snapshot(1))\n",
  'test/slow.test.js': "test('a crash', (t) => {\n  t.timeout(1000)\n})\n",
  'test/signals.test.js': "process.once('SIGINT', stop)\n",
  'test/reading.test.js': "import { browse } from './browser.js'\n",
  'test/browser.js': 'test.afterEach(close)\n',
  'test/variant.js': 'export const variant = await load()\n',
  'src/tree.js': 'export async function read() {\n  await 1\n}\nconst size = async () => await 1\n',
  'src/client.js': "export * from './tree.js'\nimport { createConnection } from 'node:net'\n",
}

test('a file shares a process unless it waits while loading, or needs signals, ava’s hooks or snapshots', (t) => {
  const sharing = Object.keys(modules).filter(
    (file) => file.endsWith('.test.js') && canShare(file, (module) => modules[module] ?? ''),
  )
  t.deepEqual(sharing, [
    'test/tree.test.js',
    'test/session.test.js',
    'test/lazy.test.js',
    'test/slow.test.js',
  ])
})

test('a file that reaches no socket only computes, whatever else keeps it from sharing a process', (t) => {
  const computing = Object.keys(modules).filter(
    (file) => file.endsWith('.test.js') && onlyComputes(file, (module) => modules[module] ?? ''),
  )
  t.deepEqual(computing, [
    'test/tree.test.js',
    'test/waiting.test.js',
    'test/hooks.test.js',
    'test/snapshot.test.js',
    'test/slow.test.js',
    'test/signals.test.js',
    'test/reading.test.js',
  ])
})

test('files are divided evenly, and each of them runs once', (t) => {
  const files = Array.from({ length: 25 }, (_, at) => at)
  const parts = evenParts(files, 12)
  t.deepEqual(
    parts.map(({ length }) => length),
    [8, 9, 8],
  )
  t.deepEqual(parts.flat(), files)
  t.deepEqual(evenParts([], 12), [])
})
