/** The first commands of a new user: the version, help for a command, mistyped commands. */
// runner: alone, large, needs site
import { readFileSync, rmSync } from 'node:fs'
import { createServer } from 'node:net'
import { join, resolve } from 'node:path'
import test from 'ava'
import { InputError } from '../../src/check/model/input-error.js'
import { explainFrom, readIndex, syntax as explainSyntax } from '../../src/cli/explain.js'
import { exploreUntil } from '../../src/cli/explore/explore-command.js'
import { runCommand } from '../../src/cli/run-command.js'
import * as flag from '../../src/cli/arguments/flag.js'
import { parseArguments } from '../../src/cli/arguments/syntax.js'
import { UsageError } from '../../src/cli/usage.js'
import { commands } from '../../src/cli/commands.js'
import { runNode } from '../support/cli.js'
import { newFolder } from '../support/folders.js'
import { kept } from '../support/output.js'
import { listenFor } from '../support/sockets.js'

async function said(...args: string[]): Promise<string> {
  let text = ''
  await runCommand(args, (part) => (text += part))
  return text
}

test('--version says the version', async (t) => {
  const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string }
  t.is(await said('--version'), `${version}\n`)
})

test('help, and help for a verb, of one word or two', async (t) => {
  t.regex(await said(), /^usage: zoospec </)
  t.is(await said('help'), await said('--help'))
  for (const { name } of commands)
    t.is(await said('help', ...name.split(' ')), await said(...name.split(' '), '--help'), name)
})

test('help starts with the three uses, each with the README’s command', async (t) => {
  const uses = (await said()).split('\n\n').slice(1, 4)
  t.deepEqual(
    uses.map((text) => text.split(' ')[0]),
    ['Read', 'Validate', 'Test'],
  )
  const readme = readFileSync('README.md', 'utf8').replace('HOST:PORT', '127.0.0.1:2181')
  for (const text of uses) t.true(readme.includes(/try: (.+)$/.exec(text)![1]!), text)
})

for (const [typed, meant] of [
  ['chek', 'check'],
  ['help chek', 'check'],
  ['trace', 'trace check'],
  ['trace chekc FILE', 'trace check'],
] as const)
  test(`zoospec ${typed}: did you mean ${meant}?`, async (t) => {
    const error = await t.throwsAsync(said(...typed.split(' ')), { instanceOf: UsageError })
    t.regex(error!.message, new RegExp(`did you mean ${meant}\\?$`))
  })

test('a path that is not a file is named, with the expected input', async (t) => {
  for (const verb of [
    ['trace', 'check'],
    ['simulate', '--schedule'],
  ]) {
    await t.throwsAsync(said(...verb, 'none'), {
      instanceOf: InputError,
      message: /^none: there is no such file; expected a (trace|schedule)/,
    })
    await t.throwsAsync(said(...verb, 'docs'), { message: /^docs is a directory/ })
  }
  await t.throwsAsync(said('conform'), { instanceOf: UsageError, message: /needs a server: HOST:PORT/ })
})

test('explain finds each example of its own help', (t) => {
  const examples = [...explainSyntax.about.matchAll(/^ {2}(\S.*?) {2}/gm)].flatMap(([, column = '']) =>
    column.split(', '),
  )
  t.true(examples.includes('"ephemeral quota"'))
  for (const example of examples) {
    const output = kept()
    t.is(explainFrom(readIndex(), [example.replaceAll('"', '')], output), 0, example)
    if (example.startsWith('"'))
      t.regex(output.text(), /^No rule contains all of "ephemeral quota"\. Rules with quota:\n/)
  }
})

test('explore on a port that is taken names the port', async (t) => {
  const port = await listenFor(t, createServer())
  const explored = exploreUntil(['--no-open', '--port', String(port)], AbortSignal.abort(), () => {})
  const error = await t.throwsAsync(explored, { instanceOf: InputError })
  t.regex(error!.message, new RegExp(`^port ${port} can't be used: something else listens there`))
})

test.serial('files that pages name are found from any folder', (t) => {
  const [folder, checkout] = [newFolder(), resolve('.')]
  process.chdir(folder)
  t.teardown(() => {
    process.chdir(checkout)
    rmSync(folder, { recursive: true })
  })
  const flags = { variant: flag.inputFile('FILE', ''), out: flag.text('FILE', '') }
  const syntax = { usage: '', about: '', positional: { max: 1 }, flags }
  const bug = 'docs/bugs/zookeeper-4643.txt'
  const variant = 'spec/variants/zookeeper-4643.ts'
  const read = parseArguments(syntax, [bug, '--variant', variant, '--out', bug])
  t.is(resolve(read.positional[0]!), join(checkout, bug))
  t.is(resolve(read.flags.variant!), join(checkout, variant))
  t.is(read.flags.out, bug)
})

test('the log of a terminal has colours, and none with NO_COLOR', (t) => {
  const logger = new URL('../../src/server/io/logger.js', import.meta.url).href
  const program = `process.stdout.isTTY = true
    const { consoleLogger } = await import('${logger}')
    const log = await consoleLogger('info')
    log.info({}, 'a line')`
  const lineWith = (NO_COLOR: string) => {
    const env = { ...process.env, NO_COLOR, TERM: 'xterm', FORCE_COLOR: undefined }
    return runNode(['--input-type=module', '-e', program], { env }).stdout
  }
  t.regex(lineWith(''), /\u001b\[.*a line/)
  t.regex(lineWith('1'), /^[^\u001b]*a line[^\u001b]*$/)
})
