/** `zoospec shell` on its simulated servers, and as a client of a real one. `test/interop/shell.test.ts` compares it with zkCli.sh. */
// runner: alone, needs index
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import test from 'ava'
import { noPaint } from '../../src/base/text/colors.js'
import { transitionsOf } from '../../src/check/coverage/transitions-of.js'
import { machineViews } from '../../src/cli/shell/format-steps.js'
import { Playground, tour } from '../../src/cli/shell/playground.js'
import { Printer } from '../../src/cli/shell/printer.js'
import { readScript } from '../../src/cli/shell/read-lines.js'
import { Shell } from '../../src/cli/shell/shell.js'
import { credentialsMachine } from '../../src/core/acl/credentials-machine.js'
import { leaderMachine } from '../../src/core/broadcast/leader-machine.js'
import { learnerMachine } from '../../src/core/broadcast/learner-machine.js'
import { sessionLifeMachine } from '../../src/core/session/session-life-machine.js'
import { watchEntryMachine } from '../../src/core/watcher/watch-entry-machine.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { redirect } from '../model/support/redirects.js'
import { cliPath } from '../support/cli.js'
import { inGate } from '../support/skips.js'

/** A shell on simulated servers. `enter` returns what its lines have printed, with both streams mixed. */
async function openShell({ isTTY = false, isVerbose = false } = {}) {
  let printed = ''
  const write = (chunk: string | Uint8Array) => (printed += Buffer.from(chunk).toString())
  const printer = new Printer({ out: { write, isTTY }, err: { write }, look: { width: 100, paint: noPaint } })
  const shell = new Shell(await Playground.start(printer, { timeout: 5000, isVerbose }), printer)
  const banner = printed
  async function feed(bytes: Buffer, isEchoed = false): Promise<string> {
    printed = ''
    await readScript(shell, Readable.from([bytes]), isEchoed)
    return printed
  }
  const enter = (...lines: readonly string[]) => feed(Buffer.from(lines.join('\n')))
  /** The same without the transitions. */
  const results = async (...lines: readonly string[]) =>
    (await enter(...lines)).split('\n').filter((line) => !/^( {2}servers? |$)/.test(line))
  return { shell, banner, feed, enter, results }
}

const tourCommands = tour.map(([command]) => command)
const event = (type: string, path: string) => `WatchedEvent state:SyncConnected type:${type} path:${path}`

/** The sessions that a page shows, without their first lines. */
const sessionsOf = (page: string): string[] =>
  Array.from(
    readFileSync(page, 'utf8').matchAll(/^```text\n\$ npx zoospec shell\n([^]*?)^```$/gm),
    ([, shown]) => shown!,
  )

for (const page of ['README.md', 'docs/shell.md'])
  test.serial(`${page} shows what the shell prints`, async (t) => {
    t.true(sessionsOf(page).length > 0)
    for (const shown of sessionsOf(page)) {
      const { banner, feed } = await openShell()
      const commands = Array.from(shown.matchAll(/^(?:client \d)?> (.*)$/gm), ([, command]) => command)
      const printed = banner + (await feed(Buffer.from(commands.join('\n')), true))
      // A line `  ...` stands for omitted transitions.
      const parts = shown
        .split('  ...\n')
        .map((part) => part.replaceAll(/[^\w\s]/g, (each) => `[${each.replace(/[\\\]^]/, '\\$&')}]`))
      t.regex(printed, new RegExp(`^${parts.join('(?:  server.*\n)+')}$`))
    }
  })

test.serial('docs/shell.md lists the commands that help lists', async (t) => {
  const [table] = (await (await openShell()).enter('help')).split('\n\n')
  const documented = readFileSync('docs/shell.md', 'utf8').matchAll(/^\| `(.+?)` \|/gm)
  t.deepEqual(
    Array.from(documented, ([, usage]) => usage).sort(),
    table!
      .split('\n')
      .map((row) => row.split('  ')[0])
      .sort(),
  )
})

test.serial('the tour shows all five subsystems, and a request prints fewer than 15 lines', async (t) => {
  const { enter } = await openShell()
  const subsystems = new Set<string>()
  for (const command of tourCommands) {
    const lines = Array.from(
      (await enter(command)).matchAll(/^ {2}servers? [\d,]+ +(\w+)/gm),
      ([, name]) => name!,
    )
    for (const name of lines) subsystems.add(name)
    if (!/^(stop|start) /.test(command)) t.true(lines.length < 15, command)
  }
  t.deepEqual([...subsystems].sort(), ['ACL', 'broadcast', 'election', 'session', 'watcher'])
  const help = await enter('help')
  for (const command of tourCommands) t.true(help.includes(`\n  ${command}`))
})

test.serial('the lines come from the running machines: another target changes them', async (t) => {
  const play = async () => (await openShell()).enter('create /a', 'get -w /a', 'set /a x')
  t.regex(await play(), /watcher +standard → absent/)
  const { standard, persistent } = watchEntryMachine.root.states
  t.teardown(redirect(standard!.transitions.get('CHANGED')![0]!, persistent!))
  t.regex(await play(), /watcher +standard → persistent/)
})

test.serial('each phrase belongs to an action of its machine', (t) => {
  const machines = [leaderMachine, learnerMachine, sessionLifeMachine, watchEntryMachine, credentialsMachine]
  for (const [id, { phrases = {} }] of Object.entries(machineViews))
    for (const action of Object.keys(phrases)) {
      const transitions = transitionsOf(machines.find((machine) => machine.id === id)!)
      t.true(
        transitions.some(({ definition }) => definition.actions.includes(action)),
        `${id}: ${action}`,
      )
    }
})

test.serial('--verbose adds the events, the inner states and the member machine', async (t) => {
  const printed = await (await openShell({ isVerbose: true })).enter('stop 3')
  t.regex(printed, /member: ELECTED .* → withLeader\.leading \/ lead/)
  t.notRegex(printed, /PING|TOUCH/)
})

test.serial('watches and identities survive a change of server, and a fired watch stays gone', async (t) => {
  const { results } = await openShell()
  await results('addauth digest ann:secret', 'create /a x auth::cdrwa', 'create /b', 'create /p')
  await results('get -w /a', 'ls -w /a', 'stat -w /c', 'addWatch /p', 'get -w /b', 'set /b fired', 'stop 1')
  t.deepEqual(await results('set /b y', 'set /a y', 'create /a/1', 'create /c', 'create /p/1'), [
    event('NodeDataChanged', '/a'),
    event('NodeChildrenChanged', '/a'),
    'Created /a/1',
    event('NodeCreated', '/c'),
    'Created /c',
    event('NodeCreated', '/p/1'),
    'Created /p/1',
  ])
})

test.serial('an expired client loses its ephemerals and watches, and then opens a new session', async (t) => {
  const { results } = await openShell()
  await results('create -e /e', 'stat -w /later', 'client 2', 'stat -w /e')
  t.deepEqual(await results('expire 1'), [event('NodeDeleted', '/e')])
  t.regex((await results('expire 1'))[0]!, /client 1 has no session/)
  t.true((await results('client 1')).includes('WatchedEvent state:Expired type:None path:null'))
  t.deepEqual(await results('create /later'), ['Created /later'])
})

test.serial('without a quorum a command fails with advice, and is not sent later', async (t) => {
  const { results } = await openShell()
  await results('stop 2', 'stop 3')
  t.regex((await results('create /lost'))[0]!, /^no response within 5 s: there is no quorum/)
  t.regex((await results('expire'))[0]!, /only a leader/)
  await results('start 2')
  t.is((await results('ls /')).at(-1), '[zookeeper]')
})

test.serial('a rejected identity is reported, and the next command has a new session', async (t) => {
  const { results } = await openShell()
  t.regex((await results('addauth nonsense x')).at(-1)!, /^Authentication failed/)
  t.deepEqual(await results('ls /'), ['[zookeeper]'])
})

test.serial('time passes with wait, so that containers and TTL znodes are deleted', async (t) => {
  const { results } = await openShell()
  await results('create -c /c', 'create /c/1', 'create -c /unused', 'create -t 3000 /t', 'delete /c/1')
  t.deepEqual(await results('wait 10', 'ls /'), ['[unused, zookeeper]'])
})

test.serial('a malformed command gets a hint of one line, and changes nothing', async (t) => {
  const { enter, results } = await openShell()
  for (const [line, hint] of [
    ['craete /a', /did you mean create\?/],
    ['frobnicate', /help lists the commands/],
    ['create -x /a', /unknown flag -x; usage: create/],
    ['create', /PATH is missing/],
    ['set /a two words', /unexpected argument "words"/],
    ['create /a "open', /closing " is missing/],
    ['create /a x world:anyone:rx', /SCHEME:ID:PERMISSIONS/],
    ['create -e -c /a', /ephemeral, a container/],
    ['create /a//b', /empty name/],
    ['delete -v one /a', /-v must be an integer/],
    ['delete /a -v', /-v needs a value/],
    ['addWatch -m ONCE /a', /PERSISTENT or/],
    ['stop 4', /from 1 to 3/],
    ['start 1', /already running/],
    ['explain NOSUCH-1', /nothing about/],
  ] as const) {
    const printed = await enter(line)
    t.regex(printed, hint)
    t.regex(printed, /^.*\n$/)
  }
  t.deepEqual(await results('ls /'), ['[zookeeper]'])
})

test.serial('the exit code tells a refused request from a malformed or interrupted one', async (t) => {
  const { shell, results } = await openShell()
  const codes: number[] = []
  for (const line of ['ls /', 'get /none', 'delete /zookeeper', 'get /a//b', 'get'])
    codes.push(await shell.run(line))
  t.deepEqual(codes, [0, 1, 1, 2, 2])
  t.is(await shell.run('create /a', AbortSignal.abort()), 2)
  t.deepEqual(await results('ls /'), ['[zookeeper]'])
})

test.serial('quotes, combined flags, comments and files from Windows are accepted', async (t) => {
  const { results } = await openShell()
  t.deepEqual(await results('# a note', `create -es /s- 'a "b"'`, 'get /s-0000000000'), [
    'Created /s-0000000000',
    'a "b"',
  ])
  t.deepEqual(await results('create /n -1', 'get /n', 'set /n -- -x', 'get /n', 'quit', 'get /n'), [
    'Created /n',
    '-1',
    '-x',
  ])
  for (const encoding of ['utf8', 'utf16le'] as const)
    t.is(await (await openShell()).feed(Buffer.from('\ufeffls /\r\n', encoding)), '[zookeeper]\n')
})

test.serial('a terminal gets control characters escaped, and a pipe gets the exact data', async (t) => {
  const data = 'a\u001b[2J\u009b\u202eb'
  const lines = [`create /a ${data}`, 'create /\u202ez', 'get /a', 'ls /', 'get /\u001b']
  const onTerminal = await openShell({ isTTY: true })
  const shown = await onTerminal.results(...lines)
  t.deepEqual(shown.slice(1, 4), ['Created /\\u202ez', 'a\\x1b[2J\\x9b\\u202eb', '[a, zookeeper, \\u202ez]'])
  t.regex(shown[4]!, /\/\\x1b/)
  t.deepEqual(await onTerminal.shell.complete('ls /'), [['/a', '/zookeeper'], '/'])
  t.is((await (await openShell()).results(...lines))[2], data)
})

test.serial('Tab completes commands and paths, and prints no transitions', async (t) => {
  const { shell, enter } = await openShell()
  await enter('create /app x world:anyone:cr', 'create /app/jobs')
  t.deepEqual(await shell.complete('del'), [['delete ', 'deleteall '], 'del'])
  t.deepEqual(await shell.complete('get -w /app/j'), [['/app/jobs'], '/app/j'])
  for (const path of ['/missing/', '//x/', '-']) t.deepEqual(await shell.complete(`ls ${path}`), [[], path])
  t.is(await enter('ls /zookeeper'), '[config, quota]\n')
})

/** Runs the command in a process of its own, while this one can serve it. */
async function runShell(args: readonly string[], input = '', env = process.env) {
  const child = spawn(process.execPath, [cliPath, 'shell', ...args], { env })
  child.stdin.on('error', () => {}).end(input)
  const [stdout, stderr, [code]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ])
  return { code: code as number, stdout, stderr }
}

inGate(test.serial)('the piped tour is the same on xstate’s actors', async (t) => {
  t.timeout(120_000)
  const play = (engine: string) =>
    runShell([], tourCommands.join('\n'), { ...process.env, ZOOSPEC_MACHINES: engine })
  const onTables = await play('tables')
  t.regex(onTables.stdout, /^> set \/a two\n {2}server 1 /m)
  t.deepEqual([onTables.code, onTables.stderr], [1, 'Insufficient permission : /a\n'])
  t.deepEqual(await play('xstate'), onTables)
})

inGate(test.serial)('with an address, it runs one command or a pipe, and sets the exit code', async (t) => {
  t.timeout(120_000)
  await using server = await startServer()
  const { address } = server
  const script = 'create /app\ncreate /app/a one\ncreate -e /app/e\nget /none\nls /app'
  t.deepEqual(await runShell([address], script), {
    code: 1,
    stdout: 'Created /app\nCreated /app/a\nCreated /app/e\n[a, e]\n',
    stderr: 'Node does not exist: /none\n',
  })
  t.like(await runShell([`${address}/app`, 'ls', '-R', '/']), { code: 0, stdout: '/\n/a\n' })
  t.like(await runShell(['--timeout', '9', String(server.port), 'get', '/app/a']), {
    code: 0,
    stdout: 'one\n',
  })
  t.like(await runShell([address, 'stop', '1']), { code: 2, stdout: '' })
  await server.stop()
  const refused = await runShell(['--timeout', '1', address], 'ls /\nls /')
  t.is(refused.code, 2)
  t.regex(refused.stderr, /^no response within 1 s: .*ECONNREFUSED.*\n$/)
})
