// runner: computes
import test, { type ExecutionContext } from 'ava'
import { clientSasl, warningsOfNames } from '../../../src/server/io/client-sasl.js'
import { nodeDigestTools } from '../../../src/base/io/digest-tools.js'
import { clientService, DigestMd5Client } from '../../../src/base/sasl/digest-md5.js'
import { defaultConfig, type ServerConfig } from '../../../src/server/config/config.js'
import { logMessagesTo } from '../../support/loggers.js'
import { digestModule, jaasFile } from '../../support/sasl-login.js'

test('kerberos.removeRealmFromPrincipal warns where it joins users, and where it does nothing', (t) => {
  const warnings = (authToLocal: string, realm?: string, removeRealmFromPrincipal = true) =>
    warningsOfNames(realm, { authToLocal, removeRealmFromPrincipal }).join()
  t.regex(warnings('RULE:[1:$1] DEFAULT', 'HERE'), /users of the same name in several realms are one user/)
  t.regex(warnings('DEFAULT'), /krb5.conf has no default_realm/)
  for (const rules of ['DEFAULT', 'RULE:[1:$1@$0](.*@HERE)s/@.*//']) t.is(warnings(rules, 'HERE'), '')
  t.is(warnings('RULE:[1:$1]', 'HERE', false), '')
})

/** The mechanism of a server whose JAAS file has this section, and its warnings. */
async function mechanism(t: ExecutionContext, section: string, given: Partial<ServerConfig> = {}) {
  const warnings: string[] = []
  const config = { ...defaultConfig(), jaasFile: jaasFile(t, { Server: section }), ...given }
  const start = await clientSasl(config, logMessagesTo(warnings, 'warn'))
  return { start: start!, warnings }
}

/** Who the server says that a client with this name and password is. */
async function identity(
  start: Awaited<ReturnType<typeof mechanism>>['start'],
  user: string,
  password: string,
) {
  const [server, client] = [start(), new DigestMd5Client(nodeDigestTools, clientService, user, password)]
  const { token } = await server.step(client.step(new Uint8Array(0)).token!)
  return (await server.step(client.step(token!).token!)).identity
}

test('the users of Kafka’s login module authenticate', async (t) => {
  const module = 'org.apache.kafka.common.security.plain.PlainLoginModule required'
  const { start, warnings } = await mechanism(
    t,
    `${module} username="k" password="p" user_ann="\${secret}"`,
    {
      javaProperties: { secret: 'annsecret' },
    },
  )
  t.is(await identity(start, 'ann', 'annsecret'), 'ann')
  await t.throwsAsync(identity(start, 'ann', 'wrong'), { name: 'SaslError' })
  t.deepEqual(warnings, [])
})

test('passwords count where an optional key can’t be used, and a required key must exist', async (t) => {
  const section = (flag: string) =>
    `com.sun.security.auth.module.Krb5LoginModule ${flag} keyTab="/none" principal="zookeeper/h@R";\n${digestModule} user_ann="a"`
  const { start, warnings } = await mechanism(t, section('optional'))
  t.is(await identity(start, 'ann', 'a'), 'ann')
  t.regex(warnings.join(), /clients authenticate by password/)
  await t.throwsAsync(mechanism(t, section('required')), { name: 'ConfigError' })
})

test('a section without users stops the server only if clients must authenticate', async (t) => {
  const { start, warnings } = await mechanism(t, digestModule)
  t.regex(warnings.join(), /Server has no users; expected user_NAME=/)
  await t.throwsAsync(identity(start, 'ann', ''), { name: 'SaslError' })
  await t.throwsAsync(mechanism(t, digestModule, { requiresSasl: true }), { message: /has no users/ })
})
