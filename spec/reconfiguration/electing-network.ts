/**
 * Members that change, with elections message by message: `changing-network.ts` composed with the election's machine. A removed
 * leader's successor is elected here, as when RECONFIGURATION-32 fails.
 */
import { serverInvariants } from '../election/election-invariants.js'
import { isLooking } from '../election/process-state.js'
import type { StepElection } from '../election/step-election.js'
import { agreeing, type Each, ofSteps } from '../ensemble/composed-invariants.js'
import { composedNetwork, type ComposedSetup, type ComposedView } from '../ensemble/composed-network.js'
import { type ComposedLocal, voterOf } from '../ensemble/composed-server.js'
import type { Machines } from '../ensemble/ensemble-server.js'
import type { World } from '../ensemble/ensemble-world.js'
import { ofTheirServers } from '../ensemble/server-invariants.js'
import { changingNetwork, type ChangingSetup } from './changing-network.js'
import type { OwnView } from './own-elections.js'

export type ElectingSetup = Omit<ChangingSetup, 'anyTie'> & Pick<ComposedSetup, 'rounds' | 'capacity'>
/** `hasOneRoundLeft` is present in the round before the last. */
export type ElectingView = ComposedView & OwnView & { readonly hasOneRoundLeft?: true }

export function electingNetwork(machines: Machines, stepElection: StepElection, setup: ElectingSetup) {
  const changing = changingNetwork(machines, { ...setup, anyTie: false })
  const composed = composedNetwork(machines, stepElection, { ...setup, observers: 0, history: 0 }, changing)
  const ofServers = ofTheirServers<ComposedLocal>(changing.invariants)
  // A settled server may have other members than those that elected its leader.
  const whileLooking = serverInvariants.map(({ rule, name, broken }) => ({
    rule,
    name,
    broken: ({ local: { election, server } }: Each) =>
      isLooking(election) ? broken(voterOf(server), election, stepElection.order) : null,
  }))
  return {
    ...composed,
    view: (process: number, local: ComposedLocal): ElectingView => ({
      ...composed.view(process, local),
      knows: local.server.peer.ensemble,
      ...(local.election.round === setup.rounds - 1 && { hasOneRoundLeft: true }),
    }),
    worldSteps: changing.withoutElections,
    invariants: {
      ...changing.invariants,
      ...ofServers,
      world: [...changing.invariants.world, ...ofSteps],
      each: [...ofServers.each, ...whileLooking, agreeing],
    },
    goal: {
      ...changing.goal,
      // While the members change, one election may not settle them, so a single further round is a last try too.
      excuse(world: World, views: readonly ElectingView[]): 'no round' | 'last try' | null {
        const isOpen = views.some(({ knows }) => knows.pending || knows.version !== views[0]!.knows.version)
        const mayRunOut = isOpen && views.some((view) => view.hasOneRoundLeft)
        return composed.goal.excuse(world, views) ?? (mayRunOut ? 'last try' : null)
      },
    },
  }
}
