/** Bytes of transaction logs: the positions of records, and logs for tests. */
import { logHeader, logHeaderSize, recordAt, writeRecord } from '../../src/server/storage/log/log-format.js'
import type { Transaction } from '../../src/core/tree/txn.js'
import { JuteWriter } from '../../src/core/wire/index.js'

/** The start of each record of a log, and the end of the last. */
export function recordStarts(bytes: Buffer): number[] {
  const starts = [logHeaderSize]
  for (;;) {
    const found = recordAt(bytes, starts.at(-1)!)
    if (found.kind !== 'record') return starts
    starts.push(found.end)
  }
}

/** A log of transactions without effects. */
export function logOf(zxids: readonly bigint[]): Buffer {
  const writer = new JuteWriter()
  for (const zxid of zxids) {
    const header = { clientId: 1n, cxid: 0, zxid, time: 0, type: -1 }
    const transaction: Transaction = { header, txn: { op: 'error', err: -101 } }
    writeRecord(writer, transaction)
  }
  return Buffer.concat([logHeader(), writer.take(), Buffer.alloc(1000)])
}
