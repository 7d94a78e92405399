/**
 * WIRE-84: back pressure for `learner-links.ts`, which stops reading a learner whose forwarded requests queue up. Apache's learners bound only
 * their number. The ACKs that drain the queue may be behind further requests, so reading resumes whenever the queue stops shrinking.
 */
export class RequestBrake {
  /** The bytes that waited at the last look. */
  private last = 0
  private hasShrunk = false
  private isStuck = false

  /** @param waiting returns the bytes of the learner's requests that wait for a zxid */
  constructor(
    private readonly limit: number,
    private readonly waiting: () => number,
  ) {}

  isOn(): boolean {
    this.look()
    return this.last > this.limit && !this.isStuck
  }

  tick(): void {
    this.look()
    this.isStuck = this.last > this.limit && !this.hasShrunk
    this.hasShrunk = false
  }

  private look(): void {
    const waiting = this.waiting()
    if (waiting < this.last) {
      this.hasShrunk = true
      this.isStuck = false
    }
    this.last = waiting
  }
}
