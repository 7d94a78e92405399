/** Contradictory axioms or guards would prove anything. So the protocol must run: on a few servers, take each step, and commit. */
import { subsets } from '../../../spec/notation/subsets.js'
import {
  after,
  type Arguments,
  factsOf,
  holds,
  lackedGuard,
  type State,
  type Universe,
} from '../../../spec/proof/evaluate.js'
import type { Protocol, Step } from '../../../spec/proof/protocol.js'
import { Random } from '../../base/random/random.js'
import { canonical } from '../values/canonical.js'
import { elements } from './smt-lib.js'

/** Servers, and the sizes of their quorums for an epoch and for a write. */
const ensembles = [
  [3, 2, 2],
  [4, 3, 2],
  [3, 3, 1],
  [1, 1, 1],
] as const
const [walks, longestWalk] = [50, 100]

/** What the protocol can't do; undefined if it does all. */
export function contradictionIn({ axioms, steps }: Protocol): string | undefined {
  const universe = ensembles
    .map(universeOf)
    .find((each) => Object.values(axioms).every((axiom) => holds(axiom.holds, each, {})))
  if (universe === undefined) return 'the axioms hold in none of the examples, which have 1, 3 and 4 servers'
  const random = new Random(1)
  const untaken = new Set(Object.values(steps))
  let hasCommitted = false
  for (let walk = 0; walk < walks && (untaken.size > 0 || !hasCommitted); walk++) {
    let state: State = {}
    for (let length = 0; length < longestWalk; length++) {
      const possible = Object.values(steps)
        .map((step) => ({ step, states: successors(step, universe, state) }))
        .filter(({ states }) => states.length > 0)
      if (possible.length === 0) break
      const { step, states } = random.pick(possible)
      state = random.pick(states)
      untaken.delete(step)
      hasCommitted ||= universe.elements.Epoch.some((epoch) => factsOf(state, 'committed', epoch).length > 0)
    }
  }
  const [step] = untaken
  if (step !== undefined) return `none of ${walks} runs takes the step ${step.rule}: ${step.says}`
  return hasCommitted ? undefined : `none of ${walks} runs commits a write`
}

/** Two epochs, with two zxids each. */
function universeOf([count, forEpoch, forWrite]: (typeof ensembles)[number]): Universe {
  const ofSize = (size: number) => subsets(elements(count)).filter((sids) => sids.length === size)
  const quorums = { EpochQuorum: ofSize(forEpoch), WriteQuorum: ofSize(forWrite) }
  return {
    elements: {
      ...{ Server: elements(count), Epoch: elements(2), Zxid: elements(4) },
      ...{ EpochQuorum: [...quorums.EpochQuorum.keys()], WriteQuorum: [...quorums.WriteQuorum.keys()] },
    },
    isMember: (sid, sort, quorum) => quorums[sort as keyof typeof quorums][quorum]!.includes(sid),
    epochOf: (zxid) => Math.ceil(zxid / 2),
  }
}

/** The other states that a step can lead to. */
function successors(step: Step, universe: Universe, state: State): readonly State[] {
  const known = canonical(state)
  return step.parameters
    .reduce<Arguments[]>(
      (all, { name, sort }) =>
        all.flatMap((given) => universe.elements[sort].map((value) => ({ ...given, [name]: value }))),
      [{}],
    )
    .filter((given) => lackedGuard(step, universe, state, given) === undefined)
    .map((given) => after(step, universe, state, given))
    .filter((next) => canonical(next) !== known)
}
