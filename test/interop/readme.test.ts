/** The commands of the README and of "Running a server" do what they say, on free ports in place of 2181. */
import { spawn } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { commands } from '../../src/cli/commands.js'
import { cliPath } from '../support/cli.js'
import { temporaryFolder } from '../support/folders.js'
import { assertAllowed, python, run, serverFor, zkCli } from './stock.js'
import { ifInstalled } from '../support/skips.js'

const readme = readFileSync('README.md', 'utf8')

const running = readFileSync('docs/running.md', 'utf8')

/** The code blocks of a language, in order. */
const blocks = (page: string, language: string): string[] =>
  [...page.matchAll(new RegExp(`^\`\`\`${language}\n([^]*?)^\`\`\``, 'gm'))].map((match) => match[1]!)

test("the README's first screen has the two commands that start and test", (t) => {
  const shown = ['npm ci && npm start', 'npm test', 'npx zoospec status', 'npx zoospec ensemble 3']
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

test('npm start serves, and zoospec status answers as the README says', async (t) => {
  const folder = temporaryFolder(t)
  const output = await runUntil(t, `npm start -- --client-port 0 --data-dir ${folder}`, /"port":\d+/)
  const [, answer = ''] = /npx zoospec status\n```\n\nIt prints `(.*)`\./.exec(readme) ?? []
  const { code, output: printed } = await run(process.execPath, [
    cliPath,
    'status',
    /"port":(\d+)/.exec(output)![1]!,
  ])
  t.is(code, 0)
  t.is(printed.trim(), answer)
})

test("the README's ensemble finds ports of its own beside a server, and elects a leader", async (t) => {
  const command = blocks(readme, 'sh').at(-1)!.replace('npx zoospec', 'exec node dist/src/cli/main.js')
  const output = await runUntil(t, command, /server \d leads/)
  t.notRegex(output, /has ended/)
})

const shell = ifInstalled(zkCli !== undefined, 'zookeeper', test)
shell('the zkCli session creates, reads, and sees its watch fire', async (t) => {
  const server = await serverFor(t)
  const [call, ...lines] = blocks(running, 'sh')[0]!.trim().split('\n')
  t.is(call, '/usr/share/zookeeper/bin/zkCli.sh -server 127.0.0.1:2181')
  const { output } = await run(zkCli!, ['-server', `127.0.0.1:${server.port}`], lines)
  for (const expected of ['Created /hello', 'world', 'Created /here-while-connected']) {
    t.true(output.split('\n').includes(expected), output)
  }
  const watch = /`(WatchedEvent [^`]*)`/.exec(running)![1]!
  t.true(output.includes(watch), output)
  await assertAllowed(t, server)
})

const script = ifInstalled(python !== undefined, 'kazoo', test)
script('the kazoo script reads what it wrote, and sees the ephemeral vanish', async (t) => {
  const folder = temporaryFolder(t)
  const server = await serverFor(t)
  const file = join(folder, 'readme.py')
  writeFileSync(file, blocks(running, 'python')[0]!.replaceAll('127.0.0.1:2181', `127.0.0.1:${server.port}`))
  const { code, output } = await run(python!, [file])
  t.is(code, 0, output)
  t.regex(output, /^\(b'hello', ZnodeStat\(/m)
  t.regex(output, /WatchedEvent\(type='DELETED', state='CONNECTED', path='\/here'\)/)
  t.regex(output, /^None$/m)
  await assertAllowed(t, server)
})
