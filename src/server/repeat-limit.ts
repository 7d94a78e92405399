/** Limits how often the same line is logged. */
import type { Log, Logger } from '../base/platform/logger.js'
import type { Clock } from '../base/platform/clock.js'

/** The kind of a message: its text with quoted strings and (hexadecimal) numbers blanked out. */
export const kindOf = (message: string): string =>
  message.replace(/"(\\.|[^"\\])*"|\b[\da-f]*\d[\da-f]*\b/g, '…')

/** Kinds that are told apart in a period. Further ones count as one, because clients can influence them. */
const maxKinds = 100

/**
 * Passes the first few lines of a kind in each period, and reports how many it has dropped, so that a misbehaving client
 * can't fill the disk.
 */
export class RepeatLimit {
  private readonly kinds = new Map<string, { since: number; count: number }>()

  constructor(
    private readonly log: Log,
    private readonly max = 5,
    private readonly period = 10_000,
  ) {}

  /** Logs a line, unless `max` lines of the given kind were logged in this period. `now` is in milliseconds. */
  write(given: string, now: number, fields: Readonly<Record<string, unknown>>, message: string): void {
    const kind = this.kindFor(given)
    let state = this.kinds.get(kind)
    if (state === undefined) this.kinds.set(kind, (state = { since: now, count: 0 }))
    if (++state.count <= this.max) this.log(fields, message)
  }

  /** The kind under which a line is counted. */
  kindFor(given: string): string {
    return this.kinds.has(given) || this.kinds.size < maxKinds ? given : 'others'
  }

  /** Ends the period of a kind early, so that its next line is logged. */
  reset(kind: string): void {
    const count = this.kinds.get(kind)?.count ?? 0
    this.kinds.delete(kind)
    if (count > this.max)
      this.log(
        { kind, heldBack: count - this.max },
        `${count - this.max} more of these in ${this.period / 1000} s`,
      )
  }

  /** Ends periods that are over. Called on ticks. */
  tick(now: number): void {
    for (const [kind, { since }] of this.kinds) if (now - since >= this.period) this.reset(kind)
  }
}

const period = 60_000
const maxServers = 1000

/**
 * A logger that repeats a line at most once a minute, so that a lasting problem doesn't fill the disk. A line with the field `server`
 * is no repeat if its level differs from that of the last line about that server: the state has changed.
 */
export class LimitedLogger implements Logger {
  readonly debug: Log
  readonly info: Log
  readonly warn: Log
  readonly error: Log
  private readonly limits: RepeatLimit[] = []
  /** The limit, and so the level, of the last line about each server. */
  private readonly levels = new Map<unknown, RepeatLimit>()

  constructor(
    logger: Logger,
    private readonly clock: Clock,
  ) {
    this.debug = logger.debug.bind(logger)
    this.info = this.limited(logger.info.bind(logger))
    this.warn = this.limited(logger.warn.bind(logger))
    this.error = this.limited(logger.error.bind(logger))
  }

  /**
   * Logs how many lines were dropped in periods that are over. Without this call, the next line of the same level does so.
   */
  tick(): void {
    for (const limit of this.limits) limit.tick(this.clock.elapsed())
  }

  private limited(log: Log): Log {
    const limit = new RepeatLimit(log, 1, period)
    this.limits.push(limit)
    return (fields, message) => {
      const now = this.clock.elapsed()
      limit.tick(now)
      if (this.changesLevel(fields['server'], limit)) limit.reset(limit.kindFor(message))
      limit.write(message, now, fields, message)
    }
  }

  private changesLevel(server: unknown, limit: RepeatLimit): boolean {
    if (server === undefined) return false
    const last = this.levels.get(server)
    // A peer can claim any sid.
    if (last === undefined && this.levels.size >= maxServers) this.levels.clear()
    this.levels.set(server, limit)
    return last !== undefined && last !== limit
  }
}
