/**
 * A logged transaction as a line for people, and as JSON.
 *
 * `show` formats a znode's data. Without it, the data is omitted.
 */
import { ErrorCode, OpCode } from '../../../spec/vocabulary/index.js'
import { numbered } from '../../base/text/format-numbers.js'
import { utcTime } from '../../base/text/utc-time.js'
import { digestOf } from '../../core/tree/digest/sum.js'
import type { MultiTxnPart, Transaction, Txn } from '../../core/tree/txn.js'
import { formatHex } from '../../core/tree/zxid.js'
import type { DataFormatter } from '../arguments/stored-values.js'

const errorNames = new Map<number, string>(Object.entries(ErrorCode).map(([name, code]) => [code, name]))

/** The paths that a transaction changes. */
export function pathsOf(txn: Txn): readonly string[] {
  if (txn.op === 'multi') return txn.txns.flatMap(pathsOf)
  if (txn.op === 'closeSession') return txn.paths ?? []
  return 'path' in txn ? [txn.path] : []
}

export function transactionLine({ header, txn }: Transaction, show: DataFormatter | undefined): string {
  const { zxid, time, clientId, cxid } = header
  // A reconfig is logged with the body of a setData.
  const name = header.type === OpCode.reconfig && txn.op === 'setData' ? 'reconfig' : undefined
  return `${formatHex(zxid)}  ${utcTime(time)}  session ${formatHex(clientId)} cxid ${cxid}  ${describe(txn, show, name)}`
}

function describe(txn: Txn, show: DataFormatter | undefined, name: string = txn.op): string {
  switch (txn.op) {
    case 'multi':
      return txn.txns.length === 0
        ? 'multi'
        : `multi: ${txn.txns.map((part) => describe(part, show)).join('; ')}`
    case 'createSession':
      return `createSession with a timeout of ${txn.timeOut} ms`
    case 'closeSession':
      return `closeSession${txn.paths === null || txn.paths.length === 0 ? '' : `, deletes ${txn.paths.join(', ')}`}`
    case 'error':
      return txn.err === 0 ? 'no change' : `refused: ${errorNames.get(txn.err) ?? txn.err}`
    case 'setACL':
      return `setACL ${txn.path}, ACL version ${txn.version}`
    case 'check':
      return `check ${txn.path}`
    case 'delete':
    case 'deleteContainer':
      return `${txn.op} ${txn.path}`
    default: {
      const kind = txn.op !== 'setData' && 'ephemeral' in txn && txn.ephemeral ? ' ephemeral' : ''
      const version = txn.op === 'setData' ? `, version ${txn.version}` : ''
      const data = show === undefined ? '' : `: ${JSON.stringify(show(txn.data))}`
      return `${name}${kind} ${txn.path}, ${numbered(txn.data?.length ?? 0, 'byte')}${version}${data}`
    }
  }
}

export function transactionJson(
  { header, txn, digest }: Transaction,
  show: DataFormatter | undefined,
): string {
  return JSON.stringify({
    zxid: formatHex(header.zxid),
    time: header.time,
    session: formatHex(header.clientId),
    cxid: header.cxid,
    type: header.type,
    ...plain(txn, show),
    ...(digest === undefined ? {} : { digest: { version: digest.version, value: String(digestOf(digest)) } }),
  })
}

function plain(txn: Txn, show: DataFormatter | undefined): object {
  if (txn.op === 'multi') return { op: txn.op, txns: txn.txns.map((part: MultiTxnPart) => plain(part, show)) }
  const about = 'ttl' in txn ? { ...txn, ttl: Number(txn.ttl) } : txn
  if (!('data' in txn)) return about
  const { data } = txn
  return { ...about, bytes: data?.length ?? 0, data: show === undefined ? undefined : show(data) }
}
