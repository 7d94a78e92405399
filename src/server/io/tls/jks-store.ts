/** Key stores and trust stores in Java's own format, which Java wrote by default before version 9. */
import { createPrivateKey, X509Certificate } from 'node:crypto'
import { createRequire } from 'node:module'
import type Jks from 'jks-js'
import { reasonOf } from '../../storage/errors.js'
import { inJavasOrder } from '../../../base/tls/java-order.js'
import { PasswordError, type StoreContent } from './store-content.js'

export function readJks(bytes: Buffer, password: string | undefined): StoreContent {
  // Few servers need it, and it takes 10 MB.
  const jks = createRequire(import.meta.url)('jks-js') as typeof Jks
  const entries = withPassword(() => jks.parseJks(bytes, password ?? ''))
  const [keys, certificates, lockedKeys] = [[], [], []] as [
    StoreContent['keys'][number][],
    StoreContent['certificates'][number][],
    string[],
  ]
  for (const alias of inJavasOrder(entries.map((entry) => entry.alias))) {
    const entry = entries.find((each) => each.alias === alias)!
    const add = (value: Buffer, isTrusted: boolean): void =>
      void certificates.push({ alias, certificate: new X509Certificate(value), isTrusted })
    if ('cert' in entry) {
      add(entry.cert.value, true)
      continue
    }
    for (const { value } of entry.chain) add(value, false)
    try {
      const key = withPassword(() => jks.decrypt(entry.protectedPrivateKey, password ?? ''))
      keys.push({ alias, key: createPrivateKey(key) })
    } catch (error) {
      if (!(error instanceof PasswordError)) throw error
      lockedKeys.push(alias)
    }
  }
  return { keys, lockedKeys, certificates, revoked: [] }
}

function withPassword<T>(read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw /password|recover/i.test(reasonOf(error)) ? new PasswordError(reasonOf(error)) : error
  }
}
