/** Finds the fatal errors in a server's text log for the post-mortem, and decides whether the server has recovered from each. */
import { lastTimeOf, type ServerScan } from '../files/scan-server.js'
import type { ServerEvent } from './server-log.js'

export type FatalLine = Extract<ServerEvent, { kind: 'fatal' }> & {
  /** Whether the server's transaction logs have a later transaction, by the leader's clock. */
  readonly hasLogged: boolean
  readonly hasRecovered: boolean
}

/** Milliseconds by which a server's clock may be behind that of its leader. */
const maxSkew = 60_000

export function findFatalLines(server: ServerScan, events: readonly ServerEvent[]): FatalLine[] {
  const own = events.filter((event) => event.server === server.name)
  const lastOf = (...kinds: ServerEvent['kind'][]) => own.findLastIndex(({ kind }) => kinds.includes(kind))
  // Indexes into `own`, or -1. `rejoined` is the start of the election or synchronization that led to the last `follows`.
  const [started, followed] = [lastOf('start', 'leads'), lastOf('follows')]
  const rejoined = own.findLastIndex(
    ({ kind }, at) => at < followed && (kind === 'looking' || kind === 'sync'),
  )
  const logged = lastTimeOf(server)
  // A log at level WARN has no line for a recovery. There any later transaction counts as one, without a margin for the clocks.
  const skew = started === -1 && followed === -1 ? 0 : maxSkew
  return own.flatMap((event, at) => {
    if (event.kind !== 'fatal') return []
    // Some errors (`mayServe`) kill only a thread, and Apache's learner still finishes the running synchronization. So only a
    // synchronization that began after the error shows a recovery.
    const resumed = event.mayServe === true && event.time >= logged ? rejoined : followed
    const hasRecovered = at < Math.max(started, resumed) || event.time <= logged - skew
    return [{ ...event, hasLogged: event.time <= logged, hasRecovered }]
  })
}
