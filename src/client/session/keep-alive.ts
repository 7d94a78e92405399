/** The heartbeat timing of one connection: when the client pings, and when it abandons a silent server (CLIENT-20, CLIENT-21, CLIENT-26). */
import { Fifo } from '../../base/collections/fifo.js'

export class KeepAlive {
  private heardAt: number
  private readonly pings = new Fifo<number>()

  /** @param sentAt when the handshake was sent */
  constructor(public sentAt: number) {
    this.heardAt = sentAt
  }

  sent(now: number): void {
    this.sentAt = now
  }

  heard(now: number): void {
    this.heardAt = now
  }

  /** Discounts a pause of this process from the server's silence. */
  paused(ms: number, now: number): void {
    this.heardAt = Math.min(this.heardAt + ms, now)
  }

  pinged(now: number): void {
    this.pings.push(now)
  }

  /** The server has answered a ping. @returns when it was sent; undefined if there was none */
  answered(): number | undefined {
    return this.pings.shift()
  }

  pingAt(timeout: number): number {
    return this.sentAt + timeout / 3
  }

  /**
   * When to abandon a silent server: after two thirds of the timeout, which leaves one third to reconnect.
   * @param isHurried CLIENT-56: after one third, because a lock's lease would not outlast the usual wait
   */
  leaveAt(timeout: number, isHurried: boolean): number {
    return this.heardAt + (timeout * (isHurried ? 1 : 2)) / 3
  }
}
