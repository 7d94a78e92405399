/** `zoospec log show`: prints transactions. */
import type { Transaction } from '../../core/tree/txn.js'
import * as flag from '../arguments/flag.js'
import { isWithin, pathOf, readId, readDataForm } from '../arguments/stored-values.js'
import { defineSyntax, parseArguments, type Values } from '../arguments/syntax.js'
import { standardOutput } from '../terminal/output.js'
import { pathsOf, transactionJson, transactionLine } from './format-transaction.js'
import { logParts, logsAt } from './log-files.js'

export const syntax = defineSyntax({
  usage: 'log show FILE... [...]',
  about: `Prints the transactions of a log of zoospec or of Apache ZooKeeper. A FILE may be a data directory, which means all of its logs.
Exit codes: 0: shown; 1: a part of a log is damaged; 2: a file can't be read.`,
  positional: { min: 1, max: Infinity, missing: 'zoospec log show needs a FILE' },
  flags: {
    from: flag.custom('ZXID', 'begin with this transaction', readId),
    to: flag.custom('ZXID', 'end with this transaction', readId),
    session: flag.custom('ID', 'print only the transactions of this session', readId),
    path: flag.custom('PATH', 'print only the changes of this znode and those below it', pathOf),
    data: flag.custom('text|base64', 'print the data too', readDataForm),
    json: flag.toggle('print a JSON object for each transaction'),
  },
})

type Flags = Values<typeof syntax.flags>

/** The output is flushed after this many transactions, so that a slow pipe slows the reading down. */
const stride = 1000

export async function main(args: readonly string[], output = standardOutput()): Promise<number> {
  const { positional, flags } = parseArguments(syntax, args)
  const format = flags.json ? transactionJson : transactionLine
  let isDamaged = false
  let count = 0
  for (const file of positional.flatMap(logsAt)) {
    for (const part of logParts(file)) {
      if (part.kind === 'damage') {
        isDamaged = true
        await output.flush()
        process.stderr.write(`${file}: bytes ${part.at} to ${part.end} are damaged: ${part.problem}\n`)
      } else if (isWanted(part.transaction, flags)) output.line(format(part.transaction, flags.data))
      if (++count % stride === 0) await output.flush()
    }
  }
  await output.flush()
  return isDamaged ? 1 : 0
}

function isWanted(
  { header: { zxid, clientId }, txn }: Transaction,
  { from, to, session, path }: Flags,
): boolean {
  return (
    (from === undefined || zxid >= from) &&
    (to === undefined || zxid <= to) &&
    (session === undefined || clientId === session) &&
    (path === undefined || pathsOf(txn).some((each) => isWithin(each, path)))
  )
}
