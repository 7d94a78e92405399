/**
 * Collapses a counterexample's election messages into atomic elections with the same result, because `run-scenario.ts` can't steer single
 * votes of real servers. A quorum elects its leader in one step, and a server that decides later joins that leader.
 */
import { isQuorum } from '../../../spec/broadcast/ensemble-quorums.js'
import type { Server } from '../../../spec/ensemble/ensemble-server.js'
import type { WalkedStep, EnvironmentAction } from '../../simulate/on-servers/walked-path.js'

export type Election = Extract<EnvironmentAction, { readonly do: 'elect' | 'join' }>

/** At step `at` of the path, a looking server becomes a follower or the leader. */
interface Settlement {
  readonly at: number
  readonly server: number
  readonly leader: number
}

/** The election to apply at each step. There is none for a server that votes for a leader without a quorum. */
export function settledElections(path: readonly WalkedStep[]): ReadonlyMap<WalkedStep, Election> {
  const found = new Map<WalkedStep, Election>()
  const settlements = path.flatMap((step, at) => settlementsOf(step, at))
  for (const { at: begun, leader, server } of settlements) {
    if (server !== leader) continue
    // A settlement belongs to this election if whichever of the two servers settled first kept its role until the other did.
    const isOfThis = ({ at, server: other, leader: chosen }: Settlement) =>
      chosen === leader && keepsLeader(path, other, at, begun) && keepsLeader(path, leader, begun, at)
    const electing = electorate(path[begun]!, settlements.filter(isOfThis), leader)
    if (electing === undefined) continue
    const settled = Math.max(...electing.map(({ at }) => at))
    // Elect at the first settlement at which each member of the quorum has settled, or keeps looking until it does.
    const isReady = (at: number) =>
      electing.every((each) => each.at < at || isLookingUntil(path, each.server, at, each.at))
    const first = electing.map(({ at }) => at).toSorted((a, b) => a - b)
    const when = first.find(isReady) ?? settled
    found.set(path[when]!, { do: 'elect', leader, quorum: electing.map((each) => each.server) })
    for (const each of settlements.filter(isOfThis))
      if (!electing.includes(each)) found.set(path[each.at]!, { do: 'join', server: each.server, leader })
  }
  return found
}

/** The leader and the first servers that form a quorum with it. */
function electorate(
  { before }: WalkedStep,
  settlements: readonly Settlement[],
  leader: number,
): readonly Settlement[] | undefined {
  const { ensemble } = before.locals[0]!.peer
  const own = settlements.filter(({ server }) => server === leader)
  const others = settlements.filter(
    ({ server }) => server !== leader && ensemble.participants.includes(server),
  )
  for (let count = 1; count <= others.length; count++) {
    const found = [...own, ...others.slice(0, count)]
    const sids = found.map(({ server }) => server)
    if (isQuorum(ensemble, sids)) return found
  }
  return undefined
}

function settlementsOf({ before, after }: WalkedStep, at: number): readonly Settlement[] {
  return after.locals.flatMap((server, process) => {
    const leader = leaderOf(server, process + 1)
    return leader === undefined || before.locals[process]!.life !== 'looking'
      ? []
      : [{ at, server: process + 1, leader }]
  })
}

function leaderOf(server: Server, sid: number): number | undefined {
  if (server.life === 'leading') return sid
  return server.life === 'following' ? server.peer.leader : undefined
}

/** Whether a server that has found its leader in one step still has it before a later one. */
function keepsLeader(path: readonly WalkedStep[], server: number, from: number, until: number): boolean {
  return path
    .slice(from, until)
    .every(({ after }) => leaderOf(after.locals[server - 1]!, server) !== undefined)
}

function isLookingUntil(path: readonly WalkedStep[], server: number, from: number, until: number): boolean {
  return path.slice(from, until + 1).every(({ before }) => before.locals[server - 1]!.life === 'looking')
}
