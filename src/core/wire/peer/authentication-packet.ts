/** The packets by which servers authenticate each other before they speak (AUTHENTICATION-61). */
import { MarshallingError } from '../jute-reader.js'

export type AuthenticationStatus = 'in progress' | 'success' | 'error'

interface AuthenticationPacket {
  readonly status: AuthenticationStatus
  /** The next token of the SASL exchange, or null. */
  readonly token: Uint8Array | null
}

/** The packet's first 8 bytes, with which no message between servers begins. */
const magic = 0x5f243501_3501edccn
const numbers: Readonly<Record<AuthenticationStatus, number>> = { 'in progress': 0, success: 1, error: -1 }
/** The magic (8 bytes), the status (4), and the token's length (4), which is -1 for null. */
const headBytes = 16
/** Tickets of Kerberos can have tens of kilobytes. */
const maxTokenLength = 262_144

export function authenticationPacketBytes({ status, token }: AuthenticationPacket): Buffer {
  const head = Buffer.alloc(headBytes)
  head.writeBigInt64BE(magic, 0)
  head.writeInt32BE(numbers[status], 8)
  head.writeInt32BE(token?.length ?? -1, 12)
  return Buffer.concat([head, token ?? Buffer.alloc(0)])
}

/** Whether a packet begins here; undefined if more bytes are needed to know. */
export function beginsAuthentication(bytes: Buffer): boolean | undefined {
  return bytes.length < 8 ? undefined : bytes.readBigInt64BE(0) === magic
}

/** Reads the first packet. @returns undefined while it is incomplete @throws MarshallingError for invalid bytes */
export function readAuthenticationPacket(
  bytes: Buffer,
): { readonly packet: AuthenticationPacket; readonly length: number } | undefined {
  if (bytes.length < headBytes) return undefined
  const begin = bytes.readBigInt64BE(0)
  if (begin !== magic)
    throw new MarshallingError(0, 'an authentication packet', `0x${BigInt.asUintN(64, begin).toString(16)}`)
  const number = bytes.readInt32BE(8)
  const status = (Object.keys(numbers) as AuthenticationStatus[]).find((each) => numbers[each] === number)
  if (status === undefined) throw new MarshallingError(8, 'the status 0, 1 or -1', String(number))
  const size = bytes.readInt32BE(12)
  if (size < -1 || size > maxTokenLength)
    throw new MarshallingError(12, `a token of up to ${maxTokenLength} bytes, or -1`, String(size))
  const length = headBytes + Math.max(0, size)
  if (bytes.length < length) return undefined
  const token = size < 0 ? null : bytes.subarray(headBytes, length)
  return { packet: { status, token }, length }
}
