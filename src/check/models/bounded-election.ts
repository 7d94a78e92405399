/** Makes the spec's leader election finite for the model checker, by limiting rounds, crashes, lost connections and epochs. */
import type { ElectionWorld } from '../../../spec/election/election-world.js'
import {
  electionNetwork,
  type ElectionNetwork,
  type ElectionSetup,
  type ElectionView,
  type ElectionWorldStep,
  isUp,
} from '../../../spec/election/election-network.js'
import type { StepElection } from '../../../spec/election/step-election.js'
import { isLooking } from '../../../spec/election/process-state.js'
import { nobody } from '../../../spec/election/vote.js'
import { isQuorumOfAll } from '../../../spec/quorum/quorum.js'
import type { Steps } from '../model/in-parts.js'
import { type BudgetedState, withinBudget } from './budget.js'

/** The bounds, which make the number of states finite. */
export interface ElectionBounds extends ElectionSetup {
  /** The highest round that a server may begin. */
  readonly rounds: number
  readonly crashes: number
  /** How often a server may lose its connection to a working leader. */
  readonly lapses: number
  /** The number of established leaders. A leader that must replace old votes comes on top. */
  readonly epochs: number
}

/** The steps with a budget. */
type Cost = 'crashes' | 'lapses' | 'epochs'

export type BoundedElectionWorld = BudgetedState<ElectionWorld, Cost>

const costs: Partial<Record<ElectionWorldStep['action']['type'], Cost>> = {
  crash: 'crashes',
  lapse: 'lapses',
  establish: 'epochs',
}

/** The network, and whether the bounds keep a server from looking again. */
export function boundedElection(bounds: ElectionBounds, step?: StepElection) {
  const { rounds, crashes, lapses, epochs } = bounds
  const network: ElectionNetwork = electionNetwork(bounds, step)
  /** A server in its last round doesn't look again. */
  const mayBegin = ({ action }: ElectionWorldStep, views: readonly ElectionView[]): boolean =>
    (action.type !== 'look' && action.type !== 'lapse') || views[action.process]!.round < rounds
  const worldSteps: readonly Steps<ElectionWorld, ElectionView, ElectionWorldStep>[] = [
    (world, views) => network.worldSteps(world, views).filter((each) => mayBegin(each, views)),
  ]
  const withinRounds = { ...network, worldSteps }
  /**
   * Whether a server has settled on a leader with a vote of an earlier epoch, as after that leader's restart. Only the leader's
   * new epoch replaces such a vote, so the bounds allow it even if no epoch is left. It happens once in a role, which is finite.
   */
  function hasOldVote(
    leader: number,
    { histories, synchronized }: ElectionWorld,
    views: readonly ElectionView[],
  ): boolean {
    const isOld = (view: ElectionView): boolean =>
      !isLooking(view) &&
      view.vote?.leader === network.servers[leader]!.sid &&
      view.vote.peerEpoch < histories[leader]!.peerEpoch
    return synchronized?.[leader] !== true && views.some(isOld)
  }
  function costOf(
    { action }: ElectionWorldStep,
    views: readonly ElectionView[],
    world: BoundedElectionWorld,
  ): Cost | null {
    const isFree =
      action.type === 'establish' && world.left.epochs === 0 && hasOldVote(action.process, world, views)
    return isFree ? null : (costs[action.type] ?? null)
  }
  const endures = (views: readonly ElectionView[]): boolean =>
    isQuorumOfAll(
      bounds.ensemble.quorums,
      network.servers.filter((_, process) => isUp(views[process]!)).map(({ sid }) => sid),
    )
  return {
    ...network,
    ...withinBudget(withinRounds, { crashes, lapses, epochs }, costOf),
    /** Whether a server would look again but has no rounds left: a limit of the bounds, not of the protocol. */
    isCutOff: (views: readonly ElectionView[]): boolean =>
      views.some(({ round }, process) => round >= rounds && network.hasCause(process, views)),
    /** Whether a quorum is up, so that the other servers may stay down. */
    endures,
    /** Whether a quiet quorum has lost its leader, and has a round left. As in the first election, that round is enough. */
    isFailover({ channels }: BoundedElectionWorld, views: readonly ElectionView[]): boolean {
      const leader = network.servers.findIndex(({ sid }) => sid === views.find(isUp)?.vote?.leader)
      const isWaiting = (view: ElectionView, process: number): boolean =>
        !isLooking(view) &&
        view.vote?.leader === network.servers[leader]!.sid &&
        view.round < rounds &&
        channels.every((row) => row[process]!.length === 0)
      return (
        leader !== -1 &&
        !isUp(views[leader]!) &&
        views.every((view, process) => !isUp(view) || isWaiting(view, process)) &&
        endures(views)
      )
    },
    /** Whether nothing has failed, and no server has adopted a vote. From there one round is enough, so the bounds excuse nothing. */
    isFresh: ({ left }: BoundedElectionWorld, views: readonly ElectionView[]): boolean =>
      left.crashes === crashes &&
      views.every(
        (view, process) =>
          !isUp(view) ||
          (isLooking(view) &&
            view.round === 1 &&
            [network.servers[process]!.sid, nobody].includes(view.vote?.leader ?? nobody)),
      ),
  }
}
