/** The notification of fast leader election: the sender's vote and state (ELECTION-73, ELECTION-74). */
import { MarshallingError } from '../jute-reader.js'
import { type AnnouncedHistory, historyBytes, readHistory } from './history-bytes.js'

/** A server's states, each at the place that is its number on the wire. */
export const peerStates = ['LOOKING', 'FOLLOWING', 'LEADING', 'OBSERVING'] as const

/** The state of a server. */
export type PeerState = (typeof peerStates)[number]

/** A vote with the state of its sender. */
export interface Notification {
  readonly state: PeerState
  /** The sid that it votes for. */
  readonly leader: bigint
  /** The last zxid of that server. */
  readonly zxid: bigint
  /** The sender's round (wire: electionEpoch). */
  readonly round: bigint
  /** The `currentEpoch` of the server that it votes for. */
  readonly peerEpoch: bigint
  /** The form of the message: 0 of servers before 3.4.6, 1 before 3.5, 2 since. */
  readonly version: number
  /** The servers of the ensemble, as the text of the sender's configuration; null in a form that has none. */
  readonly config: string | null
  /** HISTORY-40: the history of the server that it votes for. */
  readonly history?: AnnouncedHistory | undefined
}

// The sizes of the oldest versions, and the offsets of later fields.
const withoutPeerEpoch = 28
const withoutVersion = 40
const versionAt = 36
const configLengthAt = 40
const configAt = 44

/** The bytes of a message of version 2, without the length before it. */
export function notificationBytes(notification: Omit<Notification, 'version'>): Buffer {
  const config = Buffer.from(notification.config ?? '') // ELECTION-78
  const bytes = Buffer.alloc(configAt + config.length)
  bytes.writeInt32BE(peerStates.indexOf(notification.state), 0)
  bytes.writeBigInt64BE(notification.leader, 4)
  bytes.writeBigInt64BE(notification.zxid, 12)
  bytes.writeBigInt64BE(notification.round, 20)
  bytes.writeBigInt64BE(notification.peerEpoch, 28)
  bytes.writeInt32BE(2, versionAt)
  bytes.writeInt32BE(config.length, configLengthAt)
  bytes.set(config, configAt)
  return Buffer.concat([bytes, historyBytes(notification.history)])
}

/**
 * Decodes a message of any version, without its length. @throws MarshallingError for an invalid one, which is dropped;
 * the connection stays (ELECTION-74)
 */
export function readNotification(bytes: Buffer): Notification {
  if (bytes.length < withoutPeerEpoch) throw tooShort(bytes, `at least ${withoutPeerEpoch} bytes`)
  const state = peerStates[bytes.readInt32BE(0)]
  if (state === undefined) throw new MarshallingError(0, 'a state from 0 to 3', String(bytes.readInt32BE(0)))
  const zxid = bytes.readBigInt64BE(12)
  const vote = { state, leader: bytes.readBigInt64BE(4), zxid, round: bytes.readBigInt64BE(20) }
  if (bytes.length === withoutPeerEpoch) return { ...vote, peerEpoch: zxid >> 32n, version: 0, config: null }
  if (bytes.length < withoutVersion)
    throw tooShort(bytes, `${withoutPeerEpoch} bytes, or at least ${withoutVersion}`)
  const peerEpoch = bytes.readBigInt64BE(28)
  if (bytes.length === withoutVersion) return { ...vote, peerEpoch, version: 0, config: null }
  const version = bytes.readInt32BE(versionAt)
  return { ...vote, peerEpoch, version, ...(version > 1 ? readRest(bytes) : { config: null }) }
}

function readRest(bytes: Buffer): Pick<Notification, 'config' | 'history'> {
  if (bytes.length < configAt) throw tooShort(bytes, `at least ${configAt} bytes`)
  const length = bytes.readInt32BE(configLengthAt)
  const max = bytes.length - configAt
  if (length < 0 || length > max)
    throw new MarshallingError(
      configLengthAt,
      `a length of the configuration from 0 to ${max}`,
      String(length),
    )
  const end = configAt + length
  return { config: bytes.toString('utf8', configAt, end), ...readHistory(bytes.subarray(end)) }
}

function tooShort(bytes: Buffer, expected: string): MarshallingError {
  return new MarshallingError(0, expected, `${bytes.length} bytes`)
}
