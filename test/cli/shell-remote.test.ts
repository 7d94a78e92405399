/** `zoospec shell` in a process of its own, as a client of real servers. */
// runner: alone, large
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { text } from 'node:stream/consumers'
import test from 'ava'
import { OpCode } from '../../spec/vocabulary/index.js'
import { connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { cliPath } from '../support/cli.js'
import { temporaryFile } from '../support/folders.js'
import { eachFrame, Relay } from '../support/relay.js'
import { digestModule, jaasFile } from '../support/sasl-login.js'
import { ann, authority, ownKeyStore } from '../support/secured-server.js'
import { eventually } from '../support/until.js'
import { withSlashes } from '../support/with-slashes.js'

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

/** A shell whose input stays open. */
function openShell(args: readonly string[]) {
  const child = spawn(process.execPath, [cliPath, 'shell', ...args])
  let output = ''
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (bytes: Buffer) => (output += bytes.toString()))
  const exited = once(child, 'exit')
  async function enter(line: string, expected: RegExp): Promise<string> {
    output = ''
    child.stdin.write(`${line}\n`)
    if (!(await eventually(() => expected.test(output), 90_000)))
      throw new Error(`${line} printed: ${output}`)
    return output
  }
  return { enter, exited, [Symbol.dispose]: () => void child.kill() }
}

test.serial('with an address, it runs one command or a pipe, and sets the exit code', async (t) => {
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

test.serial('connect moves a script to another server, without its identities, or ends it', async (t) => {
  t.timeout(120_000)
  await using first = await startServer()
  await using second = await startServer()
  const script = `create /app\naddauth digest ann:secret\nconnect ${second.address}\nwhoami\ncreate /app\ndeleteall /app`
  const { code, stdout } = await runShell(['-server', first.address, '-timeout', '9000'], script)
  t.deepEqual([code, stdout.includes('ann')], [0, false])
  await second.stop()
  const failed = await runShell(
    ['--timeout', '2', first.address],
    `connect ${second.address}\ndeleteall /app`,
  )
  t.regex(failed.stderr, /ECONNREFUSED.*\nThe script ends at line 1/)
  t.like(await runShell(['-server', first.address, 'ls', '/']), { code: 0, stdout: '[app, zookeeper]\n' })
})

test.serial('a script can begin with addauth on a server that enforces authentication', async (t) => {
  t.timeout(120_000)
  await using server = await startServer({
    config: { 'enforce.auth.enabled': 'true', 'enforce.auth.schemes': 'digest' },
  })
  t.like(await runShell([server.address], 'addauth digest ann:secret\nls /'), {
    code: 0,
    stdout: '[zookeeper]\n',
  })
  t.regex((await runShell([server.address, 'ls', '/'])).stderr, /enter addauth first/)
})

test.serial('create sends the operation that Apache 3.4 has, and nothing before it', async (t) => {
  t.timeout(120_000)
  await using server = await startServer()
  const frames: Buffer[] = []
  const listener = createServer((client) =>
    client.on(
      'data',
      eachFrame(
        (frame) => frames.push(frame),
        () => {},
        1000,
      ),
    ),
  )
  await using relay = await Relay.to(server.port, { listener })
  t.like(await runShell([relay.address], 'create /a x'), { code: 0 })
  const operations = frames.slice(1).map((frame) => frame.readInt32BE(4))
  t.deepEqual(
    operations.filter((code) => code !== OpCode.ping),
    [OpCode.create, OpCode.closeSession],
  )
})

test.serial('it reaches the one server of three that answers', async (t) => {
  t.timeout(120_000)
  await using server = await startServer()
  await using one = await Relay.to(server.port)
  await using two = await Relay.to(server.port)
  one.isSilent = two.isSilent = true
  const addresses = [one, two, server].map(({ address }) => address).join()
  const runs = await Promise.all([1, 2, 3].map(() => runShell(['--timeout', '9', addresses, 'ls', '/'])))
  for (const run of runs) t.like(run, { code: 0, stdout: '[zookeeper]\n' })
})

test.serial(
  'it keeps its session across a restart, replaces it on an empty server, and ends at quit',
  async (t) => {
    t.timeout(120_000)
    await using first = await startServer()
    using shell = openShell(['--timeout', '60', first.address])
    await shell.enter('create -e /mine', /Created/)
    await first.kill()
    await first.start()
    t.notRegex(await shell.enter('getEphemerals', /\[\/mine\]/), /Expired/)
    await first.stop()
    await using second = await startServer({ port: first.port })
    t.is(second.address, first.address)
    await shell.enter('ls /', /Expired.*\[zookeeper\]/s)
    await shell.enter('quit', /^/)
    t.deepEqual(await shell.exited, [0, null])
  },
)

test.serial('deleteall and setAcl -R succeed although ephemerals vanish meanwhile', async (t) => {
  t.timeout(120_000)
  await using server = await startServer()
  await using owner = await connect(server.address)
  await owner.create('/app')
  const names = Array.from({ length: 2500 }, (_, at) => `/app/${at}`)
  await owner.multi(names.map((create) => ({ create, options: { ephemeral: true } })))
  // Each phase of the shell's work makes the owner delete a znode that the shell has already listed.
  const remove = async (): Promise<void> => {
    const last = ['/app/999', '/app/1']
    for await (const event of owner.watch('/app', { recursive: true }))
      if (event.type === 'NodeDeleted' && last.length > 0) await owner.delete(last.pop()!).catch(() => {})
  }
  void remove()
  using shell = openShell(['--timeout', '60', server.address])
  const changed = shell.enter('setAcl -R /app world:anyone:cdra\nsync /', /Sync/)
  while ((await owner.getACL('/app')).stat.aversion === 0);
  await owner.delete('/app/998')
  t.is(await changed, 'Sync is OK\n')
  t.is(await shell.enter('deleteall /app\nls /', /\]/), '[zookeeper]\n')
})

test.serial('it connects with TLS, by flags or by the properties of zkCli.sh, and with SASL', async (t) => {
  t.timeout(120_000)
  await using server = await startServer({
    config: {
      secureClientPort: 0,
      secureClientPortAddress: '127.0.0.1',
      'ssl.keyStore.location': ownKeyStore,
      'ssl.trustStore.location': authority.trusted,
      'java.security.auth.login.config': jaasFile(t, { Server: `${digestModule} user_bob="secret"` }),
    },
  })
  const whoami = (flags: readonly string[], password = 'secret') =>
    runShell([...flags, String(server.securePort), 'whoami'], '', {
      ...process.env,
      ZOOSPEC_SASL_PASSWORD: password,
    })
  const flags = ['--cacert', authority.trusted, '--cert', ann, '--sasl-user', 'bob']
  const { stdout } = await whoami(flags)
  for (const identity of [/x509: CN=ann/, /sasl: bob/]) t.regex(stdout, identity)
  t.regex((await whoami(flags, 'wrong')).stderr, /^Authentication failed: the server refuses/)
  const stores = `zookeeper.ssl.keyStore.location=${withSlashes(ann)}\nzookeeper.ssl.trustStore.location=${withSlashes(authority.trusted)}\n`
  const configured = (more: string) =>
    whoami(['-client-configuration', temporaryFile(t, 'client.cfg', stores + more)])
  t.regex((await configured('zookeeper.client.secure=true')).stdout, /x509: CN=ann/)
  t.regex((await configured('')).stderr, /nothing would be encrypted/)
  t.regex(
    (await configured('zookeeper.ssl.crl=true')).stderr,
    /client\.cfg:3: the shell doesn't support zookeeper\.ssl\.crl/,
  )
})
