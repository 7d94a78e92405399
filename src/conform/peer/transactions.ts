/** Builds test transactions for peer cases. Each write creates a znode named after its zxid, so a client can see which were applied. */
import { OpCode, openAcl, type Zxid } from '../../../spec/vocabulary/index.js'
import { counterOf, epochOf, makeZxid } from '../../core/tree/zxid.js'
import type { DataTree } from '../../core/tree/data-tree.js'
import type { Transaction } from '../../core/tree/txn.js'
import type { LearnerMessage } from '../../core/wire/peer/quorum-message.js'

const time = 1_600_000_000_000
const noSession = 0n

/** The znode that a transaction creates, without its slash: which of them a server has shows which transactions it applied. */
export function nameOfWrite(zxid: Zxid): string {
  return `epoch-${epochOf(zxid)}-write-${counterOf(zxid)}`
}

/** Zxids of the writes whose znodes a tree contains, in order. */
export function writesOf(tree: DataTree): readonly bigint[] {
  return [...tree.entries()]
    .flatMap(([path]) => {
      const [, epoch, counter] = /^\/epoch-(\d+)-write-(\d+)$/.exec(path) ?? []
      return epoch === undefined ? [] : [makeZxid(Number(epoch), Number(counter))]
    })
    .toSorted((a, b) => (a < b ? -1 : 1))
}

/** Creates the znode that is named after the zxid. */
export function write(epoch: number, counter: number): Transaction {
  const zxid = makeZxid(epoch, counter)
  return {
    header: { clientId: noSession, cxid: 0, zxid, time, type: OpCode.create },
    txn: {
      op: 'create',
      path: `/${nameOfWrite(zxid)}`,
      data: new Uint8Array(),
      acl: openAcl,
      ephemeral: false,
      parentCVersion: 1000 * epoch + counter,
    },
  }
}

/** The writes of an epoch from one counter to another. */
export function writes(epoch: number, from: number, to: number): readonly Transaction[] {
  return Array.from({ length: Math.max(0, to - from + 1) }, (_, at) => write(epoch, from + at))
}

/** The transaction of a request that opens or closes a session; undefined for other requests. */
export function sessionOf(request: Extract<LearnerMessage, { type: 'REQUEST' }>): Transaction | undefined {
  const { sessionId: clientId, cxid, op, body } = request
  const header = { clientId, cxid, zxid: 0n, time, type: op }
  if (op === OpCode.createSession)
    return { header, txn: { op: 'createSession', timeOut: body.readInt32BE(0) } }
  return op === OpCode.closeSession ? { header, txn: { op: 'closeSession', paths: [] } } : undefined
}

export function withZxid({ header, txn }: Transaction, zxid: Zxid): Transaction {
  return { header: { ...header, zxid }, txn }
}
