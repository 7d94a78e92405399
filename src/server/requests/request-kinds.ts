/** Classifies request types: writes, reads of the tree, and requests about the connection. */
import {
  extensions,
  OpCode,
  operationNames,
  operations,
  operationsWith,
} from '../../../spec/vocabulary/index.js'

/** How a request is handled. */
export const Kind = { unknown: 0, read: 1, write: 2, auth: 3, sasl: 4 } as const
export type Kind = (typeof Kind)[keyof typeof Kind]

/** `check` outside of a multi is a write: it takes a zxid and returns only a header (WIRE-54). */
const kinds = new Map<number, Kind>(
  operationNames.map((op) => [OpCode[op], Kind[op === 'auth' || op === 'sasl' ? op : operations[op].kind]]),
)

/** How a request type is handled; `unknown` for a number that no client may send, createSession's among them (WIRE-53). */
export function kindOf(type: number): Kind {
  return kinds.get(type) ?? Kind.unknown
}

/**
 * Whether a read goes through a list of children, ephemerals, ACL entries or identities. It can be costly even if the request
 * is short.
 */
export function readsList(type: number): boolean {
  return type !== OpCode.getData && type !== OpCode.exists && reads.has(type)
}

const reads = new Set<number>([
  OpCode.whoAmI,
  ...operationsWith({ on: 'tree', kind: 'read' }).map((op) => OpCode[op]),
])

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
  ...extensions.map((op) => [OpCode[op], op.toUpperCase()] as const),
])

/** The name that `cons` shows for a connection's last operation. */
export function shortName(type: number): string {
  return shortNames.get(type) ?? 'NA'
}
