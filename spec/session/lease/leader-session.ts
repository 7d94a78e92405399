/**
 * This file runs the machine `session` on a leader of the model `lease`, and checks its invariants. The machine counts in
 * milliseconds, while the model's timers count half ticks relative to the present. So the machine is always given the same
 * time, `now`, and deadlines are converted relative to it.
 */
import { passwordOf } from '../password.js'
import { sessionInvariants, type Sessions, sessionStepInvariants } from '../session-invariants.js'
import type { SessionContext, SessionEvents, SessionInput } from '../session-machine.js'
import { maxExpiryDelay } from './lease-invariants.js'
import type { LeaderSession, MachineState, StepMachine, Taken } from './lease-world.js'

const halfTick = 1000
/** The machine's fixed time. It lies in the middle of a tick, so deadlines are rounded up by half a tick (SESSION-30). */
export const now = 1001 * halfTick
const id = 1n
const passwd = passwordOf(id)

// SESSION-31: a real leader checks for expiry once a tick, but it is unknown when within the tick. The model covers every
// possibility by checking with a shifted clock. A session may expire half a tick before its `expiresIn` reaches 0, and must
// expire half a tick after that.
export const earliestExpiry = { type: 'CHECK_EXPIRY', now: now + halfTick } as const
export const latestExpiry = { type: 'CHECK_EXPIRY', now: now - halfTick } as const

export const isAlive = (session: Pick<LeaderSession, 'value'> | null): boolean =>
  session !== null && !/^(closing|ended)(\.|$)/.test(session.value)

/** Advances a session's timers by half a tick. Both counters are clamped, so that the number of states stays finite. */
export const aged = (session: LeaderSession): LeaderSession => ({
  ...session,
  expiresIn: Math.max(-maxExpiryDelay, session.expiresIn - 1),
  silent: Math.min(session.timeOut / halfTick + 2, session.silent + 1),
})

interface SessionMachine {
  initial(input: SessionInput): MachineState<SessionContext>
  readonly step: StepMachine<SessionContext, SessionEvents>
}

interface SessionStep {
  readonly session: LeaderSession
  readonly transition: Taken
  /** The names of the invariants that the step violates. */
  readonly violated: readonly string[]
}

export class SessionLife {
  private readonly timeout: number
  private readonly first: MachineState<SessionContext>

  /**
   * @param halfTicks the session's timeout
   * @param replaced the rules that a variant replaces
   */
  constructor(
    private readonly machine: SessionMachine,
    halfTicks: number,
    private readonly replaced: readonly string[] = [],
  ) {
    const timeout = (this.timeout = halfTicks * halfTick)
    // The timeout lies strictly between its limits, so that a change which uses one of them has an effect.
    const settings = {
      tickTime: 2 * halfTick,
      minSessionTimeout: 2 * halfTick,
      maxSessionTimeout: 2 * timeout,
    }
    this.first = machine.initial({ id, settings, asked: timeout, connection: 1, now })
  }

  /** A session that has just been created through server 1. */
  created(): LeaderSession {
    const opening = stored(this.first, 0)
    return this.step(opening, { type: 'CREATED' })?.session ?? opening
  }

  handshake(connection: number): SessionEvents {
    return { type: 'RENEW', passwd, asked: this.timeout, connection, now }
  }

  newLeader(): SessionEvents {
    return { type: 'NEW_LEADER', timeOut: this.timeout, now }
  }

  /** @returns null if the machine ignores the event */
  step(before: LeaderSession, event: SessionEvents): SessionStep | null {
    const after = this.machine.step(before.value, { ...this.first.context, ...variables(before) }, event)
    if (after === null) return null
    const { transition } = after
    const isHeard = ['TOUCH', 'NEW_LEADER'].includes(event.type) || transition.actions.includes('welcome')
    const session = stored(after, isHeard ? 0 : before.silent)
    const violated = [...this.checkState(session, event, isHeard), ...this.checkStep(before, session, event)]
    return { session, transition, violated: violated.map(({ name }) => name) }
  }

  private checkState(session: LeaderSession, { type }: SessionEvents, isHeard: boolean) {
    // The rounding of a deadline can only be checked right after it is set, because the machine's clock is fixed. The
    // deadline that a new leader sets is not checked if a variant replaces SESSION-72.
    const checksDeadline = isHeard && !(type === 'NEW_LEADER' && this.replaced.includes('SESSION-72'))
    const seen = [asSessions(session), this.first.context.settings, heard(session)] as const
    return sessionInvariants.filter(
      ({ rule, broken }) => (checksDeadline || rule !== 'SESSION-30') && broken(...seen) !== null,
    )
  }

  private checkStep(before: LeaderSession, after: LeaderSession, event: SessionEvents) {
    // SESSION-72: a new leader doesn't know that its predecessor had decided an end.
    if (event.type === 'NEW_LEADER' && !isAlive(before)) return []
    const cause = event.type === 'DISCONNECT' && this.replaced.includes('SESSION-46') ? 'other' : 'expiry'
    const time = 'now' in event ? event.now : now
    const seen = [asSessions(before), asSessions(after), time, cause, heard(before)] as const
    return sessionStepInvariants.filter(({ broken }) => broken(...seen) !== null)
  }
}

function stored({ value, context }: MachineState<SessionContext>, silent: number): LeaderSession {
  const { timeOut, connection, expiresAt } = context
  const timers = isAlive({ value })
    ? { expiresIn: (expiresAt - now) / halfTick, silent }
    : { expiresIn: 0, silent: 0 }
  return { value, timeOut, connection, ...timers }
}

function variables({ timeOut, connection, expiresIn }: LeaderSession) {
  return { id, timeOut, connection, expiresAt: now + expiresIn * halfTick }
}

const heard = ({ silent }: LeaderSession) => new Map([[id, now - silent * halfTick]])

function asSessions(session: LeaderSession): Sessions {
  if (session.value.split('.')[0] === 'ended') return new Map()
  return new Map([[id, { owner: null, closing: !isAlive(session), ...variables(session) }]])
}
