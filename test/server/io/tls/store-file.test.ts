/** Key stores and trust stores as people save them, and files that they take for such. */
import { X509Certificate } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { readStore } from '../../../../src/server/io/tls/store-file.js'
import { authority, certificates, ownKeyStore, stranger } from '../../../support/secured-server.js'

const [own, other] = [readFileSync(ownKeyStore, 'utf8'), readFileSync(stranger, 'utf8')]

function read(name: string, content: string | Buffer, type: 'PEM' | 'PKCS12' | null = null) {
  const location = join(certificates, name)
  writeFileSync(location, content)
  return readStore({ location, type, password: null, passwordPath: null }, 'ssl.keyStore')
}

const inOneLine = (text: string): string =>
  text.replaceAll(
    /(-----BEGIN.*-----\n)([^-]+)/g,
    (_, begin: string, body: string) => `${begin}${body.replaceAll('\n', '')}\n`,
  )

const saved: Readonly<Record<string, string | Buffer>> = {
  'with the line ends of Windows and a byte order mark': `\ufeff${own}${other}`.replaceAll('\n', '\r\n'),
  'in UTF-16': Buffer.from(`\ufeff${own}${other}`, 'utf16le'),
  'with comments': `# ours\n${own}\nSubject: CN=other - a stranger\n${other}`,
  'with spaces around the lines': `${own}${other}`.replaceAll('\n', ' \n  '),
  'without an end of the line between two files': `${own.trim()}${other.trim()}`,
  'with each block in one line': inOneLine(own + other),
}
for (const [name, content] of Object.entries(saved))
  test(`a PEM file ${name} is read`, async (t) => {
    const { keys, certificates } = await read('saved.pem', content)
    t.deepEqual(
      keys.map(({ key }, at) => certificates[at]!.certificate.checkPrivateKey(key)),
      [true, true],
    )
  })

const der = new X509Certificate(readFileSync(authority.trusted)).raw
const mistaken: Readonly<Record<string, [string | Buffer, RegExp]>> = {
  'a key store of the type JCEKS': [
    Buffer.from('cecececE00000002', 'hex'),
    /type JCEKS; expected PKCS12, as keytool -importkeystore/,
  ],
  'a certificate in DER': [der, /in DER; expected PEM, as openssl x509 -inform DER/],
  'PEM where zoo.cfg says PKCS12': [
    own,
    /the content is PEM, but ssl\.keyStore\.type is PKCS12; expected ssl\.keyStore\.type=PEM/,
  ],
}
for (const [name, [content, message]] of Object.entries(mistaken))
  test(`${name} is refused, and the message says what to do`, async (t) => {
    await t.throwsAsync(read('mistaken', content, name.startsWith('PEM') ? 'PKCS12' : null), {
      name: 'TlsError',
      message,
    })
  })
