/**
 * This file contains the invariants of sessions, which must hold in every reachable state and for every transition. Each
 * `statement` consists of a rule's id, a name, and a predicate that must hold. A session's end is "decided" (`closing`) from
 * the moment it expires or its client closes it, until its closeSession is applied.
 *
 * A session that has ended is absent from the map. `cause` is `expiry` if the transition is the check for timeouts.
 */
import { type Invariant, statement } from '../notation/invariant.js'
import type { SessionId } from '../vocabulary/index.js'
import type { SessionContext } from './session-machine.js'
import type { SessionSettings } from './timeouts.js'

/** A session, from its createSession transaction to its closeSession transaction (SESSION-10). */
export interface Session extends Omit<SessionContext, 'settings'> {
  /** The id of the server that the session's client is connected to, or null if that is not known (SESSION-50). */
  readonly owner: number | null
  /**
   * Whether the session has expired or been closed, but its closeSession is not applied yet. Such a session can't be
   * touched, used or renewed (SESSION-32).
   */
  readonly closing: boolean
}

export type Sessions = ReadonlyMap<SessionId, Session>

/** The time, in milliseconds, at which each session was last touched, which means that its timeout restarted. */
export type Heard = ReadonlyMap<SessionId, number>

export type SessionInvariant = Invariant<[sessions: Sessions, settings: SessionSettings, heard: Heard]>

/**
 * An invariant of a transition during which the leader stays the same. It gets the sessions before and after the transition,
 * and the time. The cause `other` marks a transition that may end a session before its timeout.
 */
export type SessionStepInvariant = Invariant<
  [before: Sessions, after: Sessions, now: number, cause: 'expiry' | 'other', heard: Heard]
>

const all = (sessions: Sessions): readonly Session[] => [...sessions.values()]

export const sessionInvariants: readonly SessionInvariant[] = [
  statement('SESSION-80', 'a connection carries at most one session', (sessions) => {
    const used = all(sessions).flatMap(({ connection }) => (connection === null ? [] : [connection]))
    return new Set(used).size === used.length
  }),
  statement('SESSION-82', 'a timeout lies within the bounds', (sessions, settings) =>
    all(sessions).every(
      ({ timeOut }) => timeOut >= settings.minSessionTimeout && timeOut <= settings.maxSessionTimeout,
    ),
  ),
  statement(
    'SESSION-30',
    'a session is overdue at the end of a tick, after its timeout and at most one tick later',
    (sessions, { tickTime }, heard) =>
      all(sessions).every(({ id, timeOut, expiresAt, closing }) => {
        const silent = expiresAt - (heard.get(id) ?? 0)
        return closing || (expiresAt % tickTime === 0 && silent > timeOut && silent <= timeOut + tickTime)
      }),
  ),
]

export const sessionStepInvariants: readonly SessionStepInvariant[] = [
  statement('SESSION-81', 'an end that is decided stays decided', (before, after) =>
    all(before).every(({ id, closing }) => !closing || (after.get(id)?.closing ?? true)),
  ),
  statement('SESSION-81', 'a session only ends after its end was decided', (before, after) =>
    all(before).every(({ id, closing }) => closing || after.has(id)),
  ),
  statement(
    'SESSION-83',
    'no session is given up before its timeout has passed',
    (before, after, now, cause, heard) =>
      cause !== 'expiry' ||
      all(before).every(
        ({ id, closing, timeOut }) =>
          closing || after.get(id)?.closing === false || now > (heard.get(id) ?? 0) + timeOut,
      ),
  ),
]
