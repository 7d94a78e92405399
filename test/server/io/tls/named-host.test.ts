/** Whose certificate it is. */
import { X509Certificate } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { isIP } from 'node:net'
import test from 'ava'
import { misnamed, systemReverse } from '../../../../src/server/io/tls/named-host.js'
import { Authority } from '../../../support/certificates.js'
import { temporaryFolder } from '../../../support/folders.js'
import { namedHosts } from '../../../support/named-hosts.js'

test('TLS-64: a certificate names the host by address, by its known name, or by the name that the address has', async (t) => {
  const folder = temporaryFolder(t)
  const authority = new Authority(folder)
  const certificateFor = (...names: string[]) =>
    new X509Certificate(readFileSync(authority.issue('server', { names })))
  const here = { address: '::ffff:127.0.0.1' }
  const reverse = async () => ['b.example']
  t.is(await misnamed(certificateFor('IP:127.0.0.1'), here, undefined), undefined)
  t.is(
    await misnamed(certificateFor('DNS:*.hosts.example'), { ...here, name: 'a.hosts.example' }, undefined),
    undefined,
  )
  t.is(await misnamed(certificateFor('DNS:b.example'), here, reverse), undefined)
  t.is(
    await misnamed(certificateFor('DNS:a.example'), { ...here, name: '127.0.0.1' }, reverse),
    'its certificate is for DNS:a.example, and not for 127.0.0.1 or b.example',
  )
  t.is(
    await misnamed(certificateFor('DNS:b.example'), here, undefined),
    'its certificate is for DNS:b.example, and not for 127.0.0.1',
  )
  // A known name counts alone.
  t.regex(
    (await misnamed(certificateFor('DNS:b.example'), { ...here, name: 'a.example' }, reverse)) ?? '',
    /a\.example/,
  )
})

test('TLS-64: a certificate may have another server’s name if that one leads to the address', async (t) => {
  const folder = temporaryFolder(t)
  const file = new Authority(folder).issue('server', { names: ['DNS:localhost', 'DNS:zk2.invalid'] })
  const certificate = new X509Certificate(readFileSync(file))
  const others = ['zk1.invalid', 'zk2.invalid', 'localhost']
  const back = async () => ['container.invalid']
  t.is(await misnamed(certificate, { address: '::ffff:127.0.0.1', others }, back), undefined)
  t.is(await misnamed(certificate, { address: '127.0.0.1', name: '127.0.0.1', others }, undefined), undefined)
  t.is(
    await misnamed(certificate, { address: '127.0.0.9', others: others.slice(0, 2) }, back),
    'its certificate is for DNS:localhost, DNS:zk2.invalid, and not for 127.0.0.9 or container.invalid; zk2.invalid leads to no address',
  )
})

test('TLS-27: a certificate names the hosts that it names for Apache', async (t) => {
  const folder = temporaryFolder(t)
  for (const { about, file, host, fits } of namedHosts(folder)) {
    const from = isIP(host) === 0 ? { address: '192.0.2.77', name: host } : { address: host }
    t.is(
      (await misnamed(new X509Certificate(readFileSync(file)), from, undefined)) === undefined,
      fits,
      about,
    )
  }
})

test('an address leads back to a name', async (t) => {
  t.deepEqual(await systemReverse('127.0.0.1'), ['localhost'])
})
