/** The models that `zoospec check` can explore, with their bounds. */
import { defaultBroadcastBounds } from './broadcast/broadcast-network.js'
import { quorumsBy } from '../../../spec/broadcast/ensemble-quorums.js'
import { majority } from '../../../spec/quorum/quorum.js'
import { serverOf } from '../../../spec/election/vote.js'
import type { All as ComposedState } from '../../../spec/ensemble/composed-invariants.js'
import type { EnsembleState } from '../../../spec/variants/own-invariants.js'
import type { Variant } from '../../../spec/variants/variant.js'
import type { ModelRequest } from '../model/counterexample.js'
import { type BoundOptions, type BoundValues, defaultsOf, type ModelOption } from '../model/model-options.js'
import { changingRefinementName, refinementName } from '../proof/within-proof.js'
import { networkSpace } from '../spaces/network-space.js'
import type { AnyNetwork } from '../spaces/network-values.js'
import { SampledSpace } from '../spaces/sampled-space.js'
import type { Space } from '../model/space.js'
import { networkWithChecks } from './variant-checks.js'
import { answers, defaultAnswersBounds } from './answers-model.js'
import { broadcast } from './broadcast-model.js'
import { composed } from './composed-model.js'
import { electionModel } from './election-model.js'
import { defaultBounds, defaultComposedBounds } from './ensemble-bounds.js'
import { about, boundsFrom, maxServers } from './ensemble-options.js'
import { ensemble } from './ensemble-model.js'
import { ProcedureNetworkSpace } from './lists/procedure-network-space.js'
import { spaceOfModel } from './recipes/recipe-space.js'
import {
  defaultReconfigurationBounds,
  noOperator,
  reconfiguration,
} from './reconfiguration/reconfiguration-model.js'
import { defaultRestorationBounds, restoration } from './restoration/restoration-model.js'
import { changesMembers, electing, noChange } from './reconfiguration/electing-model.js'
import { changingRefinementNetwork } from './changing-refinement-model.js'
import { type BuildNetwork, mixedNetwork } from '../upgrade/mixed-network.js'
import { replicasOption } from '../upgrade/replicated-parts.js'
import { replicas } from './replicas/replicas-model.js'
import { refinement } from './refinement-model.js'
import { withSpareElection } from './spare-election.js'
import { subsystems, type Subsystem } from './subsystems.js'

/** A model with its options, and the function that makes its space. */
export interface BuiltInModel extends ModelOption {
  make(bounds: ModelRequest['bounds'], variant: Variant | undefined): Space
}

/** Events that occur only where members change. */
const ofChangingMembers = ['RECONFIG', 'COMMITANDACTIVATE', 'INFORMANDACTIVATE']

/** A model of servers that can run two versions. They synchronize within the run (`empty`), since they may negotiate there. */
const mixing = (
  build: BuildNetwork,
  encode: (network: AnyNetwork, bounds: ModelRequest['bounds']) => Space = (network) => networkSpace(network),
): Pick<BuiltInModel, 'make' | 'mixes'> => ({
  mixes: true,
  make: (bounds, variant) =>
    encode(
      withSpareElection(bounds, (plain) =>
        plain['upgrade'] ? mixedNetwork(build, { ...plain, empty: true }, variant) : build(plain, variant),
      ),
      bounds,
    ),
})

const ensembleModel: BuiltInModel = {
  name: 'ensemble',
  countsElections: true,
  undoesRepairs: true,
  never: ofChangingMembers,
  about: 'a leader, its learners, crashes and cut links; an election is one step',
  machines: ['server', 'leader', 'follower'],
  bounds: {
    ...boundsFrom(defaultBounds),
    counters: {
      default: 0,
      about: about.counters,
      max: 1000,
      zeroIsAny: true,
      demands: true,
      onlyIfGiven: true,
    },
  },
  ...mixing((bounds, variant) =>
    networkWithChecks(ensemble(bounds, variant), variant, { ensemble: (state) => [state] }),
  ),
}

/** It is run beside `ensemble`, and not chosen by name: leaving the proof is no violation. */
export const refinementModel: BuiltInModel = {
  ...ensembleModel,
  name: refinementName,
  countsElections: false,
  about: 'the ensemble beside the proved abstract protocol',
  make: (bounds, variant) => networkSpace(refinement(bounds, variant)),
}

const broadcastAlone: BuiltInModel = {
  name: 'broadcast',
  undoesRepairs: true,
  never: ofChangingMembers,
  about:
    'one epoch of a leader and its learners, from every state that earlier epochs can leave on their disks',
  machines: ['server', 'leader', 'follower'],
  bounds: boundsFrom(defaultBroadcastBounds),
  checksAlso: ['ensemble'],
  ...mixing((bounds, variant) =>
    networkWithChecks(broadcast(bounds, variant), variant, { ensemble: (state) => [state] }),
  ),
}

const reconfigurationModel: BuiltInModel = {
  name: 'reconfiguration',
  countsElections: true,
  undoesRepairs: true,
  about: 'an ensemble whose members change: servers join, leave, change roles, and lead without a vote',
  machines: ['server', 'leader', 'follower'],
  bounds: {
    ...boundsFrom(defaultReconfigurationBounds),
    ...boundsFrom({ observers: 0, promoted: 0, empty: false }, { isRaisedAlone: true }),
    ...boundsFrom(noOperator, { onlyIfGiven: true, demands: true }),
  },
  onlyByName: true,
  small: { servers: 2, crashes: 0 },
  onlyMajorities: true,
  checksAlso: ['ensemble'],
  ...mixing(
    (bounds, variant) =>
      networkWithChecks(reconfiguration(bounds, variant), variant, { ensemble: (state) => [state] }),
    (network, { messages, symmetry }) =>
      messages === false ? new ProcedureNetworkSpace(network, symmetry !== false) : networkSpace(network),
  ),
}

const changingRefinementModel: BuiltInModel = {
  ...reconfigurationModel,
  name: changingRefinementName,
  countsElections: false,
  about: 'an ensemble whose members change, beside the proved abstract protocol',
  make(bounds, variant) {
    const network = changingRefinementNetwork(bounds, variant)
    return bounds.messages === false
      ? new ProcedureNetworkSpace(network as unknown as AnyNetwork, false)
      : networkSpace(network)
  },
}

const restorationModel: BuiltInModel = {
  name: 'restoration',
  countsElections: true,
  never: ofChangingMembers,
  about: 'an ensemble that restores a backup while servers crash',
  machines: ['restoration', 'server', 'leader', 'follower'],
  bounds: boundsFrom(defaultRestorationBounds),
  onlyByName: true,
  small: { servers: 2 },
  checksAlso: ['ensemble'],
  make: (bounds, variant) =>
    networkSpace(
      withSpareElection(bounds, (plain) =>
        networkWithChecks(restoration(plain, variant), variant, { ensemble: (state) => [state] }),
      ),
    ),
}

const answersModel: BuiltInModel = {
  name: 'answers',
  countsElections: true,
  undoesRepairs: true,
  never: ofChangingMembers,
  about: 'clients of one server or several: their writes, reads and syncs, and each answer',
  machines: ['answers', 'server', 'leader', 'follower'],
  bounds: { ...boundsFrom(defaultAnswersBounds), ...boundsFrom({ lagging: false }, { isRaisedAlone: true }) },
  onlyByName: true,
  small: {},
  checksAlso: ['ensemble', 'answers'],
  ...mixing((bounds, variant) =>
    networkWithChecks(answers(bounds, variant), variant, {
      ensemble: ({ locals, world }) => [{ locals: locals.map(({ server }) => server), world }],
      answers: (state) => [state],
    }),
  ),
}

/** The states that a variant's own invariants get. */
const composedStates = {
  ensemble: ({ locals, world }: ComposedState): [EnsembleState] => [
    { locals: locals.map(({ server }) => server), world },
  ],
  composed: (state: ComposedState): [ComposedState] => [state],
}

const composedModel: BuiltInModel = {
  name: 'composed',
  undoesRepairs: true,
  never: ofChangingMembers,
  about: 'the ensemble with elections message by message: all machines of a server together',
  machines: ['election', 'server', 'leader', 'follower'],
  bounds: { ...boundsFrom(defaultComposedBounds), ...boundsFrom(noChange, { onlyIfGiven: true }) },
  onlyByName: true,
  checksAlso: ['ensemble', 'composed'],
  ...mixing((bounds, variant) =>
    changesMembers(bounds)
      ? networkWithChecks(electing(bounds, variant), variant, composedStates)
      : networkWithChecks(composed(bounds, variant), variant, composedStates),
  ),
}

const electionBounds = {
  servers: { default: 3, min: 1, max: maxServers, about: about.servers },
  observers: { default: 0, max: maxServers, about: about.observers },
  pending: { default: false, about: 'a pending configuration replaces server 1 with a further server' },
  rounds: { default: 1, min: 1, about: about.rounds },
  crashes: { default: 0, about: about.crashes, fault: true, brings: ['CRASH', 'START'] },
  lapses: {
    default: 0,
    about: 'times that a server loses its connection to a working leader',
    fault: true,
    brings: ['LOOK'],
  },
  epochs: { default: 0, about: 'established leaders', brings: ['ESTABLISHED'] },
  capacity: { default: 1, min: 1, about: about.capacity },
  repeats: { default: false, about: 'repeat the last notification to a restarted server' },
  unequal: { default: false, about: 'the latest epoch and the latest zxid are on different servers' },
} satisfies BoundOptions

const electionAlone: BuiltInModel = {
  name: 'election',
  about: 'leader election alone, message by message',
  machines: ['election'],
  bounds: electionBounds,
  ...mixing(
    (bounds, variant) => {
      const { servers, observers, pending, repeats, unequal, ...others } = bounds as BoundValues<
        typeof electionBounds
      >
      const all = Array.from({ length: servers + observers + (pending ? 1 : 0) }, (_, at) => at + 1)
      const voters = all.slice(0, servers)
      const quorum =
        variant?.quorums === undefined ? majority(voters) : quorumsBy(variant.quorums, voters).epoch
      const next = pending ? [majority([...voters.slice(1), all.length])] : []
      const ensemble = { quorums: [quorum, ...next], observers: all.slice(servers, servers + observers) }
      const histories = all.map((_, at) => (unequal && unequalHistories[at]) || { zxid: 0, peerEpoch: 0 })
      const network = electionModel({ ensemble, histories, repeats, ...others }, variant)
      const voting = all.map((sid) => serverOf(sid, ensemble))
      return networkWithChecks(network, variant, {
        election: (state) => [{ servers: voting, ...state }],
      })
    },
    (network) => new SampledSpace(network, false),
  ),
}

/** The histories of the first two servers for the bound `unequal`. */
const unequalHistories = [
  { zxid: 1, peerEpoch: 2 },
  { zxid: 2, peerEpoch: 1 },
] as const

/** A subsystem alone, as a plain model. */
const alone = ({ make, ...option }: Subsystem): BuiltInModel => ({
  ...option,
  make: (bounds, variant) => spaceOfModel(make(bounds as BoundValues, variant)),
})

/** Only `--upgrade` runs it: with one version, it would repeat `service` and `recovery`. */
const replicasModel = alone({ ...replicasOption, make: replicas })

/** A model contains a machine if it counts the transitions of a variant of that machine. */
function withContents(model: BuiltInModel): BuiltInModel {
  const known = new Map<string, boolean>()
  function contains(id: string): boolean {
    const variant: Variant = { id, title: id, forbidden: [], bounds: {}, machines: { [id]: (same) => same } }
    const { transitions } = model.make(defaultsOf(model), variant).coverage()
    return transitions.some(({ machine }) => machine === id)
  }
  return { ...model, contains: (id) => known.get(id) ?? known.set(id, contains(id)).get(id)! }
}

const all: BuiltInModel[] = [
  ensembleModel,
  broadcastAlone,
  electionAlone,
  composedModel,
  reconfigurationModel,
  restorationModel,
  ...subsystems.map(alone),
  answersModel,
].map(withContents)

export const builtInModels: readonly BuiltInModel[] = all

/** Registers a user's own model, so that a page can show it. */
export const addModel = (model: BuiltInModel): void => void all.push(model)

const baseOf = (file: string): string => file.replace(/^.*[/\\]/, '')

/** Looks up a model. A model's file matches by its base name, because counterexamples store relative paths. */
export const findModel = (name: string): BuiltInModel | undefined =>
  [...builtInModels, refinementModel, changingRefinementModel, replicasModel].find(
    (each) => each.name === name,
  ) ?? builtInModels.find((each) => /\.([cm]?[jt]s|txt)$/i.test(name) && baseOf(each.name) === baseOf(name))
