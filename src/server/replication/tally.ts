/** Sums by key. A key whose sum is 0 takes no memory. */
export class Tally<Key> {
  total = 0
  private readonly sums = new Map<Key, number>()

  of(key: Key): number {
    return this.total === 0 ? 0 : (this.sums.get(key) ?? 0)
  }

  add(key: Key, amount: number): void {
    const sum = this.of(key) + amount
    this.total += amount
    if (sum === 0) this.sums.delete(key)
    else this.sums.set(key, sum)
  }
}
