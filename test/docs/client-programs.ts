/** The programs of `docs/client.md` and `docs/recipes.md`, and what they print. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import type { ExecutionContext } from 'ava'
import { startServer } from '../../src/server/io/embedded-server.js'

const printed: Readonly<Record<string, RegExp>> = {
  'first.mjs': /^\/report-\d{10} is done in version 0\n$/,
  'watch.mjs': /^blue\ngreen\n$/,
  'acl.mjs': /^{ perms: 31, id: { scheme: 'world', id: 'anyone' } }\n$/,
  'worker.mjs': /^no longer registered\n$/,
  'retry.mjs': /^\/orders\/o-\d{10}\n$/,
  'leader.mjs': /^the leader is http:\/\/10\.0\.0\.7:8080\n$/,
  'members.mjs': /^mail-1 is at 10\.0\.0\.7:25\n$/,
  'trace.mjs':
    /^{"operation":"exists","path":"\/"}\n{"operation":"delete","path":"\/nothing","error":{"path":"\/nothing","code":"NoNode"}}\n$/,
  'counter.mjs': /^hits: 11n\n$/,
  'queue.mjs': /^sending to: ann\n$/,
  'topic.mjs': /^version 2 is out\n$/,
  'shutdown.mjs': /^works\nended\n$/,
  'tree.mjs': /^blue \[ 'color' \]\n\/settings is all\n\/settings\/color is blue\n$/,
  'lock.mjs': /^written with token \d+n\n$/,
}

/** Runs the programs of a page in a folder. */
export async function runPrograms(t: ExecutionContext, page: string, cwd: string): Promise<void> {
  await using server = await startServer()
  const programs = [...page.matchAll(/^```js file=(\S+\.mjs)\n([^]*?)^```$/gm)]
  t.true(programs.length > 0)
  for (const [, name = '', text = ''] of programs) {
    const args = ['--input-type=module', '-e', text.replace('127.0.0.1:2181', server.address)]
    t.regex((await promisify(execFile)(process.execPath, args, { cwd })).stdout, printed[name]!, name)
  }
}
