/** Assigns sids to real servers for `run-scenario.ts`. The higher sid wins a tie, so it picks those that best reproduce the scenario's leaders. */
import { permutations } from '../../base/collections/permutations.js'
import type { Server } from '../../../spec/ensemble/ensemble-server.js'
import type { WalkedStep, EnvironmentAction } from '../../simulate/on-servers/walked-path.js'

/** @returns the real sid for each of the scenario's servers; 1, 2, … unless another order wins more ties */
export function chooseSids(path: readonly WalkedStep[]): readonly number[] {
  const allTies = path.flatMap(tiesOf)
  const names = path[0]!.before.locals.map((_, at) => at + 1)
  const winsOf = (ties: readonly Tie[], sids: readonly number[]) =>
    ties.filter(({ leader, rival }) => sids[leader - 1]! > sids[rival - 1]!).length
  const wins = (sids: readonly number[]) => winsOf(allTies, sids)
  const first = tiesOfBeginning(path[0]!)
  const possible = permutations(names).filter((sids) => winsOf(first, sids) === first.length)
  return possible.reduce((best, sids) => (wins(sids) > wins(best) ? sids : best))
}

/** Two servers with equal votes, of which the scenario elects `leader`. So that one needs the higher sid. */
interface Tie {
  readonly leader: number
  readonly rival: number
}

/** A scenario whose members change begins with a leader, which must win the first election. */
function tiesOfBeginning({ action, after }: WalkedStep): readonly Tie[] {
  const does = action.kind === 'world' ? (action.action as { do: string; leader: number }) : undefined
  if (does?.do !== 'begin') return []
  const { leader } = does
  const rivals = after.locals[leader - 1]!.peer.ensemble.participants.filter((name) => name !== leader)
  return rivals.map((rival) => ({ leader, rival }))
}

function tiesOf({ action, before }: WalkedStep): readonly Tie[] {
  const does = action.kind === 'world' ? (action.action as EnvironmentAction) : undefined
  if (does?.do !== 'elect') return []
  const { leader, quorum } = does
  const vote = voteOf(before.locals[leader - 1]!)
  return quorum
    .filter((rival) => rival !== leader && voteOf(before.locals[rival - 1]!) === vote)
    .map((rival) => ({ leader, rival }))
}

/**
 * A key that is equal for tied votes. It uses the last transaction, because real servers may have another zxid for the same
 * state.
 */
function voteOf({ peer: { disk, database } }: Server): string {
  return `${disk.currentEpoch} ${database.txns.at(-1)?.zxid ?? 0}`
}
