/** Keys of Apache's `zoo.cfg` that restrict access in a way that zoospec doesn't support: the server doesn't start with them. */
import { defaultConfig, type OfferedKey } from './config.js'

interface RefusedKey {
  readonly key: string
  readonly why: string
  /** Values that restrict nothing, in small letters: the server starts with them. */
  readonly harmless: readonly string[]
}

const javaClass = "classes for Java can't be loaded"

function refused(why: string, harmless: readonly string[], ...keys: string[]): RefusedKey[] {
  return keys.map((key) => ({ key, why, harmless }))
}

export const refusedKeys: readonly RefusedKey[] = [
  ...refused('OCSP is not supported; use revocation lists (crl)', ['false'], 'ssl.ocsp', 'ssl.quorum.ocsp'),
  ...refused(javaClass, ['x509'], 'ssl.authProvider', 'ssl.quorum.authProvider'),
  ...refused(javaClass, [], 'ssl.context.supplier.class', 'ssl.quorum.context.supplier.class'),
  ...refused('OpenSSL in Node.js does not run in FIPS mode', ['false'], 'fips-mode'),
  ...refused('the Prometheus endpoint does not support TLS', ['-1'], 'metricsProvider.httpsPort'),
]

/** Why the server can't start with a line; undefined if it can. The caller prepends the line's location. */
export function refusalOf(name: string, value: string): string | undefined {
  const found = refusedKeys.find(({ key }) => key === name)
  const word = plainValue(value).toLowerCase()
  const isOff = found?.harmless.includes('false') === true && ['', 'no', 'off', '0'].includes(word)
  if (found === undefined || isOff || found.harmless.includes(word)) return undefined
  return `${name} is "${value}", but ${found.why}: the server would accept connections that this line forbids; expected ${[...found.harmless, 'no such line'].join(' or ')}`
}

// Values that restrict nothing, though their key could. The server starts with them, however they are written.

/** A value without its quotes and the comment behind it, which Apache takes for parts of it. */
function plainValue(value: string): string {
  return value
    .replace(/\s+#.*$/, '')
    .replace(/^(["'])(.*)\1$/, '$2')
    .trim()
}

/** What an invalid value means if it restricts nothing: '' for the default. Undefined if it may restrict access. */
export function harmlessMeaning(key: OfferedKey, value: string): string | undefined {
  // Without an address Java listens on the loopback address alone.
  if (value === '') return /(PortAddress|Host|Port)$/.test(key.key) ? undefined : ''
  if (key.expects !== 'true or false') return undefined
  const word = plainValue(value)
  if (/^(false|no|off|0)$/i.test(word)) return 'false'
  return key.default === 'true' && /^(true|yes|on|1)$/i.test(word) ? 'true' : undefined
}

/** Whether a line restricts nothing, so that the server may ignore it in a variable that doesn't count. */
export function isHarmless(key: OfferedKey, value: string): boolean {
  const meaning = harmlessMeaning(key, value)
  if (meaning === '' || meaning === key.default) return true
  // Compares with the defaults of a `zoo.cfg`, in which a missing address means all interfaces.
  const initial = { ...defaultConfig(), clientPortAddress: null, secureClientPortAddress: null }
  const changed = { ...initial }
  return key.set(changed, value) && JSON.stringify(changed) === JSON.stringify(initial)
}
