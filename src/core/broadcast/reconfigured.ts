/** Extracts the proposed configuration from a reconfig transaction (RECONFIGURATION-20). */
import { OpCode } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../tree/txn.js'

/** Returns the text of the configuration that a reconfig transaction proposes, or undefined for any other transaction. */
export function readConfiguration({ header, txn }: Transaction): string | undefined {
  if (header.type !== OpCode.reconfig || txn.op !== 'setData' || txn.data === null) return undefined
  return Buffer.from(txn.data).toString()
}
