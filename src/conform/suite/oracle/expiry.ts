/** SERVICE-56: asserts for `run-steps.ts` that a silent session expires no sooner than its timeout, and not much later. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Asked } from '../../../../spec/service/service-events.js'
import { maxExpiryDelay } from '../../../../spec/session/lease/lease-invariants.js'
import type { CaseClient } from '../case-client.js'
import type { CaseClientsOptions } from '../case-clients.js'
import { unplaced } from '../case-paths.js'
import { SkippedCase } from '../scripted-cases.js'
import { DeviationError } from './deviation.js'
import { keptDeadline, lateExpiry } from './ended-sessions.js'
import { isOverdue, tolerance } from './overdue.js'
import type { ReapingOptions } from './reaping.js'

export interface ExpiryOptions extends CaseClientsOptions, ReapingOptions {
  /** The znode below which the case has its paths. */
  readonly root: string
  /** The target's tick, in milliseconds. */
  readonly tickTime: number
}

interface SilentSession {
  readonly from: CaseClient
  /** One of its znodes, whose deletion shows its end. */
  readonly ephemeral: string | undefined
  /** A request that the client repeats, and that must not renew the session. */
  readonly asking: Asked | undefined
  /** The client lost its connection before the current leader was elected. */
  readonly isFromEarlierLeader: boolean
}

/** How much later than the rules demand a session may expire on a busy machine, in milliseconds. */
const expiryTolerance = 2000

const maxAwaitedTimeout = 600_000

export function skipIfEndless(timeOut: number): void {
  if (timeOut > maxAwaitedTimeout)
    throw new SkippedCase(`the server grants a timeout of ${timeOut} ms, which is too long to wait for`)
}

/** How long a server may take to close the connection of an overdue session, in milliseconds. */
const expiryDelay = 300

/** SESSION-31: an expiry takes up to a tick, and the report of a learner half a tick. */
export function timeToExpire(timeOut: number, { tickTime }: ExpiryOptions): number {
  skipIfEndless(timeOut)
  return timeOut + 1.5 * tickTime + expiryDelay
}

/** Throws {@link DeviationError} if the session ends too early or too late. */
export async function awaitExpiry(
  { from, ephemeral, asking, isFromEarlierLeader }: SilentSession,
  options: ExpiryOptions,
): Promise<void> {
  const { timeOut } = from.client.response!
  const { tickTime, isEnsemble, root } = options
  const usual = timeOut + tickTime + expiryTolerance
  // SESSION-57: an ensemble may take `maxExpiryDelay` half ticks longer. `isOverdue` adds `tolerance` back.
  const latest = isEnsemble ? Math.max(usual, timeOut + (maxExpiryDelay * tickTime) / 2 - tolerance) : usual
  // Nothing shows the end of a session without ephemerals, so it gets as much time as any other.
  const isOver = async (): Promise<boolean> =>
    ephemeral === undefined
      ? from.minSilence > latest + tolerance
      : (await options.statOf(ephemeral)) === undefined
  while (!(await isOver())) {
    if (await isOverdue(from.minSilence - latest, isOver, options))
      throw await lateExpiry(from, ephemeral && unplaced(ephemeral, root), options)
    if (asking !== undefined) void from.requestAside(asking)
    await sleep(100)
  }
  if (from.maxSilence >= timeOut) return
  if (isFromEarlierLeader) throw keptDeadline(from)
  throw new DeviationError(
    'SERVICE-56',
    'expired-early',
    `the session of ${from.name} expired ${Math.round(from.maxSilence)} ms after its last request`,
    [`${timeOut} ms or more`],
    'sessions expire before their timeout',
  )
}
