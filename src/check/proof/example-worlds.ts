/** Builds small finite models of the proof's axioms (servers, quorums, epochs, zxids), for the vacuity checks of `zoospec prove`. */
import { subsets } from '../../../spec/notation/subsets.js'
import { type Arguments, holds, type Universe } from '../../../spec/proof/evaluate.js'
import type { Protocol, Step } from '../../../spec/proof/protocol.js'
import { elements } from './smt-lib.js'

/** Servers, and the sizes of their quorums for an epoch and for a write. */
type Ensemble = readonly [servers: number, forEpoch: number, forWrite: number]

const withAllQuorums = (servers: number): readonly Ensemble[] =>
  elements(servers).flatMap((forEpoch) =>
    elements(servers).map((forWrite) => [servers, forEpoch, forWrite] as const),
  )

/** The usual quorums come first. */
export const smallEnsembles: readonly Ensemble[] = [
  [3, 2, 2],
  [4, 3, 2],
  [3, 3, 1],
  ...[3, 2, 4, 5].flatMap(withAllQuorums),
]
export const largeEnsembles: readonly Ensemble[] = [[5, 3, 3], ...withAllQuorums(5)]

/** The first ensemble that meets the axioms. @param zxids how many each epoch has */
export const findWorld = (
  { axioms }: Protocol,
  ensembles: readonly Ensemble[],
  zxids: readonly number[],
): Universe | undefined =>
  ensembles
    .map((ensemble) => buildWorld(ensemble, zxids))
    .find((each) => Object.values(axioms).every((axiom) => holds(axiom.holds, each, {})))

function buildWorld([count, forEpoch, forWrite]: Ensemble, zxids: readonly number[]): Universe {
  const ofSize = (size: number) => subsets(elements(count)).filter((sids) => sids.length === size)
  const quorums = { EpochQuorum: ofSize(forEpoch), WriteQuorum: ofSize(forWrite) }
  const epochs = zxids.flatMap((size, at) => elements(size).map(() => at + 1))
  return {
    elements: {
      Server: elements(count),
      Epoch: elements(zxids.length),
      Zxid: elements(epochs.length),
      EpochQuorum: [...quorums.EpochQuorum.keys()],
      WriteQuorum: [...quorums.WriteQuorum.keys()],
    },
    isMember: (sid, sort, quorum) => quorums[sort as keyof typeof quorums][quorum]!.includes(sid),
    epochOf: (zxid) => epochs[zxid - 1]!,
  }
}

/** All values of a step's parameters, except for the fixed ones. */
export const listArguments = (
  { parameters }: Step,
  universe: Universe,
  fixed: Arguments = {},
): readonly Arguments[] =>
  parameters
    .filter(({ name }) => !(name in fixed))
    .reduce(
      (all, { name, sort }) =>
        all.flatMap((given) => universe.elements[sort].map((value) => ({ ...given, [name]: value }))),
      [fixed],
    )
