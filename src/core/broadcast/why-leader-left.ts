/** Why a server stopped leading, for the log. */
import type { LeaderEvent } from './leader-event.js'
import type { VotersSet } from './voters-set.js'

/** What the leader knew then. */
interface Left {
  readonly epoch: number
  readonly isEstablished: boolean
  /** This server, and the followers that are here and have a vote. */
  readonly heard: readonly bigint[]
  /** The voters that have reached these points. */
  readonly connected: VotersSet
  readonly accepted: VotersSet
  readonly synced: VotersSet
}

export function reasonOf(event: LeaderEvent, left: Left): string {
  const { epoch, isEstablished, heard, connected, accepted, synced } = left
  switch (event.type) {
    case 'GIVE_UP':
    case 'LOG_FAILED':
      return event.why
    case 'PROPOSE':
      return `epoch ${epoch} has used all its zxids`
    default:
      return isEstablished
        ? `lost the quorum: left are servers ${heard.join(', ')}`
        : `no quorum in time: connected ${connected.toString()}; ` +
            `accepted epoch ${epoch}: ${accepted.toString()}; synchronized: ${synced.toString()}`
  }
}
