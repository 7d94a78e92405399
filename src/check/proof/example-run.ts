/** The vacuity check of `zoospec prove`. Contradictory axioms or guards prove anything, so small runs must take each step and commit. */
import { after, lackedGuard, type State, type Universe } from '../../../spec/proof/evaluate.js'
import type { Protocol, Step } from '../../../spec/proof/protocol.js'
import { Random } from '../../base/random/random.js'
import { canonical } from '../values/canonical.js'
import { findWorld, listArguments, smallEnsembles } from './example-worlds.js'
import { findLimit, runEpoch, runEpochs } from './long-runs.js'

const [walks, maxWalkLength] = [20, 30]
const zxidsPerEpoch = [2, 2]
const [secondEpoch, secondLeader] = [2, 2]

/** Describes what no example run achieves, such as taking some step; undefined if the check passes. */
export function contradictionIn(protocol: Protocol): string | undefined {
  const { steps } = protocol
  // A finite model of the axioms. `runEpochs` gives the states of a run in it without faults.
  const universe = findWorld(protocol, smallEnsembles, zxidsPerEpoch)
  if (universe === undefined) return 'the axioms hold in none of the examples, which have 2 to 5 servers'
  const random = new Random(1)
  const { states } = runEpochs(protocol, universe)
  const isTakenIn = (step: Step, run: readonly State[]) =>
    run.some((state) => successors(step, universe, state).length > 0)
  // A step may need a fault. So server 2 takes over in each state of the run, and then random walks branch off it.
  const untaken = new Set(
    Object.values(steps).filter(
      (step) =>
        !isTakenIn(step, states) &&
        !states.some((state) =>
          isTakenIn(step, runEpoch(protocol, universe, state, secondEpoch, secondLeader)),
        ),
    ),
  )
  for (let walk = 0; walk < walks && untaken.size > 0; walk++) {
    let state = random.pick(states)
    for (let length = 0; length < maxWalkLength; length++) {
      const possible = Object.values(steps)
        .map((step) => ({ step, states: successors(step, universe, state) }))
        .filter(({ states }) => states.length > 0)
      if (possible.length === 0) break
      for (const { step } of possible) untaken.delete(step)
      state = random.pick(random.pick(possible).states)
    }
  }
  const [step] = untaken
  // If every step was taken, `findLimit` checks the commits: longer runs must commit in several epochs, under changing leaders.
  return step === undefined ? findLimit(protocol) : `no example takes the step ${step.rule}: ${step.says}`
}

/** The other states that a step can lead to. */
function successors(step: Step, universe: Universe, state: State): readonly State[] {
  const known = canonical(state)
  return listArguments(step, universe)
    .filter((given) => lackedGuard(step, universe, state, given) === undefined)
    .map((given) => after(step, universe, state, given))
    .filter((next) => canonical(next) !== known)
}
