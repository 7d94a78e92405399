/** `zoospec status`: what probes learn from its exit code, whatever port and protocol the server has. */
import { writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:net'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { main as status } from '../../src/cli/status/status-command.js'
import { silent } from '../../src/base/platform/logger.js'
import { openAdmin } from '../../src/server/io/admin/open-admin.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { freePort, freePorts } from '../../src/base/io/free-ports.js'
import { startServer } from '../../src/server/io/server.js'
import { configOf } from '../server/keys/keyed-server.js'
import { temporaryFile, temporaryFolder } from '../support/folders.js'
import { ann, authority, ownKeyStore, stranger } from '../support/secured-server.js'
import { listenFor } from '../support/sockets.js'
import { withSlashes } from '../support/with-slashes.js'

/** The exit code of `zoospec status`, and what it prints. */
async function ask(args: readonly string[], environment: Readonly<Record<string, string>> = {}) {
  const printed: string[] = []
  const output = { write: (text: string) => printed.push(text) }
  const code = await status(args, output, output, environment)
  return [code, printed.join('')] as const
}

/** A server that was started with a `zoo.cfg`. @returns the file */
async function serve(t: ExecutionContext, lines: readonly string[], hasAdmin = false): Promise<string> {
  const place = temporaryFolder(t)
  const all = [`dataDir=${withSlashes(place)}`, 'preAllocSize=64', 'clientPortAddress=127.0.0.1', ...lines]
  const file = join(place, 'zoo.cfg')
  writeFileSync(file, all.join('\n'))
  const config = configOf(all)
  const server = await startServer({ config, dataDir: place, logger: silent })
  t.teardown(() => server.kill())
  if (!hasAdmin) return file
  const admin = await openAdmin(server, config, silent, null)
  t.teardown(() => admin?.close())
  return file
}

const tlsOnly = (port: number, keyStore = ownKeyStore): readonly string[] => [
  `secureClientPort=${port}`,
  'secureClientPortAddress=127.0.0.1',
  `ssl.keyStore.location=${withSlashes(keyStore)}`,
  `ssl.trustStore.location=${withSlashes(authority.trusted)}`,
]

test('a port for TLS that demands certificates is alive, and ready with one', async (t) => {
  const port = await freePort()
  const file = await serve(t, [...tlsOnly(port), 'admin.enableServer=false'])
  const demanding = /speaks TLS, and serves only clients with a certificate/
  for (const [flags, code] of [
    [['--alive'], 0],
    [[], 1],
    [['--cert', stranger], 1],
  ] as const) {
    const [found, text] = await ask([String(port), ...flags])
    t.is(found, code)
    t.regex(text, demanding)
  }
  t.deepEqual(await ask([`localhost:${port}`, '--cert', ann, '--key', ann]), [0, 'standalone\n'])
  t.deepEqual(await ask([file]), [0, 'standalone\n'], "the server's own certificate")
})

test('the certificate can be named in java.env, as for the server', async (t) => {
  const port = await freePort()
  const file = await serve(t, tlsOnly(port))
  writeFileSync(
    file,
    `dataDir=${withSlashes(temporaryFolder(t))}\nsecureClientPort=${port}\nadmin.enableServer=false`,
  )
  t.is((await ask([file]))[0], 1)
  const options = [
    `keyStore.location=${withSlashes(ownKeyStore)}`,
    `trustStore.location=${withSlashes(authority.trusted)}`,
  ]
  const flags = options.map((option) => `-Dzookeeper.ssl.${option}`).join(' ')
  writeFileSync(join(file, '../java.env'), `export SERVER_JVMFLAGS="${flags}"\n`)
  t.deepEqual(await ask([file]), [0, 'standalone\n'])
})

test('a port for TLS 1.2 that demands certificates is alive', async (t) => {
  const port = await freePort()
  await serve(t, [...tlsOnly(port), 'ssl.protocol=TLSv1.2'])
  const [code, text] = await ask([String(port), '--alive'])
  t.is(code, 0, text)
})

for (const clientAuth of ['none', 'want'])
  test(`a port for TLS with clientAuth=${clientAuth} tells its mode by its number alone`, async (t) => {
    const port = await freePort()
    await serve(t, [...tlsOnly(port), `ssl.clientAuth=${clientAuth}`])
    t.deepEqual(await ask([String(port)]), [0, 'standalone\n'])
  })

test('a port for both protocols tells its mode', async (t) => {
  const port = await freePort()
  const [, , ...stores] = tlsOnly(port)
  const file = await serve(t, [`clientPort=${port}`, 'client.portUnification=true', ...stores])
  t.deepEqual(await ask([file]), [0, 'standalone\n'])
  t.deepEqual(await ask([String(port)]), [0, 'standalone\n'])
})

test("where the server doesn't accept its own certificate, its admin server tells the mode", async (t) => {
  const [port, admin, other] = await freePorts(3)
  const lines = (serverPort: number) => [...tlsOnly(port!, stranger), `admin.serverPort=${serverPort}`]
  const file = await serve(t, lines(admin!), true)
  t.deepEqual(await ask([file]), [0, 'standalone\n'])
  t.deepEqual(await ask([`http://127.0.0.1:${admin}`]), [0, 'standalone\n'])
  t.deepEqual(await ask([`http://127.0.0.1:${admin}/commands/`]), [0, 'standalone\n'])
  t.regex((await ask([`http://127.0.0.1:${admin}`, '--details']))[1], /"node_count" : 5/)

  // The port of another server's admin server says nothing of this one.
  await serve(t, [`clientPort=${await freePort()}`, `admin.serverPort=${other}`], true)
  writeFileSync(file, [`dataDir=${withSlashes(temporaryFolder(t))}`, ...lines(other!)].join('\n'))
  t.is((await ask([file]))[0], 1)
})

test('a server at its limit of connections is alive and ready', async (t) => {
  const [port, admin] = await freePorts(2)
  const lines = [`clientPort=${port}`, `admin.serverPort=${admin}`, 'maxClientCnxns=1']
  const file = await serve(t, lines, true)
  const client = await connectClient({ port: port! })
  t.deepEqual(await ask([file, '--alive']), [0, 'standalone\n'])
  const [code, text] = await ask([String(port), '--alive'])
  t.is(code, 2)
  t.regex(text, /closes the connection without an answer, as at a limit of connections/)
  await client.close()
})

test("without arguments, the container's variables name the port", async (t) => {
  const port = await freePort()
  const file = await serve(t, [`clientPort=${port}`])
  t.deepEqual(await ask([], { ZOO_CFG_EXTRA: `clientPort=${port}` }), [0, 'standalone\n'])
  t.deepEqual(await ask([], { ZOO_CONF_DIR: join(file, '..') }), [0, 'standalone\n'])
  t.regex((await ask([file, '--details']))[1], /^Zxid: 0x0\nMode: standalone\nNode count: 5\n$/m)
})

test('another address and a port in the line of a member are found in zoo.cfg', async (t) => {
  const port = await freePort()
  await serve(t, [`clientPort=${port}`, 'clientPortAddress=::1'])
  const place = temporaryFolder(t)
  const file = join(place, 'zoo.cfg')
  const lines = (client: string) =>
    `dataDir=${withSlashes(place)}\ninitLimit=5\nsyncLimit=2\nserver.1=a:1:2;3\nserver.2=b:1:2;${client}\nadmin.enableServer=false`
  writeFileSync(file, lines(`[::1]:${port}`))
  t.regex((await ask([file]))[1], /myid can't be read/)
  writeFileSync(join(place, 'myid'), '2\n')
  t.deepEqual(await ask([file]), [0, 'standalone\n'])
  t.deepEqual(await ask([`[::1]:${port}`]), [0, 'standalone\n'])
  t.is((await ask([`127.0.0.1:${port}`]))[0], 2)
})

test('a member with a port for TLS only is asked there, whether its number can be read or not', async (t) => {
  const port = await freePort()
  await serve(t, [...tlsOnly(port), 'ssl.clientAuth=none'])
  const place = temporaryFolder(t)
  const file = join(place, 'zoo.cfg')
  const members = (client: string) =>
    `initLimit=5\nsyncLimit=2\nserver.1=a:1:2${client}\nserver.2=b:1:2\nadmin.enableServer=false`
  const keys = [`dataDir=${withSlashes(place)}`, ...tlsOnly(port)].join('\n')
  writeFileSync(file, `${keys}\n${members('')}`)
  t.deepEqual(await ask([file]), [0, 'standalone\n'])
  writeFileSync(join(place, 'myid'), '1\n')
  t.deepEqual(await ask([file]), [0, 'standalone\n'])

  const plain = await freePort()
  await serve(t, [`clientPort=${plain}`])
  writeFileSync(file, `${keys.replaceAll(String(port), '1')}\n${members(`;127.0.0.1:${plain}`)}`)
  t.deepEqual(await ask([file]), [0, 'standalone\n'], 'its line has another port, without TLS')
})

test('a port that a reconfig has moved is found in the data directory', async (t) => {
  const port = await freePort()
  await serve(t, [`clientPort=${port}`])
  const place = temporaryFolder(t)
  const file = join(place, 'zoo.cfg')
  const members = (client: number) =>
    `server.1=a:1:2:participant;127.0.0.1:${client}\nserver.2=b:1:2:participant`
  const keys = `dataDir=${withSlashes(place)}\ninitLimit=5\nsyncLimit=2\nreconfigEnabled=true\nadmin.enableServer=false\n`
  writeFileSync(file, `${keys}${members(1)}`)
  writeFileSync(join(place, 'myid'), '1\n')
  t.is((await ask([file]))[0], 2)
  writeFileSync(
    join(place, 'ensemble.active'),
    `# of server.1=a:1:2:participant\n${members(port)}\nversion=100000000`,
  )
  t.deepEqual(await ask([file]), [0, 'standalone\n'])
})

/** A program that answers everybody alike; undefined: never. */
async function program(t: ExecutionContext, answer: string | undefined): Promise<string> {
  const server: Server = createServer((socket) => {
    socket.on('error', () => {})
    if (answer !== undefined) socket.end(answer)
  })
  return String(await listenFor(t, server))
}

test('a server without a quorum is alive and not ready, and another program is neither', async (t) => {
  const answers = [
    ['Mode: read-only\n', 0, 1, /^read-only\n$/],
    ['This ZooKeeper instance is not currently serving requests\n', 0, 1, /^no quorum\n$/],
    ['srvr is not executed because it is not in the whitelist.\n', 0, 1, /expected it in 4lw/],
    ['HTTP/1.1 400 Bad Request\r\n\r\n', 2, 2, /no port for ZooKeeper's clients: it answers "HTTP/],
  ] as const
  for (const [answer, alive, ready, text] of answers) {
    const port = await program(t, answer)
    const [code, printed] = await ask([port])
    t.is(code, ready, answer)
    t.regex(printed, text)
    t.is((await ask([port, '--alive']))[0], alive, answer)
  }
  const silentPort = await program(t, undefined)
  t.deepEqual(await ask([silentPort, '--alive', '--timeout', '1']), [
    2,
    `no server answers on 127.0.0.1:${silentPort}: no answer within 1 s\n`,
  ])
})

test('a port that the server has chosen is no obstacle where its admin server answers', async (t) => {
  const file = await serve(t, ['clientPort=0', `admin.serverPort=${await freePort()}`], true)
  t.deepEqual(await ask([file]), [0, 'standalone\n'])
})

test('a member whose line a reconfig has removed is found by its admin server', async (t) => {
  const [port, admin] = await freePorts(2)
  const file = await serve(t, [`clientPort=${port}`, `admin.serverPort=${admin}`], true)
  const dataDir = join(file, '..')
  const keys = `dataDir=${withSlashes(dataDir)}\nadmin.serverPort=${admin}\ninitLimit=5\nsyncLimit=2`
  writeFileSync(file, `${keys}\nserver.1=a:1:2;3\nserver.2=b:1:2;3`)
  writeFileSync(join(dataDir, 'myid'), '4\n')
  t.deepEqual(await ask([file]), [0, 'standalone\n'])
})

test('an address that no server can have is refused, with what is expected', async (t) => {
  const file = temporaryFile(t, 'zoo.cfg', 'dataDir=/nowhere\nclientPort=0\n')
  t.deepEqual(await ask([file, '--alive']), [
    2,
    `${file}:2: clientPort is 0, so the server has chosen a free port; expected the port that its log names: zoospec status PORT\n`,
  ])
  await t.throwsAsync(ask(['0']), { message: /"0" is not a port; expected a number from 1 to 65535/ })
  await t.throwsAsync(ask(['a:2181,b:2181']), { message: /there is no file a:2181,b:2181; expected/ })
  await t.throwsAsync(ask(['zoo.cgf']), { message: /there is no file zoo.cgf; expected/ })
  await t.throwsAsync(ask(['2181', '--key', ann]), { message: /--key needs --cert/ })
  await t.throwsAsync(ask(['2181', '--cert', '/nowhere']), { message: /nowhere/ })
})
