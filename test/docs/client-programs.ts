/** The programs of `docs/client.md`, and what they print. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import type { ExecutionContext } from 'ava'
import { startServer } from '../../src/server/io/embedded-server.js'

const printed: Readonly<Record<string, RegExp>> = {
  'first.mjs': /^\/report-\d{10} is done in version 0\n$/,
  'retry.mjs': /^\/orders\/o-\d{10}\n$/,
  'shutdown.mjs': /^works\nended\n$/,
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
