/** `zoospec shell` on its simulated servers. `test/interop/shell.test.ts` compares it with zkCli.sh. */
// runner: alone, needs index
import { readFileSync } from 'node:fs'
import { Readable } from 'node:stream'
import test from 'ava'
import { noPaint } from '../../src/base/text/colors.js'
import { transitionsOf } from '../../src/check/coverage/transitions-of.js'
import { machineViews } from '../../src/cli/shell/format-steps.js'
import { Playground, tour } from '../../src/cli/shell/playground.js'
import { Printer } from '../../src/cli/shell/printer.js'
import { readScript } from '../../src/cli/shell/read-lines.js'
import { exitCodeOf, Shell } from '../../src/cli/shell/shell.js'
import { credentialsMachine } from '../../src/core/acl/credentials-machine.js'
import { leaderMachine } from '../../src/core/broadcast/leader-machine.js'
import { learnerMachine } from '../../src/core/broadcast/learner-machine.js'
import { sessionLifeMachine } from '../../src/core/session/session-life-machine.js'
import { watchEntryMachine } from '../../src/core/watcher/watch-entry-machine.js'
import { redirect } from '../model/support/redirects.js'
import { runCli } from '../support/cli.js'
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

test.serial(`docs/shell.md shows what the shell prints`, async (t) => {
  t.true(sessionsOf('docs/shell.md').length > 0)
  for (const shown of sessionsOf('docs/shell.md')) {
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
  t.deepEqual([...subsystems].sort(), ['ACL', 'broadcast', 'election', 'session', 'tree', 'watcher'])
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

test.serial('a malformed command gets a hint of one line, and ends the script', async (t) => {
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
    ['connect zk1:2181', /simulated; to use a real one, run zoospec shell zk1:2181/],
    ['set -b /a b25l!', /must be base64/],
    ['create /a caf\ufffd', /isn't UTF-8/],
    ['reconfig -add a -add b', /-add is given twice/],
    ['reconfig -add a -members b', /can't be combined/],
    ['reconfig -v one -remove 1', /hexadecimal/],
    ['reconfig -file /missing/members.cfg', /ENOENT/],
    ['setquota /a', /needs one of/],
    ['setquota -n 1 /', /can't have a quota/],
    ['printwatches of', /on or off/],
    ['redo 999', /from 0 to/],
    ['x'.repeat(16_000_001), /more than 16,000,000 characters/],
  ] as const) {
    const [printed, ...rest] = (await enter(line, 'create /later')).split('\n')
    t.regex(printed!, hint)
    t.deepEqual(rest, ['The script ends at line 1; no later line was run.', ''])
  }
  t.regex(await enter('start 1', 'explain NOSUCH-1'), /^.*already running\n.*nothing about.*\n$/)
  t.deepEqual(await results('ls /'), ['[zookeeper]'])
})

test.serial('the exit code tells a refused request from a malformed or interrupted one', async (t) => {
  const { shell, results } = await openShell()
  const codes: number[] = []
  for (const line of ['ls /', 'get /none', 'delete /zookeeper', 'get /a//b', 'get'])
    codes.push(exitCodeOf(await shell.run(line)))
  t.deepEqual(codes, [0, 1, 1, 2, 2])
  t.is(await shell.run('create /a', AbortSignal.abort()), 'failed')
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
  t.deepEqual(await shell.complete('del'), [['delete ', 'deleteall ', 'delquota '], 'del'])
  t.deepEqual(await shell.complete('get -w /app/j'), [['/app/jobs'], '/app/j'])
  for (const path of ['/missing/', '//x/', '-']) t.deepEqual(await shell.complete(`ls ${path}`), [[], path])
  t.is(await enter('ls /zookeeper'), '[config, quota]\n')
})

test.serial('a script ends at bytes that are no UTF-8, except in a comment', async (t) => {
  const { feed, results } = await openShell()
  t.regex(await feed(Buffer.from('# caf\xe9\ncreate /a caf\xe9\ncreate /b', 'latin1')), /ends at line 2/)
  t.deepEqual(await results('ls /'), ['[zookeeper]'])
})

test.serial('only ASCII spaces and line ends separate words and lines', async (t) => {
  const { results } = await openShell()
  t.deepEqual(await results('create /a\u3000b\tx\u00a0y\u2028z', 'get /a\u3000b'), [
    'Created /a\u3000b',
    'x\u00a0y\u2028z',
  ])
})

test.serial('a refused write is refused first, and then broadcast as an error', async (t) => {
  const { enter } = await openShell()
  await enter('create /a x world:anyone:r')
  const order = /request → NoAuth.*refuses the write: NoAuth.*proposes the error.*commit the error/s
  t.regex(await enter('set /a y'), order)
  for (const line of ['set /a y', 'create /a', 'deleteall /zookeeper'])
    t.notRegex(await enter(line), /(proposes|commit) the write/)
})

test.serial(
  'after expire, a write succeeds in a new session, and no line has an internal name',
  async (t) => {
    const { enter, banner } = await openShell()
    t.regex(banner, /^.* simulated/)
    const printed = await enter('expire', 'create /b', 'connect', 'stop 3', 'start 3')
    t.regex(printed, /commit the session's end.*commit the new session.*commit the write.*\nCreated \/b\n/s)
    for (const [line] of printed.matchAll(/^ {2}server.*/gm)) t.notRegex(line, /[a-z][A-Z\d]/)
  },
)

test.serial('a refused deleteall deletes nothing, even if it needs several transactions', async (t) => {
  const { results } = await openShell()
  await results('create /d', 'create /d/guard x world:anyone:cr', 'create /d/guard/kept', 'create /d/z')
  await results('create /d/z/1', 'create /d/z/1/deepest')
  const before = await results('ls -R /d')
  for (const line of ['deleteall /d', 'deleteall -b 1 /d', 'rmr /d'])
    t.regex((await results(line))[0]!, /^Failed to delete .* Insufficient permission : \/d\/guard\/kept$/)
  t.deepEqual(await results('ls -R /d'), before)
  t.deepEqual(await results('deleteall -b 2 /d/z', 'ls /d'), ['[guard]'])
})

test.serial('setAcl -R changes all that it can, whichever of the two ACLs permits listing', async (t) => {
  const { shell, results } = await openShell()
  await results('create /r', 'create /r/a x world:anyone:r', 'create /r/b x world:anyone:ca', 'create /r/b/1')
  t.is(await shell.run('setAcl -R /r world:anyone:ra'), 'refused')
  t.deepEqual(await results('getAcl /r/b/1'), ["'world,'anyone", ': ra'])
  t.deepEqual(await results('setAcl -R /r world:anyone:a', 'getAcl /r/b/1'), [
    'Insufficient permission : /r/a',
    'The ACL of all other znodes has been set',
    "'world,'anyone",
    ': a',
  ])
  t.deepEqual(await results('setAcl -R /none world:anyone:a'), ['Node does not exist: /none'])
})

test.serial('an identity that is too long is refused at once, and the session continues', async (t) => {
  const { results } = await openShell()
  const printed = await results('create -e /e', `addauth digest a:${'x'.repeat(1_100_000)}`, 'getEphemerals')
  t.deepEqual(printed.slice(1), ['the identity has 1100008 bytes, and servers accept 1048555', '[/e]'])
})

test.serial('a removed watch is not set again on the next server', async (t) => {
  const { results } = await openShell()
  await results('create /a', 'addWatch /a', 'get -w /a', 'removewatches /a', 'stop 1')
  t.deepEqual(await results('set /a x'), [])
})

inGate(test.serial)('the piped tour is the same on xstate’s actors', (t) => {
  t.timeout(120_000)
  const play = (engine: string) => {
    const options = { input: tourCommands.join('\n'), env: { ...process.env, ZOOSPEC_MACHINES: engine } }
    const { status: code, stdout, stderr } = runCli(['shell'], options)
    return { code, stdout, stderr }
  }
  const onTables = play('tables')
  t.regex(onTables.stdout, /^> set \/a two\n {2}server 1 /m)
  t.deepEqual([onTables.code, onTables.stderr], [1, 'Insufficient permission : /a\n'])
  t.deepEqual(play('xstate'), onTables)
})
