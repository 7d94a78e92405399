/**
 * The safety invariants that the model checker verifies for an ensemble: the properties of Zab (Junqueira, Reed, Serafini: DSN
 * 2011), and lower-level ones that they depend on. `World` holds the history variables, such as all commits so far.
 */
import type { Invariant } from '../notation/invariant.js'
import { isQuorum } from '../broadcast/ensemble-quorums.js'
import { isSame, lastLogged } from '../broadcast/store.js'
import type { Disk, Ensemble, Note, Txn } from '../broadcast/broadcast-types.js'
import { counterOf, epochOf, follows, formatZxid, lastCounter } from '../broadcast/zxid.js'
import type { Server } from './ensemble-server.js'
import { sidsWhere, type View, type World } from './ensemble-world.js'
import { serverName } from '../quorum/server-name.js'
import { isWithin } from '../notation/is-within.js'

/** Whether a server answers reads with what it has applied. */
export const isServing = (server: Server): boolean =>
  (server.life === 'leading' || server.life === 'following') && isWithin(server.state, 'broadcast')

export { isWithin }

const showTxns = (txns: readonly Txn[]): string =>
  txns.length === 0
    ? 'nothing'
    : txns.map(({ zxid, request }) => `${formatZxid(zxid)} (write ${request})`).join(', ')

function isPrefix(shorter: readonly Txn[], longer: readonly Txn[]): boolean {
  return shorter.every(({ request, zxid }, at) => longer[at]?.request === request && longer[at].zxid === zxid)
}

/** An invariant of steps: the violating step records its violation in `world.broken`. */
export const noted = (rule: string, name: string): Invariant<[World]> => ({
  rule,
  name,
  broken: ({ broken }) => (broken?.rule === rule ? broken.found : null),
})

/** The clients' writes: none ignored, once each, and in the order of a client's requests. */
const ofClients: readonly Invariant<[World]>[] = [
  noted('SERVICE-12', 'a leader ignores no request'),
  {
    rule: 'SERVICE-28',
    name: 'a request takes effect at most once',
    broken({ committed }) {
      const again = committed.find(({ request }, at) =>
        committed.some((other, earlier) => earlier < at && other.request === request),
      )
      if (again === undefined) return null
      const zxids = committed.filter(({ request }) => request === again.request).map(({ zxid }) => zxid)
      return `write ${again.request} was committed as ${zxids.map(formatZxid).join(' and as ')}`
    },
  },
  noted('SERVICE-23', 'the writes of a client are ordered as it sent them'),
]

/** The invariants that read only the world. */
export const ofWorld: readonly Invariant<[World]>[] = [
  {
    rule: 'BROADCAST-70',
    name: 'at most one leader is established in an epoch',
    broken({ established }) {
      const twice = established.find(({ epoch, leader }) =>
        established.some((other) => other.epoch === epoch && other.leader !== leader),
      )
      return twice === undefined
        ? null
        : `epoch ${twice.epoch} has leaders ${established
            .filter(({ epoch }) => epoch === twice.epoch)
            .map(({ leader }) => leader)
            .join(' and ')}`
    },
  },
  noted('BROADCAST-71', "an established leader's log is complete"),
  noted('BROADCAST-75', 'global primary order: commits go up by zxid'),
  noted('BROADCAST-51', 'a leader proposes within the counters of its epoch'),
  noted('BROADCAST-39', "a leader's zxids continue from its epoch"),
  noted('BROADCAST-79', 'epochs do not go back'),
  noted('BROADCAST-41', 'a learner can execute the TRUNC that it is sent'),
  noted('BROADCAST-59', 'a learner responds to the PING of its leader'),
  {
    rule: 'BROADCAST-78',
    name: 'a zxid names one transaction',
    broken({ proposed }) {
      const twice = proposed.find((txn) => proposed.some((other) => isAnother(txn, other)))
      return twice === undefined ? null : `${formatZxid(twice.zxid)} was proposed for two writes`
    },
  },
  ...ofClients,
]

const isAnother = (a: Txn, b: Txn): boolean => a.zxid === b.zxid && a.request !== b.request

/** The input of an invariant of one server: its index (sid - 1) and its state. `local.life` is its role. */
export interface Each<Local = Server> {
  readonly process: number
  readonly local: Local
}

/** The first zxid that doesn't directly follow its predecessor. A restored backup may jump to `lastCounter` (RESTORATION-21). */
function holeIn(txns: readonly Txn[]): number | null {
  const isHole = ({ zxid }: Txn, at: number): boolean =>
    counterOf(zxid) !== lastCounter && !follows(zxid, txns[at - 1]?.zxid ?? 0)
  return txns.find(isHole)?.zxid ?? null
}

/** The invariants of a single server. */
export const ofEach: readonly Invariant<[Each]>[] = [
  {
    rule: 'BROADCAST-79',
    name: 'the current epoch is one that was accepted',
    broken({ local }) {
      const { acceptedEpoch, currentEpoch } = local.peer.disk
      return currentEpoch > acceptedEpoch
        ? `its current epoch is ${currentEpoch}, and it accepted ${acceptedEpoch}`
        : null
    },
  },
  {
    rule: 'BROADCAST-80',
    name: 'a server that stopped can start',
    broken: ({ local }) =>
      local.life === 'down' && local.stuck
        ? `its log ends with ${formatZxid(lastLogged(local.peer.disk))}, and its epochs are ${local.peer.disk.acceptedEpoch} (accepted) and ${local.peer.disk.currentEpoch} (current)`
        : null,
  },
  {
    rule: 'BROADCAST-76',
    name: 'local primary order: what a server serves has no holes',
    broken({ local }) {
      if (!isServing(local)) return null
      const { txns } = local.peer.database
      const hole = holeIn(txns)
      return hole === null
        ? null
        : `it serves ${showTxns(txns)}: what ${formatZxid(hole)} follows is not there`
    },
  },
  {
    rule: 'BROADCAST-81',
    name: 'what a start would find is a state that the service was in',
    broken({ local }) {
      const { snapshot, log } = local.peer.disk
      // A fuzzy snapshot can contain transactions after its zxid. The first of these must be in the log too.
      const later = snapshot.txns.find(({ zxid }) => zxid > snapshot.zxid)
      const isLogged = later === undefined || log.some(({ request }) => request === later.request)
      const hole = holeIn(
        [
          ...snapshot.txns,
          ...log.filter(({ request }) => !snapshot.txns.some((txn) => txn.request === request)),
        ].sort((a, b) => a.zxid - b.zxid),
      )
      if (isLogged && hole === null) return null
      return `its snapshot is of ${formatZxid(snapshot.zxid)} with ${showTxns(snapshot.txns)}, its log has ${showTxns(log)}`
    },
  },
]

export interface Pair<Local = Server> {
  readonly a: number
  readonly b: number
  readonly first: Local
  readonly second: Local
}

/** The epoch of a leader that a quorum has accepted; 0 if none has. */
const acceptedOf = (server: Server): number =>
  server.life === 'leading' && (isServing(server) || isWithin(server.state, 'synchronization'))
    ? server.peer.epoch
    : 0

/** The invariants of each pair of servers. */
export const ofPairs: readonly Invariant<[Pair]>[] = [
  {
    rule: 'BROADCAST-28',
    name: 'no two servers end discovery for the same epoch',
    broken({ a, b, first, second }) {
      const epoch = acceptedOf(first)
      return epoch > 0 && epoch === acceptedOf(second)
        ? `servers ${a + 1} and ${b + 1} both lead epoch ${epoch}, which a quorum accepted`
        : null
    },
  },
  {
    rule: 'BROADCAST-72',
    name: 'prefix consistency: of two servers that serve, one has what the other has, or a beginning of it',
    broken({ a, b, first, second }) {
      if (!isServing(first) || !isServing(second)) return null
      const one = first.peer.database.txns
      const other = second.peer.database.txns
      if (isPrefix(one, other) || isPrefix(other, one)) return null
      const [who, whoElse] = [a + 1, b + 1].map((sid) => serverName(sid, first.peer.ensemble))
      return `${who} serves ${showTxns(one)}; ${whoElse} serves ${showTxns(other)}`
    },
  },
]

export interface Known<Local = Server> extends Each<Local> {
  readonly world: World
}

const agreement = {
  rule: 'BROADCAST-74',
  name: 'agreement and total order: what is served is a beginning of what was committed',
}

/** The invariants that compare one server with the history. */
export const ofKnown: readonly Invariant<[Known]>[] = [
  {
    rule: 'BROADCAST-73',
    name: 'integrity: what is served was proposed',
    broken({ local, world }) {
      if (!isServing(local)) return null
      const { txns } = local.peer.database
      const strange = txns.find(
        (txn) => !world.proposed.some(({ zxid, request }) => zxid === txn.zxid && request === txn.request),
      )
      return strange === undefined ? null : `it serves ${showTxns([strange])}, which nobody proposed`
    },
  },
  {
    ...agreement,
    broken({ local, world }) {
      if (!isServing(local)) return null
      const { txns } = local.peer.database
      if (isPrefix(txns, world.committed)) return null
      const found = `it serves ${showTxns(txns)}; committed is ${showTxns(world.committed)}`
      return world.established.some(({ epoch }) => epoch === local.peer.disk.currentEpoch)
        ? found
        : `${found}. Its epoch has no established leader, so only a step that notes a write of an earlier epoch as committed commits it`
    },
  },
]

export interface Views {
  readonly views: readonly Pick<View, 'onDisk'>[]
  readonly world: World
}

/** The invariants that compare all servers with the history. @param members the active members; a function of the world if they change */
export const ofViews = (members: Ensemble | ((world: World) => Ensemble)): readonly Invariant<[Views]>[] => [
  {
    rule: 'BROADCAST-77',
    name: 'durability: what is committed is on the disks of a quorum',
    broken(seen) {
      const { committed, servedFirst = [] } = seen.world
      const byLeaders = committed.filter((txn) => !servedFirst.some((other) => isSame(other, txn)))
      return findUndurable(byLeaders, 'was committed', seen, members)
    },
  },
  {
    ...agreement,
    broken: (seen) =>
      findUndurable(seen.world.servedFirst ?? [], 'was served before a leader committed it', seen, members),
  },
]

/** Describes the first transaction that is not on the disks of a quorum. */
function findUndurable(
  txns: readonly Txn[],
  happened: string,
  { views, world }: Views,
  members: Ensemble | ((world: World) => Ensemble),
): string | null {
  const ensemble = typeof members === 'function' ? members(world) : members
  for (const txn of txns) {
    const sids = sidsWhere(views, ({ onDisk }) => onDisk.includes(txn.request))
    if (isQuorum(ensemble, sids, 'write')) continue
    const names = sids.map((sid) => serverName(sid, ensemble))
    const who = names.length === 0 ? 'nobody' : `only ${names.join(' and ')}`
    return `${showTxns([txn])} ${happened}, and ${who} ${names.length > 1 ? 'have' : 'has'} it on disk`
  }
  return null
}

/** BROADCAST-79: describes a step that lowers one of a server's epochs; null for any other. */
export function epochsWentBack(before: Disk, after: Disk): string | null {
  for (const what of ['acceptedEpoch', 'currentEpoch'] as const) {
    if (after[what] < before[what]) return `${what} went from ${before[what]} to ${after[what]}`
  }
  return null
}

/** BROADCAST-39: a new write gets no zxid of an earlier epoch than its leader's. */
export const beforeEpoch = ({ zxid }: Txn, epoch: number): string | null =>
  epochOf(zxid) < epoch ? `the leader of epoch ${epoch} proposes ${formatZxid(zxid)}` : null

/** BROADCAST-10, BROADCAST-51: a transaction's counter is neither 0 nor the reserved one. */
export function beyondEpoch(said: Note, { counterLimit }: Ensemble): string | null {
  if (said.type !== 'proposed') return null
  const counter = counterOf(said.txn.zxid)
  if (counter > 0 && counter < counterLimit) return null
  return `${formatZxid(said.txn.zxid)} is proposed, whose counter no transaction gets`
}
