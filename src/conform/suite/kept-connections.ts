/** WIRE-18: measures how many connections a target accepts from this machine (`maxClientCnxns`). */
import type { SessionIds } from './judge/session-ids.js'
import { connect, disconnect } from './suite-sessions.js'
import type { Address } from './target/target.js'

/** The limit if `maxClientCnxns` is known, without the suite's own connection. */
export const availableConnections = (most: number): number => (most === 0 ? Infinity : Math.max(1, most - 1))

/** Opens up to `wanted` connections and closes them. Returns how many the target accepted: at least 1, Infinity for all. */
export async function countAcceptedConnections(
  address: Address,
  wanted: number,
  patience: number,
  sessionIds: SessionIds,
): Promise<number> {
  const tried = await Promise.all(
    Array.from({ length: wanted }, () => connect(address, undefined, patience).catch(() => undefined)),
  )
  for (const client of tried) if (client !== undefined) sessionIds.add(client.sessionId)
  // A server may accept a connection and close it a moment later.
  const accepted = tried.filter((client) => client !== undefined).filter(({ isClosed }) => !isClosed)
  await Promise.all(accepted.map(disconnect))
  return accepted.length === wanted ? Infinity : Math.max(1, accepted.length)
}
