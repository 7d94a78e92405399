/** The interface of a simulation's workload for a client recipe, such as a lock: its operations and checks. `workloads.ts` lists them. */
import type { SessionId } from '../../../spec/vocabulary/index.js'
import type { Tree } from '../../../spec/tree/tree-types.js'
import type { Client } from '../../client/recipes/client.js'
import type { Held } from '../../client/recipes/held.js'
import type { Random } from '../../base/random/random.js'

/** The state of the committed writes, whatever single servers and clients have seen of it. */
export interface CommittedState {
  readonly tree: Tree
  isAlive(session: SessionId): boolean
}

/** A client that uses a recipe. */
export interface User {
  /** Unique among the clients. */
  readonly name: string
  readonly client: Client
  readonly random: Random
  /** There are no more faults, and this is the client's last use: it must end well. */
  readonly isLast: boolean
  /** Simulated milliseconds. */
  sleep(ms: number): Promise<void>
  /** The number of all clients. */
  readonly clients: number
  /** For a random fraction (`part`) of the calls, a signal that aborts within `max` simulated ms. The last use gets none. */
  timeoutSignal(max: number, part?: number): AbortSignal | undefined
  /** Registers a lock, a lease or an item, which must not count as held when the session ends (SESSION-85), nor be lost while answers are fast (CLIENT-54). */
  holds(held: Held): void
  /** Awaits a call that doesn't wait for other clients, so it must return within four timeouts with a connection (CLIENT-55). */
  inTime<Result>(call: Promise<Result>): Promise<Result>
  /** Adds a line to the story of the run: `has the lock`. */
  tell(what: string): void
}

export interface RecipeWorkload {
  /** The rule by which every use ends once there are no more faults. */
  readonly progress: string
  /** Uses the recipe once. The client does so again and again; errors other than that of `timeoutSignal` break `progress`. */
  use(user: User): Promise<void>
  /** Runs in parallel with `use`, for as long as the client lives. */
  observe?(user: User): Promise<void>
  /** Throws a `Violation` if something doesn't hold. Called after each committed write. */
  check?(): void
  /** The final check, once every client's last use has ended. @param names the names of all clients */
  checkEnd(names: readonly string[]): void
}

export type WorkloadFactory = (state: CommittedState) => RecipeWorkload
