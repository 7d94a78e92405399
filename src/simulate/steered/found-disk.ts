/** Builds a simulated disk with given epochs, snapshot and log: a server's initial state for the replay of a counterexample. */
import { leaveFiles } from '../../server/storage/left-files.js'
import { DataTree } from '../../core/tree/data-tree.js'
import type { Transaction } from '../../core/tree/txn.js'
import { SimulatedDisk } from '../simulated-disk.js'

const folder = '/data/version-2'

/** All transactions create sessions. */
export interface DiskContent {
  readonly acceptedEpoch: number
  readonly currentEpoch: number
  readonly snapshot: { readonly zxid: bigint; readonly transactions: readonly Transaction[] }
  readonly log: readonly Transaction[]
}

export function foundDisk({ snapshot: { zxid, transactions }, ...rest }: DiskContent): SimulatedDisk {
  const disk = new SimulatedDisk()
  const tree = new DataTree({ extendedTypes: false })
  tree.lastProcessedZxid = zxid
  const sessions = transactions.flatMap(({ header, txn }) =>
    txn.op === 'createSession' ? [[header.clientId, txn.timeOut] as const] : [],
  )
  disk.makeFolder(folder)
  leaveFiles(disk, folder, { ...rest, snapshot: { tree, sessions } })
  return disk
}
