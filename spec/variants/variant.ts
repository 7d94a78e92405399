/**
 * A variant of the protocol: changes of machines by name. Known bugs and proposed changes are variants, which the
 * checker explores.
 */
import type { AnyStateMachine } from 'xstate'
import type { Reactions, TransactionTypes } from '../files/replicas/release.js'
import { withAfterEvents } from '../notation/after-events.js'
import type { ProtocolChange } from '../proof/protocol.js'
import type { QuorumRules } from '../quorum/quorum.js'
import type { VariantBounds } from './model-bounds.js'
import type { NewRequests, Samples } from './new-requests.js'
import type { OwnGoal } from './own-goals.js'
import type { OwnInvariant } from './own-invariants.js'
import type { StepInvariant } from './step-invariants.js'

/** Makes a changed machine. `provide`, `patch` and `add` return such functions. */
export type Change = (machine: AnyStateMachine) => AnyStateMachine

/** A change of the protocol. */
export interface Variant {
  /** Lower-case words joined by dashes; for a bug its number: `zookeeper-4643`. */
  readonly id: string
  /** The difference from the spec in one line. */
  readonly title: string
  /** The rules that it violates; empty for a change that is meant to be correct. */
  readonly forbidden: readonly string[]
  /** The bounds of its check. */
  readonly bounds: Readonly<Record<string, number | boolean | string>>
  /** Changes of machines by id: `follower`, `leader`, `election`. */
  readonly machines: Readonly<Record<string, Change>>
  /** The version that old servers run during a rolling upgrade (default: the spec). Both are changes of the spec. */
  readonly from?: Variant
  /** For a variant in `from`: the new fields of transactions and votes that it stores and passes on. It drops all others. */
  readonly keeps?: readonly string[]
  /** For a rolling upgrade: the types of transactions that it adds. A new write of `requests` has its own type without this. */
  readonly transactions?: TransactionTypes
  /** For a rolling upgrade: its reactions to requests and transactions of the other version (default: Apache's). */
  readonly unknown?: Partial<Reactions>
  /** Other quorums than majorities, for leaders, elections and invariants. */
  readonly quorums?: QuorumRules
  /** Its own invariants. */
  readonly invariants?: readonly OwnInvariant[]
  /** Its own invariants over a step of `tree` or `service`. */
  readonly stepInvariants?: readonly StepInvariant[]
  /** Requests that it adds to the client protocol, by their `op`. */
  readonly requests?: NewRequests
  /** Further values for the requests of clients. */
  readonly samples?: Samples
  /** Its own goals. Each is checked in a run of its own. */
  readonly goals?: readonly OwnGoal[]
  /** Changes of the abstract protocol and its lemmas, which `zoospec prove --variant` proves. */
  readonly proof?: ProtocolChange
  /** Rules that it changes on purpose: their invariants are skipped, and differences in them are excused. */
  readonly replaces?: readonly string[]
}

/** The machines that a variant can change, by id. */
export const machineIds = [
  'acl',
  'answers',
  'authentication',
  'barrier',
  'client',
  'value',
  'counter',
  'election',
  'follower',
  'history',
  'leader',
  'learner-handler',
  'lease',
  'localSession',
  'lock',
  'membership',
  'permission',
  'queue',
  'readOnlyService',
  'recovery',
  'resignation',
  'restoration',
  'semaphore',
  'server',
  'service',
  'session',
  'sessionServer',
  'tls',
  'topic',
  'tree',
  'watchLife',
  'watcher',
  'watches',
  'wire',
] as const

/** A variant with checked names of machines and bounds. */
export interface VariantDefinition extends Omit<Variant, 'bounds' | 'machines'> {
  readonly bounds: VariantBounds
  readonly machines: { readonly [Id in (typeof machineIds)[number]]?: Change }
}

/**
 * Defines a change of the protocol, for a module to export as `variant`. It throws nothing: the compiler checks the fields,
 * and `zoospec check` checks them again when it loads the module.
 * @example
 * ```js
 * import { defineVariant, provide } from 'zoospec/variant'
 *
 * export const variant = defineVariant({
 *   id: 'early-expiry',
 *   title: 'a session can expire before its timeout',
 *   forbidden: [],
 *   bounds: { model: 'session' },
 *   machines: {
 *     session: provide({ guards: { isOverdue: () => true } }),
 *   },
 * })
 * ```
 * ```console
 * $ npx zoospec check --variant early-expiry.mjs
 * violated after step 3: SESSION-83 no session is given up before its timeout has passed
 * ```
 */
export function defineVariant({ ...variant }: VariantDefinition): Variant {
  return variant
}

/** A variant with a name that doesn't exist. */
export class VariantError extends Error {
  override readonly name = 'VariantError'
  /** The wrong name. */
  readonly wrong: string
  /** The existing names. */
  readonly known: readonly string[]
  /** `what` and `where` surround the name in the message: `transition on` TUCH `in attached`. */
  constructor(machine: string, what: string, wrong: string, where: string, known: readonly string[]) {
    const there = known.length === 0 ? 'there are none' : `there are ${known.join(', ')}`
    super(`machine ${machine}: there is no ${what} ${wrong}${where === '' ? '' : ` ${where}`}; ${there}`)
    this.wrong = wrong
    this.known = known
  }
}

/** Combines several changes into one, which applies them in order. {@link bring} has an example. */
export function chain(...changes: readonly Change[]): Change {
  return (machine) => changes.reduce((made, change) => change(made), machine)
}

/**
 * Applies a variant's change to a machine. Returns the same machine if the variant doesn't change it.
 * @throws Error of the change: see {@link provide}, {@link bring}, {@link patch} and {@link add}
 */
export function varied<Machine extends AnyStateMachine>(
  machine: Machine,
  variant: Variant | undefined,
): Machine {
  const change = variant?.machines[machine.id]
  if (change === undefined) return machine
  // A change keeps the types of context, events and input.
  return withAfterEvents(change(machine)) as Machine
}
