/** The commands of the README and of "Running a server" do what they say, on free ports in place of 2181. */
import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import test, { type ExecutionContext } from 'ava'
import { commands } from '../../src/cli/commands.js'
import { cliPath } from '../support/cli.js'
import { temporaryFolder } from '../support/folders.js'
import { run } from './stock.js'

const readme = readFileSync('README.md', 'utf8')

const running = readFileSync('docs/running.md', 'utf8')

/** The code blocks of a language, in order. */
const blocks = (page: string, language: string): string[] =>
  [...page.matchAll(new RegExp(`^\`\`\`${language}\n([^]*?)^\`\`\``, 'gm'))].map((match) => match[1]!)

test("the README's first screen has the two commands that start and test", (t) => {
  const shown = [
    'npm ci && npm start',
    'npm test',
    'npx zoospec explore',
    'npx zoospec conform HOST:PORT --quick',
  ]
  t.deepEqual(
    blocks(readme, 'sh'),
    shown.map((command) => `${command}\n`),
  )
  t.true(readme.indexOf('npm test') < readme.indexOf('\n## '))
  const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: Record<string, string> }
  for (const name of ['start', 'test']) t.true(name in scripts)
  for (const [, verb] of `${readme}${running}`.matchAll(/npx zoospec ([a-z]+(?: check)?)/g))
    t.true(
      commands.some(({ name }) => name === verb),
      `zoospec ${verb!}`,
    )
})

/** Runs a shell command until it has printed the expected text, for a minute at most, and ends it after the test. */
async function runUntil(t: ExecutionContext, command: string, expected: RegExp): Promise<string> {
  const child = spawn(command, { shell: true, detached: true, stdio: ['ignore', 'pipe', 'inherit'] })
  const ended = new Promise((resolve) => child.once('close', resolve))
  t.teardown(() => {
    process.kill(-child.pid!, 'SIGTERM')
    return ended
  })
  let output = ''
  await new Promise<void>((resolve) => {
    setTimeout(resolve, 60_000).unref()
    child.stdout.on('data', (bytes: Buffer) => {
      if (expected.test((output += bytes.toString()))) resolve()
    })
  })
  t.regex(output, expected)
  return output
}

test('npm start serves, and zoospec status prints its mode', async (t) => {
  const folder = temporaryFolder(t)
  const output = await runUntil(t, `npm start -- --client-port 0 --data-dir ${folder}`, /"port":\d+/)
  const { code, output: printed } = await run(process.execPath, [
    cliPath,
    'status',
    /"port":(\d+)/.exec(output)![1]!,
  ])
  t.is(code, 0)
  t.is(printed.trim(), 'standalone')
})

test("the guide's ensemble finds ports of its own beside a server, and elects a leader", async (t) => {
  const command = blocks(running, 'sh')[0]!.replace('npx zoospec', 'exec node dist/src/cli/main.js')
  const output = await runUntil(t, command, /server \d leads/)
  t.notRegex(output, /has ended/)
})
