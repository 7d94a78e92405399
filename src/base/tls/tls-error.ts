/** An error in a key store, a trust store or a certificate. The message has the file, the alias, the reason and what to do. */
export class TlsError extends Error {
  override readonly name = 'TlsError'
}
