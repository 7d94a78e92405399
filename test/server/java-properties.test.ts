// runner: computes
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { serverSettings } from '../../src/cli/serve/server-settings.js'
import { temporaryFolder } from '../support/folders.js'
import { withSlashes } from '../support/with-slashes.js'

test('a JAAS file can refer to every option -DNAME=VALUE of Java, of which the last one counts', (t) => {
  const folder = temporaryFolder(t)
  const file = join(folder, 'zoo.cfg')
  writeFileSync(file, `dataDir=${withSlashes(folder)}\n`)
  writeFileSync(join(folder, 'java.env'), 'export JVMFLAGS="$JVMFLAGS -Dzk.password=third"')
  const { config } = serverSettings(file, {
    SERVER_JVMFLAGS: '-Xmx1g -Dzk.password=first "-Djava.security.krb5.conf=/etc/krb5.conf"',
    JVMFLAGS: '-Dzk.password=second -Dempty',
    KAFKA_OPTS: '-Dzk.password=of-a-broker',
  })
  t.deepEqual(config.javaProperties, {
    'zk.password': 'third',
    'java.security.krb5.conf': '/etc/krb5.conf',
    empty: '',
  })
})
