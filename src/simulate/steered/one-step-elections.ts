/** A fake election service for `steered-ensemble.ts`: a replayed step names a leader that could win (ENSEMBLE-20, ENSEMBLE-21). */
import type { ElectionService } from '../../server/ensemble/ensemble-options.js'

interface Vote {
  readonly zxid: bigint
  readonly epoch: number
}

interface LookingServer {
  readonly vote: Vote
  readonly decided: (leader: bigint) => void
}

export class SteppedElections {
  private readonly looking = new Map<number, LookingServer>()

  /** Creates the election service of one server. */
  service(sid: number, decided: (leader: bigint) => void): ElectionService {
    return {
      look: (vote) => void this.looking.set(sid, { vote, decided }),
      established: () => {},
      named: decided,
      membersChanged: () => {},
      close: () => Promise.resolve(this.forget(sid)),
    }
  }

  isLooking(sid: number): boolean {
    return this.looking.has(sid)
  }

  /** The looking server with the best vote; `preferred` wins a tie. */
  best(sids: readonly number[], preferred?: number): number {
    const first = preferred ?? Math.max(...sids)
    return sids.reduce((best, sid) => (this.hasBetterVote(sid, best) ? sid : best), first)
  }

  /** A server elects another one, or itself. */
  choose(sid: number, leader: number): void {
    const { decided } = this.looking.get(sid)!
    this.forget(sid)
    decided(BigInt(leader))
  }

  /** A server stops. */
  forget(sid: number): void {
    this.looking.delete(sid)
  }

  private hasBetterVote(sid: number, than: number): boolean {
    const [a, b] = [this.looking.get(sid)!.vote, this.looking.get(than)!.vote]
    return a.epoch === b.epoch ? a.zxid > b.zxid : a.epoch > b.epoch
  }
}
