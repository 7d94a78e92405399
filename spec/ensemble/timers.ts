/**
 * The timers of a server in the ensemble's model: a leader's periodic PING (BROADCAST-59a), and the timers that a variant gives a
 * role with xstate's `after`. The model has no clock, so a timer may fire at any moment, and any number of times.
 */
import { learnersToPing } from '../broadcast/broadcast-timers.js'
import { noEffects } from '../broadcast/effects.js'
import { type AfterEvent, isAfterEvent } from '../notation/after-events.js'
import { endedOf } from './connections.js'
import type { ServerStep } from './ensemble-server.js'
import type { Event, PingDue, Server } from './server-state.js'

export const isTimer = (event: { readonly type: string }): event is PingDue | AfterEvent =>
  event.type === 'PING_DUE' || isAfterEvent(event)

export const pingsDue = (server: Server): readonly PingDue[] =>
  (server.life === 'leading' ? learnersToPing(server.peer) : [])
    .filter((sid) => !endedOf(server).includes(sid))
    .map((to) => ({ type: 'PING_DUE', to }))

/** A PING changes nothing in its sender. */
export const ping = (server: Server, { to }: PingDue): ServerStep => ({
  ...noEffects,
  server,
  sends: [{ to, packet: { type: 'PING' } }],
  rules: ['BROADCAST-59'],
  did: 'leader: ping',
})

/** BROADCAST-59b: whether a learner keeps its connection without responding to a PING. The timeouts that follow are not modelled. */
export const ignoresPing = (before: Server, { type }: Event, { server, sends }: ServerStep): boolean =>
  type === 'PING' &&
  before.life === 'following' &&
  server.life === 'following' &&
  !endedOf(server).includes(server.peer.leader) &&
  !sends.some(({ packet }) => packet.type === 'PING')
