/** `docs/importing.md`: its program runs as it stands there. */
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { promisify } from 'node:util'
import test from 'ava'

test('xstate/graph finds the paths through a machine that the page shows', async (t) => {
  const page = readFileSync('docs/importing.md', 'utf8').replaceAll('\r', '')
  const [, program = '', printed] = /^```js\n([^]*?)^```\n\n```text\n([^]*?)^```$/m.exec(page)!
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', program])
  t.is(stdout, printed!)
})
