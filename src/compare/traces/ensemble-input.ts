/** For trace validation: builds the spec's state from the events that record a server's configuration and the start of its role. */
import type { Ensemble, Members, Txn } from '../../../spec/broadcast/broadcast-types.js'
import { noEffects } from '../../../spec/broadcast/effects.js'
import { quorumsOf } from '../../../spec/broadcast/ensemble-quorums.js'
import type { QuorumSystem } from '../../../spec/quorum/quorum.js'
import type { EnsembleInput, MemberList, RoleBegins } from '../../server/trace/member-input.js'

/** The spec's server at a BEGIN event. A trace has the last zxid of its history, not the transactions. */
export function peerAtFirst(begins: RoleBegins, ensemble: Ensemble, committedLog: readonly Txn[] = []) {
  const { member: sid, acceptedEpoch, currentEpoch } = begins
  const zxid = Number(begins.zxid)
  const disk = { acceptedEpoch, currentEpoch, snapshot: { zxid, txns: [] }, log: [] }
  const database = { txns: [], lastProcessed: zxid, committedLog }
  return { sid, ensemble, disk, database, toLog: [], startsOver: false, ...noEffects }
}

/** The versions of a leader's active and seen configuration. Only traces of leaders with `reconfigEnabled` can have them. */
export interface Versions {
  readonly configVersion: bigint
  readonly seenVersion: bigint
}

export const hasVersions = (begins: object): begins is Versions =>
  'seenVersion' in begins && 'configVersion' in begins

/** The members at the beginning of a leader's term. Unknown versions only need to be less than that of a later change. */
export function membersAtFirst(
  { next, previous, ...active }: EnsembleInput,
  { configVersion, seenVersion }: Versions = { configVersion: 0n, seenVersion: next === undefined ? 0n : 1n },
): Pick<Ensemble, 'participants' | 'observers' | 'version' | 'pending' | 'groups' | 'previous'> {
  return {
    ...membersIn(active),
    ...(previous && { previous: previous.map(quorumsIn) }),
    version: Number(configVersion),
    // An election's trace omits a change that keeps the same servers.
    pending:
      seenVersion > configVersion ? { version: Number(seenVersion), ...membersIn(next ?? active) } : null,
  }
}

export const quorumsIn = (list: MemberList): QuorumSystem => quorumsOf(membersIn(list), 'epoch')

export const membersIn = ({ voters, observers, groups = [] }: MemberList): Members => ({
  participants: voters,
  observers,
  ...(groups.length === 0 ? {} : { groups }),
})
