/** `zoospec backup` and `zoospec restore` of an admin server that demands certificates, as docs/running.md advises it. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { main as backup } from '../../src/cli/backup/backup-command.js'
import { main as restore } from '../../src/cli/backup/restore-command.js'
import { run } from '../server/keys/keyed-server.js'
import { adminFor } from '../support/admin.js'
import { Authority } from '../support/certificates.js'
import { temporaryFolder } from '../support/folders.js'
import { withSlashes } from '../support/with-slashes.js'

const silent = { write() {} }

test('a backup and a restoration show a certificate, and trust the authority that is named', async (t) => {
  const folder = temporaryFolder(t)
  const authority = new Authority(folder)
  const { server } = await run(t, [
    `ssl.quorum.keyStore.location=${withSlashes(authority.issue('server'))}`,
    `ssl.quorum.trustStore.location=${withSlashes(authority.trusted)}`,
    ...['admin.forceHttps=true', 'admin.needClientAuth=true', 'admin.rateLimiterIntervalInMS=0'],
  ])
  const address = `127.0.0.1:${await adminFor(t, server)}`
  const url = `https://${address}`
  const whole = authority.issue('operator')
  const [cert, key] = ['cert.pem', 'key.pem'].map((name) => join(folder, name)) as [string, string]
  const [, ownKey = '', ownCertificate = ''] = /^(.*?)(-----BEGIN CERT.*)$/s.exec(
    readFileSync(whole, 'utf8'),
  )!
  writeFileSync(cert, ownCertificate)
  writeFileSync(key, ownKey)
  const locked = authority.issue('locked', { password: 'secret' })
  const jks = authority.trustedAsJks('secret')
  const trust = ['--cacert', authority.trusted]
  for (const [at, flags] of [
    [url, [...trust, '--cert', whole]],
    [address, [...trust, '--cert', cert, '--key', key]],
    [url, ['--cacert', jks, '--cert', locked, '--pass', 'secret']],
  ] as const) {
    const file = join(temporaryFolder(t), 'a.bak')
    t.is(await backup([at, ...flags, '--out', file], silent), 0)
    t.is(await restore([file, at, ...flags], silent), 0)
  }
  const file = join(folder, 'none.bak')
  const refused = (flags: readonly string[], message: RegExp, at = url) =>
    t.throwsAsync(backup([at, ...flags, '--out', file], silent), { message }, flags.join(' '))
  await refused(trust, /does not answer: .*If it demands a certificate, name one that it accepts with --cert/)
  await refused(['--cert', whole], /does not answer: .*--cacert/)
  await refused([...trust, '--cert', cert], /has no private key/)
  await refused([...trust, '--cert', locked], /password is missing.*; name it with --pass/)
  await refused([...trust, '--key', key], /--key needs --cert/)
  await refused(trust, /--cacert is for HTTPS/, `http://${address}`)
  await refused(['--cacert', join(folder, 'x.pem')], /x\.pem: can't be read/)
})
