/** The effects of restoring a backup on the leader's disk and database, which `restoring-network.ts` applies as the leader steps down. */
import type { Database, Disk, Txn } from '../broadcast/broadcast-types.js'
import { restore } from '../broadcast/store.js'
import { lastCounter, makeZxid } from '../broadcast/zxid.js'
import type { Server } from '../ensemble/ensemble-server.js'

/**
 * RESTORATION-21: replaces the data by a snapshot. A restoration is written as one more transaction, whose effect is another tree:
 * servers with the same transactions have the same tree.
 */
export function replaceData(server: Server, restoration: Txn): Server {
  const { disk, database, ensemble } = server.peer
  const earlier = server.life === 'down' ? restore(disk, ensemble) : database
  const txns = [...earlier.txns, restoration]
  const { zxid } = restoration
  return withoutRole(
    server,
    { ...disk, snapshot: { zxid, txns }, log: [] },
    { txns, lastProcessed: zxid, committedLog: [] },
  )
}

/** RESTORATION-20: accepts a backup's epoch, so that the next one is later. The last leader of an epoch has all of its writes. */
export function endEpoch(server: Server, backupEpoch: number): Server {
  const { disk, database } = server.peer
  const acceptedEpoch = Math.max(disk.acceptedEpoch, backupEpoch)
  const lastProcessed = makeZxid(disk.currentEpoch, lastCounter)
  return withoutRole(server, { ...disk, acceptedEpoch }, { ...database, lastProcessed })
}

/** The server after it has stepped down. If that has stopped its process, only the disk changes. */
function withoutRole(server: Server, disk: Disk, database: Database): Server {
  if (server.life === 'down') return { ...server, peer: { ...server.peer, disk } }
  return { life: 'looking', peer: { ...server.peer, disk, database } }
}
