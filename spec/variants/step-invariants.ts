/** The types of the step invariants (before, request, after) that a user's variant can declare for the models `tree` and `service`. */
import type { Invariant } from '../notation/invariant.js'
import type { Service } from '../service/service-state.js'
import type { Requester, Tree } from '../tree/tree-types.js'
import type { Watches } from '../watcher/watcher-model.js'

/** A request or a result, of the spec or of the variant. */
export interface Operation {
  readonly op: string
  readonly path?: string
  readonly [field: string]: unknown
}

/** The step that a {@link StepInvariant} reads: the states before and after it, and its messages. */
export interface Step<State> {
  readonly before: State
  /** The request that is served. Absent in other steps, such as an expiry. */
  readonly request?: Operation | undefined
  /** The client of the request. */
  readonly by?: Requester | undefined
  /** Absent without a request, or if its connection is lost. */
  readonly reply?: { readonly err: number; readonly result?: Operation | undefined } | undefined
  /** In the order in which they are sent. `type` is an `EventType`. */
  readonly notifications: readonly {
    readonly session: bigint
    readonly type: number
    readonly path: string
  }[]
  readonly after: State
}

/** The model `service` checks those of `tree` too. */
export type StepInvariant =
  | (Invariant<[step: Step<Tree>]> & { readonly model: 'tree' })
  | (Invariant<[step: Step<Service<Watches>>]> & { readonly model: 'service' })
