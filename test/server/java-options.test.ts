/** Settings in `SERVER_JVMFLAGS`, `JVMFLAGS` and the scripts `java.env` and `zookeeper-env.sh`, as Apache's scripts pass them on. */
// runner: computes
import test from 'ava'
import { ConfigError } from '../../src/server/config/config-error.js'
import { type Environment, linesOfJavaOptions } from '../../src/server/config/environment/java-options.js'
import { sourceScripts } from '../../src/server/config/environment/start-scripts.js'
import { readConfig } from '../../src/server/config/read-config.js'

/** The options that count, as lines of `zoo.cfg`. */
function options(environment: Environment, ...scripts: string[]): string[] {
  const files = scripts.map((text, at) => ({ name: `conf/${at === 0 ? 'java.env' : `${at}.env`}`, text }))
  const sourced = sourceScripts(environment, '/conf', files)
  const last = new Map(
    linesOfJavaOptions(sourced.environment, sourced.places).map(({ key, value }) => [key, value]),
  )
  return [...last].map(([key, value]) => `${key.replace('zookeeper.', '')}=${value}`)
}

test('an option in JVMFLAGS overrides the one in SERVER_JVMFLAGS, and the last of equal ones counts', (t) => {
  const environment = {
    JVMFLAGS: '-Xmx1g -Dzookeeper.superUser=bob -Dzookeeper.snapCount=5 -Dzookeeper.snapCount=6',
    SERVER_JVMFLAGS: '-Dzookeeper.superUser=ann',
  }
  t.deepEqual(options(environment), ['superUser=bob', 'snapCount=6'])
  const { config } = readConfig('dataDir=/d', 'zoo.cfg', undefined, linesOfJavaOptions(environment))
  t.deepEqual(config.saslSuperUsers, ['bob'])
  const file = readConfig('dataDir=/d\nsuperUser=carl', 'zoo.cfg', undefined, linesOfJavaOptions(environment))
  t.deepEqual(file.config.saslSuperUsers, ['carl'])
})

test('variables that Java reads itself come before and after those of the scripts', (t) => {
  const names = ['JAVA_TOOL_OPTIONS', 'JDK_JAVA_OPTIONS', 'SERVER_JVMFLAGS', 'JVMFLAGS', '_JAVA_OPTIONS']
  const environment: Record<string, string> = {}
  for (const [at, name] of names.entries()) {
    environment[name] = `-Dzookeeper.snapCount=${at}`
    t.deepEqual(options(environment), [`snapCount=${at}`])
  }
  for (const name of ['KAFKA_OPTS', 'KAFKA_JMX_OPTS', 'KAFKA_HEAP_OPTS', 'EXTRA_ARGS']) {
    const ofKafka = { [name]: '-Dzookeeper.sessionRequireClientSASLAuth=true' }
    t.deepEqual(options(ofKafka), [])
    t.deepEqual(options({ ...ofKafka, ZOOKEEPER_CLIENT_PORT: '2181' }), ['sessionRequireClientSASLAuth=true'])
  }
})

test('the path of a JAAS file arrives whole, with a second equals sign or as a URL', (t) => {
  for (const path of ['/etc/jaas.conf', '=/etc/jaas.conf', 'file:/etc/jaas.conf', '=file:///etc/jaas.conf'])
    t.deepEqual(options({ JVMFLAGS: `-Djava.security.auth.login.config=${path}` }), [
      `java.security.auth.login.config=${path}`,
    ])
})

test('java.env: the assignments that people write', (t) => {
  const demand = 'sessionRequireClientSASLAuth=true'
  const scripts = [
    `export JVMFLAGS="-Dzookeeper.${demand}"`,
    `export JVMFLAGS="$JVMFLAGS -Dzookeeper.${demand}"`,
    `JVMFLAGS="\${JVMFLAGS} -Dzookeeper.${demand}"\nexport JVMFLAGS`,
    `export SERVER_JVMFLAGS='-Xmx2g -Dzookeeper.${demand}' # clients must authenticate`,
    `#!/bin/sh\r\nexport SERVER_JVMFLAGS=-Dzookeeper.${demand}\r\n`,
    `JVMFLAGS="-Xmx1g \\\n  -Dzookeeper.${demand}"`,
    `JVMFLAGS="-Xmx1g\n  -Dzookeeper.${demand}\n"`,
    `AUTH=-Dzookeeper.${demand}; export JVMFLAGS="\${JVMFLAGS:-} $AUTH"`,
    `JVMFLAGS+=" -Dzookeeper.${demand}"`,
    `mkdir -p /tmp/x && ulimit -n 9999\nexport FOO=1 JVMFLAGS="-Dzookeeper.${demand}" && echo done`,
    `A=1 B=2\nJVMFLAGS="\${A:+$B }-Dzookeeper.${demand}"`,
    `\u00a0\f # blanks of a word processor\nJVMFLAGS=-Dzookeeper.${demand}`,
    `unset JVMFLAGS\nexport SERVER_JVMFLAGS="\${OTHER:--Dzookeeper.${demand}}"`,
  ]
  for (const script of scripts) t.deepEqual(options({}, script), [demand], script)
})

test('java.env: variables of the environment, and of the folder of zoo.cfg', (t) => {
  const login = 'java.security.auth.login.config'
  t.deepEqual(options({}, `SERVER_JVMFLAGS="-D${login}=$ZOOCFGDIR/jaas.conf"`), [`${login}=/conf/jaas.conf`])
  const environment = { JVMFLAGS: '-Dzookeeper.snapCount=5', ZOO_CONF_DIR: '/etc/zk' }
  t.deepEqual(options(environment, `JVMFLAGS="$JVMFLAGS -D${login}=\${ZOO_CONF_DIR}/jaas.conf"`), [
    'snapCount=5',
    `${login}=/etc/zk/jaas.conf`,
  ])
  t.deepEqual(options(environment, 'export JVMFLAGS="-Xmx1g"'), [])
  t.deepEqual(options(environment, 'unset JVMFLAGS'), [])
  t.deepEqual(options({}, `A='$ZOOCFGDIR'\nJVMFLAGS="-Dzookeeper.superUser=$A"`), ['superUser=$ZOOCFGDIR'])
})

test('java.env: a restriction that only a shell can evaluate stops the server, other statements don’t', (t) => {
  const wrong = {
    'if [ -f /jaas ]; then\n  export JVMFLAGS="-Djava.security.auth.login.config=/jaas"\nfi':
      /^conf\/java\.env:2: java\.security\.auth\.login\.config is set .* under a condition/,
    '[ -f /jaas ] && JVMFLAGS="-Dzookeeper.enforce.auth.enabled=true"': /^conf\/java\.env:1: enforce\.auth/,
    'export SERVER_JVMFLAGS="-Djava.security.auth.login.config=$(dirname $0)/jaas"':
      /^SERVER_JVMFLAGS \(conf\/java\.env:1\): the value of java\.security\.auth\.login\.config depends on a command/,
    '\nJVMFLAGS="-Dzookeeper.superUser=`whoami`"':
      /^JVMFLAGS \(conf\/java\.env:2\): the value of zookeeper\.superUser/,
    'JVMFLAGS="$(cat other)-Dzookeeper.sslQuorum=true"': /^JVMFLAGS \(conf\/java\.env:1\): the value of /,
    'JVMFLAGS=-Xmx1g -Dzookeeper.sslQuorum=true': /^conf\/java\.env:1: sslQuorum/,
    'export JVMFLAGS=-Xmx1g -Dzookeeper.sslQuorum=true': /^conf\/java\.env:1: sslQuorum/,
    'export JVMFLAGS=“-Xmx1g -Dzookeeper.sslQuorum=true”': /^conf\/java\.env:1: sslQuorum/,
  }
  for (const [script, message] of Object.entries(wrong))
    t.throws(() => options({}, script), { instanceOf: ConfigError, message }, script)
  const { warnings } = sourceScripts({}, '/conf', [
    {
      name: 'java.env',
      text: 'ulimit -n 9\nif [ -z "$HEAP" ]; then JVMFLAGS=-Xmx1g; fi\n. /etc/default/zk\nA=1',
    },
  ])
  t.deepEqual(warnings, [
    'java.env:2: ignored, because it is no plain assignment: then JVMFLAGS=-Xmx1g',
    'java.env:3: ignored, because it is no plain assignment: . /etc/default/zk',
  ])
  t.deepEqual(options({}, 'JVMFLAGS="-Djava.rmi.server.hostname=$(hostname -f) -Dzookeeper.snapCount=5"'), [
    'snapCount=5',
  ])
})

test('java.env: text that doesn’t run, or that only a shell can evaluate, is never lost in silence', (t) => {
  const demand = '-Dzookeeper.sessionRequireClientSASLAuth=true'
  const texts = [
    (flags: string) => `JVMFLAGS=$(echo "${flags}")`,
    (flags: string) => `JVMFLAGS="-Xmx1g \`echo ${flags}\`"`,
    (flags: string) => `A=${flags}\nJVMFLAGS="$(echo ")" $A)"`,
    (flags: string) => `JVMFLAGS="${flags} "\nJVMFLAGS="\${JVMFLAGS% }"`,
    (flags: string) => `JVMFLAGS=$(cat <<EOF\n${flags}\nEOF\n)`,
    (flags: string) => `cat > /dev/null <<- 'END'\nJVMFLAGS="${flags}"\n\tEND`,
    (flags: string) => `return 0\nexport JVMFLAGS="${flags}"`,
    (flags: string) => `exit; JVMFLAGS="${flags}"`,
    (flags: string) => `[ -f /x ] && return\nJVMFLAGS=${flags}`,
    (flags: string) => `f() { A=1; JVMFLAGS=${flags}; }`,
    (flags: string) => `function f\n{\n  A=1\n  JVMFLAGS=${flags}\n}\nf`,
    (flags: string) => `if a; then if b; then c; fi; JVMFLAGS=${flags}; fi`,
    (flags: string) => `case $A in\n  a|b) B=1\n    JVMFLAGS=${flags};;\nesac`,
    (flags: string) => `(\nJVMFLAGS=${flags}\n)`,
    (flags: string) => `JVMFLAGS=${flags} &`,
    (flags: string) => `A=${flags}\n[ -f /x ] && JVMFLAGS="$JVMFLAGS $A"`,
    (flags: string) => `JVMFLAGS=(-Xmx1g ${flags})`,
    (flags: string) => `JVMFLAGS=$'-Xmx1g\\t${flags}'`,
  ]
  for (const text of texts) {
    t.throws(() => options({}, text(demand)), { message: /^conf\/java\.env:\d: sessionReq/ }, text(demand))
    const harmless = text('-Dzookeeper.snapCount=5')
    const { warnings } = sourceScripts({}, '/conf', [{ name: 'java.env', text: harmless }])
    t.regex(warnings.join('\n'), /^java\.env:\d: (ignored|read without)/, harmless)
  }
  const read = [
    `die() {\n  echo "$1"\n  return 1\n}\n[ -d / ] || exit 1\nJVMFLAGS="${demand}"`,
    `if a; then if b; then c; fi; fi\n(cd /; ls)\ncase a in (a) b;; c) d;; esac\nJVMFLAGS=${demand}`,
    `cat <<EOF\n}\nEOF\nA=$((1<<2))\nJVMFLAGS=$"${demand}"\necho "$JVMFLAGS"`,
  ]
  for (const text of read) t.deepEqual(options({}, text), [demand.replace('-Dzookeeper.', '')], text)
})

test('java.env: a file that it includes is read, and later scripts override earlier ones', (t) => {
  const included = {
    read: (file: string) => (file === '/conf/more.env' ? 'JVMFLAGS=-Dzookeeper.snapCount=7' : undefined),
    list: () => [],
  }
  const script = { name: 'java.env', text: '. "$ZOOCFGDIR/more.env"' }
  t.is(sourceScripts({}, '/conf', [script], included).environment['JVMFLAGS'], '-Dzookeeper.snapCount=7')
  t.deepEqual(options({}, 'JVMFLAGS=-Dzookeeper.snapCount=7', 'JVMFLAGS=-Dzookeeper.snapCount=8'), [
    'snapCount=8',
  ])
})

test('ZOO_DATADIR_AUTOCREATE_DISABLE means what Apache’s script makes of it', (t) => {
  const lines = linesOfJavaOptions({ ZOO_DATADIR_AUTOCREATE_DISABLE: '1' })
  t.false(readConfig('dataDir=/d', 'zoo.cfg', undefined, lines).config.dataDirAutocreate)
})
