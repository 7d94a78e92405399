/** What the model test of sessions compares after each step, as lines of text. */
import { type ConnectResponse, errorName, type SessionId } from '../../../spec/vocabulary/index.js'
import { formatHex } from '../../../src/core/tree/zxid.js'

export interface Observation {
  /** The transactions that the leader has ordered in this step. */
  readonly ordered: readonly string[]
  /** The clients' outputs in this step, by connection. */
  readonly outputs: readonly string[]
  /** The sessions and znodes of each server that serves. */
  readonly servers: readonly string[]
}

export const formatTransaction = (zxid: bigint, op: string, session: SessionId): string =>
  `${formatHex(zxid)} ${op} of ${formatHex(session)}`

export const formatResponse = ({
  sessionId,
  timeOut,
  passwd,
  readOnly,
}: Omit<ConnectResponse, 'protocolVersion'>): string =>
  `session ${formatHex(sessionId)} timeout=${timeOut} passwd=${Buffer.from(passwd).toString('hex')} readOnly=${readOnly}`

export const formatReply = (xid: number, err: number): string => `reply ${xid} ${errorName(err) ?? err}`

/** @param sessions with the timeouts of their creation @param znodes with their owners */
export function formatServer(
  sid: number,
  sessions: Iterable<readonly [SessionId, number]>,
  znodes: Iterable<readonly [string, SessionId]>,
): string {
  const ofSessions = [...sessions].map(([id, timeOut]) => `${formatHex(id)}:${timeOut}`)
  const ofZnodes = [...znodes].map(([path, owner]) => `${path}:${formatHex(owner)}`)
  return `server ${sid} has [${ofSessions.sort().join(' ')}] [${ofZnodes.sort().join(' ')}]`
}
