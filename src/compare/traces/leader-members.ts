/** The members of a traced leader's ensemble while they change. */
import type { Ensemble, Members } from '../../../spec/broadcast/broadcast-types.js'
import type { LeaderContext, LeaderEvent } from '../../../spec/broadcast/leader-context.js'
import type { EnsembleInput, MemberList } from './ensemble-input.js'

/**
 * The members at the beginning of a role. A trace doesn't have their versions, which only need to be less than that of a later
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

/** RECONFIGURATION-20: a PROPOSE event with new members. */
export const reconfigOf = ({ lastProposed }: LeaderContext, list: MemberList): LeaderEvent => ({
  type: 'RECONFIG',
  request: lastProposed + 1,
  members: membersIn(list),
})

export const membersIn = ({ voters, observers, groups = [] }: MemberList): Members => ({
  participants: voters,
  observers,
  ...(groups.length === 0 ? {} : { groups }),
})
