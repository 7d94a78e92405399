/** Transactions for tests of broadcast, and their form in the spec. */
import type { Configuration, Txn } from '../../../spec/broadcast/broadcast-types.js'
import { OpCode } from '../../../spec/vocabulary/index.js'
import { makeZxid } from '../../../src/core/tree/zxid.js'
import type { Transaction } from '../../../src/core/tree/txn.js'

export function transaction(zxid: bigint, request: number): Transaction {
  return {
    header: { clientId: 1n, cxid: request, zxid, time: 0, type: 5 },
    txn: { op: 'setData', path: '/a', data: null, version: request },
  }
}

/** The transaction of an epoch's counter: its request is both, `203` for the third of epoch 2. */
export const numbered = (epoch: number, counter: number): Transaction =>
  transaction(makeZxid(epoch, BigInt(counter)), epoch * 100 + counter)

/** The text of a configuration in these tests. */
export const formatMembers = ({ version, participants, observers }: Configuration): string =>
  JSON.stringify({ version, participants, observers })

export const parseMembers = (text: string): Configuration => JSON.parse(text) as Configuration

export function concrete({ zxid, request, members }: Txn): Transaction {
  const write = transaction(BigInt(zxid), request)
  if (members === undefined) return write
  const data = Buffer.from(formatMembers({ version: zxid, ...members }))
  return {
    header: { ...write.header, type: OpCode.reconfig },
    txn: { op: 'setData', path: '/zookeeper/config', data, version: request },
  }
}

export function abstract({ header, txn }: Transaction): Txn {
  const write = { zxid: Number(header.zxid), request: header.cxid }
  const text = txn.op === 'setData' ? Buffer.from(txn.data ?? []).toString() : ''
  // Other tests give a reconfiguration any text.
  if (!text.startsWith('{')) return write
  const { participants, observers } = parseMembers(text)
  return { ...write, members: { participants, observers } }
}
