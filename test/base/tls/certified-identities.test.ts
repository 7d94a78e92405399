/** Subjects of certificates as text. Java writes the expected ones. */
import { execFileSync } from 'node:child_process'
import { X509Certificate } from 'node:crypto'
import test from 'ava'
import { certifiedIdentities } from '../../../src/base/tls/certified-identities.js'
import { openSslCipher } from '../../../src/base/tls/tls-settings.js'
import { withOpenSsl } from '../../support/skips.js'

/** A certificate with this subject, in OpenSSL's notation. */
function certificateOf(subject: string): Buffer {
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes', '-keyout', '/dev/null']
  const args = ['req', '-x509', ...key, '-days', '2', '-utf8', '-multivalue-rdn', '-subj', subject]
  return new X509Certificate(execFileSync('openssl', args, { stdio: ['ignore', 'pipe', 'ignore'] })).raw
}

const subjects: Readonly<Record<string, string>> = {
  '/C=DE/O=Example, Inc./CN=ann/emailAddress=ann@example.org':
    '1.2.840.113549.1.9.1=#160f616e6e406578616d706c652e6f7267,CN=ann,O=Example\\, Inc.,C=DE',
  '/DC=org/DC=example/UID=42/CN= lead and trail  ': 'CN=\\ lead and trail\\ \\ ,UID=42,DC=example,DC=org',
  '/CN=#a=b;<c>"q"/street=Main St': 'STREET=Main St,CN=\\#a\\=b\\;\\<c\\>\\"q\\"',
  '/O=x/CN=a+OU=b+O=c': 'CN=a+O=c+OU=b,O=x',
  '/CN=Jürgen Ω/title=Dr': '2.5.4.12=#0c024472,CN=Jürgen Ω',
}

for (const [subject, id] of Object.entries(subjects))
  withOpenSsl(test)(`TLS-30: the subject ${subject} is ${id}`, (t) => {
    t.deepEqual(certifiedIdentities(certificateOf(subject), null), [{ scheme: 'x509', id }])
  })

withOpenSsl(test)('TLS-31: the super user’s certificate also proves the identity super', (t) => {
  const certificate = certificateOf('/CN=root')
  const own = { scheme: 'x509', id: 'CN=root' }
  t.deepEqual(certifiedIdentities(certificate, 'CN=root'), [{ scheme: 'super', id: '' }, own])
  t.deepEqual(certifiedIdentities(certificate, 'CN=other'), [own])
})

test('Java’s names of cipher suites are OpenSSL’s', (t) => {
  const names = {
    TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256: 'ECDHE-RSA-AES128-GCM-SHA256',
    TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA384: 'ECDHE-ECDSA-AES256-SHA384',
    TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256: 'ECDHE-RSA-CHACHA20-POLY1305',
    TLS_RSA_WITH_AES_128_CBC_SHA: 'AES128-SHA',
    TLS_AES_128_GCM_SHA256: 'TLS_AES_128_GCM_SHA256',
  }
  for (const [name, expected] of Object.entries(names)) t.is(openSslCipher(name), expected)
})
