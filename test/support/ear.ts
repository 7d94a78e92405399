/** A listener that waits for events of a connection between servers. */
import type { LinkListener } from '../../src/base/platform/peer-network.js'

export class Ear implements LinkListener {
  bytes = ''
  /** How often all sent bytes had left. */
  drains = 0
  /** Resolves with the reason when the connection ends. */
  readonly end: Promise<string | undefined>
  private tellEnd!: (why: string | undefined) => void
  private waiting: (() => void)[] = []

  constructor() {
    this.end = new Promise((resolve) => (this.tellEnd = resolve))
  }

  received(bytes: Buffer): void {
    this.bytes += bytes.toString('latin1')
    this.wake()
  }

  drained(): void {
    this.drains++
    this.wake()
  }

  ended(why?: string): void {
    this.tellEnd(why)
  }

  async until(text: string): Promise<void> {
    while (this.bytes !== text) await this.next()
  }

  next(): Promise<void> {
    return new Promise((resolve) => this.waiting.push(resolve))
  }

  private wake(): void {
    for (const wake of this.waiting.splice(0)) wake()
  }
}
