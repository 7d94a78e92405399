/** `zoospec log verify`: checks every record of logs, and that they continue each other. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { numbered } from '../../base/text/format-numbers.js'
import { followsOnDisk, formatHex } from '../../core/tree/zxid.js'
import { readLog } from '../../server/storage/log/log-reader.js'
import { describeSkipped } from '../arguments/data-files.js'
import * as flag from '../arguments/flag.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'
import { standardOutput } from '../terminal/output.js'
import { disk, logParts, logsAt } from './log-files.js'

export const syntax = defineSyntax({
  usage: 'log verify FILE... [--json]',
  about: `Verifies every record of the logs, and that no transaction is missing. A FILE may be a data directory: its logs are then
verified as one sequence.
Exit codes: 0: all are intact; 1: a log is damaged, or transactions are missing; 2: a file can't be read.`,
  positional: { min: 1, max: Infinity, missing: 'zoospec log verify needs a FILE' },
  flags: { json: flag.toggle('print one JSON object for each file') },
})

export async function main(
  args: readonly string[],
  output = standardOutput(),
  aside: { write(text: string): unknown } = process.stderr,
): Promise<number> {
  const { positional, flags } = parseArguments(syntax, args)
  let isDamaged = false
  for (const name of positional) {
    let before: Zxid | undefined
    for (const file of logsAt(name)) {
      const found = verifyLog(file, before)
      before = found.last ?? before
      if (found.problems.length > 0) isDamaged = true
      if (flags.json) output.line(json(file, found))
      else
        for (const line of found.problems.length > 0 ? found.problems : [range(found)])
          output.line(`${file}: ${line}`)
      await output.flush()
    }
    for (const line of describeSkipped(disk, 'log', name)) aside.write(`${line}\n`)
  }
  return isDamaged ? 1 : 0
}

interface VerifiedLog {
  readonly count: number
  readonly first: Zxid | undefined
  readonly last: Zxid | undefined
  readonly problems: readonly string[]
}

/** @param before the last transaction of the earlier logs */
function verifyLog(file: string, before: Zxid | undefined): VerifiedLog {
  let [first, last]: [Zxid | undefined, Zxid | undefined] = [undefined, undefined]
  let newest = before
  let count = 0
  const problems: string[] = []
  if (readLog(disk, file, (log) => !log.header() && log.isZeroFrom(0) && !log.hasGrown()))
    problems.push('empty, without a header. A crash leaves such a file, but so does a failed copy')
  for (const part of logParts(file)) {
    if (part.kind === 'damage') {
      problems.push(`bytes ${part.at} to ${part.end} are damaged: ${part.problem}`)
      continue
    }
    const { zxid } = part.transaction.header
    if (newest !== undefined && zxid > newest && !followsOnDisk(zxid, newest))
      problems.push(
        `byte ${part.at}: ${formatHex(zxid)} follows ${formatHex(newest)}: transactions are missing`,
      )
    // Apache logs some transactions twice.
    if (newest === undefined || zxid > newest) newest = zxid
    first ??= zxid
    last = newest
    count++
  }
  return { count, first, last, problems }
}

function range({ count, first, last }: VerifiedLog): string {
  if (first === undefined || last === undefined) return 'intact, without transactions'
  return `intact, ${numbered(count, 'transaction')} from ${formatHex(first)} to ${formatHex(last)}`
}

function json(file: string, { count, first, last, problems }: VerifiedLog): string {
  const hex = (zxid: Zxid | undefined) => (zxid === undefined ? null : formatHex(zxid))
  return JSON.stringify({
    file,
    whole: problems.length === 0,
    transactions: count,
    first: hex(first),
    last: hex(last),
    problems,
  })
}
