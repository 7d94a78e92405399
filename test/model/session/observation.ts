/** What the model test of sessions compares after each step, as lines of text. */
import type { Output } from '../../../spec/session/ensemble/ensemble-member.js'
import type { SessionEnsemble } from '../../../spec/session/ensemble/session-ensemble.js'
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

/** Takes what the spec's ensemble has done since the last call. */
export const observe = ({ log, connections, servers }: SessionEnsemble): Observation => ({
  ordered: log.ordered.splice(0).map(({ zxid, op, session }) => formatTransaction(zxid, op, session)),
  outputs: [...connections].flatMap(([number, { outputs }]) =>
    outputs.splice(0).map((output) => `${number}: ${formatOutput(output)}`),
  ),
  servers: servers
    .filter(({ mode }) => mode !== 'down')
    .map(({ sid, data }) => formatServer(sid, data.sessions, data.znodes)),
})

function formatOutput(output: Output): string {
  if (typeof output === 'string') return output
  return 'xid' in output ? formatReply(output.xid, output.err) : formatResponse(output)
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
