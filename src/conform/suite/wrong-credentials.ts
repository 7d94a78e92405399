/** Derives wrong session ids and passwords from right ones. A fixed value could be right on some server, or too far off to test its comparison. */
import { passwordOf } from '../../../spec/session/password.js'
import { equalBytes } from '../../base/collections/copy-bytes.js'

export interface Credentials {
  readonly id: bigint
  readonly passwd: Uint8Array
}

/** Successive attempts differ from the right password in its last byte, differ in its first byte, and are blank. */
export function deriveWrongPassword(right: Uint8Array, attempt = 0): Uint8Array {
  const flip = (at: number) => right.map((byte, place) => (place === at ? byte ^ 1 : byte))
  const wrong = [flip(right.length - 1), flip(0), new Uint8Array(16)].filter(
    (each) => !equalBytes(each, right),
  )
  return wrong[attempt % wrong.length]!
}

/** Neither a counter nor a clock changes this bit during a run, and it is no part of the server's number (SESSION-12). */
const distantBit = 1n << 54n

/** A session that doesn't exist. Its password is the likeliest to be accepted, so that only the id is wrong. */
export function deriveUnknownSession(right: Credentials): Credentials {
  const id = right.id ^ distantBit
  return { id, passwd: equalBytes(right.passwd, passwordOf(right.id)) ? passwordOf(id) : right.passwd }
}

/** The credentials with which a client asks for a new session. */
export const noSession: Credentials = { id: 0n, passwd: new Uint8Array(16) }
