/** Classifies request types: writes, reads of the tree, and requests about the connection. */
import { OpCode, type OpName } from '../../../spec/vocabulary/index.js'
import { requestNames } from '../../core/wire/index.js'

/** How a request is handled. */
export const Kind = { unknown: 0, read: 1, write: 2, auth: 3, sasl: 4 } as const
export type Kind = (typeof Kind)[keyof typeof Kind]

/** Includes `check` outside of a multi, which takes a zxid and returns only a header (WIRE-54). */
const writes: readonly OpName[] = [
  'create',
  'create2',
  'createContainer',
  'createTTL',
  'delete',
  'deleteContainer',
  'setData',
  'setACL',
  'check',
  'multi',
  'reconfig',
  'closeSession',
]
/** Some opcodes are negative, so the table's indexes are shifted. */
const offset = 16
const kinds = new Uint8Array(128)
for (const type of requestNames.keys()) kinds[type + offset] = Kind.read
for (const name of writes) kinds[OpCode[name] + offset] = Kind.write
kinds[OpCode.auth + offset] = Kind.auth
kinds[OpCode.sasl + offset] = Kind.sasl

/** How a request type is handled; `unknown` for a number that no client may send, createSession's among them (WIRE-53). */
export function kindOf(type: number): Kind {
  return (kinds[type + offset] ?? Kind.unknown) as Kind
}

/**
 * Whether a read goes through a list of children, ephemerals, ACL entries or identities. It can be costly even if the request
 * is short.
 */
export function readsList(type: number): boolean {
  return lists[type] === 1
}

const lists = new Uint8Array(128)
const listing: readonly OpName[] = [
  'getChildren',
  'getChildren2',
  'getAllChildrenNumber',
  'getEphemerals',
  'getACL',
  'multiRead',
  'whoAmI',
]
for (const name of listing) lists[OpCode[name]] = 1

/** The names of operations in `cons`. */
const shortNames = new Map<number, string>([
  [OpCode.notification, 'NOTI'],
  [OpCode.create, 'CREA'],
  [OpCode.create2, 'CREA'],
  [OpCode.createContainer, 'CREA'],
  [OpCode.createTTL, 'CREA'],
  [OpCode.delete, 'DELE'],
  [OpCode.deleteContainer, 'DELE'],
  [OpCode.exists, 'EXIS'],
  [OpCode.getData, 'GETD'],
  [OpCode.setData, 'SETD'],
  [OpCode.getACL, 'GETA'],
  [OpCode.setACL, 'SETA'],
  [OpCode.getChildren, 'GETC'],
  [OpCode.getChildren2, 'GETC'],
  [OpCode.getAllChildrenNumber, 'GETACN'],
  [OpCode.sync, 'SYNC'],
  [OpCode.ping, 'PING'],
  [OpCode.check, 'CHEC'],
  [OpCode.multi, 'MULT'],
  [OpCode.multiRead, 'MLTR'],
  [OpCode.reconfig, 'RECO'],
  [OpCode.checkWatches, 'CHKW'],
  [OpCode.removeWatches, 'REMW'],
  [OpCode.setWatches, 'SETW'],
  [OpCode.setWatches2, 'STW2'],
  [OpCode.addWatch, 'ADDW'],
  [OpCode.getEphemerals, 'GETE'],
  [OpCode.whoAmI, 'HOMI'],
  [OpCode.createSession, 'SESS'],
  [OpCode.closeSession, 'CLOS'],
])

/** The name that `cons` shows for a connection's last operation. */
export function shortName(type: number): string {
  return shortNames.get(type) ?? 'NA'
}
