/** Lets few loops read at a time, since each takes some kB meanwhile: all of them read after a reconnection. */
import { Fifo } from '../../base/collections/fifo.js'

/** More don't make it faster. */
const most = 200

export interface Waiting {
  /** Its turn has come. @returns whether it still wants it */
  begin(): boolean
}

export class Turns {
  private free = most
  private readonly waiting = new Fifo<Waiting>()

  /** @returns whether it is its turn now; otherwise `begin` is called later */
  take(one: Waiting): boolean {
    if (this.free === 0) {
      this.waiting.push(one)
      return false
    }
    this.free--
    return true
  }

  /** A turn has ended. */
  pass(): void {
    while (this.waiting.length > 0) if (this.waiting.shift()!.begin()) return
    this.free++
  }
}
