/** Records survive encoding and decoding. */
// runner: computes
import assert from 'node:assert/strict'
import test from 'ava'
import * as fc from 'fast-check'
import {
  argumentsOf,
  OpCode,
  operationNames,
  type Reply,
  resultFieldsOf,
} from '../../../spec/vocabulary/index.js'
import {
  argumentCodecs,
  JuteReader,
  JuteWriter,
  readConnectRequest,
  readReplyHeader,
  readRequest,
  readResult,
  readTransaction,
  readWatcherEvent,
  requestNames,
  resultCodecs,
  writeConnectRequest,
  writeNotification,
  writeReply,
  writeRequest,
  writeResult,
  writeTransaction,
} from '../../../src/core/wire/index.js'
import {
  acls,
  arbitraryResult,
  bytes,
  long,
  request,
  stat,
  text,
  transaction,
} from '../../support/arbitraries.js'
import { writeFields } from '../../../src/core/wire/fields.js'

test('WIRE-30: every request survives its frame', async (t) => {
  await fc.assert(
    fc.property(request, fc.integer({ min: 1, max: 1e6 }), (value, xid) => {
      const writer = new JuteWriter(8)
      writeRequest(writer, xid, value)
      const reader = new JuteReader(writer.take())
      assert.equal(reader.int(), reader.remaining)
      assert.equal(reader.int(), xid)
      const op = requestNames.get(reader.int())
      assert.equal(op, value.op)
      assert.deepEqual(readRequest(value.op, reader), value)
      assert.equal(reader.remaining, 0)
    }),
  )
  t.pass()
})

test('WIRE-50: the records that are spelled out for speed have the layout of the table', async (t) => {
  const [fast, byTable] = [new JuteWriter(), new JuteWriter()]
  for (const each of await fc.sample(request, { numRuns: 600 })) {
    writeRequest(fast, 1, each)
    writeFields(byTable, each, argumentsOf(each.op), argumentCodecs)
    t.deepEqual(fast.take().subarray(12), byTable.take(), each.op)
  }
  for (const op of operationNames.filter((each) => each !== 'reconfig' && each !== 'addWatch'))
    for (const result of await fc.sample(arbitraryResult(op), { numRuns: 5 })) {
      writeResult(fast, result)
      writeFields(byTable, result, resultFieldsOf(op), resultCodecs)
      const written = fast.take()
      t.deepEqual(written, byTable.take(), op)
      t.deepEqual(readResult(op, new JuteReader(written)), result)
    }
})

test('every transaction survives', async (t) => {
  await fc.assert(
    fc.property(transaction, (value) => {
      const writer = new JuteWriter(8)
      writeTransaction(writer, value)
      const reader = new JuteReader(writer.take())
      assert.deepEqual(readTransaction(reader), value)
      assert.equal(reader.remaining, 0)
    }),
  )
  t.pass()
})

test('replies survive: Stat, ACLs, the parts of a multi', async (t) => {
  await fc.assert(
    fc.property(stat, acls, text, bytes, long, (aStat, someAcls, path, data, zxid) => {
      const results: NonNullable<Reply['result']>[] = [
        { op: 'getData', data, stat: aStat },
        { op: 'getACL', acl: someAcls, stat: aStat },
        { op: 'getChildren2', children: [path, ''], stat: aStat },
        {
          op: 'multi',
          results: [
            { op: 'create', path },
            { op: 'create2', path, stat: aStat },
            { op: 'setData', stat: aStat },
            { op: 'delete' },
            { op: 'check' },
            { op: 'error', err: -2 },
          ],
        },
        { op: 'whoAmI', clientInfo: [{ authScheme: path, user: 'x' }] },
      ]
      for (const result of results) {
        const writer = new JuteWriter(8)
        writeReply(writer, { xid: 7, zxid, err: 0, result })
        const reader = new JuteReader(writer.take())
        assert.equal(reader.int(), reader.remaining)
        assert.deepEqual(readReplyHeader(reader), { xid: 7, zxid, err: 0 })
        assert.deepEqual(readResult(result.op, reader), result)
        assert.equal(reader.remaining, 0)
      }
    }),
  )
  t.pass()
})

test('a handshake with and without the read-only byte', (t) => {
  const request = {
    protocolVersion: 0,
    lastZxidSeen: 5n,
    timeOut: 4000,
    sessionId: -1n,
    passwd: Buffer.alloc(16),
  }
  for (const value of [request, { ...request, readOnly: true }]) {
    const writer = new JuteWriter()
    writeConnectRequest(writer, value)
    const frame = writer.take()
    t.is(frame.readInt32BE(0), frame.length - 4)
    t.deepEqual(readConnectRequest(new JuteReader(frame.subarray(4))), value)
  }
})

test('records have ZooKeeper’s bytes', (t) => {
  const writer = new JuteWriter()
  writeRequest(writer, 1, { op: 'getData', path: '/a', watch: true })
  t.is(writer.take().toString('hex'), '0000000f' + '00000001' + '00000004' + '00000002' + '2f61' + '01')
  writeRequest(writer, 2, { op: 'multi', ops: [{ op: 'delete', path: '/b', version: -1 }] })
  t.is(
    writer.take().toString('hex'),
    '00000024' +
      '00000002' +
      '0000000e' +
      '00000002' +
      '00' +
      'ffffffff' +
      '00000002' +
      '2f62' +
      'ffffffff' +
      'ffffffff' +
      '01' +
      'ffffffff',
  )
  writeNotification(writer, { zxid: -1n, event: { type: 3, state: 3, path: '/c' } })
  const event = writer.take()
  t.is(
    event.toString('hex'),
    '0000001e' + 'ffffffff' + 'ffffffffffffffff' + '00000000' + '00000003' + '00000003' + '00000002' + '2f63',
  )
  t.deepEqual(readWatcherEvent(new JuteReader(event.subarray(20))), { type: 3, state: 3, path: '/c' })
  writer.longFromNumber(1_700_000_000_123)
  t.is(writer.take().readBigInt64BE(0), 1_700_000_000_123n)
  t.is(requestNames.get(OpCode.closeSession), 'closeSession')
})

test('a lone surrogate is written as a question mark, a pair as UTF-8', (t) => {
  const writer = new JuteWriter()
  writer.string('a\ud800b')
  t.is(writer.take().toString('hex'), '00000003' + '613f62')
  writer.string('\u{1f600}')
  t.is(writer.take().toString('hex'), '00000004' + 'f09f9880')
})

test('a time is read as it was written, and buffers are copies of their own', async (t) => {
  await fc.assert(
    fc.property(fc.integer({ min: -(2 ** 53) + 1, max: 2 ** 53 - 1 }), (value) => {
      const writer = new JuteWriter()
      writer.long(BigInt(value))
      assert.equal(new JuteReader(writer.take()).time(), value)
    }),
  )
  const writer = new JuteWriter()
  for (const part of ['one', 'two']) writer.buffer(Buffer.from(part))
  const bytes = writer.take()
  const reader = new JuteReader(bytes)
  const [one, two] = [reader.buffer()!, reader.buffer()!]
  bytes.fill(0)
  one.fill(0x78)
  t.is(one.toString(), 'xxx')
  t.is(two.toString(), 'two')
})

test('FILES-21: a closeSession has its paths, its digest, both or neither', (t) => {
  const header = { clientId: 7n, cxid: 1, zxid: 3n, time: 1000, type: OpCode.closeSession }
  // The list with /abc is as long as a digest, and a digest of zeros looks like two empty paths.
  for (const paths of [null, [], ['/abc'], ['/a', '/b']])
    for (const high of [undefined, 0, 4, 20, -1]) {
      const written = { header, txn: { op: 'closeSession', paths } } as const
      const writer = new JuteWriter()
      writeTransaction(writer, written)
      const digest = high === undefined ? undefined : { version: 2, high, low: 0 }
      for (const field of Object.values(digest ?? {})) writer.int(field)
      t.deepEqual(readTransaction(new JuteReader(writer.take())), { ...written, ...(digest && { digest }) })
    }
})

test('FILES-21: the first twelve bytes of a list, which Apache may log as a digest, are neither', (t) => {
  const header = { clientId: 7n, cxid: 1, zxid: 3n, time: 1000, type: OpCode.closeSession }
  for (const paths of [[], ['/a'], ['/a/long/path'], ['/a', '/b'], ['/a', '/b', '/c']]) {
    const writer = new JuteWriter()
    const digest = { version: 2, high: 20, low: 1 }
    writeTransaction(writer, { header, txn: { op: 'closeSession', paths }, digest })
    const logged = new JuteReader(writer.take().subarray(0, 32 + 12))
    t.deepEqual(readTransaction(logged), { header, txn: { op: 'closeSession', paths: null } })
  }
})
