/** Maps a verified TLS client certificate to its ZooKeeper ACL identities. */
import type { Id } from '../../../spec/vocabulary/index.js'
import { subjectName } from './subject-name.js'

/** @param certificate in DER @param superUser the subject whose owner may do everything, if there is one */
export function certifiedIdentities(certificate: Uint8Array, superUser: string | null): readonly Id[] {
  const id = subjectName(certificate)
  const proved = [{ scheme: 'x509', id }] // TLS-30
  return id === superUser ? [{ scheme: 'super', id: '' }, ...proved] : proved // TLS-31
}
