/** Encodes and decodes transactions, for the log and for proposals, with the digest that servers since 3.6 add. */
import { OpCode } from '../../../spec/vocabulary/index.js'
import { digestVersion } from '../tree/digest/znode-digest.js'
import type { MultiTxnPart, Transaction, Txn, TxnDigest, TxnHeader } from '../tree/txn.js'
import { JuteReader } from './jute-reader.js'
import { JuteWriter } from './jute-writer.js'
import { readAcls, readStrings, writeAcls, writeStrings } from './records.js'

/** Bytes of a transaction's digest. */
const digestSize = 12

/** Writes header, body and digest (FILES-20, FILES-23). */
export function writeTransaction(writer: JuteWriter, { header, txn, digest }: Transaction): void {
  writer.long(header.clientId)
  writer.int(header.cxid)
  writer.long(header.zxid)
  writer.longFromNumber(header.time)
  writer.int(header.type)
  writeTxn(writer, txn)
  // Without paths, Apache would take the digest for them (FILES-21).
  if (digest === undefined || (txn.op === 'closeSession' && txn.paths === null)) return
  writer.int(digest.version)
  writer.int(digest.high)
  writer.int(digest.low)
}

/** FILES-21 */
function writeTxn(writer: JuteWriter, txn: Txn): void {
  switch (txn.op) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
      writer.string(txn.path)
      writer.buffer(txn.data)
      writeAcls(writer, txn.acl)
      if ('ephemeral' in txn) writer.bool(txn.ephemeral)
      writer.int(txn.parentCVersion)
      if ('ttl' in txn) writer.long(txn.ttl)
      return
    case 'delete':
    case 'deleteContainer':
      writer.string(txn.path)
      return
    case 'setData':
      writer.string(txn.path)
      writer.buffer(txn.data)
      writer.int(txn.version)
      return
    case 'check':
      writer.string(txn.path)
      writer.int(txn.version)
      return
    case 'setACL':
      writer.string(txn.path)
      writeAcls(writer, txn.acl)
      writer.int(txn.version)
      return
    case 'createSession':
      writer.int(txn.timeOut)
      return
    case 'closeSession':
      if (txn.paths !== null) writeStrings(writer, txn.paths)
      return
    case 'error':
      writer.int(txn.err)
      return
    case 'multi':
      writer.vector(txn.txns, writePart)
      return
    default:
      txn satisfies never
  }
}

const partWriter = new JuteWriter()

/** FILES-22 */
function writePart(writer: JuteWriter, part: MultiTxnPart): void {
  writer.int(OpCode[part.op])
  partWriter.clear()
  writeTxn(partWriter, part)
  writer.buffer(partWriter.view())
}

export function readTxnHeader(reader: JuteReader): TxnHeader {
  return {
    clientId: reader.long(),
    cxid: reader.int(),
    zxid: reader.long(),
    time: reader.time(),
    type: reader.int(),
  }
}

/** Decodes a transaction. @throws MarshallingError for an invalid one, or one that is never logged */
export function readTransaction(reader: JuteReader): Transaction {
  const header = readTxnHeader(reader)
  const txn = readTxn(header.type, reader)
  if (reader.remaining < digestSize) return { header, txn }
  const digest = { version: reader.int(), high: reader.int(), low: reader.int() }
  const lacksBody = txn.op === 'closeSession' && txn.paths === null
  return lacksBody && mayBeginList(digest) ? { header, txn } : { header, txn, digest }
}

/** FILES-21: Apache may log the beginning of a list as a digest. A list of two has its version, and then a path's slash. */
function mayBeginList({ version, low }: TxnDigest): boolean {
  return version !== digestVersion || low >>> 24 === 0x2f
}

function readTxn(type: number, reader: JuteReader): Txn {
  switch (type) {
    case OpCode.setACL:
      return { op: 'setACL', path: reader.string(), acl: readAcls(reader) ?? [], version: reader.int() }
    case OpCode.createSession:
      return { op: 'createSession', timeOut: reader.int() }
    case OpCode.closeSession:
      return { op: 'closeSession', paths: hasPaths(reader) ? readStrings(reader) : null }
    case OpCode.multi:
      return { op: 'multi', txns: reader.vector(8, readMultiPart) ?? [] }
    default:
      return readPart(type, reader)
  }
}

/** FILES-21: whether a closeSession has a body. Only a list of one path of 4 bytes is as long as a digest. */
function hasPaths(reader: JuteReader): boolean {
  if (reader.remaining !== digestSize) return reader.remaining > 0
  const { offset } = reader
  const [count, length] = [reader.int(), reader.int()]
  reader.goBackTo(offset)
  return count === 1 && length === 4
}

function readMultiPart(reader: JuteReader): MultiTxnPart {
  const type = reader.int()
  // FILES-22: Apache 3.8 can't apply a `create2` in a multi, so it is never passed on as one.
  return readPart(
    type === OpCode.create2 ? OpCode.create : type,
    new JuteReader(reader.data() ?? Buffer.alloc(0)),
  )
}

function readPart(type: number, reader: JuteReader): MultiTxnPart {
  switch (type) {
    case OpCode.create:
    case OpCode.create2:
      return {
        op: type === OpCode.create ? 'create' : 'create2',
        path: reader.string(),
        data: reader.data(),
        acl: readAcls(reader) ?? [],
        ephemeral: reader.bool(),
        // Servers before 3.4 write none.
        parentCVersion: reader.remaining >= 4 ? reader.int() : -1,
      }
    case OpCode.createContainer:
      return {
        op: 'createContainer',
        path: reader.string(),
        data: reader.data(),
        acl: readAcls(reader) ?? [],
        parentCVersion: reader.int(),
      }
    case OpCode.createTTL:
      return {
        op: 'createTTL',
        path: reader.string(),
        data: reader.data(),
        acl: readAcls(reader) ?? [],
        parentCVersion: reader.int(),
        ttl: reader.long(),
      }
    case OpCode.delete:
      return { op: 'delete', path: reader.string() }
    case OpCode.deleteContainer:
      return { op: 'deleteContainer', path: reader.string() }
    // A reconfiguration is a write of the configuration's znode.
    case OpCode.setData:
    case OpCode.reconfig:
      return { op: 'setData', path: reader.string(), data: reader.data(), version: reader.int() }
    case OpCode.check:
      return { op: 'check', path: reader.string(), version: reader.int() }
    case OpCode.error:
      return { op: 'error', err: reader.int() }
    default:
      throw reader.error('the type of a transaction', String(type), undefined)
  }
}
