/** Wire-format tests of `zoospec conform` for framing and single requests: raw bytes to send, and the expected replies. */
import { ask, buffer, end, frame, int, long, no, part, ping } from './by-hand.js'
import type { Exchange, Exchanges } from './exchange.js'

/** Requests that fail with MarshallingError, between two writes whose zxids must follow each other. */
function takingNoZxid(
  at: (path: string) => string,
  ...requests: readonly Buffer[]
): Pick<Exchange, 'sent' | 'replies' | 'zxids'> {
  const write = (xid: number) => ask(xid, 2, buffer(at('/nothing')), int(-1))
  const written = (xid: number) => ({ xid, err: -101, body: '' })
  // WIRE-45: a record may follow the header of a multi's reply.
  const failed = (request: Buffer) => ({
    xid: request.readInt32BE(4),
    err: -5,
    body: request.readInt32BE(8) === 14 ? '.*' : '',
  })
  return {
    sent: [write(5), ...requests, write(9)],
    replies: [written(5), ...requests.map(failed), written(9)],
    zxids: [...requests.map(() => 0n), 1n],
  }
}

const invalidWrite = ask(6, 14, part(2, -1), buffer(null), int(-1), end)

export const frameExchanges: Exchanges = (at) => [
  { rule: 'WIRE-16', title: 'a negative length closes the connection', sent: [int(-1)], closes: true },
  {
    rule: 'WIRE-16',
    title: 'a length above the limit closes the connection',
    sent: [int(0x100000)],
    forLimit: (limit) => ({
      before: { sent: [ask(-2, 11, Buffer.alloc(limit - 8))], replies: [{ xid: -2, err: 0, body: '' }] },
      sent: [int(limit + 1)],
    }),
    closes: true,
  },
  {
    rule: 'WIRE-17',
    title: 'a four-letter word after the handshake is a length, and too long',
    sent: [Buffer.from('ruok')],
    closes: true,
  },
  {
    rule: 'WIRE-40',
    title: 'an empty frame closes the connection',
    isDestructive: true,
    sent: [frame()],
    closes: true,
  },
  {
    rule: 'WIRE-40',
    title: 'half a header closes the connection',
    isDestructive: true,
    sent: [frame(int(1))],
    closes: true,
  },
  {
    rule: 'WIRE-41',
    title: 'an unknown type is refused with zxid -1, and the connection is closed',
    sent: [ask(5, 200)],
    replies: [{ xid: 5, err: -6, body: '', zxid: -1n }],
    closes: true,
  },
  {
    rule: 'WIRE-41',
    title: 'type 0 is unknown',
    sent: [ask(5, 0)],
    replies: [{ xid: 5, err: -6, body: '', zxid: -1n }],
    closes: true,
  },
  {
    rule: 'WIRE-42',
    title: 'a truncated read fails, and the connection continues',
    sent: [ask(5, 4, buffer('/').subarray(0, 2))],
    replies: [{ xid: 5, err: -5, body: '' }],
  },
  {
    rule: 'WIRE-42',
    title: 'a path that is longer than its frame can’t be read',
    sent: [ask(5, 3, int(1000), no)],
    replies: [{ xid: 5, err: -5, body: '' }],
  },
  ...[-2, -3, -100].map((count): Exchange => ({
    rule: 'WIRE-11',
    title: `a vector with a count of ${count} is empty`,
    isDestructive: true,
    sent: [ask(-8, 101, long(0n), int(count), int(count), int(count))],
    replies: [{ xid: -8, err: 0, body: '' }],
  })),
  {
    rule: 'WIRE-11',
    title: 'a string with a length of -2 can’t be read',
    sent: [ask(5, 4, int(-2), no)],
    replies: [{ xid: 5, err: -5, body: '' }],
  },
  {
    rule: 'WIRE-42',
    title: 'a truncated write fails, and the connection continues',
    isDestructive: true,
    sent: [ask(5, 1, buffer(at('/x')))],
    replies: [{ xid: 5, err: -5, body: '' }],
  },
  {
    rule: 'WIRE-42',
    title: 'a multi without an end can’t be read',
    sent: [ask(5, 14)],
    replies: [{ xid: 5, err: -5, body: '' }],
  },
  {
    rule: 'WIRE-60',
    title: 'the reply to a multi without parts has only the end mark',
    sent: [ask(5, 14, end)],
    replies: [{ xid: 5, err: 0, body: 'ffffffff01ffffffff' }],
  },
  {
    rule: 'WIRE-11',
    title: 'bytes after a record are ignored',
    sent: [ask(5, 9, buffer('/'), int(7))],
    replies: [{ xid: 5, err: 0, body: '000000012f' }],
  },
  {
    rule: 'SERVICE-32',
    title: 'a ping is answered while no other request arrives',
    sent: [ping],
    replies: [{ xid: -2, err: 0, body: '' }],
    needsIdleServer: true,
  },
  {
    rule: 'WIRE-32, SERVICE-32',
    title: 'a ping with another xid is answered by xid -2',
    sent: [ask(77, 11)],
    replies: [{ xid: -2, err: 0, body: '' }],
  },
  {
    rule: 'WIRE-32',
    title: 'xids are returned, even if they are negative, 0 or repeated',
    source: 'VoltDB/voltdb#5223',
    sent: [ask(-77, 9, buffer('/')), ask(0, 9, buffer('/')), ask(0, 9, buffer('/'))],
    replies: [
      { xid: -77, err: 0 },
      { xid: 0, err: 0 },
      { xid: 0, err: 0 },
    ],
  },
  {
    rule: 'WIRE-33',
    title: 'auth is answered with zxid 0 and its own xid',
    sent: [ask(9, 100, int(0), buffer('digest'), buffer('u:p'))],
    replies: [{ xid: 9, err: 0, body: '', zxid: 0n }],
  },
  {
    rule: 'WIRE-36',
    title: 'an empty list has the count 0, and nothing follows it',
    sent: [ask(5, 103, buffer('/'))],
    replies: [{ xid: 5, err: 0, body: '00000000' }],
  },
  {
    rule: 'WIRE-43',
    title: 'a truncated auth closes the connection',
    sent: [ask(-4, 100, no)],
    closes: true,
  },
  { rule: 'WIRE-43', title: 'a truncated sasl closes the connection', sent: [ask(5, 102, no)], closes: true },
  {
    rule: 'WIRE-43',
    title: 'a null token of sasl closes the connection',
    sent: [ask(5, 102, buffer(null))],
    closes: true,
  },
  {
    rule: 'WIRE-57',
    title: 'a failed auth is answered AuthFailed, and the connection is closed',
    sent: [ask(-4, 100, int(0), buffer('nosuch'), buffer('x'))],
    replies: [{ xid: -4, err: -115, body: '', zxid: 0n }],
    closes: true,
  },
  {
    rule: 'WIRE-55, AUTHENTICATION-21',
    title: 'sasl that is not configured is answered by a null token',
    sent: [ask(5, 102, buffer('x'))],
    replies: [{ xid: 5, err: 0, body: 'ffffffff', zxid: 0n }],
  },
  {
    rule: 'WIRE-56, SERVICE-36',
    title: 'reconfig is disabled on a standalone server',
    sent: [ask(5, 16, buffer(null), buffer(null), buffer('x'), long(-1n))],
    replies: [{ xid: 5, err: -123, body: '' }],
  },
  {
    rule: 'WIRE-56, SERVICE-36',
    title: 'an invalid administrative request takes no zxid',
    isDestructive: true,
    ...takingNoZxid(at, ask(6, 16), ask(7, 16, buffer(null), buffer(null))),
  },
  {
    rule: 'WIRE-45',
    title: 'an invalid write takes at most one zxid',
    isDestructive: true,
    ...takingNoZxid(at, invalidWrite),
    otherwise: [{ ...takingNoZxid(at, invalidWrite), zxids: [1n, 1n] }],
  },
  {
    rule: 'ACL-30, ACL-33',
    title: 'auth with a null scheme fails',
    sent: [ask(-4, 100, int(0), buffer(null), buffer('x'))],
    replies: [{ xid: -4, err: -115, body: '', zxid: 0n }],
    closes: true,
  },
  {
    // Apache closes so soon that its answer is often lost.
    rule: 'ACL-30',
    title: 'auth by digest with null credentials fails',
    sent: [ask(-4, 100, int(0), buffer('digest'), buffer(null))],
    replies: [{ xid: -4, err: -115, body: '', zxid: 0n }],
    closes: true,
    isOursAlone: true,
  },
  {
    rule: 'ACL-32',
    title: 'auth by address succeeds with null credentials',
    sent: [ask(-4, 100, int(0), buffer('ip'), buffer(null))],
    replies: [{ xid: -4, err: 0, body: '', zxid: 0n }],
  },
  {
    rule: 'WATCHER-25',
    title: 'addWatch is answered by an int, 0',
    source: 'ClickHouse/ClickHouse#98499',
    type: 106,
    sent: [ask(5, 106, buffer(at('/nothing')), int(0))],
    replies: [{ xid: 5, err: 0, body: '00000000' }],
  },
  {
    rule: 'WATCHER-26',
    title: 'addWatch with an unknown mode can’t be read',
    type: 106,
    sent: [ask(5, 106, buffer('/'), int(2))],
    replies: [{ xid: 5, err: -5, body: '' }],
  },
  {
    rule: 'WATCHER-66',
    title: 'setWatches with a null list can’t be read',
    isDestructive: true,
    sent: [ask(-8, 101, long(0n), int(-1), int(0), int(0))],
    replies: [{ xid: -8, err: -5, body: '' }],
  },
  {
    rule: 'WATCHER-66',
    title: 'setWatches2 with any null list can’t be read',
    isDestructive: true,
    type: 105,
    sent: [0, 1, 2, 3, 4].map((xid, _, lists) =>
      ask(xid, 105, long(0n), ...lists.map((list) => int(list === xid ? -1 : 0))),
    ),
    replies: [0, 1, 2, 3, 4].map((xid) => ({ xid, err: -5, body: '' })),
  },
  {
    rule: 'WIRE-62',
    title: 'a multi that fails has an error for each part, twice',
    sent: [
      ask(
        5,
        14,
        ...[part(13, -1), buffer('/'), int(-1)],
        ...[part(2, -1), buffer(at('/nothing')), int(-1)],
        ...[part(2, -1), buffer(at('/nothing')), int(-1)],
        end,
      ),
    ],
    replies: [
      {
        xid: 5,
        err: 0,
        body: 'ffffffff000000000000000000ffffffff00ffffff9bffffff9bffffffff00fffffffefffffffeffffffff01ffffffff',
      },
    ],
  },
]
