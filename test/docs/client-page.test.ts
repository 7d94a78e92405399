/** `docs/client.md`, `docs/recipes.md` and the README: their programs run as they stand there. */
// runner: large
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import test from 'ava'
import { startServer } from '../../src/server/io/embedded-server.js'
import { runPrograms } from './client-programs.js'

for (const page of ['docs/client.md', 'docs/recipes.md'])
  test(`the programs of ${page} print what it says`, (t) =>
    runPrograms(t, readFileSync(page, 'utf8'), '.'))

test('the README’s client shows a newcomer', async (t) => {
  await using server = await startServer()
  const [, program = ''] = /^```js\n([^]*?)^```$/m.exec(readFileSync('README.md', 'utf8'))!
  const args = ['--input-type=module', '-e', program.replace('127.0.0.1:2181', server.address)]
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] })
  const [shown] = (await once(child.stdout, 'data')) as [Buffer]
  child.kill()
  t.is(shown.toString(), "[ 'worker-0000000000', 'zookeeper' ]\n")
})
