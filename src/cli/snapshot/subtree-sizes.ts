/** Counts znodes and bytes of data by subtree, and finds the largest znodes. */
import type { StoredZnode } from '../../core/tree/znode.js'

interface Size {
  znodes: number
  bytes: number
}

export class SubtreeSizes {
  /** By path, the root's is `''`. */
  readonly sizes = new Map<string, Size>()
  readonly largest: { readonly path: string; readonly bytes: number }[] = []

  /** @param depth names below `top` that a subtree's path has at most @param keep how many of the largest znodes */
  constructor(
    private readonly top: string,
    private readonly depth: number,
    private readonly keep = 0,
  ) {}

  add(path: string, { dataLength }: StoredZnode): void {
    for (let end = this.top.length, depth = 0; ; depth++) {
      this.count(path.slice(0, end), dataLength)
      if (end === path.length || depth === this.depth) break
      const slash = path.indexOf('/', end + 1)
      end = slash === -1 ? path.length : slash
    }
    this.compare(path, dataLength)
  }

  private count(path: string, bytes: number): void {
    const size = this.sizes.get(path)
    if (size === undefined) {
      this.sizes.set(path, { znodes: 1, bytes })
      return
    }
    size.znodes++
    size.bytes += bytes
  }

  private compare(path: string, bytes: number): void {
    const { largest, keep } = this
    if (largest.length === keep && bytes <= (largest.at(-1)?.bytes ?? Infinity)) return
    const place = largest.findIndex((other) => other.bytes < bytes)
    largest.splice(place === -1 ? largest.length : place, 0, { path, bytes })
    if (largest.length > keep) largest.pop()
  }
}
