/** A minimal encoder and decoder for the wire-format tests in this folder. They avoid the project's own codec, which is under test too. */

export const int = (value: number): Buffer => {
  const bytes = Buffer.alloc(4)
  bytes.writeInt32BE(value)
  return bytes
}
export const long = (value: bigint): Buffer => {
  const bytes = Buffer.alloc(8)
  bytes.writeBigInt64BE(value)
  return bytes
}
export const buffer = (value: string | Uint8Array | null): Buffer =>
  value === null ? int(-1) : Buffer.concat([int(Buffer.from(value).length), Buffer.from(value)])
export const frame = (...parts: Buffer[]): Buffer => {
  const body = Buffer.concat(parts)
  return Buffer.concat([int(body.length), body])
}
export const no = Buffer.from([0])
/** A ConnectRequest with a timeout of 10 s. `seen` is lastZxidSeen. `old` clients omit the final readOnly flag. */
export const hello = ({
  version = 0,
  id = 0n,
  passwd = new Uint8Array(16) as Uint8Array | null,
  seen = 0n,
  old = false,
} = {}): Buffer =>
  frame(int(version), long(seen), int(10_000), long(id), buffer(passwd), ...(old ? [] : [no]))
export const ask = (xid: number, type: number, ...record: Buffer[]): Buffer =>
  frame(int(xid), int(type), ...record)
/** A ping has the fixed xid -2, and the opcode 11. */
export const ping = ask(-2, 11)

export const headerOf = (bytes: Buffer) => ({
  xid: bytes.readInt32BE(0),
  zxid: bytes.readBigInt64BE(4),
  err: bytes.readInt32BE(12),
  body: bytes.subarray(16).toString('hex'),
})

export const hex = (...parts: Buffer[]): string => Buffer.concat(parts).toString('hex')
/** Matches `count` arbitrary bytes, in a pattern of hexadecimal digits. */
export const any = (count: number): string => '.'.repeat(2 * count)

/** The header of a part of a multi. */
export const part = (type: number, err: number, done = false): Buffer =>
  Buffer.concat([int(type), Buffer.from([done ? 1 : 0]), int(err)])

/** The header after the last part. */
export const end = part(-1, -1, true)
