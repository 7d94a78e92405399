/** `zoospec log show`: prints transactions. */
import type { Transaction } from '../../core/tree/txn.js'
import { dataForm, idOf, isWithin, pathOf } from '../arguments/stored-values.js'
import { type LongOutput, standardOutput } from '../terminal/output.js'
import { type Flags, parseArguments, UsageError } from '../usage.js'
import { pathsOf, transactionJson, transactionLine } from './format-transaction.js'
import { logParts, logsAt } from './log-files.js'
import { logShowFlags, logShowHelp } from './show-help.js'

/** Transactions between two waits for the reader. */
const stride = 1000

export async function logShow(
  args: readonly string[],
  output: LongOutput = standardOutput(),
): Promise<number> {
  const { positional, flags } = parseArguments(args, logShowFlags, Infinity, logShowHelp)
  if (positional.length === 0) throw new UsageError('zoospec log show needs a FILE', logShowHelp)
  const data = dataForm(flags, logShowHelp)
  const isWanted = filterOf(flags)
  const format = flags.has('json') ? transactionJson : transactionLine
  let isDamaged = false
  let count = 0
  for (const file of positional.flatMap(logsAt)) {
    for (const part of logParts(file)) {
      if (part.kind === 'damage') {
        isDamaged = true
        await output.flush()
        process.stderr.write(`${file}: bytes ${part.at} to ${part.end} are damaged: ${part.problem}\n`)
      } else if (isWanted(part.transaction)) output.line(format(part.transaction, data))
      if (++count % stride === 0) await output.flush()
    }
  }
  await output.flush()
  return isDamaged ? 1 : 0
}

function filterOf(flags: Flags): (transaction: Transaction) => boolean {
  const [from, to, session] = ['from', 'to', 'session'].map((name) => idOf(flags, name, logShowHelp))
  const path = flags.has('path') ? pathOf(String(flags.get('path')), logShowHelp) : undefined
  return ({ header: { zxid, clientId }, txn }) =>
    (from === undefined || zxid >= from) &&
    (to === undefined || zxid <= to) &&
    (session === undefined || clientId === session) &&
    (path === undefined || pathsOf(txn).some((each) => isWithin(each, path)))
}
