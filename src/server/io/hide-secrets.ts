/**
 * Replaces the credentials in a trace by stand-ins, with which the spec takes the same steps. So `zoospec trace check` needs no
 * knowledge of this, and nobody can log in with a trace, or guess a password from its hash.
 */
import { createHash, createHmac, randomBytes } from 'node:crypto'
import type { Bytes } from '../../../spec/vocabulary/index.js'
import type { Tracer } from '../trace/trace-event.js'

type Fields = Record<string, unknown>

const hash = (algorithm: string, text: string) => createHash(algorithm).update(text).digest('base64')

/** @param algorithm the hash of the digest scheme, by its name in Node */
export function hideSecrets(tracer: Tracer, algorithm: string): Tracer {
  const key = randomBytes(32)

  /** The stand-in follows from the password's hash, because an ACL may mention a user who authenticates only later. */
  const standIn = (user: string, digest: string) =>
    `${user}:${createHmac('sha256', key).update(digest).digest('hex')}`

  /** Other texts, such as the masked `user:x`, match no password. The spec's hash is always SHA-1. */
  const hideDigest = (id: string) =>
    id.replace(
      /^([^:]*):([\w+/]{22,}=*)$/,
      (_, user: string, digest: string) => `${user}:${hash('sha1', standIn(user, digest))}`,
    )

  function hideCredentials(scheme: unknown, auth: Bytes): Bytes {
    if (scheme === 'ensemble') return auth
    if (scheme !== 'digest') return new Uint8Array()
    const text = Buffer.from(auth).toString()
    return Buffer.from(standIn(text.split(':', 1)[0]!, hash(algorithm, text)))
  }

  function hide(value: unknown): unknown {
    if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value
    if (Array.isArray(value)) return value.map(hide)
    const fields: Fields = Object.fromEntries(Object.entries(value).map(([name, each]) => [name, hide(each)]))
    const { scheme, id, superDigest, auth, token } = fields
    if (scheme === 'digest' && typeof id === 'string') fields['id'] = hideDigest(id)
    if (typeof superDigest === 'string') fields['superDigest'] = hideDigest(superDigest)
    if (auth instanceof Uint8Array) fields['auth'] = hideCredentials(scheme, auth)
    if (token instanceof Uint8Array) fields['token'] = new Uint8Array()
    return fields
  }

  return (event) => {
    if (event.subsystem !== 'service') return tracer(event)
    tracer({ ...event, input: hide(event.input) as typeof event.input })
  }
}
