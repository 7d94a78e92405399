/** `zoospec configuration`: what a `zoo.cfg` would do, without a server. */
import { mkdirSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { main as configuration } from '../../src/cli/configuration/configuration-command.js'
import { freePorts } from '../../src/base/io/free-ports.js'
import { silent } from '../../src/base/platform/logger.js'
import { serverSettings } from '../../src/cli/serve/server-settings.js'
import { connect } from '../../src/client/io/connect.js'
import { configText } from '../../src/server/config/ensemble-config.js'
import { startMember } from '../../src/server/io/member.js'
import { removeMark } from '../support/data-directory.js'
import { temporaryFolder } from '../support/folders.js'
import { list } from '../support/member-lists.js'
import { secured } from '../support/secured-server.js'
import { until } from '../support/until.js'
import { withSlashes } from '../support/with-slashes.js'

async function check(file: string) {
  let text = ''
  const code = await configuration([file], { write: (part) => (text += part) })
  return [code, text] as const
}

test('a file is checked without starting a server: warnings, errors and unusable certificates', async (t) => {
  const place = temporaryFolder(t)
  const file = join(place, 'zoo.cfg')
  const text = (lines: readonly string[]) => ['dataDir=/nowhere', 'clientPort=2181', ...lines].join('\n')

  writeFileSync(file, text(secured))
  t.deepEqual(await check(file), [0, `${file}: 0 warnings, no error\n`])

  writeFileSync(file, text(['some.key=1', 'snapCount=1']))
  const [code, warned] = await check(file)
  t.is(code, 0)
  t.regex(
    warned,
    /zoo\.cfg:3: some\.key is an unknown key.*\n.*snapCount is 1; 2 is used\n.*: 2 warnings, no error\n$/,
  )

  const wrong = [
    [
      ['tickTime=2s'],
      /zoo\.cfg:3: tickTime is "2s"; expected .*\n.*: 0 warnings, and an error: no server starts\n$/,
    ],
    [['secureClientPort=2281'], /^ssl\.keyStore\.location is missing/],
    [['sslQuorum=true'], /^ssl\.quorum\.keyStore\.location is missing/],
    [['java.security.auth.login.config=/nowhere/jaas'], /\/nowhere\/jaas/],
  ] as const
  for (const [lines, found] of wrong) {
    writeFileSync(file, text(lines))
    const [failed, printed] = await check(file)
    t.is(failed, 1, lines[0])
    t.regex(printed, found)
  }
  t.is((await check(join(place, 'none.cfg')))[0], 1)
})

test('without a file, the check reads what a server would, and prints the reference only if there is nothing', async (t) => {
  const place = temporaryFolder(t)
  writeFileSync(join(place, 'zoo.cfg'), 'dataDir=/nowhere\ntickTime=2s')
  const verdict = async (variables: Readonly<Record<string, string>>, ...args: string[]) => {
    let text = ''
    const code = await configuration(args, { write: (part) => (text += part) }, variables)
    return `${code} ${text}`
  }
  const image = { ZOO_DATA_DIR: join(place, 'data') }
  const members = { ...image, ZOO_SERVERS: 'server.2=a:1:2;2181 server.3=b:1:2;2181' }
  t.regex(await verdict({ JVMFLAGS: '-Xmx1g' }), /^0 # Configuration/)
  t.is(await verdict(image), '0 the environment: 0 warnings, no error\n')
  t.regex(await verdict({ ...image, ZOO_TICK_TIME: '2s' }), /^1 ZOO_TICK_TIME: tickTime is "2s"/)
  t.regex(await verdict({ ZOO_CONF_DIR: place }), /^1 .*zoo\.cfg:2: tickTime is "2s"/)
  t.regex(await verdict({ JVMFLAGS: '-Dzookeeper.secureClientPort=2281' }), /^1 ssl\.keyStore/)
  t.regex(await verdict({ KAFKA_OPTS: '-Dzookeeper.snapCount=9' }), /^0 KAFKA_OPTS is ignored/)
  t.regex(await verdict({}, '--client-port', 'x'), /^1 --client-port/)
  t.regex(await verdict(members), /^1 ZOO_MY_ID is missing/)
  const withPort = { ...members, ZOO_MY_ID: '2', ZOO_CFG_EXTRA: 'clientPort=2181' }
  t.regex(await verdict(withPort, '--client-port', '2182'), /^0 .*no error\n$/)
})

test('the check reports ignored access control lists, and reads the line of a member by its myid', async (t) => {
  const place = temporaryFolder(t)
  const file = join(place, 'zoo.cfg')
  const members = ['initLimit=5', 'syncLimit=2', 'server.1=a:1:2;2181', 'server.2=b:1:2;;2281']
  writeFileSync(file, [`dataDir=${withSlashes(place)}`, 'skipACL=yes', ...members].join('\n'))
  const [code, unnumbered] = await check(file)
  t.is(code, 0)
  t.regex(
    unnumbered,
    /^skipACL=yes: access control lists are ignored.*\n.*myid can't be read.*\n.*: 2 warnings, no error\n$/,
  )
  writeFileSync(join(place, 'myid'), '1')
  t.regex((await check(file))[1], /: 1 warning, no error\n$/)
  writeFileSync(join(place, 'myid'), '2')
  const [failed, secure] = await check(file)
  t.is(failed, 1)
  t.regex(secure, /\nssl\.keyStore\.location is missing/)
})

test('RECONFIGURATION-52: the check decides as a start does, by the log too, and changes no file', async (t) => {
  const place = temporaryFolder(t)
  const [file, dataDir] = [join(place, 'zoo.cfg'), join(place, 'data')]
  const ports = await freePorts(9)
  const line = (sid: number, role = 'participant') =>
    `server.${sid}=127.0.0.1:${ports[3 * sid - 3]}:${ports[3 * sid - 2]}:${role};127.0.0.1:${ports[3 * sid - 1]}`
  const common = [`dataDir=${withSlashes(dataDir)}`, 'initLimit=20', 'syncLimit=20', 'preAllocSize=64']
  const write = (...lines: string[]) => writeFileSync(file, [...common, ...lines].join('\n'))
  const start = () => {
    const { config, ensemble } = serverSettings(file, {})
    return startMember({ config, ensemble: ensemble!, sid: 1n, logger: silent })
  }
  const files = () =>
    readdirSync(dataDir, { recursive: true, encoding: 'utf8' }).map((name) => {
      const { size, mtimeMs } = statSync(join(dataDir, name))
      return [name, size, mtimeMs]
    })
  const verdict = async () => {
    const before = files()
    const [code, text] = await check(file)
    t.deepEqual(files(), before)
    return `${code} ${text}`
  }

  mkdirSync(dataDir)
  writeFileSync(join(dataDir, 'myid'), '1')
  write('reconfigEnabled=true', 'standaloneEnabled=false', 'skipACL=yes', line(1))
  const server = await start()
  t.teardown(() => server.kill())
  await until('it leads', () => server.core !== undefined)
  const client = await connect(`127.0.0.1:${server.port}`)
  await client.reconfigure({ join: [line(2, 'observer')] })
  await client.close()
  // A running server changes its files itself.
  t.regex((await check(file)).join(' '), /^0 [^]*the members are .*observer/)
  await server.stop()

  write(line(1), line(3))
  t.regex(await verdict(), /^1 .*but configuration \w+ in \S+ensemble\.active has .* First compare/)
  rmSync(join(dataDir, 'ensemble.active'))
  const refusal = await verdict()
  t.regex(
    refusal,
    /^1 .*but configuration \w+ in the data of .*Risk: .*run `touch .*ensemble\.override.*Risk: /,
  )
  const { message } = await t.throwsAsync(start())
  t.true(refusal.includes(message.replaceAll('the environment', file)))

  // A crash has interrupted the installation of an empty leader's snapshot, which replaces the log.
  removeMark(dataDir)
  const snapshot = join(dataDir, 'version-2/snapshot.0')
  renameSync(snapshot, join(dataDir, 'version-2/installing.snapshot.0'))
  t.regex(await verdict(), /^0 .*0 warnings/)
  renameSync(join(dataDir, 'version-2/installing.snapshot.0'), snapshot)

  writeFileSync(join(dataDir, 'ensemble.override'), '')
  t.regex(await verdict(), /^0 .*ensemble\.override makes the servers/)
  writeFileSync(join(dataDir, 'myid'), '2')
  t.regex(await verdict(), /^1 .*myid holds "2"/)
  rmSync(join(dataDir, 'myid'))
  t.regex(await verdict(), /^1 .*myid can't be read/)
})

test('RECONFIGURATION-52: the check refuses a standalone server beside other voters', async (t) => {
  const place = temporaryFolder(t)
  const file = join(place, 'zoo.cfg')
  const code = async (stored: string, ...lines: string[]) => {
    writeFileSync(
      join(place, 'ensemble.active'),
      `# of server.1=server1:2888:3888\n${configText(list(stored))}\n`,
    )
    writeFileSync(file, [`dataDir=${withSlashes(place)}`, 'clientPort=2181', ...lines].join('\n'))
    return (await check(file))[0]
  }
  for (const lines of [[], ['server.1=other:2888:3888']]) {
    t.is(await code('1 2 3 @1.5', ...lines), 1)
    t.is(await code('2 @1.5', ...lines), 1)
    t.is(await code('1 2o @1.5', ...lines), lines.length === 0 ? 1 : 0)
    t.is(await code('1 2 3 @1.0', ...lines), 1)
  }
  // This is server 1, which a reconfig has removed, even if its zoo.cfg has only the line of the remaining voter.
  t.is(await code('2 @1.5', 'server.2=server2:2888:3888'), 1)
  writeFileSync(join(place, 'myid'), '2\n')
  t.is(await code('1 @1.5', 'server.1=server1:2888:3888'), 1)
  writeFileSync(join(place, 'ensemble.override'), '')
  t.is(await code('1 2 3 @1.5'), 0)
})
