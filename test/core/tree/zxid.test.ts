/** The layout of a zxid, which clients and Apache's servers take apart themselves. */
// runner: computes
import test from 'ava'
import { counterOf, epochOf, follows, makeZxid } from '../../../src/core/tree/zxid.js'

test('BROADCAST-10: a zxid has its epoch in the high 32 bits, and an epoch’s first transaction has counter 1', (t) => {
  t.is(makeZxid(0x7fff_fffe, 0xffff_fffd), 0x7fff_fffe_ffff_fffdn)
  t.deepEqual(
    [epochOf(0x7fff_fffe_ffff_fffdn), counterOf(0x7fff_fffe_ffff_fffdn)],
    [0x7fff_fffe, 0xffff_fffdn],
  )
  t.deepEqual(
    [0, 1, 2].map((counter) => follows(makeZxid(2, counter), makeZxid(1, 9))),
    [false, true, false],
  )
})
