/** The adapter in `docs/testing-a-client.md` is the one that ships. */
// runner: computes
import { readFileSync } from 'node:fs'
import test from 'ava'

test('the page shows the adapter of kazoo', (t) => {
  const page = readFileSync('docs/testing-a-client.md', 'utf8')
  const [, shown] = /```python\n([^]*?)```/.exec(page)!
  t.is(shown, readFileSync('adapters/kazoo-client.py', 'utf8'))
})
