/**
 * The encoded state space that the model checker's engine explores. A state is a fixed-length row of ints. Each slot holds the id
 * of an interned component: a process, a channel, the environment or a field. A state's fingerprint is the XOR of its slots'
 * hashes (Zobrist hashing), so a step updates it incrementally. `spaces/` has the implementations.
 */
import type { CoverageSummary, TransitionNumbers } from '../coverage/coverage.js'
import { type Hashes, SlotHashes } from '../values/fingerprint.js'
import type { Exemption, Model } from './model.js'

export type AnyModel = Model<unknown, unknown>

/** The interning table of one kind of component. `text` and `read` serialize components for other threads and files. */
export interface Components {
  readonly hashes: Hashes
  text(number: number): string
  read(text: string): number
}

/**
 * Where another thread finds the same space: a module's export is called with plain data. The module may not be one that
 * waits for a run at its top level, since the run would wait for it in turn.
 */
export interface SpaceSource {
  /** `file:` URL of the module. */
  readonly module: string
  /** The name of an export that is a {@link SpaceMaker}. */
  readonly export: string
  /** Plain data, given to the export. */
  readonly argument: unknown
}

/** Makes a space from plain data; the same data makes the same space in every thread. */
export type SpaceMaker = (argument: unknown) => Space | Promise<Space>

/** A path: the row of an initial state, and the codes of its steps. */
export interface Path {
  readonly start: Int32Array
  readonly codes: readonly number[]
}

/** Called when `next` holds a successor; it must leave `next` as it is, and not keep it. */
export type SuccessorCallback = () => void

/** A step whose successor isn't built yet. `kind` and `fault` are those of {@link Space}. */
export interface Move {
  readonly process: number
  readonly kind: number
  readonly fault: boolean
}

/** A cursor over the states: `load` selects one, and `expand` emits its successors in a reused buffer. */
export abstract class Space {
  /** The state that is expanded. */
  readonly current: Int32Array
  /** The successor, valid inside {@link SuccessorCallback}. */
  readonly next: Int32Array
  /** The fingerprint of `next`; the same in every thread. Valid inside {@link SuccessorCallback}. */
  low = 0
  high = 0
  /**
   * Whether the step is a fault or a repair that the goal may not need, and the number of its kind (see {@link kinds}).
   * Valid inside {@link SuccessorCallback}.
   */
  fault = false
  kind = 0
  /** Whether `current` has a message that no transition handles. Valid after {@link expand}. */
  refused = false

  /** The unencoded model, which describes steps, states and violations. */
  abstract readonly plain: AnyModel
  /** The interning table of each slot. Slots of one kind share a table. */
  abstract readonly components: readonly Components[]
  /** Reductions that make the space smaller than the plain model's: `symmetry`. */
  abstract readonly reductions: readonly string[]
  /** Names of the kinds of steps seen so far, by number. */
  abstract readonly kinds: readonly string[]

  /** The reasons for which walks have stopped looking for the goal. */
  readonly waivedInWalks = new Set<Exemption>()

  /** Whether fingerprints are computed. Random walks don't need them. */
  hasFingerprints = true
  protected currentLow = 0
  protected currentHigh = 0
  private hashes: readonly SlotHashes[] = []

  constructor(readonly slots: number) {
    this.current = new Int32Array(slots)
    this.next = new Int32Array(slots)
  }

  /** Emits each initial state. */
  abstract initial(emit: SuccessorCallback): void
  /** Emits each successor of `current`. */
  abstract expand(emit: SuccessorCallback): void
  /** Emits only the successor at the index that `draw` returns; nothing if that step turns out to be disabled. */
  sample?(draw: (moves: readonly Move[]) => number, emit: SuccessorCallback): void
  /** Whether an invariant may be violated in `next`, if `current` was checked before. Valid inside {@link SuccessorCallback}. */
  abstract broken(): boolean
  /** A number for the step, the same for the same step of whatever state. Inside {@link SuccessorCallback}. */
  abstract code(): number
  /** The step's plain data, as the plain model takes it. */
  abstract action(code: number): unknown
  /** The transition coverage so far. */
  abstract coverage(): CoverageSummary
  /** The plain model's state. */
  abstract decode(row: Int32Array): unknown
  /** Whether the goal holds in `current`; false without a goal. */
  abstract atGoal(): boolean
  /** Whether the goal holds in `current`, and all client requests are served. */
  abstract isDone(): boolean
  /** Why the goal need not be possible from `current`; null where it must. */
  abstract excuse(): Exemption | null
  /** Whether `current` may be without a successor. */
  abstract mayEnd(): boolean

  /** The step's transitions, as {@link coverage} numbers them; none if the space doesn't know them. Inside {@link SuccessorCallback}. */
  taken(): TransitionNumbers {
    return []
  }

  /** The partition key of `next` in a distributed run, the same in every thread. Inside {@link SuccessorCallback}. */
  region(): number {
    return this.low ^ this.high
  }

  /** Makes the row at an offset of `rows` the one that is expanded; `low` and `high` are its fingerprint until then. */
  load(rows: Int32Array, offset: number): void {
    for (let slot = 0; slot < this.slots; slot++) this.current[slot] = rows[offset + slot]!
    this.settle()
  }

  /** Computes the fingerprint of `current`, and resets `next` to it. */
  protected settle(): void {
    if (this.hashes.length === 0)
      this.hashes = this.components.map(({ hashes }, slot) => new SlotHashes(hashes, slot))
    this.low = this.high = 0
    for (let slot = 0; slot < this.slots; slot++) {
      const id = this.current[slot]!
      this.next[slot] = id
      this.toggle(slot, id)
    }
    this.currentLow = this.low
    this.currentHigh = this.high
  }

  /** Adds or removes a component's part of the fingerprint of `next`. */
  protected toggle(slot: number, id: number): void {
    if (!this.hasFingerprints) return
    const hashes = this.hashes[slot]!
    const at = hashes.of(id)
    this.low ^= hashes.words[at]!
    this.high ^= hashes.words[at + 1]!
  }
}
