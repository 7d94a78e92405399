/** A minimal ensemble for the client animations: tracks which servers run and which leads. Clients are served only while there is a leader. */
export class ServingServers {
  readonly isUp: boolean[]
  /** From 0; null while none leads. The largest number wins, because all have the same data. */
  leader: number | null
  epoch = 1

  constructor(count: number) {
    this.isUp = Array.from({ length: count }, () => true)
    this.leader = count - 1
  }

  get hasQuorum(): boolean {
    return this.isUp.filter(Boolean).length * 2 > this.isUp.length
  }

  /** A leader stops if it crashes, or has no quorum any more. */
  crash(server: number): void {
    this.isUp[server] = false
    if (this.leader === server || !this.hasQuorum) this.leader = null
  }

  start(server: number): void {
    this.isUp[server] = true
  }

  elect(): number {
    this.leader = this.isUp.lastIndexOf(true)
    this.epoch++
    return this.leader
  }
}
