/** The age of a queue's oldest item. It samples the positions of both ends, so items need no timestamps. */
export class QueueAge<Position extends number | bigint> {
  private readonly samples: { readonly tail: Position; readonly at: number }[] = []
  private now = 0

  get ms(): number {
    return this.now - (this.samples[0]?.at ?? this.now)
  }

  /** @param head the last item that has left @param tail the last item that has entered */
  sample(passedMs: number, head: Position, tail: Position): void {
    const { samples } = this
    this.now += passedMs
    if (samples.at(-1)?.tail !== tail) samples.push({ tail, at: this.now })
    while (samples.length > 0 && samples[0]!.tail <= head) samples.shift()
  }
}
