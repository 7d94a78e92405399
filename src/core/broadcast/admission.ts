/**
 * These functions decide which learners a leader refuses (BROADCAST-27, BROADCAST-68) and which it drops (BROADCAST-62,
 * BROADCAST-67). They return the reason as text for the leader's log.
 */
import type { LearnerMessage } from '../wire/peer/quorum-message.js'
import { type LearnerHandler, protocolVersion, stages } from './learner-handler.js'
import type { On } from './leader-event.js'
import type { LeaderOptions } from './hosted/leader-host.js'
import { formatHex, lastEpoch } from '../tree/zxid.js'

type Info = Extract<LearnerMessage, { readonly type: 'FOLLOWERINFO' | 'OBSERVERINFO' }>

/** The reason to refuse a learner's first message; undefined if the learner is accepted. */
export function findRefusal(
  info: Info,
  { sid, configVersion = 0n }: Pick<LeaderOptions, 'sid' | 'configVersion'>,
): string | undefined {
  if (info.protocolVersion < protocolVersion)
    return `server ${info.sid} speaks protocol version 0x${info.protocolVersion.toString(16)}; this leader speaks 0x10000 (ZooKeeper 3.4 and later)`
  if (info.sid === sid) return `a learner has this leader's myid, ${sid}: each server needs its own`
  if (info.configVersion > configVersion)
    return `server ${info.sid} has configuration ${info.configVersion.toString(16)}, later than this leader's ${configVersion.toString(16)}`
  // BROADCAST-20: an Apache server that has lost its disk reports the epoch -1.
  if (info.acceptedEpoch < -1 || info.acceptedEpoch >= lastEpoch)
    return `server ${info.sid} accepted epoch ${info.acceptedEpoch}: must be -1 to ${lastEpoch - 1}`
  return undefined
}

/** The reason for refusing a learner whose history is later than the leader's (BROADCAST-27). */
export function aheadText(
  sid: bigint,
  { currentEpoch, lastZxid }: Extract<LearnerMessage, { readonly type: 'ACKEPOCH' }>,
  own: Pick<LeaderOptions, 'currentEpoch' | 'lastZxid'>,
): string {
  return (
    `server ${sid} is ahead (epoch ${currentEpoch}, ${formatHex(lastZxid)}) of this leader ` +
    `(epoch ${own.currentEpoch}, ${formatHex(own.lastZxid)})`
  )
}

/** The reason for refusing a learner that has missed a reconfig (RECONFIGURATION-46). */
export function outdatedText({ sid, info }: LearnerHandler, { lastReconfig = 0n }: LeaderOptions): string {
  return (
    `server ${sid} has configuration ${info!.configVersion.toString(16)}, and must adopt ${lastReconfig.toString(16)} in an election first; ` +
    'if this repeats, set reconfigEnabled=true there'
  )
}

/** The reason for dropping a learner whose message is not allowed in its state (BROADCAST-67). */
export function unexpectedText({ sid, stageName }: LearnerHandler, message: LearnerMessage): string {
  const zxid = message.type === 'ACK' ? ` ${formatHex(message.zxid)}` : ''
  return `unexpected ${message.type}${zxid} from server ${sid} in state ${stageName}`
}

/**
 * Returns the reason for dropping a learner that has timed out (BROADCAST-62), or undefined if it hasn't. A learner can time
 * out only while the leader expects a message from it (`owesAnswer`), so not while it waits for the leader to gather a
 * quorum.
 * @param now the current time, counted in half ticks like the learner's `heardAt`
 */
export function silenceText(
  { sid, stage, stageName, owesAnswer, heardAt }: LearnerHandler,
  now: number,
  { initLimit, syncLimit }: Pick<LeaderOptions, 'initLimit' | 'syncLimit'>,
): string | undefined {
  const ticks = stage === stages.uptodate ? syncLimit : initLimit
  if (!owesAnswer || now - heardAt <= 2 * ticks) return undefined
  return `no message from server ${sid} for ${ticks} ticks in state ${stageName}`
}

/**
 * Returns the sid of an ACKEPOCH's sender if it counts toward the quorum that must accept the new epoch, and otherwise
 * undefined (BROADCAST-25). A voter reports the epoch -1 if it had already accepted this epoch, and the zxid -1 if it may
 * have lost its disk. In both cases another leader may have counted the voter, so counting it here could give two leaders
 * the same epoch.
 */
export function acceptedBy({ learner, message }: On<'ACKEPOCH'>): bigint | undefined {
  return message.currentEpoch === -1 || message.lastZxid === -1n ? undefined : learner.voter
}

/** The zxid from which a learner is synchronized. No log reaches back to -1, so that zxid leads to SNAP (HISTORY-23). */
export const zxidToContinue = ({ lastZxid, needsSnapshot }: On<'ACKEPOCH'>['message']): bigint =>
  needsSnapshot === true ? -1n : lastZxid
