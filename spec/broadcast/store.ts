/**
 * This file models a server's disk and database with pure functions, which cover writes, restarts and the end of a role.
 *
 * The database is the state in memory, modelled as the list of applied transactions. Its `committedLog` holds the newest
 * transactions, from which a DIFF is built. `toLog` holds the transactions that are waiting to be written to the log.
 */
import type { Database, Disk, Ensemble, Snapshot, Store, Txn } from './broadcast-types.js'
import { lacks } from './repairs.js'
import type { Zxid } from './zxid.js'
import { epochOf } from './zxid.js'

const nothing: Snapshot = { zxid: 0, txns: [] }

export const emptyDisk: Disk = { acceptedEpoch: 0, currentEpoch: 0, snapshot: nothing, log: [] }

export function lastLogged({ snapshot, log }: Disk): Zxid {
  return log.at(-1)?.zxid ?? snapshot.zxid
}

/** BROADCAST-13: rebuilds the database after a restart, by loading the snapshot and applying the log records that follow it. */
export function restore(disk: Disk, ensemble: Ensemble): Database {
  const { snapshot, log } = disk
  return log.reduce<Database>((database, txn) => apply(database, txn, ensemble), {
    txns: snapshot.txns,
    lastProcessed: snapshot.zxid,
    committedLog: [],
  })
}

/**
 * BROADCAST-14: a learner writes its log before it writes `currentEpoch`. If it crashes between the two writes, it recovers
 * the epoch from the last zxid in its log.
 */
export function recoverEpoch(disk: Disk): Disk {
  const epoch = epochOf(lastLogged(disk))
  return epoch > disk.currentEpoch ? { ...disk, currentEpoch: epoch } : disk
}

/**
 * BROADCAST-11, BROADCAST-16: applies a transaction to the database. A transaction that is already there isn't added again,
 * but it still becomes the last applied zxid.
 */
export function apply(database: Database, txn: Txn, { committedLogLimit }: Ensemble): Database {
  return {
    txns: insert(database.txns, txn),
    lastProcessed: txn.zxid,
    committedLog: [...database.committedLog, txn].slice(-committedLogLimit),
  }
}

/** Whether two transactions are the same. A request that was proposed twice results in two different transactions. */
export const isSame = (one: Txn, other: Txn): boolean =>
  one.zxid === other.zxid && one.request === other.request

/** Inserts in zxid order, without duplicates: a fuzzy snapshot may already have this transaction, or later ones. */
function insert(txns: readonly Txn[], txn: Txn): readonly Txn[] {
  if (txns.some((other) => isSame(other, txn))) return txns
  const at = txns.findIndex(({ zxid }) => zxid > txn.zxid)
  return at === -1 ? [...txns, txn] : [...txns.slice(0, at), txn, ...txns.slice(at)]
}

/** Returns a copy of the store in which the given transactions are appended to the log on disk. */
export function append<S extends Store>(store: S, txns: readonly Txn[]): S {
  return { ...store, disk: { ...store.disk, log: [...store.disk.log, ...txns] } }
}

/** Returns a copy of the store in which the given transactions are applied to the database in memory. */
export function applyAll<S extends Store>(store: S, txns: readonly Txn[]): S {
  return {
    ...store,
    database: txns.reduce((database, txn) => apply(database, txn, store.ensemble), store.database),
  }
}

/** BROADCAST-41: removes the log records after a zxid, and reloads the database from what is left on disk. */
export function truncate<S extends Store>(store: S, zxid: Zxid): S {
  // Apache exits if it finds no log to cut. Its own leader never sends TRUNC to a server without transactions.
  const isEmpty = lastLogged(store.disk) === 0 && store.database.lastProcessed === 0
  if (isEmpty && lacks(store, 'BROADCAST-41c')) return { ...store, hasExited: true }
  const disk = { ...store.disk, log: store.disk.log.filter((txn) => txn.zxid <= zxid) }
  const cut = reload({ ...store, disk })
  // Apache reports the zxid of TRUNC, even if its snapshot has brought later transactions back.
  return lacks(store, 'BROADCAST-41') ? { ...cut, database: { ...cut.database, lastProcessed: zxid } } : cut
}

/** BROADCAST-58: writes a snapshot of the database to disk; log records that it covers are no longer needed. */
export function saveSnapshot<S extends Store>(store: S): S {
  const { lastProcessed, txns } = store.database
  const log = store.disk.log.filter(({ zxid }) => zxid > lastProcessed)
  const snapshot: Snapshot = {
    zxid: lastProcessed,
    txns,
    ...(lacks(store, 'BROADCAST-41') && { isOwn: true }),
  }
  return { ...store, disk: { ...store.disk, snapshot, log } }
}

/**
 * Rebuilds the database from disk. Changes that were only in memory are lost, as are transactions that were waiting to be
 * logged.
 */
export function reload<S extends Store>(store: S): S {
  return { ...store, toLog: [], database: restore(store.disk, store.ensemble) }
}

/** BROADCAST-63: writes pending log records before a role ends. */
export function flush<S extends Store>(store: S): S {
  return { ...append(store, store.toLog), toLog: [] }
}

/**
 * BROADCAST-63: applies the rest of the log, or reloads the database if it is ahead of the disk. This matters because the
 * server votes with its last applied zxid. If that zxid were older than a proposal that the server has acknowledged, a server
 * without that write could be elected.
 */
export function fastForward<S extends Store>(store: S): S {
  const { disk, database } = store
  if (lastLogged(disk) < database.lastProcessed && !lacks(store, 'BROADCAST-63')) return reload(store)
  return applyAll(
    store,
    disk.log.filter(({ zxid }) => zxid > database.lastProcessed),
  )
}
