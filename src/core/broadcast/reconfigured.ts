/** The configuration that a transaction proposes (RECONFIGURATION-20). */
import { OpCode } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../tree/txn.js'

/** The configuration's text; undefined for any other transaction. */
export function readConfiguration({ header, txn }: Transaction): string | undefined {
  if (header.type !== OpCode.reconfig || txn.op !== 'setData' || txn.data === null) return undefined
  return Buffer.from(txn.data).toString()
}
