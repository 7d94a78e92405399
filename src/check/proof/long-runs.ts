/** PROOF-64: a vacuity check of `zoospec prove`. A protocol that stops after a few epochs or writes is trivially safe; these runs detect it. */
import {
  after,
  type Arguments,
  factsOf,
  lackedGuard,
  type State,
  type Universe,
} from '../../../spec/proof/evaluate.js'
import type { Protocol } from '../../../spec/proof/protocol.js'
import { canonical } from '../values/canonical.js'
import { findWorld, largeEnsembles, listArguments, smallEnsembles } from './example-worlds.js'
import { elements } from './smt-lib.js'

/** An epoch that has committed writes of its own. */
interface EpochCommits {
  readonly leader: number
  readonly writes: number
}

/** How many epochs, and how many writes of one epoch, the examples commit. */
export const exampleLength = 6

/** Describes where the protocol stops committing; undefined if it doesn't. `zxids` lists each epoch's number of zxids. */
export function findLimit(protocol: Protocol): string | undefined {
  // A guard may need an earlier or a later element, so each world has a spare epoch at both ends.
  const run = (ensembles: typeof smallEnsembles, zxids: readonly number[]) => {
    const world = findWorld(protocol, ensembles, [1, ...zxids, 1])
    return world && runEpochs(protocol, world).commits
  }
  const commits =
    run(
      smallEnsembles,
      elements(exampleLength).map(() => 2),
    ) ?? []
  if (new Set(commits.map(({ leader }) => leader)).size < 2)
    return 'the example commits under fewer than two leaders'
  if (commits.length < exampleLength)
    return `the example commits in only ${commits.length} epochs, expected ${exampleLength}`
  if (!run(smallEnsembles, [exampleLength + 1])?.some(({ writes }) => writes >= exampleLength))
    return `the example commits fewer than ${exampleLength} writes in one epoch`
  return run(largeEnsembles, [2])?.length === 0 ? 'the example with 5 servers commits no write' : undefined
}

/** One run without faults. Each epoch prefers the successor of the last leader, and is skipped if no leader commits in it. */
export function runEpochs(
  protocol: Protocol,
  universe: Universe,
): { readonly commits: readonly EpochCommits[]; readonly states: readonly State[] } {
  const { Server: servers, Epoch: epochs } = universe.elements
  const commits: EpochCommits[] = []
  const states: State[] = []
  let state: State = {}
  for (const E of epochs) {
    const last = commits.at(-1)?.leader ?? 0
    for (const L of [...servers.slice(last), ...servers.slice(0, last)]) {
      states.push(...runEpoch(protocol, universe, state, E, L))
      const next = states.at(-1)!
      const writes = factsOf(next, 'committed', E).filter((zxid) => universe.epochOf(zxid) === E).length
      if (writes === 0) continue
      commits.push({ leader: L, writes })
      state = next
      break
    }
  }
  return { commits, states }
}

/** A later step waits until no earlier one is possible, so that stricter guards than the spec's are met too. */
const order = ['promise', 'endDiscovery', 'copy', 'writeCurrentEpoch', 'acknowledge', 'commit']

/** Runs epoch `E` under leader `L` until no step makes progress, and returns the states. A move tries one step. */
export function runEpoch(
  { steps }: Protocol,
  universe: Universe,
  start: State,
  E: number,
  L: number,
): readonly State[] {
  let state = start
  const seen = new Map([[canonical(state), state]])
  const moves = (name: string, fixed: Arguments = {}) => {
    const step = steps[name]!
    return listArguments(step, universe, { E, L, ...fixed }).map((given) => (): boolean => {
      if (lackedGuard(step, universe, state, given) !== undefined) return false
      const next = after(step, universe, state, given)
      // Only steps that add a fact make progress; the others could undo it.
      const adds = Object.keys(next).some(
        (key) => next[key] !== state[key] && next[key]!.some((fact) => !state[key]?.includes(fact)),
      )
      if (!adds) return false
      const key = canonical(next)
      if (seen.has(key)) return false
      seen.set(key, next)
      state = next
      return true
    })
  }
  const eager = order.map((name) => moves(name))
  const reluctant = [...moves('propose'), ...moves('accept', { N: L }), ...moves('accept')]
  for (let hasMoved = true; hasMoved;)
    hasMoved =
      eager.some((all) => all.filter((move) => move()).length > 0) || reluctant.some((move) => move())
  return [...seen.values()]
}
