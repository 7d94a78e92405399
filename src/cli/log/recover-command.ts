/** `zoospec log recover`: copies the whole records of a damaged log. */
import { existsSync } from 'node:fs'
import { OpCode, type Zxid } from '../../../spec/vocabulary/index.js'
import { numbered } from '../../base/text/format-numbers.js'
import { InputError } from '../../check/model/input-error.js'
import type { Transaction } from '../../core/tree/txn.js'
import { epochOf, formatHex } from '../../core/tree/zxid.js'
import { JuteWriter } from '../../core/wire/index.js'
import { logEnd, logHeader, writeRecord } from '../../server/storage/log/log-format.js'
import * as flag from '../arguments/flag.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'
import { standardOutput } from '../terminal/output.js'
import { disk, logParts, logsAt, requireLog } from './log-files.js'

export const syntax = defineSyntax({
  usage: 'log recover FILE [--out NEW]',
  about: `Copies all intact records of a damaged log to a new file, and lists the omitted parts. FILE doesn't change.
A missing transaction between two others is replaced by a no-op, so that servers accept the log. Its change is lost, and so are
later changes that depend on it. In an ensemble, run zoospec postmortem instead: it tells whether the other servers have all writes.
Exit codes: 0: nothing was omitted; 1: parts were omitted; 2: a file can't be read or written.`,
  positional: { min: 1, max: 1, missing: 'zoospec log recover needs a FILE' },
  flags: {
    out: flag.text('NEW', 'write the copy to NEW, which must not exist yet (default FILE.recovered)'),
  },
})

/** The longest gap of zxids that is filled with no-ops. A longer gap means another log, not a damaged record. */
const maxReplaced = 100_000n

export async function main(args: readonly string[], output = standardOutput()): Promise<number> {
  const { positional, flags } = parseArguments(syntax, args)
  const [file] = positional
  if (logsAt(file)[0] !== file) throw new InputError(`${file} is a directory; expected a log`)
  const out = flags.out ?? `${file}.recovered`
  if (existsSync(out)) throw new InputError(`${out} exists already; name a new file with --out`)
  requireLog(file)
  const copy = new RecoveredLog(out)
  let omitted = 0
  try {
    for (const part of logParts(file)) {
      if (part.kind === 'transaction') {
        for (const line of copy.add(part.transaction)) output.line(line)
        continue
      }
      omitted++
      output.line(`left out: bytes ${part.at} to ${part.end}: ${part.problem}`)
    }
  } finally {
    copy.close()
  }
  output.line(
    `${out}: ${numbered(copy.count, 'transaction')}${copy.replaced === 0 ? '' : `, and ${copy.replaced} that do nothing`}`,
  )
  await output.flush()
  return omitted + copy.replaced === 0 ? 0 : 1
}

class RecoveredLog {
  count = 0
  replaced = 0
  private last: Transaction | undefined
  private readonly writer = new JuteWriter(1 << 20)
  private readonly file

  constructor(private readonly path: string) {
    this.file = disk.create(path)
    this.file.append(logHeader())
  }

  /** Copies a transaction, after a no-op for each zxid that is missing before it. @returns the line that reports the gap */
  add(transaction: Transaction): readonly string[] {
    const missing = this.missingBefore(transaction.header.zxid)
    for (const zxid of missing) this.write(noOp(this.last!, zxid))
    this.replaced += missing.length
    this.write(transaction)
    this.last = transaction
    this.count++
    if (missing.length === 0) return []
    const range = [...new Set([missing[0]!, missing.at(-1)!])].map(formatHex).join(' to ')
    return [
      `replaced by ${missing.length === 1 ? 'a transaction that does' : 'transactions that do'} nothing: ${range}`,
    ]
  }

  close(): void {
    this.flush()
    this.file.append(logEnd)
    this.file.close()
    disk.fsyncFile(this.path)
  }

  private missingBefore(zxid: Zxid): Zxid[] {
    const last = this.last?.header.zxid
    if (last === undefined || epochOf(zxid) !== epochOf(last) || zxid - last > maxReplaced) return []
    return Array.from({ length: Math.max(0, Number(zxid - last) - 1) }, (_, at) => last + BigInt(at) + 1n)
  }

  private write(transaction: Transaction): void {
    writeRecord(this.writer, transaction)
    if (this.writer.position > 1 << 20) this.flush()
  }

  private flush(): void {
    this.file.append(this.writer.view())
    this.writer.clear()
  }
}

/** The no-op: an error transaction, which servers log for a refused write. */
function noOp({ header }: Transaction, zxid: Zxid): Transaction {
  return {
    header: { clientId: 0n, cxid: 0, zxid, time: header.time, type: OpCode.error },
    txn: { op: 'error', err: 0 },
  }
}
