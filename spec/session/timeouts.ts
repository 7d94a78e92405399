/** The arithmetic of session timeouts (SESSION-20 to SESSION-31): their negotiation, and the rounding of deadlines to ticks. */

/** The configuration of sessions. All in milliseconds. */
export interface SessionSettings {
  readonly tickTime: number
  readonly minSessionTimeout: number
  readonly maxSessionTimeout: number
}

/** The default `minSessionTimeout` and `maxSessionTimeout` (SESSION-21). */
export function defaultBounds(tickTime: number): Omit<SessionSettings, 'tickTime'> {
  return { minSessionTimeout: 2 * tickTime, maxSessionTimeout: 20 * tickTime }
}

/**
 * Returns the negotiated timeout, which is the requested timeout clamped to the configured bounds. If the minimum exceeds the
 * maximum, the maximum applies (SESSION-20).
 */
export function negotiate(
  asked: number,
  settings: Pick<SessionSettings, 'minSessionTimeout' | 'maxSessionTimeout'>,
): number {
  return Math.min(Math.max(asked, settings.minSessionTimeout), settings.maxSessionTimeout)
}

/**
 * Returns the end of the tick that contains `time`, which is the first multiple of tickTime that is greater than `time`
 * (SESSION-30).
 */
export function endOfTick(time: number, tickTime: number): number {
  return (Math.floor(time / tickTime) + 1) * tickTime
}

/** Whether a server is allowed to have expired a session that was last touched at the time `heard` (SESSION-31). */
export function mayBeExpired(heard: number, timeOut: number, now: number): boolean {
  return now > heard + timeOut
}

/**
 * Whether a server must have expired a session that was last touched at the time `heard`. The server checks once a tick, so
 * it may be up to one tick late (SESSION-31).
 */
export function mustBeExpired(
  heard: number,
  timeOut: number,
  now: number,
  settings: SessionSettings,
): boolean {
  return now >= heard + timeOut + settings.tickTime
}
