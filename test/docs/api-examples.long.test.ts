/**
 * Runs each `@example` of the API's comments. A program prints what the comments after its `console.log` say.
 * If a `console` block follows, its command runs on the program instead.
 */
import { execFile } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { startServer } from '../../src/server/io/embedded-server.js'
import { temporaryFolder } from '../support/folders.js'

const examples = ['src', 'spec']
  .flatMap((top) => readdirSync(top, { recursive: true, encoding: 'utf8' }).map((name) => join(top, name)))
  .filter((file) => file.endsWith('.ts'))
  .flatMap((file) =>
    Array.from(
      readFileSync(file, 'utf8').matchAll(/@example([^]*?)\*\/\s*([\w ]+)/g),
      ([, text = '', declaration = '']) => ({
        title: `${file}: the example of ${declaration.trim()}`,
        text: text.replaceAll(/^ *\* ?/gm, ''),
      }),
    ),
  )

for (const { title, text } of examples)
  test.serial(title, async (t) => {
    const [, program = ''] = /^```js\n([^]*?)^```$/m.exec(text)!
    const [, command, verdict] = /^\$ npx zoospec (.*)\n(.*)/m.exec(text) ?? []
    if (command !== undefined) {
      const args = [resolve('dist/src/cli/main.js'), ...command.split(' ')]
      const { stdout, failure } = await runInProject(t, program, args)
      t.true(stdout.includes(verdict!), `${stdout}${failure}`)
      return
    }
    await using server = await startServer()
    const whole = withClient(program).replace('127.0.0.1:2181', server.address)
    const stdout = Array.from(program.matchAll(/console\.log.* \/\/ (.*\n)/g), ([, line]) => line).join('')
    t.not(stdout, '', 'an example shows its result')
    t.deepEqual(await runInProject(t, whole, ['example.mjs']), { stdout, failure: '' })
  })

/** The examples of the client's methods begin with a connected `client`. */
function withClient(program: string): string {
  if (!program.includes('client.') || program.includes('const client')) return program
  return `import { connect } from 'zoospec/client'
const client = await connect('127.0.0.1:2181')
${program}await client.close()`
}

/** Runs Node in a project that has zoospec, and the program in the file that the last argument names. */
function runInProject(t: ExecutionContext, program: string, args: readonly string[]) {
  const cwd = temporaryFolder(t)
  mkdirSync(join(cwd, 'node_modules'))
  symlinkSync(process.cwd(), join(cwd, 'node_modules/zoospec'), 'junction')
  writeFileSync(join(cwd, args.at(-1)!), program)
  const env = { ...process.env, FORCE_COLOR: '0' }
  return new Promise<{ stdout: string; failure: string }>((done) => {
    execFile(process.execPath, args, { cwd, env }, (error, stdout) =>
      done({ stdout, failure: error?.message ?? '' }),
    )
  })
}
