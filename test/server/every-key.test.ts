/** Each key of `docs/configuration.md` changes the server's behaviour. */
// runner: large
import test from 'ava'
import { offeredKeys } from '../../src/server/config/config.js'
import { accessKeys } from './keys/access-keys.js'
import { adminKeys } from './keys/admin-keys.js'
import { connectionKeys } from './keys/connection-keys.js'
import type { Effects } from './keys/keyed-server.js'
import { metricsKeys } from './keys/metrics-keys.js'
import { saslKeys } from './keys/sasl-keys.js'
import { sessionKeys } from './keys/session-keys.js'
import { sslEffects } from './keys/ssl-keys.js'
import { storageKeys } from './keys/storage-keys.js'
import { throttleKeys } from './keys/throttle-keys.js'
import { tlsKeys } from './keys/tls-keys.js'
import { znodeKeys } from './keys/znode-keys.js'
import { skipUnless, withOpenSsl, withSecondAddress } from '../support/skips.js'

const effects: Effects = {
  ...storageKeys,
  ...connectionKeys,
  ...throttleKeys, // WIRE-82, WIRE-83
  ...sessionKeys,
  ...accessKeys,
  ...sslEffects('ssl.'),
  ...tlsKeys,
  ...znodeKeys,
  ...metricsKeys,
  ...adminKeys,
  ...saslKeys,
}

test('every documented key is tested here', (t) => {
  t.deepEqual(Object.keys(effects).sort(), offeredKeys.map(({ key }) => key).sort())
})

function declareFor(key: string) {
  if (/Address$|httpHost$/.test(key)) return withSecondAddress(test)
  // The other tests would take up the time that these measure.
  if (/handshake/i.test(key)) return test.serial
  // Its simulation would slow down each of the others' trips to the disk.
  if (key === 'groupCommit.enabled') return test.serial
  if (/^ssl\.(server\.)?trustStore\.password/.test(key)) return withOpenSsl(test)
  return skipUnless(
    key !== 'clientTcpKeepAlive' || process.platform === 'linux',
    'needs /proc of Linux',
    test,
  )
}
for (const [key, shows] of Object.entries(effects))
  declareFor(key)(`zoo.cfg: ${key} has its documented effect`, shows)
