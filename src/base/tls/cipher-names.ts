/** Translates the names of cipher suites: Java uses those of the standard, OpenSSL mostly its own. */

/** `TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256` is `ECDHE-RSA-AES128-GCM-SHA256`. Names of TLS 1.3, and OpenSSL's, stay. */
export function openSslCipher(name: string): string {
  const [, exchange, cipher] = /^(?:TLS|SSL)_(\w+)_WITH_(\w+)$/.exec(name) ?? []
  if (exchange === undefined || cipher === undefined) return name
  const short = cipher
    .replace(/^(AES|CAMELLIA|ARIA)_(\d+)_/, '$1$2-')
    .replace(/^(AES\d+)-CBC_/, '$1-')
    .replace(/^3DES_EDE_CBC_/, 'DES-CBC3-')
    .replace(/^(CHACHA20_POLY1305)_SHA256$/, '$1')
    .replaceAll('_', '-')
  // RSA is the exchange that OpenSSL leaves out.
  return exchange === 'RSA' ? short : `${exchange.replaceAll('_', '-')}-${short}`
}
