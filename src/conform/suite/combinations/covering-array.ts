/** Greedily builds a constrained covering array for `combination-cases.ts`: few rows that contain every feasible pair, or triple, of values. */
import type { Random } from '../../../base/random/random.js'

/** The index of one value for each dimension. A row under construction has {@link unset} for some. */
export type Row = readonly number[]
export const unset = -1

export interface Space {
  /** The number of values of each dimension. Backtracking is short if the dimensions that constrain each other come first. */
  readonly sizes: readonly number[]
  /** False if the values so far exclude each other. */
  isPossible(row: Row): boolean
  /** A costly value is chosen only where it covers a new tuple. Its penalty of 0.5 in `rankValues` just breaks ties. */
  isCostly(dimension: number, value: number): boolean
  /** The dimension whose value keeps the others from having an effect, if any. The row covers only the tuples with that value. */
  maskOf(row: Row): number | undefined
}

/** The coverage of one pair or triple of dimensions: a flag for each tuple of values, at its mixed-radix index. */
interface Table {
  readonly dimensions: readonly number[]
  readonly isCovered: Uint8Array
}

export class CoveringArray {
  private readonly tables: readonly Table[]
  private readonly tablesByDimension: readonly (readonly Table[])[]

  /** @param strength 2 for pairs, 3 for triples */
  constructor(
    private readonly space: Space,
    strength: number,
    private readonly random: Random,
  ) {
    const { sizes } = space
    const count = (dimensions: readonly number[]) => dimensions.reduce((all, at) => all * sizes[at]!, 1)
    this.tables = subsets([...sizes.keys()], strength)
      .map((dimensions) => ({ dimensions, isCovered: new Uint8Array(count(dimensions)) }))
      // The rows for the largest table have space for most tuples of the others.
      .sort((one, other) => other.isCovered.length - one.isCovered.length)
    this.tablesByDimension = sizes.map((_, at) => this.tables.filter((each) => each.dimensions.includes(at)))
  }

  /** Generates rows until no possible tuple is left. */
  *rows(): Generator<Row> {
    for (const table of this.tables)
      for (const index of this.random.shuffled([...table.isCovered.keys()])) {
        if (table.isCovered[index] === 1) continue
        const row = this.complete(this.tupleAt(table, index), table)
        if (row === undefined) continue
        this.cover(row)
        yield row
      }
  }

  private cover(row: Row): void {
    for (const table of this.tables)
      if (this.counts(row, table)) table.isCovered[this.indexIn(table, row)] = 1
  }

  /** Sets the other values of a row, so that it counts for `table`. Undefined if that is impossible. */
  private complete(row: Row, table: Table): Row | undefined {
    if (!this.space.isPossible(row) || !this.counts(row, table)) return undefined
    const dimension = row.indexOf(unset)
    if (dimension === -1) return row
    for (const value of this.rankValues(row, dimension)) {
      const found = this.complete(row.with(dimension, value), table)
      if (found !== undefined) return found
    }
    return undefined
  }

  /** The values that cover most new tuples come first. */
  private rankValues(row: Row, dimension: number): readonly number[] {
    const trial = row.with(dimension, 0)
    const tables = this.tablesByDimension[dimension]!.filter(({ dimensions }) =>
      dimensions.every((at) => trial[at] !== unset),
    )
    const scores = Array.from({ length: this.space.sizes[dimension]! }, (_, value) => {
      trial[dimension] = value
      const isNew = (table: Table) =>
        table.isCovered[this.indexIn(table, trial)] === 0 && this.counts(trial, table)
      return tables.filter(isNew).length - (this.space.isCostly(dimension, value) ? 0.5 : 0)
    })
    return this.random.shuffled([...scores.keys()]).sort((one, other) => scores[other]! - scores[one]!)
  }

  private counts(row: Row, { dimensions }: Table): boolean {
    const mask = this.space.maskOf(row)
    return mask === undefined || dimensions.includes(mask)
  }

  private indexIn({ dimensions }: Table, row: Row): number {
    return dimensions.reduce((index, at) => index * this.space.sizes[at]! + row[at]!, 0)
  }

  private tupleAt({ dimensions }: Table, index: number): Row {
    const { sizes } = this.space
    const row = sizes.map(() => unset)
    for (const at of dimensions.toReversed()) {
      row[at] = index % sizes[at]!
      index = Math.floor(index / sizes[at]!)
    }
    return row
  }
}

/** All subsets of one size, each in the order of the list. */
export function subsets<T>(list: readonly T[], size: number): readonly (readonly T[])[] {
  if (size === 0) return [[]]
  return list.flatMap((first, at) => subsets(list.slice(at + 1), size - 1).map((rest) => [first, ...rest]))
}
