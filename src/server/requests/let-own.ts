/** Lets a local session create an ephemeral znode, or prevents it. */
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import type { Pending } from '../pipeline/session-order.js'
import type { ServerParts } from '../server-context.js'

/** The session becomes global first (SESSION-96), or its write gets an error (SESSION-97). */
export function letOwn(
  pending: Pending,
  { config, replication, sessions }: Pick<ServerParts, 'config' | 'replication' | 'sessions'>,
  now: number,
): void {
  const { sessionId, connection } = pending
  if (!config.localSessionsUpgradingEnabled) {
    if (sessions.local!.has(sessionId)) pending.localErr = ErrorCode.EphemeralOnLocalSession
    return
  }
  const timeout = sessions.makeGlobal(sessionId, now)
  if (timeout === undefined) return
  // Its client may have reconnected with another timeout (SESSION-26).
  sessions.touch(sessionId, connection.timeout, now)
  replication.proposeGlobal!(sessionId, timeout)
}
