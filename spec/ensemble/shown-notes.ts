/**
 * Infers history events ("notes": proposed, committed, established, served) from a server's state before and after a step.
 * `ensemble-network.ts` records them for the invariants, so a user's changed action is checked even if it emits no note.
 */
import type { Note, Txn } from '../broadcast/broadcast-types.js'
import type { LeaderContext } from '../broadcast/leader-context.js'
import { isSame } from '../broadcast/store.js'
import { isServing } from './ensemble-invariants.js'
import type { Event, Server, ServerStep } from './ensemble-server.js'
import type { Served } from './ensemble-world.js'

/** The notes that a step has emitted, plus the missing ones that a serving leader's change of state implies. */
export function shownNotes(before: Server, event: Event, { server, notes }: ServerStep): readonly Note[] {
  if (before.life !== 'leading' || server.life !== 'leading' || !isServing(server)) return notes
  const { epoch, sid, database } = server.peer
  const unnoted = (type: Note['type']) => (txn: Txn) =>
    !notes.some((said) => said.type === type && 'txn' in said && isSame(said.txn, txn))
  const isInNewEpoch = !isServing(before) || before.peer.epoch !== epoch
  const established: readonly Note[] =
    isInNewEpoch && !notes.some(({ type }) => type === 'established')
      ? [{ type: 'established', epoch, leader: sid, history: database.txns }]
      : []
  const proposed = proposalsOf(event, before.peer, server.peer).filter(unnoted('proposed'))
  const committed = commitsOf(before.peer, server.peer).filter(unnoted('committed'))
  return [
    ...proposed.map((txn): Note => ({ type: 'proposed', epoch, txn })),
    ...notes,
    ...committed.map((txn): Note => ({ type: 'committed', txn })),
    ...established,
  ]
}

/** The transactions that a server serves after a step, if clients can read more than before. */
export function servedNotes(before: Server, after: Server): readonly Served[] {
  const { database, disk } = after.peer
  const known = isServing(before) ? before.peer.database.txns.length : 0
  if (!isServing(after) || database.txns.length <= known) return []
  return [{ type: 'served', rule: 'BROADCAST-74', epoch: disk.currentEpoch, txns: database.txns }]
}

const has = (txns: readonly Txn[], txn: Txn): boolean => txns.some((other) => isSame(other, txn))
const outstandingTxns = ({ outstanding }: LeaderContext): readonly Txn[] => outstanding.map(({ txn }) => txn)

/** The transactions that a leader makes of a client's request. */
export function proposalsOf(event: Event, before: LeaderContext, after: LeaderContext): readonly Txn[] {
  if (!('request' in event)) return []
  return outstandingTxns(after).filter(
    (txn) => txn.request === event.request && !has(outstandingTxns(before), txn),
  )
}

/** The proposals that a leader has applied, and no longer waits for. */
const commitsOf = (before: LeaderContext, after: LeaderContext): readonly Txn[] =>
  outstandingTxns(before).filter((txn) => !has(outstandingTxns(after), txn) && has(after.database.txns, txn))
