/** Formats the ensemble model's state as named text fields. Counterexamples and scenarios diff these to print what a step changed. */
import type { Database, Txn } from '../broadcast/broadcast-types.js'
import { formatZxid } from '../broadcast/zxid.js'
import { showFields } from '../notation/added-fields.js'
import { addedToServer } from './added-to-servers.js'
import { endedOf } from './connections.js'
import type { Server } from './ensemble-server.js'
import type { World } from './ensemble-world.js'
import { serverName } from '../quorum/server-name.js'
import { formatTxn, formatTxns } from './format-ensemble.js'

/** By name: a text, or a list whose elements can change. */
type Fields = Readonly<Record<string, string | readonly string[]>>

const listed = (txns: readonly Txn[]): readonly string[] => txns.map(formatTxn)
/** A field that is only shown if it has a value. */
const some = (name: string, list: readonly string[]): Fields => (list.length === 0 ? {} : { [name]: list })

/** A server: its disk, its memory, its relation to others, then a variant's variables. */
export function showServer(server: Server): Fields {
  const { peer } = server
  const { acceptedEpoch, currentEpoch, snapshot, log } = peer.disk
  return {
    role: roleOf(server),
    ...('state' in server ? { state: server.state } : {}),
    acceptedEpoch: String(acceptedEpoch),
    currentEpoch: String(currentEpoch),
    ...(snapshot.zxid > 0
      ? { snapshot: `${formatZxid(snapshot.zxid)} with ${formatTxns(snapshot.txns)}` }
      : {}),
    log: listed(log),
    ...some('unlogged', listed(peer.toLog)),
    ...(server.life === 'down' ? {} : showDatabase(peer.database)),
    ...(peer.startsOver ? { 'starts over': 'yes' } : {}),
    ...(server.life === 'following' ? showFollower(server.peer) : {}),
    ...(server.life === 'leading' ? showLeader(server.peer) : {}),
    ...some(
      'connection ended',
      endedOf(server).map((sid) => serverName(sid, peer.ensemble)),
    ),
    ...showFields(addedToServer(server)),
  }
}

function roleOf(server: Server): string {
  switch (server.life) {
    case 'down':
      return server.stuck ? 'down, and can’t start' : 'down'
    case 'looking':
      return 'looking'
    case 'following': {
      const { sid, ensemble, leader } = server.peer
      return `${ensemble.observers.includes(sid) ? 'observing' : 'following'} ${leader}`
    }
    case 'leading':
      return `leading epoch ${server.peer.epoch}`
  }
}

function showDatabase({ txns, lastProcessed, committedLog }: Database): Fields {
  const [first] = committedLog
  // BROADCAST-16: from its first transaction on, the committed log equals the tree.
  const missing = txns.filter(
    ({ zxid, request }) =>
      first !== undefined && zxid > first.zxid && !committedLog.some((txn) => txn.request === request),
  )
  return {
    tree: listed(txns),
    'last zxid': formatZxid(lastProcessed),
    ...some('missing in the committed log', listed(missing)),
  }
}

function showFollower({
  notLogged,
  committed,
  pending,
}: Extract<Server, { life: 'following' }>['peer']): Fields {
  return {
    ...some('buffered', listed(notLogged)),
    ...(committed > 0 ? { 'committed of these': String(committed) } : {}),
    ...some('proposed', listed(pending)),
  }
}

function showLeader({
  ensemble,
  learners,
  outstanding,
}: Extract<Server, { life: 'leading' }>['peer']): Fields {
  return Object.fromEntries([
    ...learners.map(({ sid, stage }) => [
      `${ensemble.observers.includes(sid) ? 'observer' : 'follower'} ${sid}`,
      stage,
    ]),
    ...(outstanding.length === 0 ? [] : [['outstanding', outstanding.map(({ txn }) => formatTxn(txn))]]),
    ...outstanding
      .filter(({ acks }) => acks.length > 0)
      .map(({ txn, acks }) => [`${formatTxn(txn)} acked by`, acks.map(String)]),
  ]) as Fields
}

/** The history, which no server sees, and the cut links. */
export function showWorld({ established, committed, cut, silent = [] }: World): Fields {
  return {
    // If a model starts in a later epoch, leaders of earlier ones are unknown.
    established: established.map(({ epoch, leader }) =>
      leader === 0 ? `epoch ${epoch}` : `server ${leader} in epoch ${epoch}`,
    ),
    committed: listed(committed),
    ...some(
      'cut links',
      cut.map((pair) => pair.join('-')),
    ),
    ...some('silent servers', silent.map(String)),
  }
}
