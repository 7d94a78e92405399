/** Caches values under each renaming of the processes. */
import type { Interner } from '../values/interner.js'
import { Column } from '../values/int-tables.js'

/** `to[p]` is the new index of process p. */
export type Permutation = readonly number[]

/** All renamings. They are a group: two in a row are another one. */
export class Renamings {
  readonly count: number
  /** The index of the identity. */
  readonly none: number
  private readonly both: Int32Array

  constructor(readonly permutations: readonly Permutation[]) {
    const { length: count } = permutations
    const numbers = new Map(permutations.map((to, number) => [to.join(), number]))
    this.count = count
    this.none = numbers.get(permutations[0]!.map((_, process) => process).join())!
    this.both = Int32Array.from({ length: count * count }, (_, at) => {
      const [first, second] = [permutations[Math.floor(at / count)]!, permutations[at % count]!]
      return numbers.get(first.map((process) => second[process]!).join())!
    })
  }

  /** The index of the composition of two renamings. */
  then(first: number, second: number): number {
    return this.both[first * this.count + second]!
  }
}

/** The numbers of values by each renaming. */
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
