/** Wire-format tests of `zoospec conform` for handshakes and four-letter words: raw bytes to send, and the expected response. */
import { deriveUnknownSession, deriveWrongPassword } from '../wrong-credentials.js'
import { any, ask, buffer, frame, hello, hex, int, long, no } from './by-hand.js'
import type { Exchange, Exchanges } from './exchange.js'

/** Version, timeout, id and password of a refusal: zeros. */
const refusal = hex(int(0), int(0), long(0n), buffer(new Uint8Array(16)))
const nothing = { closes: true, welcome: null }

export const handshakeExchanges: Exchanges = () => [
  {
    rule: 'WIRE-22, WIRE-20',
    title: 'an old client, whose handshake has no readOnly byte, gets none',
    source: 'ClickHouse/ClickHouse#53749',
    hello: hello({ old: true }),
    welcome: `${hex(int(0))}${any(12)}${hex(int(16))}${any(16)}`,
  },
  {
    rule: 'SESSION-18, WIRE-20, WIRE-21',
    title: 'a new client gets a readOnly byte, which is 0',
    source: 'ClickHouse/ClickHouse#53749',
    welcome: `${hex(int(0))}${any(12)}${hex(int(16))}${any(16)}00`,
  },
  {
    rule: 'SESSION-18',
    title: 'a client that accepts a read-only server gets readOnly 0 from a writable one',
    hello: frame(int(0), long(0n), int(10_000), long(0n), buffer(new Uint8Array(16)), Buffer.from([1])),
  },
  {
    rule: 'SESSION-13, SESSION-11',
    title: 'a session id is not 0, and its first byte marks no kind of znode',
    welcome: `${hex(int(0))}${any(4)}(?!ff|8000000000000000|0000000000000000)${any(8)}${hex(int(16))}${any(16)}(00)?`,
  },
  {
    rule: 'SESSION-16',
    title: 'the password of a new session is ignored, null and long ones too',
    hello: hello({ passwd: null }),
  },
  {
    rule: 'SESSION-19',
    title: 'the client’s protocol version is ignored',
    isDestructive: true,
    hello: hello({ version: 77 }),
  },
  {
    rule: 'WIRE-11',
    title: 'bytes after a handshake are ignored',
    hello: frame(
      ...[int(0), long(0n), int(10_000), long(0n), buffer(new Uint8Array(16)), no],
      Buffer.from('more'),
    ),
  },
  {
    rule: 'SESSION-42, WIRE-25',
    title: 'a refusal consists of zeros, and closes the connection',
    helloAfter: (session) => hello(deriveUnknownSession(session)),
    welcome: `${refusal}(00)?`,
    closes: true,
  },
  {
    rule: 'SESSION-41, WIRE-25',
    title: 'a wrong password is refused in the same way',
    helloAfter: ({ id, passwd }) => hello({ id, passwd: deriveWrongPassword(passwd) }),
    welcome: `${refusal}(00)?`,
    closes: true,
  },
  {
    rule: 'WIRE-24, SESSION-17, WIRE-90',
    title: 'requests after a handshake wait for its reply',
    hello: Buffer.concat([hello(), ask(1, 9, buffer('/a')), ask(2, 9, buffer('/b'))]),
    replies: [
      { xid: 1, err: 0 },
      { xid: 2, err: 0 },
    ],
  },
  {
    rule: 'SESSION-42, WIRE-22',
    title: 'the refusal of an old client has no readOnly byte',
    helloAfter: (session) => hello({ ...deriveUnknownSession(session), old: true }),
    welcome: refusal,
    closes: true,
  },
  {
    rule: 'SESSION-41',
    title: 'a null password is wrong',
    source: 'apache/zookeeper#353',
    helloAfter: ({ id }) => hello({ id, passwd: null }),
    welcome: `${refusal}(00)?`,
    closes: true,
  },
  ...[15, 17].map((length): Exchange => ({
    rule: 'SESSION-41',
    title: `a password of ${length} bytes is wrong, although it begins like the right one`,
    helloAfter: ({ id, passwd }) => hello({ id, passwd: Buffer.concat([passwd], length) }),
    welcome: `${refusal}(00)?`,
    closes: true,
  })),
  {
    rule: 'WIRE-25, SESSION-42',
    title: 'a request right after a refused handshake gets no reply',
    helloAfter: (session) =>
      Buffer.concat([hello(deriveUnknownSession(session)), ask(1, 3, buffer('/'), no)]),
    welcome: `${hex(int(0), int(0), long(0n))}.*`,
    closes: true,
  },
  {
    rule: 'SESSION-47',
    title: 'in raw bytes, a client that has seen more than the server gets no reply',
    source: 'ClickHouse/ClickHouse#90016',
    ...nothing,
    hello: hello({ seen: 1n << 62n }),
  },
  { rule: 'WIRE-23', title: 'a first frame without a handshake', ...nothing, hello: frame(int(0), no) },
  { rule: 'WIRE-23, SERVICE-10', title: 'a request before the handshake', ...nothing, hello: ask(1, 11) },
  { rule: 'WIRE-16', title: 'a first frame that is too long', ...nothing, hello: int(0x7fff_ffff) },
  {
    rule: 'WIRE-17',
    title: 'a four-letter word is answered without a frame, and the connection is closed',
    ...nothing,
    hello: Buffer.from('ruok'),
    text: /^(imok|ruok is not executed because it is not in the whitelist\.)\n?$/,
  },
]
