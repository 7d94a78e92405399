/** Of the certificates in a key store that Java has made, this server shows the same as Java. */
// runner: alone
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { ownCertificates } from '../../src/server/io/tls/own-certificates.js'
import { readStore } from '../../src/server/io/tls/store-file.js'
import { Authority, extendedKeyUsage } from '../support/certificates.js'
import { temporaryFolder } from '../support/folders.js'
import { run } from './stock.js'
import { skipMissing } from '../support/skips.js'
import { findProgram } from '../support/find-program.js'

const past = [2001, 2010] as const

/** Entries of key stores: each is ALIAS=CERTIFICATE. */
const stores: readonly (readonly string[])[] = [
  ['server-2020=old', 'server-2026=good'],
  ['early=early', 'now=good'],
  ['a=old', 'b=early'],
  ['rsa=rsa', 'ec=good'],
  ['rsa=oldrsa', 'ec=good'],
  ['for-servers=server', 'for-clients=client'],
  ['for-clients=client', 'for-servers=server'],
  ['for-clients=client'],
  ['b=good', 'a=good', 'c=good'],
  ['server-2024=good', 'server-2025=good', 'server-2026=good'],
  // They share a place in Java's table.
  ['a=good', 'l=good'],
  // More than Java's first table has places for.
  'zk1 zk2 zk3 ca root x y z w v u'.split(' ').map((name) => `${name}=good`),
]

const java = findProgram('java')
if (!existsSync(java)) skipMissing('Java’s key stores', 'JDK')
else
  test('TLS-26: a server shows the certificates that Java would show', async (t) => {
    const folder = temporaryFolder(t)
    const authority = new Authority(folder)
    const made: Readonly<Record<string, string>> = {
      good: authority.issue('good'),
      old: authority.issue('old', { years: past }),
      early: authority.issue('early', { years: [2090, 2100] }),
      rsa: authority.issue('rsa', { kind: 'rsa' }),
      oldrsa: authority.issue('oldrsa', { kind: 'rsa', years: past }),
      server: authority.issue('server', { extensions: [extendedKeyUsage('serverAuth')] }),
      client: authority.issue('client', { extensions: [extendedKeyUsage('clientAuth')] }),
    }
    const asked = (['PKCS12', 'JKS'] as const).flatMap((type) =>
      stores.map((entries, at) => ({ type, entries, location: join(folder, `${at}.${type}`) })),
    )
    const lines = asked.map(({ type, entries, location }) => {
      const written = entries.map((entry) => {
        const [alias, name] = entry.split('=')
        return `${alias}=${name!.includes('rsa') ? 'RSA' : 'EC'}=${made[name!]}`
      })
      return [type, location, ...written].join(' ')
    })
    const { output } = await run(java, ['test/interop/ChosenByJava.java'], lines)
    const choices = output.trim().split('\n')
    t.is(choices.length, asked.length, output)
    for (const [at, { type, entries, location }] of asked.entries()) {
      const content = await readStore(
        { location, password: 'secret', passwordPath: null, type: null },
        'ssl.keyStore',
      )
      const [ec, rsa, client] = choices[at]!.split(' ')
      const shown = ownCertificates(content, 'server', location)
      const aliasOf = (kind: string) => shown.find(({ key }) => key.asymmetricKeyType === kind)?.alias ?? '-'
      // Java shows an expired certificate to those who know no other kind.
      const expected = { ec, rsa: rsa === 'rsa' && entries.includes('rsa=oldrsa') ? '-' : rsa, client }
      const found = {
        ec: aliasOf('ec'),
        rsa: aliasOf('rsa'),
        client: ownCertificates(content, 'client', location).find(({ alias }) => alias === client)?.alias,
      }
      t.deepEqual(found, expected, `${type}: ${entries.join(', ')}`)
    }
  })
