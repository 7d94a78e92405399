/** A connection of `authenticated-network.ts` that sends its first message at once, and buffers the rest until SASL succeeds (AUTHENTICATION-62). */
import type { Link } from '../../../base/platform/peer-network.js'

export class GreetingLink implements Link {
  private state: 'silent' | 'held' | 'open' = 'silent'
  private readonly held: Uint8Array[] = []
  private isEnding = false

  /** @param greeted is called after the first message */
  constructor(
    private readonly link: Link,
    private readonly greeted: () => void,
  ) {}

  get peer(): string {
    return this.link.peer
  }

  /** At least 1 during authentication, so that the sender holds back messages that would be stale by `release`. */
  get unsent(): number {
    const held = this.held.reduce((sum, { length }) => sum + length, 0)
    return this.link.unsent + held + (this.state === 'held' ? 1 : 0)
  }

  send(bytes: Uint8Array): void {
    if (this.state === 'held') {
      this.held.push(bytes)
      return
    }
    this.link.send(bytes)
    if (this.state === 'open') return
    this.state = 'held'
    this.greeted()
  }

  /** Sends the buffered messages, once authentication has succeeded. */
  release(): void {
    this.state = 'open'
    for (const bytes of this.held.splice(0)) this.link.send(bytes)
    if (this.isEnding) this.link.end()
  }

  pause(): void {
    this.link.pause()
  }

  resume(): void {
    this.link.resume()
  }

  end(): void {
    if (this.state === 'held') this.isEnding = true
    else this.link.end()
  }

  close(): void {
    this.link.close()
  }
}
