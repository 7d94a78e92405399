/** Restrictions of access in `zoo.cfg` are enforced, or the server doesn't start. */
import test from 'ava'
import { startServer } from '../../src/server/io/embedded-server.js'
import type { ServerConfig } from '../../src/server/config/config.js'
import { takeClientAddress } from '../../src/server/config/client-addresses.js'
import { ConfigError, readConfig } from '../../src/server/config/read-config.js'

const read = (...lines: string[]) => readConfig(['dataDir=/d', ...lines].join('\n'), 'zoo.cfg')

/** Restrictive lines of Apache's, each with a harmless value. */
const restricting: Readonly<Record<string, string>> = {
  'ssl.authProvider=custom': 'ssl.authProvider=x509',
  'ssl.ocsp=true': 'ssl.ocsp=false',
  'fips-mode=true': 'fips-mode=false',
  'ssl.quorum.ocsp=true': 'ssl.quorum.ocsp=false',
  'quorum.auth.learnerRequireSasl=true': 'quorum.auth.learnerRequireSasl=false',
  'quorum.auth.serverRequireSasl=true': 'quorum.auth.serverRequireSasl=false',
}

const members = ['initLimit=10', 'syncLimit=5', 'server.1=a:1:2;2181', 'server.2=b:1:2;2181']

test('a restriction that can’t be enforced is rejected with its line, standalone and in an ensemble; harmless values are not', (t) => {
  for (const [line, harmless] of Object.entries(restricting)) {
    const [key] = line.split('=')
    for (const written of [line, `zookeeper.${line}`])
      for (const others of [[], members])
        t.throws(
          () => read(written, ...others),
          { instanceOf: ConfigError, message: new RegExp(`^zoo\\.cfg:2: ${key} is .*; expected `) },
          written,
        )
    t.deepEqual(read(harmless).warnings, [], harmless)
  }
})

/** The ports for plain text and for TLS. */
const portsOf = ({ clientPort, secureClientPort }: ServerConfig) => [clientPort, secureClientPort]

test('TLS-50: a server whose only port for clients is one for TLS opens no other', (t) => {
  const only: Record<string, (number | null)[]> = {
    'secureClientPort=2281': [null, 2281],
    'zookeeper.secureClientPort=2281': [null, 2281],
    'server.1=a:1:2;;2281': [null, 2281],
    'secureClientPort=2281\nserver.1=a:1:2': [null, 2281],
    'secureClientPort=2281\nclientPort=2191': [2191, 2281],
    'secureClientPort=2281\nserver.1=a:1:2;2191': [2191, 2281],
    'server.1=a:1:2;2191;2281': [2191, 2281],
    'server.1=a:1:2;2191': [2191, null],
  }
  for (const [lines, ports] of Object.entries(only)) t.deepEqual(portsOf(read(lines).config), ports, lines)
  const dynamic = readConfig(
    'dataDir=/d\ndynamicConfigFile=zoo.cfg.dynamic',
    'zoo.cfg',
    () => 'server.1=a:1:2;;2281',
  )
  t.deepEqual(portsOf(dynamic.config), [null, 2281])
})

test('a member takes both ports from its line, unless a key contradicts it', (t) => {
  const limits = ['initLimit=10', 'syncLimit=5']
  const take = (line: string, ...lines: string[]) => {
    const { config, ensemble, places } = read(line, 'server.2=b:1:2;2181', ...limits, ...lines)
    takeClientAddress(config, { name: 'server.1', place: 'zoo.cfg:2', ...ensemble!.members.get(1n)! }, places)
    return portsOf(config)
  }
  t.deepEqual(take('server.1=a:1:2;;127.0.0.1:2281'), [null, 2281])
  t.deepEqual(take('server.1=a:1:2;2191;2281'), [2191, 2281])
  t.throws(() => take('server.1=a:1:2;;2281', 'secureClientPort=2282'), {
    instanceOf: ConfigError,
    message: /^zoo\.cfg:2: server\.1 has client port 2281, and zoo\.cfg:6 has 2282/,
  })
})

test('keys for TLS without a port for it are reported, and an address without a port is an error', (t) => {
  t.deepEqual(read('ssl.clientAuth=need').warnings, [
    'zoo.cfg:2: ssl.clientAuth has no effect without secureClientPort or client.portUnification',
  ])
  t.deepEqual(read('ssl.clientAuth=need', 'secureClientPort=2281').warnings, [])
  t.throws(() => read('secureClientPortAddress=127.0.0.1'), {
    instanceOf: ConfigError,
    message: /^zoo\.cfg:2: secureClientPortAddress is set, but not secureClientPort/,
  })
})

test('AUTHENTICATION-51: a scheme that is enforced has to be one that can be proved', (t) => {
  const enabled = 'enforce.auth.enabled=true'
  const wrong: [string[], RegExp][] = [
    [[enabled], /^zoo\.cfg:2: enforce\.auth\.schemes is missing; expected /],
    [[enabled, 'enforce.auth.schemes='], /^zoo\.cfg:2: enforce\.auth\.schemes is missing/],
    [
      ['enforce.auth.schemes=digest,sasl', enabled],
      /^zoo\.cfg:2: enforce\.auth\.schemes has "sasl", .*; expected java\.security\.auth\.login\.config=FILE too/,
    ],
    [
      [enabled, 'enforce.auth.schemes=x509'],
      /^zoo\.cfg:3: .* has "x509", .*; expected secureClientPort=PORT too/,
    ],
    [[enabled, 'enforce.auth.schemes=toString'], /has "toString"; expected digest, ip, sasl, x509/],
    [
      [enabled, 'enforce.auth.schemes=digest', 'DigestAuthenticationProvider.enabled=false'],
      /has "digest", .*; expected DigestAuthenticationProvider\.enabled=true too/,
    ],
    [['sessionRequireClientSASLAuth=true'], /^zoo\.cfg:2: sessionRequireClientSASLAuth demands SASL, /],
    [['requireClientAuthScheme=sasl'], /^zoo\.cfg:2: requireClientAuthScheme demands SASL, /],
  ]
  for (const [lines, message] of wrong) t.throws(() => read(...lines), { instanceOf: ConfigError, message })
  t.false(read('enforce.auth.enabled=false', 'enforce.auth.schemes=sasl').config.enforceAuth)
})

test('AUTHENTICATION-50: a line that Apache ignores is obeyed, with a warning that has the way back', (t) => {
  const jaas = 'java.security.auth.login.config=jaas.conf'
  const warned = (...lines: string[]) =>
    read(jaas, ...lines).warnings.filter((warning) => warning.includes('requireClientAuthScheme'))
  const [warning, ...others] = warned('requireClientAuthScheme=sasl')
  t.regex(warning!, /^zoo\.cfg:3: .* are refused\. Apache ignores this line .*, remove it\./)
  t.deepEqual(others, [])
  // Apache refuses the same clients, or nobody is refused.
  const same = ['sessionRequireClientSASLAuth=true', 'enforce.auth.enabled=true\nenforce.auth.schemes=sasl']
  for (const line of same) t.deepEqual(warned('requireClientAuthScheme=sasl', line), [])
  t.deepEqual(warned('requireClientAuthScheme=none', 'sessionRequireClientSASLAuth=true'), [])
})

test('a server in a program is held to the same', async (t) => {
  const configs: Record<string, string | boolean>[] = [
    { 'ssl.ocsp': true },
    { 'enforce.auth.enabled': true },
    { 'enforce.auth.enabled': true, 'enforce.auth.schemes': 'sasl' },
  ]
  for (const config of configs) await t.throwsAsync(startServer({ config }), { instanceOf: ConfigError })
  const server = await startServer({ config: { 'ssl.ocsp': false } })
  await server.stop()
})
