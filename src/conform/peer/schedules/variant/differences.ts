/**
 * Runs servers that lack a variant's changes in lockstep with the variant's server, and decides whether `schedule-run.ts` would fail them.
 * Only that is evidence that a real server has a change.
 */
import type { Packet } from '../../../../../spec/broadcast/broadcast-types.js'
import { counterOf } from '../../../../../spec/broadcast/zxid.js'
import type { Event, Server } from '../../../../../spec/ensemble/ensemble-server.js'
import { isSameValue } from '../../../../core/machine/same-value.js'
import { nameOfCompared } from '../expected-packets.js'
import {
  joinSteps,
  type Reaction,
  reactionOf,
  type ServerModel,
  type ServerStep,
} from '../mistaken-servers.js'

/** The name of the omission that is the unchanged spec. */
export const entireChange = 'the entire change'

/** A mutant of the variant that lacks a change. */
export interface Omission {
  readonly name: string
  readonly model: ServerModel
  /** Whether the event selects among the changed transitions, even if the result is the same. */
  readonly concerns: (server: Server, event: Event) => boolean
}

export interface UnpatchedServer {
  readonly omission: Omission
  readonly server: Server
}

/** How a server that lacks a change reacts to an event. */
export interface Difference {
  readonly change: string
  /**
   * The suite fails that server only if the difference is `visible`. It is `batched` if the server only sends ACKs that a patched one may
   * send too, because a real server chooses which proposals it logs together.
   */
  readonly effect: 'visible' | 'batched' | 'hidden' | 'none'
  readonly reaction: Reaction
  /** Its packets that a patched server must not send. */
  readonly forbidden: Reaction['sends']
}

/** Applies an event to each server. @param steps of the variant's server: it takes the event, and then continues by itself */
export function compareUnpatched(
  unpatched: readonly UnpatchedServer[],
  process: number,
  steps: readonly ServerStep[],
): { readonly servers: readonly UnpatchedServer[]; readonly differences: readonly Difference[] } {
  if (steps.length === 0 || unpatched.length === 0) return { servers: unpatched, differences: [] }
  const { event } = steps[0]!
  const expected = joinSteps(steps)
  const differences: Difference[] = []
  const servers = unpatched.map(({ omission, server }) => {
    // BROADCAST-67: an unexpected packet ends the connection.
    const refusal = { server, sends: [], closes: 'from' in event ? [event.from] : [] }
    const reaction = reactionOf(omission.model, process, server, event) ?? refusal
    const { effect, forbidden } = compareReactions(steps, expected, reaction)
    if (effect !== 'none' || steps.some((step) => omission.concerns(step.before, step.event)))
      differences.push({ change: omission.name, effect, reaction, forbidden })
    // After a failure the mutant continues from the right state, so that it can fail again.
    return { omission, server: effect === 'visible' ? expected.server : reaction.server }
  })
  return { servers, differences }
}

/** It leaves out what the suite tolerates. That includes votes, because a real server may log earlier than the model. */
function compareReactions(
  steps: readonly ServerStep[],
  expected: Reaction,
  found: Reaction,
): Pick<Difference, 'effect' | 'forbidden'> {
  if (isSameValue(found, expected)) return { effect: 'none', forbidden: [] }
  const { event } = steps[0]!
  // At these events the suite itself has closed the connection.
  const isOpen = (sid: number) => event.type !== 'GIVE_UP' && !(event.type === 'CLOSED' && event.from === sid)
  const closesOf = ({ closes }: Reaction) => new Set(closes.filter(isOpen))
  const isBatch = steps.some(({ before }) => before.peer.toLog.length > 1)
  const dependsOnBatch = (packet: Packet) => isBatch && packet.type === 'ACK' && counterOf(packet.zxid) !== 0
  const extra = subtractSends(found, expected).filter(({ to }) => isOpen(to) && !expected.closes.includes(to))
  const forbidden = extra.filter(({ packet }) => !dependsOnBatch(packet))
  const isVisible =
    forbidden.length > 0 ||
    subtractSends(expected, found).some(({ to }) => isOpen(to) && !mayHoldBack(expected, to)) ||
    !isSameValue(closesOf(found), closesOf(expected))
  return { effect: isVisible ? 'visible' : extra.length > 0 ? 'batched' : 'hidden', forbidden }
}

function subtractSends({ sends }: Reaction, other: Reaction): Reaction['sends'] {
  const keyOf = ({ to, packet }: Reaction['sends'][number]) => `${to} ${nameOfCompared(packet)}`
  const left = other.sends.map(keyOf)
  return sends.filter((sent) => {
    const at = left.indexOf(keyOf(sent))
    if (at !== -1) left.splice(at, 1)
    return at === -1
  })
}

/** BROADCAST-36b: between NEWLEADER and UPTODATE, a leader may delay its packets. */
const mayHoldBack = ({ server, sends }: Reaction, sid: number): boolean =>
  server.life === 'leading' &&
  server.peer.learners.some((each) => each.sid === sid && ['newLeader', 'acked'].includes(each.stage)) &&
  !sends.some(({ to, packet }) => to === sid && packet.type === 'NEWLEADER')
