/** The bytes of a connection during the authentication, read piece by piece. */

/** The connection ended, or took too long, before all was read. */
class IncomingEnd extends Error {
  override readonly name = 'IncomingEnd'
}

export class IncomingBytes {
  private bytes = Buffer.alloc(0)
  private end: IncomingEnd | undefined
  private isPeeking = true
  private wake = (): void => {}

  push(bytes: Buffer): void {
    this.bytes = Buffer.concat([this.bytes, bytes])
    this.wake()
  }

  /** Nothing follows. The first reason counts. */
  close(why: string): void {
    this.end ??= new IncomingEnd(why)
    this.wake()
  }

  /** Resolves with the first bytes, which stay: fewer than `count` if no more come, or after {@link stopPeeking}. */
  async peek(count: number): Promise<Buffer> {
    while (this.bytes.length < count && this.end === undefined && this.isPeeking) await this.change()
    return this.bytes.subarray(0, count)
  }

  stopPeeking(): void {
    this.isPeeking = false
    this.wake()
  }

  /**
   * Takes a part as soon as it is complete. Rejects with {@link IncomingEnd} if it doesn't come. @param parse returns
   * undefined for an incomplete part, and throws for an invalid one
   */
  async take<Part extends { readonly length: number }>(
    parse: (bytes: Buffer) => Part | undefined,
  ): Promise<Part> {
    for (;;) {
      const part = parse(this.bytes)
      if (part !== undefined) {
        this.bytes = this.bytes.subarray(part.length)
        return part
      }
      if (this.end !== undefined) throw this.end
      await this.change()
    }
  }

  takeRest(): Buffer {
    const { bytes } = this
    this.bytes = Buffer.alloc(0)
    return bytes
  }

  private change(): Promise<void> {
    return new Promise((resolve) => (this.wake = resolve))
  }
}
