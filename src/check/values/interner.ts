/** Interning for the model checker: structurally equal values get the same small integer id, so a state can be a row of ids. */
import { canonical } from './canonical.js'
import { Hashes } from './fingerprint.js'
import { PairTable } from './int-tables.js'
import { hashValue } from './value-hash.js'

/** Values are compared only by their 64-bit hashes. */
export class Interner<Value> {
  readonly hashes = new Hashes()
  private readonly numbers = new PairTable()
  private readonly values: Value[] = []

  get count(): number {
    return this.values.length
  }

  /** The number of a value, a new one when no equal value was seen. */
  intern(value: Value): number {
    const hash = hashValue(value)
    const known = this.numbers.get(hash.low, hash.high)
    if (known !== -1) return known
    this.numbers.add(hash.low, hash.high, this.values.length)
    this.values.push(value)
    return this.hashes.add(hash)
  }

  /** The value of a number that {@link intern} gave. */
  value(number: number): Value {
    return this.values[number] as Value
  }

  /** The value's canonical text: what {@link read} takes, here or in another process. */
  text(number: number): string {
    return canonical(this.values[number])
  }

  /** The number of the value that a text holds. */
  read(text: string): number {
    return this.intern(JSON.parse(text) as Value)
  }
}

/** Numbers the kinds of steps by their names, in the order in which they are first seen. */
export class KindNumbers {
  readonly names: string[] = []
  private readonly numbers = new Map<string, number>()

  of(name: string): number {
    const known = this.numbers.get(name)
    if (known !== undefined) return known
    this.numbers.set(name, this.names.length)
    return this.names.push(name) - 1
  }
}
