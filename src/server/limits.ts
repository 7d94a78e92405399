/**
 * All limits of a server's memory and time (WIRE-84, WIRE-85, WIRE-86, WIRE-87), derived from its configuration. `test/server/limits.test.ts` checks their
 * relations. Sizes are bytes, and times are milliseconds.
 *
 * A frame is a message between client and server, and a packet one between servers. A time slice is how long one job may
 * run before others get the event loop.
 */
import type { ServerConfig } from './config/config.js'

/** The base values from which the limits are derived. A simulation chooses small ones, so that its clients reach the limits. */
export interface Scale {
  /** The bytes of which most sizes are multiples: 1 MiB in production. */
  readonly unit: number
  /** With 0, each step of work waits for a time slice of its own. */
  readonly clientSliceMs: number
}

const fullScale: Scale = { unit: 1 << 20, clientSliceMs: 1 }

/** The memory of an entry in a queue, beside its bytes. */
export const entryOverhead = 256

/** Apache reads records and packets of up to `jute.maxbuffer + max(jute.maxbuffer, minExtraSize)` bytes. */
export const minExtraSize = 1024

/** File descriptors that no client gets. @param max the limit of open files */
export const reservedFiles = (max: number): number => Math.min(64, Math.ceil(max / 4))

/**
 * The number of long answers to four-letter words that are sent at a time. Each holds a list of keys in memory. Admin
 * commands have a separate limit of the same size.
 */
export const maxListings = 4

/** HTTP requests of one connection that wait for their answers. */
export const maxPipelined = 32

/** The limits for diagnostic and audit lines that are buffered while the reader of the server's output is slow. */
export interface LogLimits {
  /** Waiting bytes at which an audit record waits for the reader. */
  readonly records: number
  /** Waiting bytes beyond which lines are dropped. It is higher, so that a burst of records displaces no warning. */
  readonly lines: number
  /** A reader that takes nothing for this long has stalled. */
  readonly stallMs: number
}

export const logLimits: LogLimits = { records: 16 << 20, lines: 17 << 20, stallMs: 1000 }

export interface Limits {
  // The maximum sizes of one message. An accepted request must fit a transaction, and that must fit a packet.

  /** A client's frame. */
  readonly frame: number
  /** WIRE-15: a frame's length is an `int`. */
  readonly maxReplyLength: number
  /** The identities of one connection, in number and in encoded bytes. A learner forwards them with each write. */
  readonly identityCount: number
  readonly identities: number
  /** An encoded transaction, with its header and digest. */
  readonly transaction: number
  /** The same on a standalone server, where it has to fit no packet. */
  readonly standaloneTransaction: number
  /** The data of a packet that another server sends, and also its identities. */
  readonly packet: number
  /** BROADCAST-59: the sessions in one PING, with 12 bytes each. */
  readonly sessionsPerPing: number

  // One connection.

  /** Input that each connection may hold. A longer frame, or more input, counts against `input`. */
  readonly connectionInput: number
  /** Input that is read ahead while a request waits, so that its client's pings arrive. */
  readonly readAhead: number
  /** Output that is handed to the transport in one write. A socket reads as much at once. */
  readonly outputChunk: number
  /** Output that is sent in one time slice. It also bounds the estimated replies of reads that are queued behind a write. */
  readonly connectionOutput: number
  /** A reply that never waits for the output of other connections. */
  readonly shortReply: number
  /** A reply above this size doesn't count against `replies`. In return, such replies are sent one at a time. */
  readonly hugeReply: number

  // All connections together.

  /** Input beyond `connectionInput`. */
  readonly input: number
  /** The memory of requests in progress. Connections with only a few short requests share a reserve of the same size. */
  readonly requests: number
  /** Changes whose watchers are not notified yet. */
  readonly changes: number
  /** Unsent output at which long replies wait. */
  readonly replies: number
  /** Unsent output at which notifications wait. */
  readonly notifications: number
  /** Unsent output beyond which the connections with the most are closed. */
  readonly output: number
  /** The last output of closed connections. */
  readonly lastOutput: number
  /** The number of long answers to four-letter words. */
  readonly listings: number

  // Replication and files.

  /** Transactions that are proposed and not applied. Further writes wait for their zxid. */
  readonly proposals: number
  /** An allowance beyond `proposals` for short writes that overtake the queue. Session expiries have another of the same size. */
  readonly passingProposals: number
  /** A learner's requests that wait for a zxid, beyond which the leader pauses its connection. */
  readonly forwardedAhead: number
  /** Records that wait for the disk. */
  readonly unlogged: number
  /** Packets that wait for one learner: beyond the first limit writes wait, and beyond the second the leader drops it. */
  readonly learnerLag: number
  readonly learnerBacklog: number
  /** Committed transactions that stay in memory for learners. */
  readonly committedLog: number
  /** A chunk of a snapshot. */
  readonly snapshotChunk: number
  /** Unsent chunks at which a learner's snapshot pauses. */
  readonly snapshotAhead: number
  /** Earlier versions of znodes that a learner's unfinished snapshot needs. Further writes wait. */
  readonly oldVersions: number

  // Time.

  /** The time slice of one connection. */
  readonly clientSliceMs: number
  /** The time slice of all connections together, and of any other long work. */
  readonly timeSliceMs: number
  /** The number of notifications that one input, such as a commit, sends at once. Further changes wait for time slices. */
  readonly eventsAtOnce: number
  /** How long a client may take for a frame, or stay behind its notifications, while others wait for its memory. */
  readonly stallMs: number
  /**
   * WIRE-86: the server sees no pings on a socket that it has paused, so it touches the session itself. It does so for this
   * long after the client's last sign of life.
   */
  readonly pauseGraceMs: number
  /** WIRE-86: how much longer than its session's timeout a waiting connection may be silent. */
  readonly silenceMs: number
  /** WIRE-92: how long a connection may wait without progress, unless its session's timeout is longer. */
  readonly maxWaitMs: number
  /** The rate, in bytes a second, at which a client must read the last output of a closed connection. */
  readonly minReadRate: number
}

export function deriveLimits(
  { juteMaxBuffer: frame, tickTime }: Pick<ServerConfig, 'juteMaxBuffer' | 'tickTime'>,
  { unit, clientSliceMs }: Scale = fullScale,
): Limits {
  // Apache reads records of twice `jute.maxbuffer`.
  const transaction = frame + Math.max(frame, unit - 1)
  const proposals = Math.max(8 * unit, transaction)
  const requests = Math.max(8 * unit, 2 * frame)
  const replies = Math.max(32 * unit, 4 * frame)
  const stallMs = Math.max(tickTime, 2000)
  return {
    frame,
    maxReplyLength: 2 ** 31 - 1,
    identityCount: unit / 256,
    identities: unit / 2,
    transaction,
    standaloneTransaction: 2 * proposals,
    packet: transaction + unit,
    sessionsPerPing: Math.floor(Math.max(frame, minExtraSize) / 12),

    connectionInput: unit / 64,
    readAhead: 4 * unit,
    outputChunk: unit / 16,
    connectionOutput: unit / 4,
    shortReply: unit / 64,
    hugeReply: replies / 2,

    input: Math.max(16 * unit, 4 * frame),
    requests,
    changes: 8 * unit,
    replies,
    notifications: replies + 16 * unit,
    output: 2 * replies,
    lastOutput: 2 * replies,
    listings: maxListings,

    proposals,
    passingProposals: Math.ceil(proposals / 8),
    forwardedAhead: 3 * requests,
    unlogged: 2 * proposals,
    learnerLag: 2 * proposals,
    learnerBacklog: Math.max(64 * unit, 4 * (proposals + transaction)),
    committedLog: 16 * unit,
    snapshotChunk: unit / 4,
    snapshotAhead: unit,
    oldVersions: 4 * proposals,

    clientSliceMs,
    timeSliceMs: 10 * clientSliceMs,
    eventsAtOnce: unit / 2048,
    stallMs,
    pauseGraceMs: 2 * stallMs,
    silenceMs: stallMs,
    maxWaitMs: 20 * stallMs,
    minReadRate: unit / 16,
  }
}
