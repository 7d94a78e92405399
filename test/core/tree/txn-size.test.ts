/** The size of a transaction is known before it is encoded. */
// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import { envelopeSize, txnSize } from '../../../src/core/tree/txn-size.js'
import { JuteWriter, writeTransaction } from '../../../src/core/wire/index.js'
import { transaction } from '../../support/arbitraries.js'

const digestSize = 12

test('TREE-89: the computed size of a transaction is that of its bytes', async (t) => {
  const isExact = fc.property(transaction, ({ header, txn }) => {
    const writer = new JuteWriter()
    writeTransaction(writer, { header, txn })
    return writer.position + digestSize === envelopeSize + txnSize(txn)
  })
  await t.notThrowsAsync(() => fc.assert(isExact))
})
