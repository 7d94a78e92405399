/** Why a learner left its leader, for the log. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { formatHex } from '../tree/zxid.js'
import type { KeptProposals } from './kept-proposals.js'
import { protocolVersion } from './learner-handler.js'
import type { LearnerEvent } from './learner-event.js'

/** What it knew then. */
interface Left {
  /** The leader's epoch; 0 before LEADERINFO. */
  readonly epoch: number
  readonly acceptedEpoch: number
  readonly truncateTo: Zxid
  readonly kept: Pick<KeptProposals, 'nextCommit' | 'lastZxid'>
  /** Ticks since the leader's last message. */
  readonly silent: number
  readonly state: string
}

export function reasonOf(event: LearnerEvent, left: Left): string {
  const { epoch, acceptedEpoch, truncateTo, silent, state } = left
  switch (event.type) {
    case 'CLOSED':
      return 'the connection to the leader closed'
    case 'GIVE_UP':
    case 'LOG_FAILED':
      return event.why
    case 'HALF_TICK':
      return `no message from the leader for ${silent} ticks`
    case 'TRUNCATED':
      return `can't truncate the log to ${formatHex(truncateTo)}, as the leader requests: synchronizing again as an empty server`
    default:
      return epoch === 0 && event.type === 'LEADERINFO'
        ? `the leader proposes epoch ${event.epoch} with protocol version 0x${event.protocolVersion.toString(16)}; ` +
            `expected epoch ${acceptedEpoch} or later, and version 0x${protocolVersion.toString(16)} or later`
        : `unexpected ${describe(event)} from the leader in ${state}: ${expected(left)}`
  }
}

function expected({ kept, epoch }: Left): string {
  const { nextCommit, lastZxid } = kept
  const due = nextCommit === undefined ? 'no commit is due' : `the next commit is ${formatHex(nextCommit)}`
  return `the last proposal was ${formatHex(lastZxid)}, ${due}, the epoch is ${epoch}`
}

function describe(event: LearnerEvent): string {
  if (event.type === 'PROPOSAL' || event.type === 'INFORM')
    return `${event.type} ${formatHex(event.transaction.header.zxid)}`
  if ('zxid' in event) return `${event.type} ${formatHex(event.zxid)}`
  return 'epoch' in event ? `${event.type} of epoch ${event.epoch}` : event.type
}
