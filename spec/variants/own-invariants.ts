/**
 * The types of the invariants that a variant (a user's change of the spec) can declare for the model checker. Those for
 * `ensemble` are checked in every model of an ensemble: `ensemble`, `broadcast` and `composed`.
 */
import type { AnsweringServer } from '../answers/answering-server.js'
import type { AnswersWorld } from '../answers/answers-world.js'
import type { ClientWorld } from '../client/client-world.js'
import type { ElectionLocal } from '../election/process-state.js'
import type { Server as Voter } from '../election/election-types.js'
import type { ElectionWorld } from '../election/election-world.js'
import type { All as ComposedState } from '../ensemble/composed-invariants.js'
import type { Server } from '../ensemble/ensemble-server.js'
import type { World } from '../ensemble/ensemble-world.js'
import type { Voter as VoterWithDisk } from '../ensemble/resignation/resignation-world.js'
import type { RecoveryWorld } from '../files/recovery-world.js'
import type { Invariant } from '../notation/invariant.js'
import { type RecipeName, recipeNames } from '../recipes/recipe.js'
import type { RecipeWorld } from '../recipes/recipe-world.js'
import type { Service } from '../service/service-state.js'
import type { LeaseWorld } from '../session/lease/lease-world.js'
import type { SessionInvariant } from '../session/session-invariants.js'
import type { TreeInvariant } from '../tree/tree-invariants.js'
import type { Acl, Id } from '../vocabulary/index.js'
import type { Watches } from '../watcher/watcher-model.js'
import type { WireInvariant } from '../wire/wire-invariants.js'

/** The state that invariants of the model `ensemble` read. */
export interface EnsembleState {
  readonly locals: readonly Server[]
  readonly world: World
}

/** The state that invariants of the model `answers` read. */
export interface AnswersState {
  readonly locals: readonly AnsweringServer[]
  readonly world: AnswersWorld
}

/** The state that invariants of the model `election` read. */
export interface ElectionState {
  readonly servers: readonly Voter[]
  readonly locals: readonly ElectionLocal[]
  readonly world: ElectionWorld
}

/** The arguments of `broken` for each model. */
export interface ModelStates extends Readonly<Record<RecipeName, [world: RecipeWorld]>> {
  /** All servers, and the world. */
  readonly ensemble: [state: EnsembleState]
  /** The same, each server with its election. */
  readonly composed: [state: ComposedState]
  /** The same, each server with its clients' requests; the world has the clients. */
  readonly answers: [state: AnswersState]
  readonly election: [state: ElectionState]
  readonly service: [service: Service<Watches>]
  readonly session: Parameters<SessionInvariant['broken']>
  readonly lease: [world: LeaseWorld]
  readonly resignation: [voters: readonly VoterWithDisk[]]
  readonly recovery: [world: RecoveryWorld]
  readonly watcher: [watches: Watches]
  readonly tree: Parameters<TreeInvariant['broken']>
  /** The identities of each connection, and the znode's ACL. */
  readonly acl: [identities: readonly (readonly Id[])[], acl: readonly Acl[]]
  readonly wire: Parameters<WireInvariant['broken']>
  readonly client: [world: ClientWorld]
}

/**
 * The models that can have invariants of a variant.
 * @internal `zoospec/variant` exports only the types of this file.
 */
export const modelsWithInvariants = [
  'ensemble',
  'composed',
  'answers',
  'election',
  'service',
  'session',
  'lease',
  'resignation',
  'recovery',
  'watcher',
  'tree',
  'acl',
  'wire',
  'client',
  ...recipeNames,
] as const satisfies readonly (keyof ModelStates)[]

/** An invariant, with the model whose states it reads. `rule` is an id of your choice, or of the rule that it restates. */
export type OwnInvariant = {
  [Model in keyof ModelStates]: Invariant<ModelStates[Model]> & { readonly model: Model }
}[keyof ModelStates]
