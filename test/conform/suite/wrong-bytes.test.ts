/** Bytes of a server that readers pass over. */
// runner: computes
import test from 'ava'
import { buffer, int, long } from '../../../src/conform/suite/bytes/by-hand.js'
import { wrongBytes } from '../../../src/conform/suite/oracle/wrong-bytes.js'

const reply = (err: number, ...record: Buffer[]) => Buffer.concat([int(5), long(7n), int(err), ...record])

test('WIRE-36: a frame is exactly the encoding of its content', (t) => {
  t.is(wrongBytes(reply(0, int(0)), 'getChildren'), undefined)
  t.like(wrongBytes(reply(0, int(0), int(9)), 'getChildren'), {
    rule: 'WIRE-36',
    message: 'the reply to getChildren has these bytes after its end: 00000009',
  })
  t.like(wrongBytes(reply(0, int(-1)), 'getChildren'), {
    message: 'the reply to getChildren has ffffffff from byte 16 on',
    allowed: ['00000000'],
  })
})

test('WIRE-34: an error has no record, except where the rules allow one', (t) => {
  t.is(wrongBytes(reply(-101, int(0)), 'getData')?.rule, 'WIRE-34')
  t.is(wrongBytes(reply(-101, int(0)), 'multi')?.rule, 'WIRE-34')
  t.is(wrongBytes(reply(-5, int(-1)), 'multi'), undefined)
  t.is(wrongBytes(reply(-115, buffer(null)), 'sasl'), undefined)
})

test('WIRE-11: a server may repeat a path that is no UTF-8', (t) => {
  t.is(wrongBytes(reply(0, buffer(Buffer.from([0x2f, 0xed, 0xa0, 0xbd]))), 'sync'), undefined)
})
