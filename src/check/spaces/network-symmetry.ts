/**
 * Symmetry reduction for `NetworkSpace`: a state's fingerprint is the minimum over all permutations (renamings) of the processes.
 * A state is a row of interned components. Their permuted hashes are cached, so a step rehashes only the slots that it changed.
 */
import { type Hashes, mix, widened } from '../values/fingerprint.js'
import type { Interner } from '../values/interner.js'
import { Column } from '../values/int-tables.js'
import { empty, mark } from './channels.js'
import { slotOf } from './network-decode.js'
import type { NetworkTables } from './network-tables.js'

export class NetworkSymmetry {
  /** The least fingerprint, after {@link choose}. */
  low = 0
  high = 0
  private readonly hashes: readonly RenamedHashes[]
  private readonly locals: RenamedValues
  private readonly worlds: RenamedValues
  /** The fingerprints of the successor and of `current` under each renaming, low and high halves side by side. */
  private readonly sums: Int32Array
  private readonly currentSums: Int32Array

  constructor(
    private readonly tables: NetworkTables,
    slots: number,
    private readonly permutations: readonly Permutation[],
  ) {
    const all = new Renamings(permutations)
    const { local, world } = tables.network.symmetry!
    this.locals = new RenamedValues(all, tables.locals, local)
    this.worlds = new RenamedValues(all, tables.worlds, world)
    const renamings = permutations.map((_, number) => number).filter((number) => number !== all.none)
    const renamerOf = renamers(tables, all, this.locals, this.worlds)
    this.hashes = Array.from({ length: slots }, (_, slot) => new RenamedHashes(renamings, renamerOf(slot)))
    this.sums = new Int32Array(renamings.length * 2)
    this.currentSums = new Int32Array(renamings.length * 2)
  }

  /** A process's key (`state id * n + process`) under each renaming. */
  renamingsOf(key: number): readonly number[] {
    const { n } = this.tables
    const local = Math.floor(key / n)
    return this.permutations.map((to, renaming) => this.locals.of(local, renaming) * n + to[key % n]!)
  }

  /** The world under each renaming. */
  renamedWorlds(world: number): readonly number[] {
    return this.permutations.map((_, renaming) => this.worlds.of(world, renaming))
  }

  /** Computes the fingerprints of the state to expand. */
  settle(current: Int32Array): void {
    this.sums.fill(0)
    for (let slot = 0; slot < this.hashes.length; slot++) this.toggle(slot, current[slot]!)
    this.currentSums.set(this.sums)
  }

  /**
   * Sets `low` and `high` to the least fingerprint of the successor `next`. The first `count` entries of `changed` are the slots
   * in which it may differ from `current`. The arguments `low` and `high` are its fingerprint without renaming.
   */
  choose(
    current: Int32Array,
    next: Int32Array,
    changed: Int32Array,
    count: number,
    low: number,
    high: number,
  ): void {
    const { sums, currentSums } = this
    for (let at = 0; at < sums.length; at++) sums[at] = currentSums[at]!
    for (let at = 0; at < count; at++) {
      const slot = changed[at]!
      this.toggle(slot, current[slot]!)
      this.toggle(slot, next[slot]!)
    }
    this.low = low
    this.high = high
    for (let at = 0; at < sums.length; at += 2) {
      const sumHigh = sums[at + 1]!
      if (sumHigh > this.high || (sumHigh === this.high && sums[at]! >= this.low)) continue
      this.low = sums[at]!
      this.high = sumHigh
    }
  }

  /** Adds or removes a component's part of every renamed fingerprint. An empty channel has none. */
  private toggle(slot: number, id: number): void {
    if (id === empty && slot >= this.tables.n && slot < this.hashes.length - 1) return
    const { sums } = this
    const hashes = this.hashes[slot]!
    const from = hashes.of(id)
    const { words } = hashes
    for (let at = 0; at < sums.length; at++) sums[at]! ^= words[from + at]!
  }
}

/** The number of a component under a renaming, and its new slot. */
interface Renamer {
  readonly hashes: Hashes
  number(id: number, renaming: number): number
  slot(renaming: number): number
}

/** The hashes of a slot's components under each renaming except the identity: low and high halves, side by side. */
class RenamedHashes {
  words = new Int32Array(128)

  constructor(
    private readonly renamings: readonly number[],
    private readonly renamer: Renamer,
  ) {}

  /** Where a component's hashes begin. */
  of(id: number): number {
    const at = id * this.renamings.length * 2
    if (at >= this.words.length || (this.words[at]! | this.words[at + 1]!) === 0) this.add(id, at)
    return at
  }

  private add(id: number, at: number): void {
    while (at + this.renamings.length * 2 > this.words.length) this.words = widened(this.words, 0)
    const { renamer } = this
    this.renamings.forEach((renaming, index) => {
      const number = renamer.number(id, renaming)
      const { hashes } = renamer
      const mixed = mix(renamer.slot(renaming), hashes.low[number]!, hashes.high[number]!)
      this.words[at + index * 2] = mixed.low
      this.words[at + index * 2 + 1] = mixed.high
    })
  }
}

/** Builds each slot's `Renamer`. A row has the `n` processes, then n × n channels for each lane, then the environment (world). */
function renamers(
  tables: NetworkTables,
  renamings: Renamings,
  ofLocals: RenamedValues,
  ofWorlds: RenamedValues,
): (slot: number) => Renamer {
  const { n, locals, worlds, channels, messages, network } = tables
  const { message } = network.symmetry!
  const { permutations } = renamings
  const ofMessages = new RenamedValues(renamings, messages, message)
  // A channel's token is a message's id plus 1, or `mark` for the end of a connection.
  const ofChannels = (content: number, renaming: number) =>
    channels.of(
      channels
        .tokens(content)
        .map((token) => (token === mark ? mark : ofMessages.of(token - 1, renaming) + 1)),
    )
  return (slot) => {
    if (slot < n)
      return {
        hashes: locals.hashes,
        number: (id, renaming) => ofLocals.of(id, renaming),
        slot: (renaming) => permutations[renaming]![slot]!,
      }
    const between = slot - n
    const lane = Math.floor(between / (n * n))
    if (lane === network.lanes)
      return {
        hashes: worlds.hashes,
        number: (id, renaming) => ofWorlds.of(id, renaming),
        slot: () => slot,
      }
    const from = Math.floor(between / n) % n
    return {
      hashes: channels.hashes,
      number: ofChannels,
      slot: (renaming) => {
        const to = permutations[renaming]!
        return slotOf(n, lane, to[from]!, to[between % n]!)
      },
    }
  }
}

// Caches values under each renaming of the processes.

/** `to[p]` is the new index of process p. */
type Permutation = readonly number[]

/** The permutation group, with its composition table. */
export class Renamings {
  readonly count: number
  /** The index of the identity. */
  readonly none: number
  private readonly compositions: Int32Array

  constructor(readonly permutations: readonly Permutation[]) {
    const { length: count } = permutations
    const numbers = new Map(permutations.map((to, number) => [to.join(), number]))
    this.count = count
    this.none = numbers.get(permutations[0]!.map((_, process) => process).join())!
    this.compositions = Int32Array.from({ length: count * count }, (_, at) => {
      const [first, second] = [permutations[Math.floor(at / count)]!, permutations[at % count]!]
      return numbers.get(first.map((process) => second[process]!).join())!
    })
  }

  /** The index of the composition of two renamings. */
  then(first: number, second: number): number {
    return this.compositions[first * this.count + second]!
  }
}

/** Memoizes the id of each interned value under each permutation. */
export class RenamedValues {
  private readonly numbers = new Column()

  constructor(
    private readonly renamings: Renamings,
    private readonly values: Interner<unknown>,
    private readonly rename: (value: unknown, to: Permutation) => unknown,
  ) {}

  /** The number of a renamed value. */
  of(number: number, renaming: number): number {
    const at = number * this.renamings.count + renaming
    const known = this.numbers.get(at)
    if (known !== -1) return known
    this.make(number)
    return this.numbers.get(at)
  }

  /** Renames a value in every way. The renamings of the results follow by composition, without calling `rename` again. */
  private make(number: number): void {
    const { renamings, values } = this
    const { count, permutations } = renamings
    const value = values.value(number)
    const renamed = permutations.map((to) => values.intern(this.rename(value, to)))
    renamed.forEach((other, to) => {
      this.numbers.set(number * count + to, other)
      for (let next = 0; next < count; next++)
        this.numbers.set(other * count + next, renamed[renamings.then(to, next)]!)
    })
  }
}
