/** Generated start scripts give a server the properties that Apache's `zkServer.sh` would give Java, or they are refused. */
// runner: alone
import { spawnSync } from 'node:child_process'
import { copyFileSync, existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import * as fc from 'fast-check'
import { mountedFile } from '../../src/cli/serve/container-files.js'
import { serverSettings } from '../../src/cli/serve/server-settings.js'
import { ConfigError } from '../../src/server/config/config-error.js'
import type { Environment } from '../../src/server/config/environment/container-variables.js'
import { temporaryFolder } from '../support/folders.js'
import { isNight, seed } from '../support/runs.js'
import { ifInstalled } from '../support/skips.js'

/** Each script starts several shells. */
const numRuns = isNight ? 300 : 60
const installed = '/usr/share/zookeeper/bin/zkServer.sh'

/** Debian's package replaces Apache's `zkEnv.sh` by its own settings, so this takes the steps of that script which concern us. */
const environmentScript = `ZOOKEEPER_PREFIX=$ZOOBINDIR/..
test -f $ZOOCFGDIR/zookeeper-env.sh && source $ZOOCFGDIR/zookeeper-env.sh
ZOOCFG=$ZOOCFGDIR/\${ZOOCFG:-zoo.cfg}
test -f $ZOOCFGDIR/java.env && source $ZOOCFGDIR/java.env
JAVA=$JAVA_HOME/bin/java ZOO_LOG_DIR=$JAVA_HOME
export SERVER_JVMFLAGS="-Xmx\${ZK_SERVER_HEAP:-9}m $SERVER_JVMFLAGS"
`
/** It prints its options in the order in which Java applies them. */
const java = '#!/bin/sh\necho $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS "$@" $_JAVA_OPTIONS >&3\n'

const option = fc
  .tuple(fc.constantFrom('a', 'b', 'c'), fc.nat(99))
  .map(([key, value]) => `-Dtest.${key}=${value}`)
const ofOptions = fc.constantFrom(
  ...['SERVER_JVMFLAGS', 'JVMFLAGS', 'JAVA_TOOL_OPTIONS', 'JDK_JAVA_OPTIONS', '_JAVA_OPTIONS'],
  ...['SERVER_JVMFLAGS', 'JVMFLAGS', 'CLIENT_JVMFLAGS', 'JAVA_OPTS', 'OTHER'],
)
const assignment = fc
  .tuple(
    fc.constantFrom('', 'export '),
    ofOptions,
    fc.oneof(
      fc.constantFrom('', '-Dtest.file=$ZOOCFG ', '-Dtest.folder=$ZOOCFGDIR '),
      ofOptions.map((name) => `$${name} `),
    ),
    option,
  )
  .map(([keyword, name, before, added]) => `${keyword}${name}="${before}${added}"`)
const steering = fc.constantFrom(
  ...['ZOOCFGDIR=$TOP/site', 'ZOOCFGDIR=$TOP/conf', 'ZOOCFG=other.cfg', 'ZOOCFG=$ZOOCFGDIR/other.cfg'],
  ...['ZK_SERVER_HEAP=512', 'ZK_SERVER_HEAP="9m -Dtest.a=heap -Xms9"', 'JMXPORT="1 -Dtest.a=port"'],
  ...['ZOO_DATADIR_AUTOCREATE=-Dtest.d=1', 'JMXLOCALONLY=true', 'ZOOMAIN=Main'],
)
const plain = fc.oneof(
  { weight: 8, arbitrary: assignment },
  { weight: 1, arbitrary: ofOptions.map((name) => `export ${name}`) },
  { weight: 1, arbitrary: steering },
)
/** Lines that only a shell can evaluate. `%` stands for a plain one. */
const forShell = fc.constantFrom(
  ...['case $1 in start*) % ;; esac', '[ "$1" = start ] && %', '[ "$1" = start-foreground ] && %'],
  ...['[ "${0##*/}" = zkServer.sh ] && %', '[ -f "$ZOOCFG" ] && %', '[ -n "$ZOOCFG" ] || %'],
  ...['. "$(dirname "$0")/../site/java.env"; %', '. $ZOOBINDIR/../site/java.env; %', 'set -a; %'],
  ...['declare -x JVMFLAGS=-Dtest.c=declared; %', 'JVMFLAGS="$JVMFLAGS -Xloggc:$RANDOM"; %'],
)
const line = fc.oneof(
  { weight: 5, arbitrary: plain },
  {
    weight: 1,
    arbitrary: fc.tuple(forShell, plain).map(([around, inner]) => around.replace('%', () => inner)),
  },
)
const script = fc.array(line, { maxLength: 3 }).map((lines) => `${lines.join('\n')}\n`)
const setUp = fc.record({
  'zookeeper-env.sh': script,
  'java.env': script,
  given: fc.dictionary(ofOptions, option, { maxKeys: 2 }),
})

/** Only the start in the foreground moves the folder. */
const movedInForeground = {
  'zookeeper-env.sh': '',
  'java.env': '[ "$1" = start-foreground ] && ZOOCFGDIR=$TOP/site\n',
  given: {},
}

const ofTest = (pairs: readonly (readonly [string, string])[]) =>
  Object.fromEntries(pairs.filter(([key]) => key.startsWith('test.')))

/** What zoospec takes from the scripts, or its refusal. */
function readSettings(environment: Environment) {
  try {
    const file = mountedFile(environment)
    return { file, ...ofTest(Object.entries(serverSettings(file, environment).config.javaProperties)) }
  } catch (error) {
    if (error instanceof ConfigError) return error
    throw error
  }
}

/** The environment in which the command of a refusal runs this process's own command line. */
function runCommand(command: string, env: Environment): Environment {
  const { stdout } = spawnSync('bash', ['-c', command], { env, encoding: 'utf8' })
  return Object.fromEntries(stdout.split('\0').map((entry) => entry.split(/=(.*)/s, 2) as [string, string]))
}

ifInstalled(
  existsSync(installed),
  'zookeeper',
  test,
)('a start script has the effect that it has under zkServer.sh, or is refused', async (t) => {
  t.timeout(600_000)
  const top = temporaryFolder(t)
  const write = (name: string, text: string) => writeFileSync(join(top, name), text, { mode: 0o755 })
  for (const folder of ['bin', 'conf', 'site']) mkdirSync(join(top, folder))
  copyFileSync(installed, join(top, 'bin/zkServer.sh'))
  write('bin/zkEnv.sh', environmentScript)
  write('bin/java', java)
  write('site/java.env', 'JVMFLAGS="$JVMFLAGS -Dtest.site=1"\n')
  for (const file of ['conf/zoo.cfg', 'conf/other.cfg', 'site/zoo.cfg']) write(file, `dataDir=${top}\n`)
  // A refusal's command ends with the running command line.
  const { argv } = process
  process.argv = ['env', '-0']
  t.teardown(() => void (process.argv = argv))

  const counts = { read: 0, loaded: 0, refused: 0 }
  for (const { given, ...scripts } of [movedInForeground, ...(await fc.sample(setUp, { seed, numRuns }))]) {
    for (const [name, text] of Object.entries(scripts)) write(`conf/${name}`, text)
    const env = { ...given, PATH: process.env['PATH'], JAVA_HOME: top, TOP: top, ZOOCFGDIR: `${top}/conf` }
    const direct = readSettings(env)
    const command = direct instanceof Error ? /bash -c .*/s.exec(direct.message)?.[0] : undefined
    const ours = command === undefined ? direct : readSettings(runCommand(command, env))
    counts[ours instanceof Error ? 'refused' : command === undefined ? 'read' : 'loaded']++
    if (ours instanceof Error) continue
    const { output } = spawnSync('bash', [join(top, 'bin/zkServer.sh'), 'start-foreground'], {
      env,
      stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
    })
    const words = String(output[3]).trim().split(' ')
    const properties = words.map((word) => word.replace(/^-D/, '').split(/=(.*)/, 2) as [string, string])
    const file = words[words.findIndex((word) => word.endsWith('QuorumPeerMain')) + 1]
    t.deepEqual(ours, { file, ...ofTest(properties) }, JSON.stringify({ given, ...scripts }))
  }
  t.log(counts)
  t.true(counts.read > numRuns / 10 && counts.loaded > numRuns / 20, JSON.stringify(counts))
})
