/** Finds transaction logs for `zoospec log`, and splits each into intact records and damaged ranges of bytes. */
import { InputError } from '../../check/model/input-error.js'
import { FileDisk } from '../../server/io/disk/file-disk.js'
import { LogReader } from '../../server/storage/log/log-reader.js'
import type { Transaction } from '../../core/tree/txn.js'
import { dataFilesAt } from '../arguments/data-files.js'

export const disk = new FileDisk()

/** Resolves a path to logs: the file itself, or all logs of a data directory, oldest first. Throws {@link InputError}. */
export function logsAt(path: string): readonly string[] {
  const logs = dataFilesAt(disk, 'log', path)
  if (logs.length > 0) return logs
  throw new InputError(
    `${path}: no log in this directory; expected a data directory (the dataLogDir, if the server has one), or a file log.ZXID`,
  )
}

/** The bytes of a log from offset `at` to `end` (exclusive): an intact transaction, or damage. */
type LogPart =
  | {
      readonly kind: 'transaction'
      readonly at: number
      readonly end: number
      readonly transaction: Transaction
    }
  /** Damage extends to the next intact record, or to the end of the file. */
  | { readonly kind: 'damage'; readonly at: number; readonly end: number; readonly problem: string }

/** Throws {@link InputError} if the file is not a log. Reading the first part checks the header. */
export function requireLog(path: string): void {
  const parts = logParts(path)
  parts.next()
  parts.return(undefined)
}

/** A running server may have written only the first half of its last record. */
function waitForWriter(): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200)
}

/** Every part of a log, damaged ones too. Throws {@link InputError} for another kind of file. */
export function* logParts(path: string): Generator<LogPart> {
  const log = new LogReader(disk, path)
  try {
    if (!log.header()) {
      // A crash between creating a log and writing its header leaves an empty file, or only zeros.
      if (log.isZeroFrom(0) || log.hasGrown()) return
      throw new InputError(`${path}: not a transaction log: the header is missing`)
    }
    for (;;) {
      const at = log.offset
      // The reader skips zxids up to its argument as `earlier`. With -1, it decodes every valid transaction.
      const found = log.next(-1n)
      if (found.kind === 'record') {
        yield { kind: 'transaction', at, end: log.offset, transaction: found.transaction }
        continue
      }
      if (found.kind === 'earlier') continue
      // `end` means zeros instead of a record. Logs are padded with zeros, so they are damage only if something follows.
      if (found.kind === 'end' && log.isZeroFrom(at)) return
      const next = log.laterRecord()
      if (next === undefined && !log.hasGrown()) waitForWriter()
      if (log.hasGrown()) return
      const zeros = next === undefined ? 'zeros, followed by bytes that are no record' : 'zeros'
      const problem = found.kind === 'bad' ? found.problem : zeros
      yield { kind: 'damage', at, end: next ?? log.size, problem }
      if (next === undefined) return
      log.skipTo(next)
    }
  } finally {
    log.close()
  }
}
