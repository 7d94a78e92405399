/** For trace validation: the events that record a server's configuration and the start of its role, and the spec's state built from them. */
import type { Ensemble, Members, Txn } from '../../../spec/broadcast/broadcast-types.js'
import { noEffects } from '../../../spec/broadcast/effects.js'
import type { Member, Sid } from '../../../spec/quorum/quorum.js'

export interface EnsembleInput extends MemberList {
  readonly member: Sid
  /** The members of a pending configuration. */
  readonly next?: MemberList
}

export interface MemberList {
  readonly voters: readonly Sid[]
  readonly observers: readonly Sid[]
  /** Empty if a simple majority decides. */
  readonly groups: readonly (readonly Member[])[]
}

/** The fields that the BEGIN events of leaders and learners share. */
export interface RoleBegins {
  readonly member: Sid
  readonly zxid: bigint
  readonly acceptedEpoch: number
  readonly currentEpoch: number
}

/** The spec's server at a BEGIN event. A trace has the last zxid of its history, not the transactions. */
export function peerAtFirst(begins: RoleBegins, ensemble: Ensemble, committedLog: readonly Txn[] = []) {
  const { member: sid, acceptedEpoch, currentEpoch } = begins
  const zxid = Number(begins.zxid)
  const disk = { acceptedEpoch, currentEpoch, snapshot: { zxid, txns: [] }, log: [] }
  const database = { txns: [], lastProcessed: zxid, committedLog }
  return { sid, ensemble, disk, database, toLog: [], startsOver: false, ...noEffects }
}

/**
 * The members at the beginning of a leader's term. A trace doesn't have their versions, which only need to be less than that of a later
 * change.
 */
export function membersAtFirst({
  next,
  ...active
}: EnsembleInput): Pick<Ensemble, 'participants' | 'observers' | 'version' | 'pending' | 'groups'> {
  return {
    ...membersIn(active),
    version: 0,
    pending: next === undefined ? null : { version: 1, ...membersIn(next) },
  }
}

export const membersIn = ({ voters, observers, groups = [] }: MemberList): Members => ({
  participants: voters,
  observers,
  ...(groups.length === 0 ? {} : { groups }),
})
