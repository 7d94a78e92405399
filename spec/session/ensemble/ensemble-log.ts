/**
 * This is a simplified Zab for the model of sessions. The leader assigns zxids to transactions, and every server applies them
 * in that order.
 */
import type { SessionId } from '../../vocabulary/index.js'
import type { EnsembleMember } from './ensemble-member.js'

/** Called when a transaction is committed. It returns a function that each server then runs to apply the transaction. */
type Commit = () => (server: EnsembleMember) => void

export class EnsembleLog {
  /** The transactions that the test has not yet compared with those of the real ensemble. */
  readonly ordered: { readonly zxid: bigint; readonly op: string; readonly session: SessionId }[] = []
  /** An injected fault: all disks stall, so transactions get zxids but don't commit. */
  isHeld = false
  private epoch = 0
  private counter = 0
  private pending: { readonly zxid: bigint; readonly commit: Commit }[] = []

  constructor(private readonly servers: readonly EnsembleMember[]) {}

  /** A zxid that no server has applied. */
  get nextZxid(): bigint {
    return (BigInt(this.epoch) << 32n) + BigInt(this.counter + 1)
  }

  /** Proposes a transaction with the next zxid. */
  order(op: 'createSession' | 'closeSession' | 'write', session: SessionId, commit: Commit): void {
    this.ordered.push({ zxid: this.nextZxid, op, session })
    this.pending.push({ zxid: this.nextZxid, commit })
    this.counter++
  }

  /** Commits the pending transactions, unless the disks are held. */
  commit(): void {
    if (this.isHeld) return
    for (const { zxid, commit } of this.pending.splice(0)) {
      const apply = commit()
      for (const server of this.servers)
        server.receive(() => {
          server.data.zxid = zxid
          apply(server)
        })
    }
  }

  /** A new leader takes over. It commits the pending transactions if `keepsHeld`; otherwise they are lost. */
  beginEpoch(keepsHeld: boolean): void {
    if (!keepsHeld) this.pending = []
    this.isHeld = false
    this.commit()
    this.epoch++
    this.counter = 0
  }
}
