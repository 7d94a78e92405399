/**
 * Computes a session's password. Every server derives it from the session's id (SESSION-14), so that a session can move to a
 * server that has never seen it. The algorithm is the 48-bit linear congruential generator of `java.util.Random`.
 */
import type { Bytes, SessionId } from '../vocabulary/index.js'

/**
 * The constant that Apache combines with a session's id to derive its password. It is public, so passwords guard against
 * mistakes, not against attackers (SESSION-15).
 */
const secret = 0xb3415c00n

const multiplier = 0x5deece66dn
const increment = 0xbn
const mask = (1n << 48n) - 1n

/** The 16 bytes of the password for a session's id. */
export function passwordOf(id: SessionId): Bytes {
  let seed = (BigInt.asUintN(64, id) ^ secret ^ multiplier) & mask
  const password = new Uint8Array(16)
  for (let at = 0; at < 16; at += 4) {
    seed = (seed * multiplier + increment) & mask
    // Each iteration writes the upper 32 bits of the 48-bit `seed` to the password, least significant byte first.
    const word = Number(seed >> 16n)
    for (let byte = 0; byte < 4; byte++) password[at + byte] = (word >>> (8 * byte)) & 0xff
  }
  return password
}

export const isSamePassword = (a: Bytes, b: Bytes): boolean =>
  a.length === b.length && a.every((byte, at) => byte === b[at])
