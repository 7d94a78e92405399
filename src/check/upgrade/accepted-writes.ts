/**
 * Demands that each write which a server has accepted can complete in the mix in which it was sent. A model's own goal only asks
 * that some state has served all writes, and the mix of new servers alone would satisfy that.
 */
import type { Packet } from '../../../spec/broadcast/broadcast-types.js'
import { isCounterUsedUp } from '../../../spec/broadcast/leader-actions.js'
import { addedToPacket, isOfSpec } from '../../../spec/ensemble/added-to-servers.js'
import { isServing } from '../../../spec/ensemble/ensemble-invariants.js'
import type { Server } from '../../../spec/ensemble/ensemble-server.js'
import type { Invariant } from '../model/model.js'
import { formatVersion } from './rollout-steps.js'
import {
  type ServerEvent,
  serverIn,
  type ServerNetwork,
  type ServerView,
  type Versioned,
} from './versions.js'

/** History variables of a server. No machine reads them. */
interface Writes {
  /** The writes of its clients that it hasn't applied. Clients lose their connections when it stops serving. */
  readonly unanswered?: readonly number[]
  /** Whether it leads, and its last step ended a connection at a packet that may forward a write. */
  readonly hasRefused?: true
}

type WritesView = ServerView & Writes & { readonly leader?: number; readonly isServing?: boolean }

function withoutWrites({ unanswered, hasRefused, ...local }: Versioned & Writes): Versioned {
  void [unanswered, hasRefused]
  return local
}

export function withAcceptedWrites(network: ServerNetwork): ServerNetwork {
  const { goal, processes, invariants } = network

  /** A server with unanswered writes whose leader serves and can be reached; -1 if there is none. */
  const findWaiting = (world: object, views: readonly WritesView[]): number =>
    views.findIndex(({ unanswered, leader = 0 }, process) => {
      const { life, isServing: serves } = views[leader - 1] ?? {}
      return unanswered && life === 'leading' && serves && network.reaches(world, process, leader - 1)
    })

  const nobodyRefuses: Invariant<{ readonly views: readonly WritesView[] }> = {
    rule: 'BROADCAST-51',
    name: 'a leader takes the writes that the other version forwards',
    broken({ views }) {
      const leader = views.findIndex(({ hasRefused }) => hasRefused)
      if (leader === -1) return null
      const { isNew } = views[leader]!
      const sender = views.find(
        (each) => each.unanswered && each.leader === leader + 1 && each.isNew !== isNew,
      )
      return sender
        ? `${formatVersion(isNew)} ${processes[leader]} closes the connection instead of proposing write ${sender.unanswered![0]}`
        : null
    },
  }

  return {
    ...network,
    events: (process, local) => network.events(process, withoutWrites(local)),
    step(process, local, event) {
      const step = network.step(process, withoutWrites(local), event)
      return step && { ...step, local: { ...step.local, ...writesAfter(local, event, step) } }
    },
    view(process, local: Versioned & Writes) {
      const { unanswered, hasRefused } = local
      return {
        ...network.view(process, local),
        ...(unanswered && { unanswered }),
        ...(hasRefused && { hasRefused }),
      }
    },
    invariants: { ...invariants, views: [...invariants.views, nobodyRefuses] },
    ...(goal && {
      goal: {
        ...goal,
        holds: (world, views) => goal.holds(world, views) && findWaiting(world, views) === -1,
        ...(goal.lacks && {
          lacks(world, views: readonly WritesView[]) {
            const waiting = findWaiting(world, views)
            if (waiting === -1 || !goal.holds(world, views)) return goal.lacks!(world, views)
            const { isNew, unanswered } = views[waiting]!
            return `${formatVersion(isNew)} ${processes[waiting]} accepts write ${unanswered![0]}, which never completes`
          },
        }),
      },
    }),
  }
}

function writesAfter(
  before: Versioned & Writes,
  event: ServerEvent & { readonly request?: number },
  { local, closes }: { readonly local: Versioned; readonly closes: readonly number[] },
): Writes {
  const [was, server] = [serverIn(before), serverIn(local)]
  if (was === undefined || server === undefined) return {}
  const accepted = [...(before.unanswered ?? []), ...(event.type === 'CLIENT' ? [event.request!] : [])]
  const unanswered = isServing(server)
    ? accepted.filter((request) => !server.peer.database.txns.some((txn) => txn.request === request))
    : []
  return {
    ...(unanswered.length > 0 && { unanswered }),
    ...(closes.includes(event.from! - 1) && isRefusal(was, event, server) && { hasRefused: true }),
  }
}

/** A leader may resign at any write, as when its epoch has no zxid left (BROADCAST-51). That is a refusal only at a new kind of packet. */
function isRefusal(before: Server, { from, ...packet }: ServerEvent, after: Server): boolean {
  if (before.life !== 'leading' || packet.type === 'CLOSED' || packet.type === 'NOTIFICATION') return false
  if (!before.peer.learners.some(({ sid, stage }) => sid === from && stage === 'uptodate')) return false
  if (packet.type !== 'REQUEST' && isOfSpec(packet as Packet)) return false
  if (after.life === 'leading') return true
  const isNewKind = packet.type !== 'REQUEST' || Object.keys(addedToPacket(packet as Packet)).length > 0
  return isNewKind && !isCounterUsedUp(before.peer)
}
