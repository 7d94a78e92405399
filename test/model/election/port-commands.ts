/** What can happen on a server's election port, with generators and with the bytes of ELECTION-71 to ELECTION-74. */
import * as fc from 'fast-check'

/** The server under test. Servers 1 and 3 are in its first configuration, at the ports 1 and 3. */
export const ownSid = 2
export const firstPeers = [1, 3].map((sid) => [sid, sid] as const)
/** Stands for the sid 2^63 - 1 of an observer without a number. */
export const unnumbered = 99

export type PortCommand =
  /** The election sends the notification with a round. */
  | { readonly type: 'send'; readonly to: number; readonly round: number }
  | { readonly type: 'repeat'; readonly to: number }
  | { readonly type: 'connectAll' }
  /** The last notifications are out of date (BROADCAST-87). */
  | { readonly type: 'retract' }
  /** The election has waited long for a server (ELECTION-39). */
  | { readonly type: 'reconnectSilent'; readonly of: number }
  | { readonly type: 'tick'; readonly ms: number }
  /** The configuration changes to these sids and ports. */
  | { readonly type: 'follow'; readonly peers: readonly (readonly [sid: number, port: number])[] }
  /** The server moves to another port. */
  | { readonly type: 'announce'; readonly port: number }
  /** A server connects, and sends its initial message in chunks of a size. Without ports it is one from before 3.5. */
  | { readonly type: 'dial'; readonly sid: number; readonly ports: readonly number[]; readonly chunk: number }
  /** Somebody connects, and sends no valid initial message. */
  | { readonly type: 'stray'; readonly sends: keyof typeof strayBytes }
  /** A message arrives on the connection with a server. */
  | { readonly type: 'message'; readonly from: number; readonly form: keyof typeof messages }
  /** The connection with a server ends, stops taking bytes, or takes them again. */
  | { readonly type: 'hangUp' | 'clog' | 'unclog'; readonly of: number }
  /** The other side closes the oldest connection that no server uses. */
  | { readonly type: 'leave' }
  | { readonly type: 'up' | 'down'; readonly port: number }
  /** Attempts to connect take long from now on, or all of them come to their end. */
  | { readonly type: 'hold' | 'release' }

const int = (value: number): Buffer => long(BigInt(value)).subarray(4)
function long(value: bigint): Buffer {
  const bytes = Buffer.alloc(8)
  bytes.writeBigInt64BE(value)
  return bytes
}
const framed = (...parts: Buffer[]): Buffer => Buffer.concat([int(Buffer.concat(parts).length), ...parts])

/** ELECTION-71 */
export function initialBytes(sid: number, ports: readonly number[]): Buffer {
  const own = long(sid === unnumbered ? 2n ** 63n - 1n : BigInt(sid))
  if (ports.length === 0) return own
  const text = Buffer.from(ports.map((port) => `host:${port}`).join('|'))
  return Buffer.concat([long(ports.length === 1 ? -65536n : -65535n), own, framed(text)])
}

export const strayBytes = {
  nothing: { bytes: Buffer.alloc(0), isRefused: false },
  'a part': { bytes: initialBytes(3, [3]).subarray(0, -1), isRefused: false },
  'another version': { bytes: long(-65534n), isRefused: true },
  'no address': { bytes: Buffer.concat([long(-65536n), long(3n), int(0)]), isRefused: true },
  'a long address': { bytes: Buffer.concat([long(-65536n), long(3n), int(2049)]), isRefused: true },
  HTTP: { bytes: Buffer.from('GET / HTTP/1.1\r\n\r\n'), isRefused: true },
}

/** ELECTION-73: a server that follows server 3, with a zxid of epoch 7. */
const head = (round: number) => [int(1), long(3n), long(7n << 32n), long(BigInt(round))]
const config = Buffer.from('version=1')
export const notificationBytes = (round: number): Buffer =>
  framed(...head(round), long(8n), int(2), framed(config))

/** ELECTION-72, ELECTION-74: each form of a message, and what the election hears of it. */
export const messages = {
  current: { bytes: notificationBytes(5), outcome: 'epoch 8, version=1' },
  'version 1': { bytes: framed(...head(5), long(8n), int(1), int(0)), outcome: 'epoch 8, null' },
  '40 bytes': { bytes: framed(...head(5), long(8n), int(2)), outcome: 'epoch 8, null' },
  '28 bytes': { bytes: framed(...head(5)), outcome: 'epoch 7, null' },
  short: { bytes: framed(int(0)), outcome: 'dropped' },
  'no state': { bytes: framed(int(4), ...head(5).slice(1)), outcome: 'dropped' },
  inconsistent: { bytes: framed(...head(5), long(8n), int(2), int(10), config), outcome: 'dropped' },
  empty: { bytes: int(0), outcome: 'closed' },
  huge: { bytes: int(524_289), outcome: 'closed' },
}

const keyOf = <Table extends object>(table: Table) =>
  fc.constantFrom(...(Object.keys(table) as (keyof Table)[]))

/** Blocks of commands about one other server. Its configured port is its sid, and it may move to ten more. */
function blocksAbout(sid: number): fc.Arbitrary<readonly PortCommand[]> {
  // The server calls the first observer without a number -1.
  const called = sid === unnumbered ? -1 : sid
  const port = fc.constantFrom(sid, sid, sid + 10)
  const send = fc.nat(9).map((round): PortCommand => ({ type: 'send', to: called, round }))
  const dial = fc
    .tuple(fc.constantFrom([sid], [sid], [sid + 10], [sid, sid + 10], []), fc.constantFrom(1000, 9, 3))
    .map(([ports, chunk]): PortCommand => ({ type: 'dial', sid, ports, chunk }))
  const message = keyOf(messages).map((form): PortCommand => ({ type: 'message', from: called, form }))
  const on = (type: 'hangUp' | 'clog' | 'unclog' | 'reconnectSilent') =>
    fc.constant<PortCommand>({ type, of: called })
  const plain = (type: 'hold' | 'release' | 'connectAll' | 'leave' | 'retract') =>
    fc.constant<PortCommand>({ type })
  const switched = (type: 'up' | 'down') => port.map((at): PortCommand => ({ type, port: at }))
  const tick = (ms: number) => fc.constant<PortCommand>({ type: 'tick', ms })
  const repeat = fc.constant<PortCommand>({ type: 'repeat', to: called })
  const stray = keyOf(strayBytes).map((sends): PortCommand => ({ type: 'stray', sends }))
  const follow = fc
    .tuple(fc.subarray([0, 1, 3, 4]), fc.constantFrom(0, 0, 10))
    .map(([sids, moved]): PortCommand => ({ type: 'follow', peers: sids.map((of) => [of, of + moved]) }))
  const announce = fc.constantFrom<PortCommand>({ type: 'announce', port: 12 }, { type: 'announce', port: 2 })
  const single = fc.oneof(
    ...[send, send, dial, dial, message, repeat, follow, announce, tick(500), on('hangUp')],
    ...[
      switched('up'),
      switched('down'),
      plain('connectAll'),
      plain('leave'),
      plain('retract'),
      on('reconnectSilent'),
    ],
  )
  return fc.oneof(
    fc.tuple(single),
    fc.tuple(single, single),
    fc.tuple(dial, message, send),
    fc.tuple(dial, dial, dial),
    fc.tuple(dial, send, on('hangUp'), tick(1), single, on('hangUp'), tick(1)),
    fc.tuple(dial, on('clog'), send, send, fc.oneof(on('unclog'), on('hangUp'), repeat), on('unclog')),
    fc.tuple(switched('down'), send, send, switched('up'), fc.oneof(plain('connectAll'), dial)),
    fc.tuple(fc.oneof(stray, send), tick(1), tick(999), tick(1)),
    fc.tuple(plain('hold'), fc.oneof(send, dial), single, single, plain('release')),
    fc.tuple(
      single,
      tick(1),
      fc.oneof(tick(999), tick(1000), message),
      tick(1),
      on('reconnectSilent'),
      on('reconnectSilent'),
    ),
    fc.tuple(send, plain('retract'), fc.oneof(dial, repeat)),
    // Two attempts at once, of which the first may fail.
    fc.tuple(switched('down'), plain('hold'), send, dial, plain('release')),
  )
}

/** Most programs are about one server: a smaller or larger sid, in the configuration or not. */
export const portProgram: fc.Arbitrary<readonly PortCommand[]> = fc
  .oneof(
    ...[[1], [1], [3], [3], [0], [4], [1, 3], [unnumbered, ownSid]].map((sids) =>
      fc.array(fc.oneof(...sids.map(blocksAbout)), { minLength: 2, maxLength: 8 }),
    ),
  )
  .map((blocks) => blocks.flat())
