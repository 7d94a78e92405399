/** The safety invariants of restoring a backup, which `restoring-network.ts` adds to those of every ensemble (RESTORATION-80). */
import type { Txn } from '../broadcast/broadcast-types.js'
import { epochOf, formatZxid } from '../broadcast/zxid.js'
import { isServing } from '../ensemble/ensemble-invariants.js'
import type { Server } from '../ensemble/ensemble-server.js'
import type { Invariant } from '../notation/invariant.js'
import type { RestoringWorld } from './restoring-world.js'

/** The transaction that installs the backup, once it is committed. `restoration.state` is what the operator was told. */
const restored = ({ restoration, committed }: RestoringWorld): Txn | undefined =>
  committed.find(({ request }) => request === restoration?.request)

export const ofRestorations: readonly Invariant<[RestoringWorld]>[] = [
  {
    rule: 'RESTORATION-30',
    name: 'a restoration is reported as done only if a quorum has it',
    broken: (world) =>
      world.restoration?.state === 'restored' && restored(world) === undefined
        ? `server ${world.restoration.server} reports the backup as restored, and no quorum has it`
        : null,
  },
  {
    rule: 'RESTORATION-31',
    name: 'nothing is restored after a restoration was reported as failed',
    broken: (world) =>
      world.restoration?.state === 'unchanged' && restored(world) !== undefined
        ? `server ${world.restoration.server} reports that nothing is restored, and the ensemble has the backup`
        : null,
  },
  {
    rule: 'RESTORATION-81',
    name: 'zxids after a restoration are later than those of the backup',
    broken({ committed, restoration }) {
      if (restoration === null) return null
      const place = committed.findIndex(({ request }) => request === restoration.request)
      const later = place === -1 ? [] : committed.slice(place + 1)
      const early = later.find(({ zxid }) => epochOf(zxid) <= restoration.backupEpoch)
      return early === undefined
        ? null
        : `${formatZxid(early.zxid)} is committed after the restoration of a backup from epoch ${restoration.backupEpoch}`
    },
  },
]

/** One server's state (`local`), with the model's global history (`world`). */
export interface Known {
  readonly local: Server
  readonly world: RestoringWorld
}

export const ofServers: readonly Invariant<[Known]>[] = [
  {
    rule: 'RESTORATION-80',
    name: 'a server of a later epoch than the restoration has the restored tree',
    broken({ local, world }) {
      const txn = restored(world)
      const { disk, database } = local.peer
      if (txn === undefined || !isServing(local) || disk.currentEpoch <= epochOf(txn.zxid)) return null
      return database.txns.some(({ request }) => request === txn.request)
        ? null
        : `it serves the earlier tree in epoch ${disk.currentEpoch}`
    },
  },
]
