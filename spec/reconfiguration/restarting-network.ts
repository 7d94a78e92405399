/** Extends `changing-network.ts` with RECONFIGURATION-52 at each start, and with an operator who writes `zoo.cfg`. It checks RECONFIGURATION-56. */
import type { Configuration, Ensemble } from '../broadcast/broadcast-types.js'
import { activeOf } from '../broadcast/members.js'
import type { Sid } from '../broadcast/zxid.js'
import type { Known } from '../ensemble/ensemble-invariants.js'
import type { Machines, Server } from '../ensemble/ensemble-server.js'
import { formatMembers } from '../ensemble/format-ensemble.js'
import type { Invariant } from '../notation/invariant.js'
import { changingNetwork, type ChangingSetup } from './changing-network.js'
import { addressIn } from './compare-lists.js'
import { noWriteIsLost, oneEnsembleServes } from './operated-invariants.js'
import { allOf } from './procedure.js'
import {
  type Operator,
  type RestartingEvent,
  type RestartingPart,
  type RestartingView,
  type RestartingWorld,
  remembered,
  restartSteps,
  stoppedOf,
} from './restart-steps.js'
import { countedVersion, loggedBy, reconcile } from './static-peers.js'
import { copies, formatStartInputs, type Stopped, untouched } from './written-lists.js'

export interface RestartingSetup extends ChangingSetup, Operator {
  /** The operator may write any `zoo.cfg`, and copy folders to another ensemble. */
  readonly edits: boolean
  /** The operator may write `ensemble.override`. RECONFIGURATION-56 then promises nothing. */
  readonly overrides: boolean
  /** The operator returns to static lists, and must get to the end. */
  readonly toStatic: boolean
}

const withEnsemble = (server: Server, ensemble: Ensemble): Server =>
  ({ ...server, peer: { ...server.peer, ensemble } }) as Server

export function restartingNetwork(machines: Machines, setup: RestartingSetup) {
  const network = changingNetwork(machines, setup)
  const all = network.processes.map((_, at): Sid => at + 1)
  const operator = restartSteps(network.ensemble, all, setup)

  function view(process: number, server: Server): RestartingView {
    const logged = server.life === 'down' ? loggedBy(server) : undefined
    return {
      ...network.view(process, server),
      ...(logged === undefined ? {} : { logged, loggedUntil: server.peer.disk.currentEpoch }),
    }
  }

  function step(process: number, server: Server, event: RestartingEvent) {
    if ('ensemble' in event)
      return network.step(process, withEnsemble(server, event.ensemble), { type: 'START' })
    if (event.type !== 'FOLLOWERINFO' && event.type !== 'OBSERVERINFO')
      return network.step(process, server, event)
    const { notified, ...info } = event as typeof event & { readonly notified: Configuration }
    return network.step(process, server, { ...info, configVersion: countedVersion(server, notified) })
  }

  const others = (network.worldSteps as readonly RestartingPart[]).map(
    (steps): RestartingPart =>
      (world, views) =>
        steps(world, views).filter(
          ({ action }) => action.do !== 'start' && (action.do !== 'reconfigure' || world.plan === undefined),
        ),
  )

  const ofStopped = (
    rule: string,
    name: string,
    broken: (stopped: Stopped) => string | null,
  ): Invariant<[Known]> => ({
    rule,
    name,
    broken: ({ process, local, world }) =>
      local.life === 'down' ? broken(stoppedOf(world, view(process, local), process + 1, all)) : null,
  })

  const startsAgain = ofStopped(
    'RECONFIGURATION-52',
    'a server accepts the zoo.cfg that it has left',
    (stopped) => {
      const found = untouched(stopped)
      return setup.decide(stopped.sid, found.written, found.folder)
        ? null
        : `it refuses ${formatStartInputs(found)}`
    },
  )

  const copiesStayApart = ofStopped(
    'RECONFIGURATION-56',
    'a copy contacts no server of the original',
    remembered((stopped) => {
      const { sid } = stopped
      const wrong = copies(stopped).find(({ written, folder }) => {
        const start = setup.decide(sid, written, folder)
        return [start?.active ?? [], start?.pending ?? []]
          .flat()
          .some((list) => allOf(list).some((other) => other !== sid && addressIn(list, other) === 'usual'))
      })
      return wrong === undefined
        ? null
        : `its copy starts with ${formatStartInputs(wrong)}, and uses the original’s list`
    }),
  )

  const claim = setup.overrides ? {} : { rule: 'RECONFIGURATION-56' }
  // The other invariants of reconfiguration assume that no version returns to 0, and all of them that no write is given up.
  const stillHolding = <Each extends { readonly rule: string }>(invariants: readonly Each[]) =>
    invariants.filter(({ rule }) => !setup.overrides && !/^RECONFIGURATION|^BROADCAST-101$/.test(rule))
  const { invariants } = network

  return {
    ...network,
    view,

    step(process: number, server: Server, event: RestartingEvent) {
      const taken = step(process, server, event)
      if (taken === null) return null
      const sent = server.life === 'following' && event.type === 'UPTODATE' && server.peer.sentMembers
      const local = sent ? withEnsemble(taken.local, reconcile(taken.local, sent)) : taken.local
      // A learner's first packet also carries what its notifications have shown.
      const sends = taken.sends.map((each) =>
        'configVersion' in each.message
          ? { ...each, message: { ...each.message, notified: activeOf(local.peer.ensemble) } }
          : each,
      )
      // Only the first violation is recorded, so those of the omitted invariants must not hide a lost write.
      const notes = taken.notes.filter((note) => note.type !== 'broken' || stillHolding([note]).length > 0)
      return { ...taken, local, sends, notes }
    },

    worldSteps: [
      ...others,
      ...operator.plain,
      ...(setup.edits ? operator.edits : []),
      ...[
        ...(setup.overrides ? [...operator.overrides, ...operator.alone] : []),
        ...(setup.toStatic ? operator.toStatic : []),
      ].map(withinPlan),
    ],

    invariants: {
      world: [{ ...noWriteIsLost, ...claim }, ...stillHolding(invariants.world)],
      views: [{ ...oneEnsembleServes, ...claim }, ...stillHolding(invariants.views)],
      known: [startsAgain, ...(setup.edits ? [copiesStayApart] : []), ...stillHolding(invariants.known)],
      each: stillHolding(invariants.each),
      pair: stillHolding(invariants.pair),
      all: [],
    },

    goal: {
      ...network.goal,
      // Lists of version 0 have no order, so none of them is the one in force.
      endures: (world: RestartingWorld, views: readonly RestartingView[]): boolean =>
        views.every(({ knows }) => knows.version !== 0) &&
        world.plan === undefined &&
        network.goal.endures(world, views),
      holds: (world: RestartingWorld, views: readonly RestartingView[]): boolean =>
        network.goal.holds(world, views) && (world.plan !== 'static' || isStatic(world, views)),
    },

    show(process: number, server: Server) {
      const { ensemble } = server.peer
      const pending = ensemble.pending ? { 'pending members': formatMembers(ensemble.pending) } : {}
      return { ...network.show(process, server), members: formatMembers(ensemble), ...pending }
    },
  }
}

const withinPlan =
  (steps: RestartingPart): RestartingPart =>
  (world, views) =>
    steps(world, views).filter((step) => world.plan === undefined || step.world.plan === world.plan)

/** Whether a return to static lists is complete. */
const isStatic = ({ retired = [] }: RestartingWorld, views: readonly RestartingView[]): boolean =>
  views.every(({ knows, isServing }, at) => retired.includes(at + 1) || (knows.version === 0 && isServing))
