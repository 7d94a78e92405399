/** Settings in `SERVER_JVMFLAGS` and `JVMFLAGS`, as Apache's scripts pass them on. */
// runner: computes
import test from 'ava'
import { type Environment, linesOfJavaOptions } from '../../src/server/config/environment/java-options.js'
import { readConfig } from '../../src/server/config/read-config.js'

/** The options that count, as lines of `zoo.cfg`. */
function options(environment: Environment): string[] {
  const last = new Map(linesOfJavaOptions(environment).map(({ key, value }) => [key, value]))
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

test('ZOO_DATADIR_AUTOCREATE_DISABLE means what Apache’s script makes of it', (t) => {
  const lines = linesOfJavaOptions({ ZOO_DATADIR_AUTOCREATE_DISABLE: '1' })
  t.false(readConfig('dataDir=/d', 'zoo.cfg', undefined, lines).config.dataDirAutocreate)
})
