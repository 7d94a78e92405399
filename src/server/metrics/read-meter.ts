/** Records reply sizes of reads by top-level znode, for `replies.ts`. For speed it samples the first read of a batch, weighted by the batch's size. */
import type { KeyedValues } from './metric-group.js'
import { NamespaceSizes } from './namespace-sizes.js'
import type { Summary } from './summary.js'

export class ReadMeter {
  private readonly sizes: NamespaceSizes
  private input = -1
  private sample: Summary | undefined
  private bytes = 0
  /** The further reads of the current batch, which aren't recorded yet. */
  private alike = 0

  constructor(sizes: KeyedValues<Summary>) {
    this.sizes = new NamespaceSizes(sizes)
  }

  /** @param input identifies the batch: the sequence number of the server's current event, such as a socket's read */
  read(path: string, bytes: number, input: number): void {
    if (input === this.input) this.alike++
    else this.begin(path, bytes, input)
  }

  private begin(path: string, bytes: number, input: number): void {
    if (this.alike > 0) this.sample?.add(this.bytes, this.alike)
    this.alike = 0
    this.input = input
    this.bytes = bytes
    this.sample = this.sizes.of(path)
    this.sample?.add(bytes)
  }
}
