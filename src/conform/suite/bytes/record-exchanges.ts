/** Wire-format tests of `zoospec conform` for the encoding of records: raw bytes to send, and hexadecimal patterns of the replies. */
import { any, ask, buffer, end, hello, hex, int, long, no, part } from './by-hand.js'
import type { Exchange, Exchanges } from './exchange.js'

/** A pattern for the `Stat` of an unchanged znode: zxids, times, versions, owner, lengths. */
const stat = (length: number): string =>
  `${any(32)}${hex(int(0), int(0), int(0), long(0n), int(length), int(0))}${any(8)}`
const openAcl = Buffer.concat([int(1), int(31), buffer('world'), buffer('anyone')])
const make = (xid: number, path: string, flags: number, acl: Buffer = openAcl): Buffer =>
  ask(xid, 1, buffer(path), buffer(''), acl, int(flags))

/** WIRE-45's table. */
const nothing = buffer(null)
const acls = openAcl
const noPaths = [int(0), int(0), int(0)]
const nullPathCases: readonly (readonly [title: string, type: number, err: number, ...record: Buffer[]])[] = [
  ['create', 1, -5, nothing, buffer('x'), acls, int(0)],
  ['create2', 15, -5, nothing, buffer('x'), acls, int(0)],
  ['createContainer', 19, -5, nothing, buffer('x'), acls, int(4)],
  ['createTTL', 21, -5, nothing, buffer('x'), acls, int(5), long(1000n)],
  ['delete', 2, -5, nothing, int(-1)],
  ['setData', 5, -8, nothing, buffer('x'), int(-1)],
  ['setACL', 7, -8, nothing, acls, int(-1)],
  ['check', 13, -8, nothing, int(-1)],
  ['exists', 3, -5, nothing, no],
  ['getData', 4, -5, nothing, no],
  ['getACL', 6, -5, nothing],
  ['getChildren', 8, -5, nothing, no],
  ['getChildren2', 12, -5, nothing, no],
  ['getAllChildrenNumber', 104, -5, nothing],
  ['removeWatches', 18, -121, nothing, int(3)],
  ['sync', 9, 0, nothing],
  ['addWatch', 106, 0, nothing, int(0)],
  ['addWatch in an unknown mode', 106, -5, nothing, int(9)],
  ['removeWatches of an unknown type', 18, -5, nothing, int(9)],
  ['getEphemerals', 103, 0, nothing],
  ['setWatches, in the list data', 101, -5, long(0n), int(1), nothing, int(0), int(0)],
  ['setWatches, in the list exist', 101, -5, long(0n), int(0), int(1), nothing, int(0)],
  ['setWatches, in the list child', 101, -5, long(0n), int(0), int(0), int(1), nothing],
  ['setWatches2, among persistent watches', 105, 0, long(0n), ...noPaths, int(1), nothing, int(0)],
  ['setWatches2, among recursive watches', 105, 0, long(0n), ...noPaths, int(0), int(1), nothing],
  ['setWatches2, in the list data', 105, -5, long(0n), int(1), nothing, ...noPaths, int(0)],
]
const nullPaths = nullPathCases.map(([title, type, err, ...record]): Exchange => ({
  rule: 'WIRE-45',
  title: `a null path of ${title} is ${err === 0 ? 'accepted' : `answered ${err}`}`,
  type,
  isDestructive: type === 106 && err === 0,
  mayBeRefused: type === 13, // WIRE-54
  sent: [ask(5, type, ...record)],
  replies: [{ xid: 5, err }],
}))

const entry = (scheme: string | null, id: string | null): Buffer =>
  Buffer.concat([int(1), int(31), buffer(scheme), buffer(id)])
const nullAcls: Exchanges = (at) =>
  (
    [
      ['a null scheme and id', entry(null, null), -114],
      ['a null scheme', entry(null, 'x'), -114],
      ['world without an id', entry('world', null), -5],
      ['digest without an id', entry('digest', null), -5],
      ['ip without an id', entry('ip', null), -5],
      ['auth without an id, of nobody', entry('auth', null), -114],
      ['an unknown scheme without an id', entry('nosuch', null), -114],
      ['a count of -2', int(-2), -114],
      ['a null list', int(-1), -114],
    ] as const
  ).flatMap(([title, acl, err]): Exchange[] => [
    {
      rule: 'ACL-45, ACL-40',
      title: `creating with an ACL that has ${title}, and setting it`,
      isDestructive: acl.length === 4,
      sent: [make(1, at('/null-acl'), 0, acl), ask(2, 7, buffer(at('/')), acl, int(-1))],
      replies: [
        { xid: 1, err, body: '' },
        { xid: 2, err, body: '' },
      ],
    },
  ])

/** The other creations, with their flags and what follows them. */
const nullAclsOfKinds: Exchanges = (at) =>
  (
    [
      ['create2', 15, int(0)],
      ['createContainer', 19, int(4)],
      ['createTTL', 21, int(5), long(1000n)],
    ] as const
  ).map(([op, type, ...rest]) => ({
    rule: 'ACL-45',
    title: `${op} refuses an ACL with a null scheme or a null id`,
    type,
    sent: [entry(null, 'x'), entry('world', null)].map((acl, xid) =>
      ask(xid, type, buffer(at('/null-acl')), buffer(''), acl, ...rest),
    ),
    replies: [-114, -5].map((err, xid) => ({ xid, err, body: '' })),
  }))

export const recordExchanges: Exchanges = (at) => [
  {
    rule: 'WIRE-34, WIRE-30, SERVICE-31',
    title: 'a reply with an error ends after its header',
    sent: [ask(5, 4, buffer(at('/nothing')), no)],
    replies: [{ xid: 5, err: -101, body: '' }],
  },
  {
    rule: 'SERVICE-33',
    title: 'sync is answered by its path',
    sent: [ask(5, 9, buffer(at('/nothing')))],
    replies: [{ xid: 5, err: 0, body: hex(buffer(at('/nothing'))) }],
  },
  {
    rule: 'WIRE-51, WIRE-10',
    title: 'a Stat has 68 bytes, and an ACL has its entries',
    sent: [
      ask(4, 1, buffer(at('/stat')), buffer('abc'), openAcl, int(0)),
      ask(5, 3, buffer(at('/stat')), no),
      ask(6, 6, buffer(at('/stat'))),
    ],
    replies: [
      { xid: 4, err: 0, body: hex(buffer(at('/stat'))) },
      { xid: 5, err: 0, body: stat(3) },
      { xid: 6, err: 0, body: hex(openAcl) + stat(3) },
    ],
  },
  {
    rule: 'WIRE-52',
    title: 'the flags of a create decide what it creates',
    sent: [
      make(1, at('/flags'), 0),
      make(2, at('/flags/s'), 2),
      make(3, at('/flags/e'), 3),
      make(4, at('/flags/x'), 1),
      make(5, at('/flags/x/below'), 0),
    ],
    replies: [
      { xid: 1, err: 0, body: hex(buffer(at('/flags'))) },
      { xid: 2, err: 0, body: hex(buffer(at('/flags/s0000000000'))) },
      { xid: 3, err: 0, body: hex(buffer(at('/flags/e0000000001'))) },
      { xid: 4, err: 0, body: hex(buffer(at('/flags/x'))) },
      { xid: 5, err: -108, body: '' },
    ],
  },
  {
    rule: 'ACL-11',
    title: 'an ACL with a reserved or unknown scheme is invalid',
    sent: ['super', 'nosuch'].map((scheme, xid) =>
      make(xid, at('/acl'), 0, Buffer.concat([int(1), int(31), buffer(scheme), buffer('x')])),
    ),
    replies: [
      { xid: 0, err: -114, body: '' },
      { xid: 1, err: -114, body: '' },
    ],
  },
  {
    rule: 'WIRE-53',
    title: 'createSession is the server’s own, and refused',
    sent: [ask(5, -10, int(10_000)), ask(6, 3, buffer('/'), no)],
    replies: [{ xid: 5, err: -6, body: '', zxid: -1n }],
    closes: true,
    isOursAlone: true,
  },
  ...nullPaths,
  {
    rule: 'WIRE-45',
    title: 'a null path of checkWatches is answered -5 or -121',
    type: 17,
    sent: [ask(5, 17, nothing, int(3))],
    replies: [{ xid: 5, err: -5 }],
    otherwise: [{ sent: [ask(5, 17, nothing, int(3))], replies: [{ xid: 5, err: -121 }] }],
  },
  {
    rule: 'WIRE-45',
    title: 'a null path in a multiRead is answered -5',
    type: 22,
    sent: [4, 8].map((type) => ask(type, 22, part(type, -1), nothing, no, end)),
    replies: [4, 8].map((xid) => ({ xid, err: -5, body: '.*' })),
  },
  {
    rule: 'WIRE-45',
    title: 'a null path in a multi is answered -5',
    isDestructive: true,
    sent: [
      ask(1, 14, part(1, -1), nothing, buffer(''), openAcl, int(0), end),
      ask(2, 14, part(5, -1), nothing, buffer(''), int(-1), end),
      ask(3, 14, part(13, -1), nothing, int(-1), end),
    ],
    replies: [1, 2, 3].map((xid) => ({ xid, err: -5, body: '.*' })),
  },
  ...nullAcls(at),
  ...nullAclsOfKinds(at),
  {
    rule: 'WIRE-24, SERVICE-13',
    title: 'auth right after a handshake proves its identity',
    hello: Buffer.concat([hello(), ask(-4, 100, int(0), buffer('digest'), buffer('ann:secret'))]),
    sent: [make(1, at('/own'), 0, entry('auth', ''))],
    replies: [
      { xid: -4, err: 0 },
      { xid: 1, err: 0 },
    ],
  },
  {
    rule: 'TREE-88',
    title: 'the service’s own operation is refused, whatever its record',
    isDestructive: true,
    type: 19,
    sent: [
      ask(1, 19, buffer(at('/box')), buffer(''), openAcl, int(4)),
      ask(2, 20, Buffer.from(at('/box'))),
      ask(3, 20, buffer(at('/box'))),
      ask(4, 20, buffer(at('/box')), int(-1)),
      ask(5, 20),
      ask(6, 2, buffer(at('/box')), int(-1)),
    ],
    replies: [
      { xid: 1, err: 0 },
      ...[2, 3, 4, 5].map((xid) => ({ xid, err: -8, body: '' })),
      { xid: 6, err: 0, body: '' },
    ],
    otherwise: [
      { sent: [ask(1, 19, buffer(at('/kept')), buffer(''), openAcl, int(4))], replies: [{ xid: 1, err: 0 }] },
      ...[Buffer.from(at('/kept')), buffer(at('/kept'))].map((record) => ({
        sent: [ask(2, 20, record)],
        closes: true,
        mayBeRefused: true,
      })),
      { sent: [ask(3, 2, buffer(at('/kept')), int(-1))], replies: [{ xid: 3, err: 0, body: '' }] },
    ],
  },
  {
    rule: 'WIRE-60',
    title: 'a multi with an operation that it can’t contain can’t be read',
    source: 'JDRaftKeeper/RaftKeeper#399',
    sent: [-11, -10, -1, 20, 11, 3, 7, 16].map((type, xid) =>
      ask(xid, 14, part(type, -1), buffer('/'), int(-1), end),
    ),
    replies: [-11, -10, -1, 20, 11, 3, 7, 16].map((_, xid) => ({ xid, err: -5, body: '' })),
  },
  ...[14, 22].map((type): Exchange => ({
    rule: 'WIRE-60',
    title: `a ${type === 14 ? 'multi' : 'multiRead'} with a read and a write can’t be read`,
    type,
    sent: [ask(5, type, part(4, -1), buffer(at('/')), no, part(13, -1), buffer(at('/')), int(-1), end)],
    replies: [{ xid: 5, err: -5, body: '' }],
  })),
  {
    rule: 'WIRE-50, TREE-76',
    title: 'getAllChildrenNumber is answered by an int',
    type: 104,
    sent: [make(1, at('/all'), 0), make(2, at('/all/one'), 0), ask(3, 104, buffer(at('/all')))],
    replies: [
      { xid: 1, err: 0 },
      { xid: 2, err: 0 },
      { xid: 3, err: 0, body: hex(int(1)) },
    ],
  },
  {
    rule: 'WIRE-61',
    title: 'a multi that succeeds has each part’s type and record',
    sent: [
      ask(
        5,
        14,
        ...[part(1, -1), buffer(at('/multi')), buffer(''), openAcl, int(0)],
        ...[part(13, -1), buffer(at('/multi')), int(0)],
        ...[part(2, -1), buffer(at('/multi')), int(0)],
        end,
      ),
    ],
    replies: [{ xid: 5, err: 0, body: hex(part(1, 0), buffer(at('/multi')), part(13, 0), part(2, 0), end) }],
  },
  {
    rule: 'WIRE-63',
    title: 'a part of a multiRead that fails has type -1 and its error',
    type: 22,
    source: 'ClickHouse/ClickHouse#58747',
    sent: [
      ask(5, 22, ...[part(4, -1), buffer(at('/nothing')), no], ...[part(4, -1), buffer(at('/')), no], end),
    ],
    replies: [
      {
        xid: 5,
        err: 0,
        body: hex(part(-1, -101), int(-101), part(4, 0), buffer('')) + any(68) + hex(end),
      },
    ],
  },
  {
    rule: 'WIRE-35, SERVICE-46, WATCHER-65',
    title: 'setWatches sends missed changes before its reply, once for each list',
    sent: [ask(-8, 101, long(0n), int(1), buffer(at('/gone')), int(0), int(1), buffer(at('/gone')))],
    replies: [
      ...[1, 2].map(() => ({ xid: -1, err: 0, zxid: -1n, body: hex(int(2), int(3), buffer(at('/gone'))) })),
      { xid: -8, err: 0, body: '' },
    ],
  },
  {
    rule: 'WIRE-50, SESSION-62',
    title: 'the reply to closeSession is only a header, and the connection is closed',
    sent: [ask(5, -11)],
    replies: [{ xid: 5, err: 0, body: '' }],
    closes: true,
  },
]
