/** Reads ranges of transactions for the post-mortem, by the index of `scan-server.ts`. A `Run` is a stretch of consecutive zxids in one log file. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { formatPath } from '../../base/text/format-path.js'
import { LogReader } from '../../server/storage/log/log-reader.js'
import type { Transaction } from '../../core/tree/txn.js'
import { contains, earlier, type Range } from '../ranges.js'
import type { Run } from './scan-server.js'
import type { ReadOptions } from './server-files.js'

/** A part of a run. */
export interface Segment extends Range {
  readonly run: Run
}

export const whole = (run: Run): Segment => ({ run, first: run.first, last: run.last })

/** Covers a range with parts of runs, and skips the zxids that no run has. Earlier runs of the list are preferred. */
export function segmentsOf(range: Range, runs: readonly Run[]): Segment[] {
  const near = runs.filter(({ first, last }) => first <= range.last && last >= range.first)
  const segments: Segment[] = []
  for (let next = range.first; next <= range.last;) {
    const from = next
    const run = near.find((each) => contains(each, from))
    if (run === undefined) {
      next = near.reduce((min, { first }) => (first > from ? earlier(min, first) : min), range.last + 1n)
      continue
    }
    segments.push({ run, first: from, last: earlier(run.last, range.last) })
    next = run.last + 1n
  }
  return segments
}

/** Decodes a segment. A record with a valid checksum that can't be decoded is skipped, and noted as a problem of its server. */
export function* transactionsOf(
  { run, first, last }: Segment,
  { progress }: ReadOptions,
): Generator<Transaction> {
  const log = new LogReader(run.server.disk, run.file)
  try {
    log.skipTo(run.at)
    let reportedOffset = run.at
    for (let zxid = run.first; zxid <= last; zxid++) {
      // Records before `first` come back as `earlier`, without being decoded.
      const found = log.next(first - 1n)
      if (found.kind === 'record') yield found.transaction
      else if (found.kind !== 'earlier' && !skipRecord(run, log, zxid)) return
      if (log.offset - reportedOffset < 1 << 22) continue
      progress(`server ${run.server.name}: transactions`, log.offset - reportedOffset)
      reportedOffset = log.offset
    }
  } finally {
    log.close()
  }
}

/**
 * Skips an undecodable record. Returns false if even its checksum fails now: a running server may have cut the file since the
 * scan.
 */
function skipRecord({ server, file }: Run, log: LogReader, zxid: Zxid): boolean {
  const problem = `${formatPath(file)}: byte ${log.offset}: a record that is no transaction`
  if (!server.problems.includes(problem)) {
    server.problems.push(problem)
    server.defects.push({ kind: 'unreadable', file })
  }
  return log.next(zxid).kind === 'earlier'
}

export function transactionAt(
  zxid: Zxid,
  runs: readonly Run[],
  options: ReadOptions,
): Transaction | undefined {
  const [segment] = segmentsOf({ first: zxid, last: zxid }, runs)
  return segment && [...transactionsOf(segment, options)][0]
}
