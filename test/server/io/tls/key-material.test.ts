/** Files that can't be used for TLS: the message names the file, the entry and the reason. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { ownCertificates } from '../../../../src/server/io/tls/own-certificates.js'
import { TlsContext } from '../../../../src/server/io/tls/tls-context.js'
import { defaultTls, type TlsSettings } from '../../../../src/base/tls/tls-settings.js'
import { Authority } from '../../../support/certificates.js'
import { logMessagesTo } from '../../../support/loggers.js'
import { authority, certificates, ownKeyStore } from '../../../support/secured-server.js'

const pem = readFileSync(ownKeyStore, 'utf8')
const start = pem.indexOf('-----BEGIN CERTIFICATE')
const [key, certificate] = [pem.slice(0, start), pem.slice(start)]
const others = readFileSync(authority.issue('another'), 'utf8')

function load(
  location: string,
  errors: string[] = [],
  changed: Partial<TlsSettings> = {},
): Promise<TlsContext> {
  const settings = defaultTls('ssl.')
  const store = (file: string) => ({ ...settings.keyStore, location: file })
  return TlsContext.load(
    { ...settings, keyStore: store(location), trustStore: store(authority.trusted), ...changed },
    logMessagesTo(errors, 'warn', 'error'),
  )
}

function fileOf(name: string, text: string): string {
  const file = join(certificates, name)
  writeFileSync(file, text)
  return file
}

const wrong: Readonly<Record<string, [string, RegExp]>> = {
  'without a key': [certificate, /: has no private key \(found: certificate 1\); expected /],
  'without a certificate': [key, /: has no certificate for its private key key \(found: no certificate\)/],
  'with the key of another': [
    key + others.slice(others.indexOf('-----BEGIN CERT')),
    /: has no certificate for/,
  ],
  'without anything': ['hello\n', /: has no private key \(found: no certificate\)/],
}
for (const [name, [text, message]] of Object.entries(wrong))
  test(`a key store ${name} is refused`, async (t) => {
    const file = fileOf(`${name}.pem`, text)
    const error = await t.throwsAsync(load(file), { name: 'TlsError', message })
    t.true(error.message.startsWith(file))
  })

test('a missing key store is named', async (t) => {
  await t.throwsAsync(load('/nowhere.pem'), {
    message: /^\/nowhere\.pem: can't be read .*ssl\.keyStore\.location/,
  })
})

test('a key with a password of its own is named', (t) => {
  const content = { keys: [], lockedKeys: ['zk1'], certificates: [], revoked: [] }
  t.throws(() => ownCertificates(content, 'server', '/keys.jks'), {
    message:
      /^\/keys\.jks: the key of zk1 has a password of its own; expected .* keytool -keypasswd -alias zk1/,
  })
})

test('a key in PKCS12 with a password of its own is an error', async (t) => {
  // Java's KeyStore.setKeyEntry makes such files, and keytool doesn't.
  const location = 'test/server/io/tls/own-password.p12'
  const keyStore = { ...defaultTls('ssl.').keyStore, location, password: 'changeit' }
  await t.throwsAsync(load(ownKeyStore, [], { keyStore }), {
    name: 'TlsError',
    message: /own-password\.p12: .*a key in it has a password of its own; expected the file's/,
  })
})

test('an authority whose certificates can’t be checked for revocation is an error', async (t) => {
  const other = new Authority(certificates, 'revoking')
  const [own, others] = [authority, other].map(({ trusted }) => readFileSync(trusted, 'utf8')) as [
    string,
    string,
  ]
  const trusting = async (...texts: readonly string[]): Promise<string> => {
    const location = fileOf('lists.pem', texts.join(''))
    const errors: string[] = []
    const trustStore = { ...defaultTls('ssl.').trustStore, location }
    await load(ownKeyStore, errors, { crl: true, trustStore })
    return errors.join()
  }
  const expired = other.revocationList(undefined, [2020, 2021])
  const early = other.revocationList(undefined, [2090, 2100])
  for (const [list, reason] of [
    [expired, /lists\.pem: the revocation list of CN=revoking expired on .* 2021.*; expected/],
    [early, /the revocation list of CN=revoking is valid only from .* 2090/],
    [authority.revocationList(), /there is no revocation list of CN=revoking/],
    ['', /there is no revocation list; expected/],
  ] as const)
    await t.throwsAsync(trusting(others, list), { name: 'TlsError', message: reason })
  const list = authority.revocationList()
  t.regex(
    await trusting(own, others, expired, list),
    /CN=revoking expired on .*; its certificates are refused/,
  )
  t.regex(
    await trusting(own, others, list),
    /no revocation list of CN=revoking; its certificates are refused/,
  )
  // The new list is behind the old one.
  t.is(await trusting(others, expired, other.revocationList()), '')
})

test('files are read as people save them: other line ends, a byte order mark, the chain before the key', async (t) => {
  const authorities = readFileSync(authority.trusted, 'utf8')
  const text = `\ufeff${authorities}${certificate}${key}`.replaceAll('\n', '\r\n')
  const { cert } = (await load(fileOf('windows.pem', text))).serverOptions()
  t.is(String(cert).split('BEGIN').length, 3)
  t.true(String(cert).startsWith(certificate.slice(0, 200)))
})

test('an expired certificate is reported, and used all the same', async (t) => {
  const errors: string[] = []
  const file = authority.issue('expired', { years: [2020, 2021] })
  await load(file, errors)
  t.regex(errors.join(), /expired\.pem: certificate 1 expired on Jan  1 .* 2021/)
})
