/**
 * Regions of a network's states: in one region the world is the same, and sees the same of the processes, whatever their names. Most
 * steps stay in their region, and a region needs only a part of the cached steps. So the processes of a cluster keep whole regions.
 */
import { type Hashes, mixLow } from '../values/fingerprint.js'
import { Column } from '../values/int-tables.js'
import type { NetworkSymmetry } from './network-symmetry.js'
import type { NetworkValues } from './network-values.js'

export class Regions {
  /** What the world and each process add to the number of their region. */
  private readonly ofWorlds = new Column()
  private readonly ofProcesses = new Column()

  constructor(
    private readonly tables: NetworkValues,
    private readonly symmetry: NetworkSymmetry | null,
  ) {}

  /** The number of a row's region, the same in every thread. */
  of(row: Int32Array): number {
    const { n } = this.tables
    let sum = this.ofWorld(row[row.length - 1]!)
    for (let process = 0; process < n; process++) sum += this.ofProcess(row[process]! * n + process)
    return sum | 0
  }

  private ofWorld(world: number): number {
    const known = this.ofWorlds.get(world)
    if (known !== -1) return known
    const { symmetry, tables } = this
    const renamed = symmetry?.renamedWorlds(world) ?? [world]
    const sum = sumOf(renamed.map((other) => hashOf(tables.worlds, other, tables.n)))
    this.ofWorlds.set(world, sum)
    return sum
  }

  private ofProcess(key: number): number {
    const known = this.ofProcesses.get(key)
    if (known !== -1) return known
    const { symmetry, tables } = this
    const renamed = symmetry?.renamingsOf(key) ?? [key]
    const sum = sumOf(renamed.map((other) => hashOf(tables.views, tables.view(other), other % tables.n)))
    this.ofProcesses.set(key, sum)
    return sum
  }
}

function hashOf({ hashes }: { readonly hashes: Hashes }, number: number, slot: number): number {
  return mixLow(slot, hashes.low[number]!, hashes.high[number]!)
}

/** Over all renamings, so that it's the same for each of them. */
const sumOf = (terms: readonly number[]): number => terms.reduce((sum, term) => (sum + term) | 0, 0)
