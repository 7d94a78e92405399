/** The properties that `operated-network.ts` checks during a rolling restart: no lost write, no split brain, and recovery at the end. */
import type { OwnView } from './own-elections.js'
import { isQuorum } from '../broadcast/ensemble-quorums.js'
import { isVoter } from '../broadcast/members.js'
import type { Note } from '../broadcast/broadcast-types.js'
import { epochOf, formatZxid, type Sid } from '../broadcast/zxid.js'
import { counts, sidsWhere, viewOf, type World } from '../ensemble/ensemble-world.js'
import { noted } from '../ensemble/ensemble-invariants.js'
import { servesAll } from '../ensemble/liveness.js'
import { formatMembers } from '../ensemble/format-ensemble.js'
import type { Invariant } from '../notation/invariant.js'
import type { OperatedWorld } from './operator-steps.js'
import type { Procedure } from './procedure.js'

/**
 * BROADCAST-71: describes a committed write that a newly established leader lacks, or returns null. Writes of the leader's own
 * epoch count too, because servers with another member list can reuse an epoch.
 */
export function lostBy({ committed }: World, note: Note): string | null {
  if (note.type !== 'established') return null
  const { epoch, leader, history } = note
  const lost = committed.find(
    ({ zxid, request }) => epochOf(zxid) <= epoch && !history.some((txn) => txn.request === request),
  )
  return lost === undefined
    ? null
    : `server ${leader} leads without ${formatZxid(lost.zxid)} (write ${lost.request}), which was committed`
}

export const noWriteIsLost = noted('BROADCAST-71', 'no committed write is lost')

const listOf = ({ knows }: Pick<OwnView, 'knows'>): string => formatMembers(knows).slice(1, -1)

/** The servers that lead with a quorum of their own member list (`knows`). */
const leadersIn = (views: readonly OwnView[]): readonly Sid[] =>
  sidsWhere(views, ({ life, isServing, knows }, sid) => {
    const supporters = sidsWhere(
      views,
      (view, other) => view.leader === sid && view.isServing && counts(view, other),
    )
    return life === 'leading' && isServing && isVoter(knows, sid) && isQuorum(knows, supporters)
  })

export const oneEnsembleServes: Invariant<[{ readonly views: readonly OwnView[] }]> = {
  rule: 'RECONFIGURATION-82',
  name: 'one ensemble serves',
  broken({ views }) {
    const leaders = leadersIn(views)
    return leaders.length < 2
      ? null
      : `several lead: ${leaders.map((sid) => `server ${sid} with the list ${listOf(viewOf(views, sid))}`).join(', ')}`
  },
}

/**
 * RECONFIGURATION-85: the operator can finish all steps, and then all running servers serve all committed writes. The servers in
 * `returning` may not stay down. `lacks` explains a failure.
 */
export const comesBack = ({ steps }: Procedure, returning: readonly Sid[]) => ({
  rule: 'RECONFIGURATION-85',
  name: 'the procedure ends, and all running servers serve',

  holds: (world: OperatedWorld, views: readonly OwnView[]): boolean =>
    world.done === steps.length &&
    leadersIn(views).length === 1 &&
    views.every(
      (view, at) => (view.life === 'down' && !returning.includes(at + 1)) || servesAll(world, view),
    ),

  lacks({ done }: OperatedWorld, views: readonly OwnView[]): string {
    const next = steps[done]
    if (next !== undefined) return `the operator never gets to the end of "${next.text}"`
    if (leadersIn(views).length === 0) return 'no leader is ever established again'
    const waiting = sidsWhere(
      views,
      ({ life, isServing }, sid) => !isServing && (life !== 'down' || returning.includes(sid)),
    )
    return `server ${waiting.join(' and ')} never serves`
  },
})
