/**
 * The pure step function of one server in `ensemble-network.ts`: (server, event) to (server, effects). It composes the lifecycle
 * machine (`life`) with the leader or follower machine. The caller supplies the machines, interpreted by xstate or compiled.
 */
import { followerOf, type FollowerContext, type FollowerEvent } from '../broadcast/follower-actions.js'
import { leaderOf, type LeaderContext, type LeaderEvent } from '../broadcast/leader-context.js'
import { followedBy, noEffects } from '../broadcast/effects.js'
import { lacks } from '../broadcast/repairs.js'
import { emptyDisk, lastLogged, reload, restore } from '../broadcast/store.js'
import type { Disk, Effects, Ensemble, Store, Txn } from '../broadcast/broadcast-types.js'
import type { Sid } from '../broadcast/zxid.js'
import { overConnections, peersOf } from './connections.js'
import type { Event, Server } from './server-state.js'
import type { ServerContext, ServerEvent } from './server-machine.js'

export type { Event, Life, Server } from './server-state.js'

/** The result of a step. */
export interface ServerStep extends Effects {
  readonly server: Server
  readonly rules: readonly string[]
  /** The machines' transitions, for display: `follower: loggingCommitted → writingEpoch`. */
  readonly did: string
}

interface MachineStep<Context> {
  readonly value: string
  readonly context: Context
  readonly transition: {
    readonly eventType?: string
    readonly rules: readonly string[]
    readonly actions: readonly string[]
  }
}

/** A machine as a pure step; null if no transition accepts the event. */
export interface Stepper<Context, Event> {
  step(state: string, context: Context, event: Event): MachineStep<Context> | null
  can(state: string, context: Context, event: Event): boolean
  /** Its initial state: `elected` unless a variant changes it. */
  initial?(context: Context): { readonly value: string; readonly context: Context }
  /** Whether the machine ends in a state: `left` unless a variant changes it. */
  isFinal?(state: string): boolean
  /** The types of the events on which a state has transitions. A variant's timers are among them. */
  eventsIn?(state: string): readonly string[]
}

/** The three machines of a server. */
export interface Machines {
  readonly server: Stepper<ServerContext, ServerEvent>
  readonly follower: Stepper<FollowerContext, FollowerEvent>
  readonly leader: Stepper<LeaderContext, LeaderEvent>
  /** Whether leaders send PING. It changes no state in the spec, so only a variant that changes its effect needs it. */
  readonly sendsPings?: boolean
}

/** A looking server, whose log has the writes of the ensemble's common history. */
export function newServer(sid: Sid, ensemble: Ensemble, past: readonly Txn[]): Server {
  const epoch = past.length > 0 ? 1 : 0
  const disk: Disk = { ...emptyDisk, acceptedEpoch: epoch, currentEpoch: epoch, log: past }
  return {
    life: 'looking',
    peer: {
      sid,
      ensemble,
      disk,
      database: restore(disk, ensemble),
      toLog: [],
      startsOver: false,
      ...noEffects,
    },
  }
}

function withoutEffects<C extends Effects>(context: C): C {
  return { ...context, ...noEffects }
}

function withoutRoleFields({ sid, ensemble, disk, database, toLog, startsOver }: Store): ServerContext {
  return { sid, ensemble, disk, database, toLog, startsOver, ...noEffects }
}

/** The number of fields that `withoutRoleFields` returns. Any further ones were added by a variant. */
const variables = 9

/** A server without a role can't store a variant's variables; they would be lost silently. */
function refuseVariables(context: ServerContext): void {
  const names = Object.keys(context)
  if (names.length > variables)
    throw new Error(
      `the server machine keeps no new variable: ${names.slice(variables).join(', ')}; what lasts goes into disk, what is a role's into the role's machine`,
    )
}

/** The end of a connection that isn't to the leader, but to a refused learner. */
const isOfAnother = ({ peer }: Extract<Server, { life: 'following' }>, event: Event): boolean =>
  event.type === 'CLOSED' && event.from !== peer.leader

/** The server after an event, or null if no rule allows it. */
export function stepServer(machines: Machines, server: Server, event: Event): ServerStep | null {
  const taken = takeEvent(machines, server, event)
  if (taken === null) return null
  return overConnections(server, event, event.type === 'DISK_ERROR' ? afterDiskError(taken) : taken)
}

/**
 * A server without the repair of BROADCAST-63 still reloads a tree that a disk error has left ahead of its log. Apache's known
 * bug there would hide the bugs of a change.
 */
function afterDiskError(step: ServerStep): ServerStep {
  const { life, peer } = step.server
  const isAhead = life === 'looking' && lastLogged(peer.disk) < peer.database.lastProcessed
  return isAhead && lacks(peer, 'BROADCAST-63') ? { ...step, server: { life, peer: reload(peer) } } : step
}

/** Events of a server's life, which its role's machine doesn't get. */
const ofLife = ['START', 'CRASH', 'ELECTED', 'LEFT']

/** Whether the role only ignored the event with a wildcard transition, and the lifecycle machine can handle it instead. */
const isLeftToServer = (
  machines: Machines,
  { life, state, peer }: Extract<Server, { readonly state: string }>,
  event: Event,
  { value, transition }: MachineStep<unknown>,
): boolean =>
  transition.eventType === '*' &&
  transition.actions.length === 0 &&
  value === state &&
  machines.server.can(life, withoutRoleFields(peer), event as ServerEvent)

function takeEvent(machines: Machines, server: Server, event: Event): ServerStep | null {
  if (!ofLife.includes(event.type)) {
    if (server.life === 'following' && !isOfAnother(server, event)) {
      const taken = machines.follower.step(server.state, server.peer, event as FollowerEvent)
      if (taken !== null && !isLeftToServer(machines, server, event, taken))
        return afterRole(machines, server, taken)
    }
    if (server.life === 'leading') {
      const taken = machines.leader.step(server.state, server.peer, event as LeaderEvent)
      if (taken !== null && !isLeftToServer(machines, server, event, taken))
        return afterRole(machines, server, taken)
    }
  }
  const taken = machines.server.step(server.life, withoutRoleFields(server.peer), event as ServerEvent)
  if (taken === null) return null
  refuseVariables(taken.context)
  const { sends, closes, notes } = taken.context
  const did = `server: ${taken.transition.actions.join(', ')}`
  const made = { sends, closes, notes, rules: taken.transition.rules, did }
  const peer = withoutEffects(taken.context)
  if (taken.value !== server.life)
    return begun(machines, taken.value, peer, event.type === 'ELECTED' ? event.leader : undefined, made)
  const same = { ...server, peer: { ...server.peer, ...peer } } as Server
  return refusedByAsking(machines, same, made) ?? { ...made, server: same }
}

/** Enters a new lifecycle state, and starts its role's machine. `made` has the effects of the step so far. */
function begun(
  machines: Machines,
  life: string,
  peer: ServerContext,
  leader: Sid | undefined,
  made: Omit<ServerStep, 'server'>,
): ServerStep | null {
  switch (life) {
    case 'down':
      return { ...made, server: { life, peer, stuck: !machines.server.can('down', peer, { type: 'START' }) } }
    case 'looking':
      return { ...made, server: { life, peer } }
    case 'leading': {
      const { value, context } = firstOf(machines.leader, leaderOf(peer))
      return atOnce(machines, { life, state: value, peer: context }, { type: 'LEAD' }, made)
    }
    case 'following': {
      if (leader === undefined)
        throw new Error(
          'machine server: a server comes to following without a leader; only ELECTED names one, so let it come to looking',
        )
      const { value, context } = firstOf(machines.follower, followerOf(peer, leader))
      return atOnce(machines, { life, state: value, peer: context }, { type: 'FOLLOW' }, made)
    }
    default:
      throw new Error(
        `machine server: a server's life is down, looking, following or leading, and not ${life}; a new state belongs into the machine of a role, follower or leader`,
      )
  }
}

/** The initial state of a role. */
const firstOf = <Context, Event>(machine: Stepper<Context, Event>, context: Context) =>
  machine.initial?.(context) ?? { value: 'elected', context }

/** ENSEMBLE-46: two servers have one connection. A server that refuses its own leader closes it, and sees its end at once. */
function refusedByAsking(
  machines: Machines,
  server: Server,
  made: Omit<ServerStep, 'server'>,
): ServerStep | null {
  if (server.life !== 'following' || !made.closes.includes(server.peer.leader)) return null
  return atOnce(machines, server, { type: 'CLOSED', from: server.peer.leader }, made)
}

/** One more event in the same step, such as a role's first: nothing can come between. */
function atOnce(
  machines: Machines,
  server: Server,
  event: FollowerEvent | LeaderEvent,
  made: Omit<ServerStep, 'server'>,
): ServerStep | null {
  const next = takeEvent(machines, server, event)
  return next === null ? null : { ...next, ...followedBy(made, next), rules: [...made.rules, ...next.rules] }
}

function afterRole(
  machines: Machines,
  server: Extract<Server, { readonly state: string }>,
  { value, context, transition }: MachineStep<FollowerContext | LeaderContext>,
): ServerStep | null {
  const { sends, closes, notes } = context
  const did = `${server.life === 'leading' ? 'leader' : 'follower'}: ${transition.actions.join(', ')}`
  const made = { sends, closes, notes, rules: transition.rules, did }
  const after = { life: server.life, state: value, peer: withoutEffects(context) } as Server
  const { isFinal = (state: string) => state === 'left' } = machines[roleOf(server)]
  if (!isFinal(value)) return { ...made, server: after }
  const left = machines.server.step(server.life, withoutRoleFields(context), { type: 'LEFT' })
  if (left === null)
    throw new Error(
      `machine server: no transition on LEFT lets a server that is ${server.life} leave its role`,
    )
  refuseVariables(left.context)
  // ENSEMBLE-22: the machine decides the next state. A process that exits has no connections left (ENSEMBLE-55).
  const open = left.value === 'down' ? peersOf(after) : []
  const both = followedBy(followedBy(made, left.context), { ...noEffects, closes: open })
  return begun(machines, left.value, withoutEffects(left.context), undefined, { ...made, ...both })
}

export const roleOf = ({ life }: { readonly life: 'following' | 'leading' }) =>
  life === 'leading' ? 'leader' : 'follower'
