/** The age of a queue's oldest item. It samples the positions of both ends, so items need no timestamps. */
export class QueueAge<Position extends number | bigint> {
  /** When each tail was first seen. The first sample whose tail has not left yet dates the oldest item. */
  private readonly samples: { readonly tail: Position; readonly at: number }[] = []
  private now = 0

  get ms(): number {
    return this.now - (this.samples[0]?.at ?? this.now)
  }

  /** `head` and `tail` are growing positions: of the last item that has left, and of the last that has entered. */
  sample(passedMs: number, head: Position, tail: Position): void {
    const { samples } = this
    this.now += passedMs
    if (samples.at(-1)?.tail !== tail) samples.push({ tail, at: this.now })
    while (samples.length > 0 && samples[0]!.tail <= head) samples.shift()
  }
}
