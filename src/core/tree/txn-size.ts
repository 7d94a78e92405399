/** The sizes of a transaction: its bytes in a log or packet (WIRE-87), and its weight in memory (WIRE-84). */
import { type Acl, type Id, openAcl } from '../../../spec/vocabulary/index.js'
import type { Transaction, Txn } from './txn.js'

/** Bytes of a transaction's header and digest. */
export const envelopeSize = 44
/** Bytes of the type and the length before each part of a multi. */
export const partHeadSize = 8
/** Roughly the memory of the objects of a transaction, and of each part, ACL entry and listed path in it. */
export const transactionWeight = 256
const itemWeight = 96

/** A string is 4 bytes of length and its UTF-8. For short ASCII, the loop is faster than the native `byteLength`. */
function stringSize(text: string): number {
  if (text.length > 64) return 4 + Buffer.byteLength(text)
  for (let at = 0; at < text.length; at++) if (text.charCodeAt(at) > 0x7f) return 4 + Buffer.byteLength(text)
  return 4 + text.length
}

/** An entry begins with 4 bytes of permissions. */
export const aclEntrySize = ({ scheme, id }: Id): number => 4 + stringSize(scheme) + stringSize(id)
const listSize = (acl: readonly Acl[]): number => acl.reduce((sum, { id }) => sum + aclEntrySize(id), 4)
const openAclSize = listSize(openAcl)
const aclSize = (acl: readonly Acl[]): number => (acl === openAcl ? openAclSize : listSize(acl))

/**
 * FILES-21: the bytes of an encoded body. Each length, count, version, timeout and error code has 4 bytes. The flag `ephemeral`
 * of a create has 1, and a TTL has 8.
 */
export function txnSize(txn: Txn): number {
  switch (txn.op) {
    case 'create':
    case 'create2':
      return creationSize(txn) + 1
    case 'createContainer':
      return creationSize(txn)
    case 'createTTL':
      return creationSize(txn) + 8
    case 'delete':
    case 'deleteContainer':
      return stringSize(txn.path)
    case 'setData':
      return stringSize(txn.path) + (txn.data?.length ?? 0) + 8
    case 'check':
      return stringSize(txn.path) + 4
    case 'setACL':
      return stringSize(txn.path) + aclSize(txn.acl) + 4
    case 'createSession':
    case 'error':
      return 4
    case 'closeSession':
      return txn.paths?.reduce((sum, path) => sum + stringSize(path), 4) ?? 0
    case 'multi':
      return txn.txns.reduce((sum, part) => sum + partHeadSize + txnSize(part), 4)
  }
}

/** Roughly the bytes that a decoded transaction occupies. It has fewer when it is encoded. */
export function weigh({ txn }: Transaction): number {
  return transactionWeight + txnSize(txn) + itemWeight * countItems(txn)
}

/** The 8 bytes are the data's length and `parentCVersion`. */
function creationSize({ path, data, acl }: Extract<Txn, { parentCVersion: number }>): number {
  return stringSize(path) + (data?.length ?? 0) + aclSize(acl) + 8
}

function countItems(txn: Txn): number {
  if (txn.op === 'multi') return txn.txns.reduce((sum, part) => sum + 1 + countItems(part), 0)
  if (txn.op === 'closeSession') return txn.paths?.length ?? 0
  return 'acl' in txn ? txn.acl.length : 0
}
