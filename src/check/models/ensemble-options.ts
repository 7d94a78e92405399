/** The help texts and properties of the bounds that the models of ensembles share. */
import type { BroadcastBounds } from './broadcast/broadcast-network.js'
import type { BoundOption, BoundOptions } from '../model/model-options.js'
import type { AnswersBounds } from './answers-model.js'
import { type EnsembleBounds, type ComposedBounds, noCounts } from './ensemble-bounds.js'
import type { OperatorBounds, ReconfigurationBounds } from './reconfiguration/reconfiguration-model.js'
import type { RestorationBounds } from './restoration/restoration-model.js'
import type { noChange } from './reconfiguration/electing-model.js'

type AnyBounds =
  | AnswersBounds
  | EnsembleBounds
  | BroadcastBounds
  | ComposedBounds
  | ReconfigurationBounds
  | OperatorBounds
  | RestorationBounds
  | typeof noChange
type NamesIn<Each> = Each extends unknown ? keyof Each : never

export const about: Readonly<Record<NamesIn<AnyBounds>, string>> = {
  servers: 'servers that vote',
  observers: 'servers that do not vote',
  epochs: 'successful elections',
  counters: 'writes that an epoch has zxids for; 0 for no limit',
  rounds: 'highest round that an election may reach',
  clients: 'clients, each on a server of its choice',
  requests: 'writes, reads and syncs of all clients together',
  transactions: 'writes that clients send to the leader',
  forwarded: 'writes that clients send to a follower or observer',
  crashes: 'crashes; a crashed server may restart',
  handovers: 'leaders that stop and hand over',
  partitions: 'cut links; they may heal',
  silences: 'servers that hang or lose the network, while their connections stay open',
  snapshots: 'snapshots that servers take while they serve',
  errors: 'log writes that fail',
  history: 'committed writes that all servers start with',
  committed: 'writes committed in an earlier epoch',
  uncommitted: 'more writes proposed in each earlier epoch, without a quorum',
  saved: 'snapshots may contain the writes of earlier epochs',
  snap: 'synchronize every learner with a snapshot',
  symmetry: 'count states that differ only in the names of servers as one',
  capacity: 'notifications that a channel holds',
  joining: 'servers that join',
  leaving: 'servers that leave',
  added: 'servers that a reconfig adds',
  removed: 'servers that a reconfig removes',
  promoted: 'further observers, which become voters',
  demoted: 'the servers that leave stay as observers',
  late: 'the servers that join have not connected yet, and each has its own first list',
  empty: 'the servers start empty, and elect their first leader in one more election',
  undone: 'a further change restores the first list',
  messages: 'explore message by message; without it, servers take most packets at once, and none is slow',
  apart: 'servers join in one change and leave in the next, not all in one',
  weighted: 'one server of the last list has more weight than all others together',
  edits: 'starts with any other zoo.cfg: a stale, respelled, shorter or foreign list, or no reconfigEnabled',
  overrides:
    'starts with ensemble.override: alone after the others have stopped for good, or with a list whose quorums meet all others',
  static: 'the operator returns to static lists after a change, one server at a time',
  careless: 'edits ignore the exceptions of RECONFIGURATION-56, and overrides ignore RECONFIGURATION-84',
  lagging: 'the last server starts one write behind, perhaps with a request under way',
  later: 'the backup is of a later epoch than the ensemble',
}

/** Bounds of at least 1. */
const atLeastOne = ['servers', 'rounds', 'capacity', 'clients']

const faults = ['crashes', 'partitions', 'silences', 'errors']

const budgets = [...Object.keys(noCounts), 'epochs', 'requests']

/** The machines' events that each bound enables. */
const brings: Partial<Record<keyof typeof about, readonly string[]>> = {
  observers: ['OBSERVERINFO', 'INFORM', 'INFORMANDACTIVATE'],
  promoted: ['OBSERVERINFO', 'INFORMANDACTIVATE'],
  epochs: ['ELECTED', 'DIFF', 'TRUNC', 'SNAP', 'LEADERINFO'],
  transactions: ['leader CLIENT', 'PROPOSAL', 'LOG', 'ACK', 'COMMIT'],
  forwarded: ['follower CLIENT', 'REQUEST'],
  crashes: ['CRASH', 'START'],
  handovers: ['GIVE_UP'],
  partitions: ['CLOSED', 'GIVE_UP'],
  silences: ['GIVE_UP'],
  snapshots: ['SNAPSHOT'],
  errors: ['DISK_ERROR'],
  snap: ['SNAP'],
  later: ['LEADS'],
}

/** With more servers, symmetry has so many renamings that a step takes minutes. */
export const maxServers = 7

/** The options of bounds, from their defaults. */
export function boundsFrom(defaults: Partial<AnyBounds>, more: Partial<BoundOption> = {}): BoundOptions {
  return Object.fromEntries(
    Object.entries(defaults).map(([name, value]: [string, number | boolean]) => [
      name,
      {
        default: value,
        about: about[name as keyof typeof about],
        ...(atLeastOne.includes(name) ? { min: 1 } : {}),
        ...(['servers', 'observers', 'promoted'].includes(name) ? { max: maxServers } : {}),
        ...(name === 'symmetry' ? { reduces: true } : {}),
        ...(faults.includes(name) ? { fault: true } : {}),
        ...(budgets.includes(name) ? { isBudget: true } : {}),
        ...(name in brings ? { brings: brings[name as keyof typeof about] } : {}),
        ...more,
      },
    ]),
  )
}
