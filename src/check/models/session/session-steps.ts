/** The actions of the checker's model `session`: their types, their translation to the machine's events, and their descriptions. */
import type { SessionEvents } from '../../../../spec/session/session-machine.js'
import { passwordOf } from '../../../../spec/session/password.js'

export type SessionAction =
  | { readonly kind: 'pass' }
  | { readonly kind: 'open'; readonly session: number; readonly asked: number; readonly connection: number }
  | {
      readonly kind: 'renew'
      readonly session: number
      readonly asked: number
      readonly connection: number
      readonly isRight: boolean
    }
  /** Each connection goes through its own learner. */
  | { readonly kind: 'learner silent'; readonly session: number; readonly connection: number }
  /** The model doesn't keep the timeout of a session's creation, so a new leader may find either one. */
  | { readonly kind: 'new leader'; readonly session: number; readonly timeOut: number }
  | {
      readonly kind: 'created' | 'touch' | 'disconnect' | 'check expiry' | 'close' | 'ended'
      readonly session: number
    }

/** An action that the machine of a session handles. */
export type SessionStep = Exclude<SessionAction, { kind: 'pass' | 'open' }>

/** The clock runs this long past a session's deadline, so that a user's variant that expires it later is explored too. */
export const ticksAfterDeadline = 1
/** States and actions count half ticks. The machine and the invariants get milliseconds, as on a server. */
const halfTick = 1000
export const toMs = (halfTicks: number): number => Math.round(halfTicks * halfTick)
export const toHalfTicks = (ms: number): number => ms / halfTick
export const tick = 2
export const settings = { tickTime: toMs(tick), minSessionTimeout: toMs(2), maxSessionTimeout: toMs(4) }
/** Requested timeouts: too short, and too long. */
export const asked = [1, 9] as const
/** A timeout that is granted as it is asked for, and is no multiple of a tick. */
export const oddTimeout = 3
/** The origin of the model's clock, in half ticks: a tick's start, far from 0. It is unrelated to Zab's epochs. */
export const epoch = 100
const wrongPassword = new Uint8Array(16)

export const idOf = (session: number): bigint => BigInt(session + 1)

/** The machine's event. */
export function eventOf(action: SessionStep, time: number): SessionEvents {
  const now = toMs(time)
  switch (action.kind) {
    case 'renew': {
      const passwd = action.isRight ? passwordOf(idOf(action.session)) : wrongPassword
      return { type: 'RENEW', passwd, asked: toMs(action.asked), connection: action.connection, now }
    }
    case 'touch':
      return { type: 'TOUCH', now }
    case 'check expiry':
      return { type: 'CHECK_EXPIRY', now }
    case 'learner silent':
      return { type: 'LEARNER_SILENT', connection: action.connection }
    case 'new leader':
      return { type: 'NEW_LEADER', timeOut: toMs(action.timeOut), now }
    case 'created':
      return { type: 'CREATED' }
    case 'disconnect':
      return { type: 'DISCONNECT', now }
    case 'close':
      return { type: 'CLOSE' }
    case 'ended':
      return { type: 'ENDED' }
  }
}

export function formatAction(action: SessionAction): string {
  switch (action.kind) {
    case 'pass':
      return 'half a tick passes'
    case 'open':
      return `session ${action.session + 1} is asked for on connection ${action.connection}, for ${action.asked}`
    case 'renew': {
      const password = action.isRight ? 'its password' : 'a wrong password'
      return `session ${action.session + 1} is named on connection ${action.connection} with ${password}, for ${action.asked}`
    }
    case 'learner silent':
      return `the learner of connection ${action.connection} is lost, or reports nothing of session ${action.session + 1}`
    case 'new leader':
      return `a new leader restarts the timeout of session ${action.session + 1}, with ${action.timeOut} half ticks`
    default:
      return `session ${action.session + 1}: ${action.kind}`
  }
}
