/** Which chains are accepted: `test/interop/judged-chains.long.test.ts` asks Java the same. */
import { readFileSync } from 'node:fs'
import test from 'ava'
import { readPem } from '../../../../src/server/io/tls/pem-store.js'
import { Revocations } from '../../../../src/server/io/tls/revocations.js'
import { Trust } from '../../../../src/server/io/tls/trust.js'
import { temporaryFolder } from '../../../support/folders.js'
import { judgedDetails } from '../../../support/judged-details.js'

test('TLS-24: keys, signatures, demands and revocation lists count as in Java', (t) => {
  const folder = temporaryFolder(t)
  const certificatesIn = (file: string) =>
    readPem(readFileSync(file), undefined).certificates.map(({ certificate }) => certificate)
  for (const { name, trusted, shown, accepted } of judgedDetails(folder)) {
    const { revoked } = readPem(readFileSync(trusted), undefined)
    const revocations = revoked.length > 0 ? new Revocations(revoked) : undefined
    const trust = new Trust(certificatesIn(trusted), revocations)
    const found = (['client', 'server'] as const).filter(
      (use) => trust.refusalOf({ certificates: certificatesIn(shown), use, isVerified: false }) === undefined,
    )
    t.deepEqual(found, [...accepted], name)
  }
})
