/** Hashes and nonces for DIGEST-MD5. */
import { createHash, randomBytes } from 'node:crypto'
import type { DigestTools } from '../sasl/digest-md5.js'

export const nodeDigestTools: DigestTools = {
  md5: (bytes) => createHash('md5').update(bytes).digest(),
  nonce: () => randomBytes(24).toString('hex'),
}
