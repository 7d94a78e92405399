/** Follows the state of a member of an ensemble through its events in a trace. */
import { formatHex } from '../../../core/tree/zxid.js'
import type { TraceEvent } from '../../../server/trace/trace-event.js'

export type MemberEvent = TraceEvent<'election' | 'learner' | 'leader'>
type Fields = Readonly<Record<string, string>>

export const isOfMember = (event: TraceEvent): event is MemberEvent =>
  ['election', 'learner', 'leader'].includes(event.subsystem)

/** The state of its election and of its role, and its last zxid. @param before the same before the event */
export function describeMember({ subsystem, input, after }: MemberEvent, before: Fields = {}): Fields {
  const isNew = input.type === 'ENSEMBLE' || input.type === 'START' || input.type === 'LOOK'
  const hasZxid = ['BEGIN', 'LOGGED', 'TRUNCATED', 'SNAP'].includes(input.type) && 'zxid' in input
  const zxid = 'history' in input ? input.history.zxid : hasZxid ? input.zxid : undefined
  return {
    ...(!isNew && before),
    ...(after !== undefined && { [subsystem]: after }),
    ...(zxid !== undefined && { 'last zxid': formatHex(zxid) }),
  }
}
