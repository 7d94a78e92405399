/** What key stores and trust stores contain, whatever their format is. */
import type { KeyObject, X509Certificate } from 'node:crypto'

/** What a store contains. An alias is the name of an entry, for messages. */
export interface StoreContent {
  /** In the order in which Java lists them. */
  readonly keys: readonly { readonly alias: string; readonly key: KeyObject }[]
  /** The aliases of keys that the store's password doesn't open. */
  readonly lockedKeys: readonly string[]
  readonly certificates: readonly {
    readonly alias: string
    readonly certificate: X509Certificate
    /** Whether it was put there to be trusted, and not as a part of a key's chain. */
    readonly isTrusted: boolean
  }[]
  /** Revocation lists, as PEM. */
  readonly revoked: readonly string[]
}

/** Reads one format. Throws {@link PasswordError} if the password is missing or wrong. */
export type ReadStore = (bytes: Buffer, password: string | undefined) => StoreContent

/** The file's content needs another password, or one at all. */
export class PasswordError extends Error {
  override readonly name = 'PasswordError'
}
