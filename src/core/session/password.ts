/**
 * Derives a session's password from its id. The members of an ensemble do that as Apache does, so that every server can
 * verify it (SESSION-14). Anybody who knows the id can therefore compute the password (SESSION-15).
 */
import type { Bytes, SessionId } from '../../../spec/vocabulary/index.js'

const secret = 0xb341_5c00n
// The constants of `java.util.Random`, which Apache seeds with `id ^ secret`.
const multiplier = 0x5_deec_e66dn
const mask = (1n << 48n) - 1n

/** Returns the passwords that a server accepts for a session. It gives the first one to the client. */
export type Passwords = (id: SessionId) => readonly [Bytes, ...Bytes[]]

/** SESSION-14: the password of a session in an ensemble. */
export function passwordOf(id: SessionId): Bytes {
  const password = new Uint8Array(16)
  const view = new DataView(password.buffer)
  let seed = (BigInt.asUintN(64, id) ^ secret ^ multiplier) & mask
  for (let at = 0; at < password.length; at += 4) {
    seed = (seed * multiplier + 0xbn) & mask
    view.setUint32(at, Number(seed >> 16n), true)
  }
  return password
}
