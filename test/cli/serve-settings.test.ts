/** Where `zoospec serve` finds its settings: files and variables, as Apache's scripts and the official image use them. */
// runner: large
import { type ChildProcess, spawn } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { serverSettings } from '../../src/cli/serve/server-settings.js'
import { demandedSchemes } from '../../src/server/config/check-access.js'
import { ConfigError } from '../../src/server/config/config-error.js'
import { statusOf } from '../../src/base/io/four-letter-words.js'
import { freePorts } from '../../src/base/io/free-ports.js'
import { ScratchFolder } from '../../src/base/io/scratch-folder.js'
import { startServer } from '../../src/server/io/server.js'
import { cliPath, runCli } from '../support/cli.js'
import { logMessagesTo } from '../support/loggers.js'
import { withSlashes } from '../support/with-slashes.js'

interface Files {
  /** A folder with `conf/zoo.cfg` and other files. */
  readonly path: string
}

function filesOf(t: ExecutionContext, files: Readonly<Record<string, string>>): Files {
  const folder = new ScratchFolder('settings')
  t.teardown(() => folder.remove())
  mkdirSync(join(folder.path, 'conf'))
  for (const [name, text] of Object.entries(files))
    writeFileSync(join(folder.path, 'conf', name), text.replaceAll('DIR', withSlashes(folder.path)))
  return folder
}

const env = (variables: Readonly<Record<string, string>>) => ({
  PATH: process.env['PATH'],
  ZOO_ADMINSERVER_ENABLED: 'false',
  ...variables,
})

/** The mode of a server that is started in a folder, once it has one. */
async function modeOf(
  t: ExecutionContext,
  { path }: Files,
  args: readonly string[],
  variables: Readonly<Record<string, string>>,
  port: number,
): Promise<string> {
  const server: ChildProcess = spawn(process.execPath, [cliPath, 'serve', ...args], {
    cwd: path,
    stdio: 'ignore',
    env: env(variables),
  })
  t.teardown(() => server.kill('SIGKILL'))
  while (server.exitCode === null) {
    const status = await statusOf(port)
    if (status?.mode !== undefined) return status.mode
    await new Promise((wait) => setTimeout(wait, 30))
  }
  return `ended with ${server.exitCode}`
}

/** The last line of the log of a server that doesn't start. */
function refusal(
  { path }: Files,
  args: readonly string[],
  variables: Readonly<Record<string, string>>,
): string {
  const { stdout } = runCli(['serve', ...args], { cwd: path, env: env(variables), timeout: 20_000 })
  return (JSON.parse(stdout.trim().split('\n').at(-1)!) as { msg: string }).msg
}

for (const way of ['mounted', 'named'])
  test(`a ${way} zoo.cfg gets its myid from ZOO_MY_ID`, async (t) => {
    const [client, quorum, election] = await freePorts(3)
    const member = `server.7=127.0.0.1:${quorum}:${election};127.0.0.1:${client}`
    const settings = 'standaloneEnabled=false\ninitLimit=5\nsyncLimit=2\nadmin.enableServer=false\n'
    const files = filesOf(t, { 'zoo.cfg': `dataDir=DIR/data\n${settings}${member}\n` })
    const [args, variables] =
      way === 'named' ? [['conf/zoo.cfg'], {}] : [[], { ZOO_CONF_DIR: join(files.path, 'conf') }]
    t.is(await modeOf(t, files, args, { ...variables, ZOO_MY_ID: '7' }, client!), 'leader')
    t.is(readFileSync(join(files.path, 'data/myid'), 'utf8'), '7\n')
  })

test('a number in ZOO_MY_ID that no server has is refused before it is written', (t) => {
  const settings = 'dataDir=DIR/data\ninitLimit=5\nsyncLimit=2\nserver.1=a:1:2;3\nserver.2=b:1:2;3\n'
  const files = filesOf(t, { 'zoo.cfg': settings })
  t.is(
    refusal(files, ['conf/zoo.cfg'], { ZOO_MY_ID: 'zk-1' }),
    'ZOO_MY_ID is "zk-1"; expected the number of this server: 1, 2',
  )
  t.false(existsSync(join(files.path, 'data')))
})

test('a missing file of members is reported with the zoo.cfg that names it', (t) => {
  const files = filesOf(t, { 'zoo.cfg': 'dataDir=DIR/data\ndynamicConfigFile=DIR/members\n' })
  t.regex(
    refusal(files, ['conf/zoo.cfg'], {}),
    /members can't be read \(ENOENT.*\); conf\/zoo\.cfg names it as dynamicConfigFile: restore it, or /,
  )
})

test('a restriction in java.env beside zoo.cfg is obeyed, and JVMFLAGS without any file, too', (t) => {
  const demand = '-Dzookeeper.sessionRequireClientSASLAuth=true'
  const files = filesOf(t, {
    'zoo.cfg': 'dataDir=DIR/data\n',
    'java.env': `export SERVER_JVMFLAGS="${demand}"\n`,
  })
  const folder = join(files.path, 'conf')
  for (const [args, variables] of [
    [['conf/zoo.cfg'], {}],
    [[], { ZOO_CONF_DIR: folder }],
    [[], { ZOOCFGDIR: folder }],
  ] as const)
    t.regex(
      refusal(files, args, variables),
      /^SERVER_JVMFLAGS \(.*java\.env:1\): sessionRequireClientSASLAuth /,
    )
  t.regex(refusal(files, [], { JVMFLAGS: demand }), /^JVMFLAGS: sessionRequireClientSASLAuth demands SASL/)
})

/** The settings of a machine with these files below `etc/zookeeper/conf`, beside a `zoo.cfg`. */
function onDebian(t: ExecutionContext, files: Readonly<Record<string, string | Buffer>>, variables = {}) {
  const folder = join(filesOf(t, {}).path, 'etc/zookeeper/conf')
  for (const [name, content] of Object.entries({ 'zoo.cfg': 'dataDir=/d', ...files })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content)
  }
  return serverSettings(join(folder, 'zoo.cfg'), variables)
}

const enforced = '-Dzookeeper.enforce.auth.enabled=true -Dzookeeper.enforce.auth.schemes=digest'

test('Debian’s files environment and default/zookeeper set Java’s options', (t) => {
  const environment = `ZOOCFGDIR=/elsewhere\nJAVA_OPTS="${enforced}"\n`
  for (const files of [
    { environment },
    { environment: `export JAVA_OPTS='${enforced}'\nJAVA=/usr/bin/java\n` },
    { environment: `SERVER_JVMFLAGS="${enforced}"` },
    { environment, 'java.env': 'JAVA_OPTS=-Xmx1g' },
    { environment: 'JAVA_OPTS=""', '../../default/zookeeper': `JAVA_OPTS="$JAVA_OPTS ${enforced}"` },
    { environment, '../../default/zookeeper': '#JAVA_OPTS=""' },
    { environment: 'ZOOCFGDIR=/elsewhere', 'java.env': 'JVMFLAGS=@$ZOOCFGDIR/more', more: enforced },
  ]) {
    const { config, warnings } = onDebian(t, files as Record<string, string>)
    t.deepEqual([demandedSchemes(config), warnings], [['digest'], []], JSON.stringify(files))
  }
  t.deepEqual(onDebian(t, { environment: 'JAVA_OPTS=-Da=b' }).config.javaProperties, { a: 'b' })
})

test('Debian’s environment: nothing is lost in silence, and JAVA_OPTS from elsewhere is for other programs', (t) => {
  for (const environment of [`JAVA_OPTS=-Xmx1g ${enforced}`, `[ -f /x ] && JAVA_OPTS="${enforced}"`])
    t.throws(() => onDebian(t, { environment }), { message: /environment:1: only a shell can evaluate/ })
  t.throws(() => onDebian(t, { environment: Buffer.from('A=1', 'utf16le') }), { instanceOf: ConfigError })
  const JAVA_OPTS = '-Dzookeeper.skipACL=yes'
  t.false(onDebian(t, {}, { JAVA_OPTS }).config.skipAcl)
  t.false(onDebian(t, { environment: 'A=1', 'java.env': `JAVA_OPTS=${JAVA_OPTS}` }).config.skipAcl)
})

test('variables with reconfigEnabled become a zoo.cfg in ZOO_CONF_DIR, if that can be written', async (t) => {
  for (const folder of ['conf/new', 'file/conf', '']) {
    const [client, quorum, election] = await freePorts(3)
    const files = filesOf(t, { file: '' })
    const variables = {
      ZOO_CONF_DIR: folder && join(files.path, folder),
      ZOO_DATA_DIR: withSlashes(join(files.path, 'data')),
      ZOO_STANDALONE_ENABLED: 'false',
      ZOO_CFG_EXTRA: 'reconfigEnabled=true',
      ZOO_SERVERS: `server.1=127.0.0.1:${quorum}:${election};127.0.0.1:${client}`,
    }
    t.is(await modeOf(t, files, [], variables, client!), 'leader')
    if (folder === 'conf/new')
      t.regex(readFileSync(join(files.path, folder, 'zoo.cfg'), 'utf8'), /^reconfigEnabled=true$/m)
  }
})

test('ACL-20: the log says that access control lists are ignored', async (t) => {
  const messages: string[] = []
  const logger = logMessagesTo(messages, 'warn')
  const files = filesOf(t, {})
  for (const skipAcl of [false, true]) {
    const server = await startServer({ config: { skipAcl }, port: 0, dataDir: files.path, logger })
    await server.stop()
    t.is(messages.filter((message) => message.startsWith('skipACL=yes: ')).length, skipAcl ? 1 : 0)
  }
})

test('restrictions count in the files that Bitnami’s variables name', (t) => {
  const flags = '-Dzookeeper.enforce.auth.enabled=true -Dzookeeper.enforce.auth.schemes=digest\r\n'
  const conf = join(filesOf(t, { flags, anonymous: 'no\n' }).path, 'conf')
  t.deepEqual(demandedSchemes(serverSettings(undefined, { JVMFLAGS_FILE: join(conf, 'flags') }).config), [
    'digest',
  ])
  t.throws(() => serverSettings(undefined, { ALLOW_ANONYMOUS_LOGIN_FILE: join(conf, 'anonymous') }), {
    message: /ALLOW_ANONYMOUS_LOGIN forbids clients/,
  })
  t.throws(() => serverSettings(undefined, { JVMFLAGS_FILE: join(conf, 'none') }), {
    message: /JVMFLAGS_FILE names it/,
  })
})
