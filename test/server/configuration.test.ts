/** Parsing `zoo.cfg`: the syntax of Java properties, invalid values and warnings. */
// runner: computes
import { readFileSync } from 'node:fs'
import test from 'ava'
import { defaultConfig } from '../../src/server/config/config.js'
import { configurationPage } from '../../src/server/config/configuration-page.js'
import { parseProperties } from '../../src/server/config/properties.js'
import { ConfigError, readConfig, setKey } from '../../src/server/config/read-config.js'
import { ensembleProvider } from '../../src/server/config/settings/server-settings.js'
import { apacheKeys } from './apache-keys.js'

test('properties: comments, blank lines, the three separators and continuation lines', (t) => {
  const text = [
    '# a comment',
    '! another',
    '',
    'a=1',
    'b : 2',
    'c 3',
    '  d = one \\',
    '    two',
    'e',
    'f=x=y',
  ].join('\n')
  t.deepEqual(parseProperties(text), [
    { key: 'a', value: '1', line: 4 },
    { key: 'b', value: '2', line: 5 },
    { key: 'c', value: '3', line: 6 },
    { key: 'd', value: 'one two', line: 7 },
    { key: 'e', value: '', line: 9 },
    { key: 'f', value: 'x=y', line: 10 },
  ])
})

test('properties: backslash escapes in keys and values, and an even number of backslashes ends no line', (t) => {
  const text = 'a\\=b\\ c=\\u0041\\t\\q\nwin=C\\\\zk\\\\\nnext=1'
  t.deepEqual(
    parseProperties(text).map(({ key, value }) => [key, value]),
    [
      ['a=b c', 'A\tq'],
      ['win', 'C\\zk\\'],
      ['next', '1'],
    ],
  )
})

test("a zoo.cfg as Apache's administrators write it", (t) => {
  const { config, warnings } = readConfig(
    `tickTime=2000
initLimit=10
syncLimit=5
dataDir=/var/lib/zookeeper
dataLogDir=/var/log/zk
clientPort=2182
clientPortAddress=10.0.0.1
minSessionTimeout=1000
maxClientCnxns=0
autopurge.snapRetainCount=5
autopurge.purgeInterval=1
4lw.commands.whitelist=stat, ruok ,mntr
DigestAuthenticationProvider.superDigest=super:xQJmxLMiHGwaqBvst5y6rkB6HQs=
enforceQuota=true
skipACL=yes
jute.maxbuffer=4194304
`,
    'zoo.cfg',
  )
  t.deepEqual(warnings, [])
  t.deepEqual(config, {
    ...defaultConfig(),
    tickTime: 2000,
    initLimit: 10,
    syncLimit: 5,
    dataDir: '/var/lib/zookeeper',
    dataLogDir: '/var/log/zk',
    clientPort: 2182,
    clientPortAddress: '10.0.0.1',
    secureClientPortAddress: null,
    minSessionTimeout: 1000,
    maxClientCnxns: 0,
    snapRetainCount: 5,
    purgeInterval: 1,
    fourLetterWords: ['stat', 'ruok', 'mntr'],
    superDigest: 'super:xQJmxLMiHGwaqBvst5y6rkB6HQs=',
    enforceQuota: true,
    skipAcl: true,
    juteMaxBuffer: 4_194_304,
  })
})

test('unsupported and unknown keys are warned about with their place', (t) => {
  const { warnings } = readConfig(
    'dataDir=/d\ngroup.1=1:2:3\nadmin.httpVersion=11\nwhatever.it.is=1',
    'my.cfg',
  )
  t.deepEqual(warnings, [
    'my.cfg:3: admin.httpVersion is ignored: the admin server speaks HTTP/1.1',
    'my.cfg:4: whatever.it.is is an unknown key, and ignored',
    'my.cfg:2: group.1 is ignored: the server is standalone',
  ])
})

test('an invalid value is an error with file, line, key and what was expected', (t) => {
  const wrong: [string, RegExp][] = [
    ['dataDir=/d\ntickTime=soon', /^zoo\.cfg:2: tickTime is "soon"; expected a whole number of at least 1$/],
    ['clientPort=70000', /^zoo\.cfg:1: clientPort is "70000"; expected a whole number from 0 to 65535$/],
    ['enforceQuota=maybe', /^zoo\.cfg:1: enforceQuota is "maybe"; expected true or false$/],
    ['minSessionTimeout=9\nmaxSessionTimeout=8', /minSessionTimeout is 9 and maxSessionTimeout 8/],
  ]
  for (const [text, message] of wrong) {
    t.regex(t.throws(() => readConfig(text, 'zoo.cfg'), { instanceOf: ConfigError }).message, message)
  }
})

test('values that Apache corrects are corrected with a warning', (t) => {
  const { config, warnings } = readConfig('dataDir=/d\nautopurge.snapRetainCount=1\nsnapCount=1', 'zoo.cfg')
  t.is(config.snapRetainCount, 3)
  t.is(config.snapCount, 2)
  t.is(warnings.length, 2)
})

test('a number out of range is reported with the limit that it misses', (t) => {
  for (const [line, limit] of [
    ['jute.maxbuffer=4294967296', 'of at most 2147483647'],
    ['jute.maxbuffer=0x80000000', 'of at most 2147483647'],
    ['jute.maxbuffer=0', 'of at least 1'],
    ['tickTime=99999999999', 'of at most 2147483647'],
    ['maxClientCnxns=-99999999999', 'of at least -2147483648'],
    ['clientPort=65536', 'from 0 to 65535'],
  ] as const) {
    const [key, value] = line.split('=') as [string, string]
    t.throws(() => setKey(defaultConfig(), key, value, 'here'), {
      message: `here: ${key} is "${value}"; expected a whole number ${limit}`,
    })
  }
  t.throws(() => readConfig('server.1=a:2888:3888;65536', 'zoo.cfg'), { message: /ports up to 65535/ })
})

test('docs/configuration.md is generated from the table of keys, and has every key of Apache’s', (t) => {
  const page = configurationPage()
  t.is(readFileSync('docs/configuration.md', 'utf8'), page)
  const named = [...page.replace(/^```[^]*?^```$/gm, '').matchAll(/`([^`]+)`/g)].flatMap(([, name]) =>
    name === '…' ? [] : name!,
  )
  const isNamed = (key: string) =>
    named.some((name) => (name.endsWith('…') ? key.startsWith(name.slice(0, -1)) : name === key))
  t.deepEqual(
    apacheKeys.filter((key) => !isNamed(key)),
    [],
  )
})

test('no key of Apache’s is mistaken for a mistyped one', (t) => {
  for (const key of apacheKeys) {
    try {
      const { warnings } = readConfig(`${key}=`, 'zoo.cfg')
      t.false(
        warnings.some((warning) => warning.includes('unknown key')),
        key,
      )
    } catch (error) {
      t.notRegex((error as Error).message, /not a key|unknown key/)
    }
  }
})

test('a near miss of a key that has an effect is rejected with a suggestion, whatever its value', (t) => {
  const meant = {
    'Server.1': 'server.1',
    server2: 'server.2',
    sslquorum: 'sslQuorum',
    'ssl.clentAuth': 'ssl.clientAuth',
    'ssl.ocps': 'ssl.ocsp',
    clientPortAdress: 'clientPortAddress',
    'zookeeper.enforce.auth.enable': 'enforce.auth.enabled',
    'admin.snapshot.enable': 'admin.snapshot.enabled',
    datadir: 'dataDir',
    DATA_LOG_DIR: 'dataLogDir',
    'auto-purge.snap-retain-count': 'autopurge.snapRetainCount',
    ticTime: 'tickTime',
    clientProt: 'clientPort',
    syslimit: 'syncLimit',
    'zookeeper.snapcount': 'snapCount',
    '-Dzookeeper.dataLogDir': 'dataLogDir',
    'ZooKeper.forceSync': 'forceSync',
    skipAcl: 'skipACL',
    'db.autoCreate': 'db.autocreate',
  }
  for (const [key, right] of Object.entries(meant))
    for (const value of ['x', 'false', ''])
      t.throws(() => read(`${key}=${value}`), {
        instanceOf: ConfigError,
        message: `zoo.cfg:2: ${key} is not a key; did you mean ${right}? Correct the line, or remove it`,
      })
})

test('a near miss of authProvider is rejected if its value would have an effect', (t) => {
  t.throws(() => read(`authprovider.1=${ensembleProvider}`), { message: /did you mean authProvider\.1\?/ })
})

test('an unknown key of TLS is rejected', (t) => {
  for (const key of ['ssl.allowedSubjects', 'zookeeper.ssl.quorum.pinnedCertificates', 'SSL.future'])
    t.throws(() => read(`${key}=x`), { instanceOf: ConfigError, message: /is an unknown key of TLS/ }, key)
})

test('the warning about an invalid password doesn’t repeat it', (t) => {
  const [warning] = read('DigestAuthenticationProvider.superDigest=hunter2').warnings
  t.regex(warning!, /^zoo\.cfg:2: DigestAuthenticationProvider\.superDigest is invalid; expected user:digest/)
  t.notRegex(warning!, /hunter2/)
})

test('a near miss of an ignored key, and a key unlike all others, are only warned about', (t) => {
  const meant = { 'authprovider.1': 'authProvider.1', 'server.principle': 'server.principal' }
  for (const [key, right] of Object.entries(meant))
    t.deepEqual(read(`${key}=x`).warnings, [
      `zoo.cfg:2: ${key} is an unknown key, and ignored; did you mean ${right}?`,
    ])
  for (const key of ['my.own.key', 'hosts', 'connectionMaxTokens', 'requestThrottleLimit', 'java.home'])
    t.deepEqual(read(`${key}=x`).warnings, [`zoo.cfg:2: ${key} is an unknown key, and ignored`])
})

const read = (text: string) => readConfig(`dataDir=/d\n${text}`, 'zoo.cfg')

test('numbers that Apache reads from system properties may be hexadecimal or octal', (t) => {
  t.is(read('jute.maxbuffer=0x9fffff').config.juteMaxBuffer, 0x9fffff)
  t.is(read('jute.maxbuffer=#9FFFFF').config.juteMaxBuffer, 0x9fffff)
  t.is(read('zookeeper.snapCount=0100').config.snapCount, 64)
  t.is(read('globalOutstandingLimit=0X10').config.globalOutstandingLimit, 16)
  t.is(read('snapSizeLimitInKb=-0x1').config.snapSizeLimitInKb, -1)
  t.is(read('snapCount=+5').config.snapCount, 5)
  for (const wrong of ['09', '0x', '1_000', '6e+07']) {
    const { config, warnings } = read(`snapCount=${wrong}`)
    t.is(config.snapCount, 100_000, wrong)
    t.regex(warnings[0]!, /^zoo\.cfg:2: snapCount is .*; expected a whole number/)
  }
  t.throws(() => read('tickTime=0x10'), { instanceOf: ConfigError, message: /; expected a whole number/ })
  // Numbers that Apache parses with parseInt are decimal, also with leading zeros.
  t.is(read('tickTime=010').config.tickTime, 10)
})

test('a limit of connections of less than 0 is none', (t) => {
  t.is(read('maxClientCnxns=-1').config.maxClientCnxns, -1)
})

test('a hash is named as Java names it, in capitals or not', (t) => {
  const named = {
    SHA1: 'sha1',
    sha: 'sha1',
    sha256: 'sha256',
    'SHA-512': 'sha512',
    'SHA3-256': 'sha3-256',
    md5: 'md5',
  }
  for (const [java, node] of Object.entries(named))
    t.is(read(`DigestAuthenticationProvider.digestAlg=${java}`).config.digestAlgorithm, node)
  t.throws(() => read('DigestAuthenticationProvider.digestAlg=SHA2'), {
    message: /^zoo\.cfg:2: DigestAuthenticationProvider\.digestAlg is "SHA2"; expected a hash by its name/,
  })
})

test('ZOOKEEPER-2886: an IPv6 address with brackets and without; all addresses', (t) => {
  const addresses = {
    '[::1]': '::1',
    '::1': '::1',
    '[fe80::1%eth0]': 'fe80::1%eth0',
    '::': null,
    '[::]': null,
    '0.0.0.0': null,
    '127.0.0.1': '127.0.0.1',
    'zk.example.org': 'zk.example.org',
  }
  for (const [written, address] of Object.entries(addresses))
    t.is(read(`clientPortAddress=${written}`).config.clientPortAddress, address, written)
  for (const wrong of ['[127.0.0.1]', '[::1', 'a b', 'zk:2181', ''])
    t.throws(
      () => read(`clientPortAddress=${wrong}`),
      { message: /^zoo\.cfg:2: clientPortAddress is / },
      wrong,
    )
})

test('a path that would be parsed as another folder is rejected', (t) => {
  const wrong = {
    '/data  # on the new disk': /^zoo\.cfg:2: dataLogDir is .*; expected the path alone, and the comment on/,
    '"/data"': /expected the path without quotes/,
    'C:\\data\\zk': /^zoo\.cfg:2: dataLogDir is "C:datazk"; expected \\\\ or \/ instead of each/,
  }
  for (const [path, message] of Object.entries(wrong))
    t.throws(() => read(`dataLogDir=${path}`), { instanceOf: ConfigError, message }, path)
  for (const path of ['C:\\\\data', 'C:/data', '/srv/a#b', "./it's"])
    t.is(read(`dataLogDir=${path}`).config.dataLogDir, path.replaceAll('\\\\', '\\'))
})
