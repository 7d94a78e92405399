/** Finds transaction logs, and reads them record by record. */
import { InputError } from '../../check/model/input-error.js'
import { FileDisk } from '../../server/io/disk/file-disk.js'
import { LogReader } from '../../server/storage/log/log-reader.js'
import type { Transaction } from '../../core/tree/txn.js'
import { dataFilesAt } from '../arguments/data-files.js'

export const disk = new FileDisk()

/** The logs that a name means: a file, or those of a data directory, oldest first. Throws {@link InputError}. */
export function logsAt(path: string): readonly string[] {
  const logs = dataFilesAt(disk, 'log', path)
  if (logs.length > 0) return logs
  throw new InputError(
    `${path}: no log in this folder; expected a data directory (the dataLogDir, if the server has one), or a file log.ZXID`,
  )
}

/** A part of a log: a transaction, or bytes that are none. */
type LogPart =
  | {
      readonly kind: 'transaction'
      readonly at: number
      readonly end: number
      readonly transaction: Transaction
    }
  /** Up to the next whole record, or to the end of the file. */
  | { readonly kind: 'damage'; readonly at: number; readonly end: number; readonly problem: string }

/** Throws {@link InputError} for another kind of file. */
export function requireLog(path: string): void {
  const parts = logParts(path)
  parts.next()
  parts.return(undefined)
}

/** Every part of a log, damaged ones too. Throws {@link InputError} for another kind of file. */
export function* logParts(path: string): Generator<LogPart> {
  const log = new LogReader(disk, path)
  try {
    if (!log.header()) {
      // A crash between creating a log and writing its header.
      if (log.isZeroFrom(0)) return
      throw new InputError(`${path}: no transaction log: it does not begin as one does`)
    }
    for (;;) {
      const at = log.offset
      const found = log.next(-1n)
      if (found.kind === 'record') {
        yield { kind: 'transaction', at, end: log.offset, transaction: found.transaction }
        continue
      }
      if (found.kind === 'earlier') continue
      if (found.kind === 'end' && log.isZeroFrom(at)) return
      const next = log.laterRecord()
      const problem = found.kind === 'bad' ? found.problem : 'zeros'
      if (found.kind === 'end' && next === undefined) return
      yield { kind: 'damage', at, end: next ?? log.size, problem }
      if (next === undefined) return
      log.skipTo(next)
    }
  } finally {
    log.close()
  }
}
