/** Sends a learner's ACKs once the log or the epoch is on disk (BROADCAST-47, 52). No other code sends them. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { LearnerMessage } from '../wire/peer/quorum-message.js'
import { Fifo } from '../../base/collections/fifo.js'
import { makeZxid, mustBeLater } from '../tree/zxid.js'

export class Acknowledgements {
  private readonly waiting = new Fifo<Zxid>()
  private last: Zxid = 0n

  constructor(private readonly send: (message: LearnerMessage) => void) {}

  /** A proposal is on its way to the log. */
  expect(zxid: Zxid): void {
    mustBeLater(zxid, this.last, 'the proposals')
    this.last = zxid
    this.waiting.push(zxid)
  }

  /** The log is durable up to a zxid: each proposal so far is acknowledged, in order. */
  logged(durable: Zxid): void {
    for (let zxid = this.waiting.peek(); zxid !== undefined && zxid <= durable; zxid = this.waiting.peek()) {
      this.waiting.shift()
      this.send({ type: 'ACK', zxid })
    }
  }

  /** `currentEpoch`, and the data that it refers to, is on disk. */
  epochWritten(epoch: number): void {
    this.send({ type: 'ACK', zxid: makeZxid(epoch, 0n) })
  }
}
