/**
 * Tracks how the real server's disk may legally differ from the model's, so that `schedule-run.ts` raises no false alarm. The server may log a
 * proposal earlier than the model, and a crash may lose writes that it hasn't acknowledged.
 */
import type { Disk, Packet } from '../../../../spec/broadcast/broadcast-types.js'
import { lastLogged, recoverEpoch } from '../../../../spec/broadcast/store.js'
import type { ScheduleTurn } from './turn.js'

/** The history that a vote claims. */
export interface DiskHistory {
  readonly peerEpoch: bigint
  readonly zxid: bigint
}

export const historyOf = (epoch: number, zxid: number): DiskHistory => ({
  peerEpoch: BigInt(epoch),
  zxid: BigInt(zxid),
})

export class DiskTracker {
  /** The rules of the last turn that changed the disk. */
  private writeRules: readonly string[] = ['ELECTION-20']
  /** Earlier disks, since the server last acknowledged something. */
  private earlier: readonly Disk[] = []
  /** Zxids of the proposals since the last synchronization began. */
  private proposed: readonly number[] = []
  private isTruncated = false

  /** The server gets a packet. */
  received(packet: Packet): void {
    if (packet.type === 'PROPOSAL') this.proposed = [...this.proposed, packet.txn.zxid]
    if (!['DIFF', 'TRUNC', 'SNAP'].includes(packet.type)) return
    this.proposed = []
    this.isTruncated = packet.type === 'TRUNC'
  }

  /** Follows a "turn": one event of the model's server, with its states before and after, and the packets that it sends. */
  advance({ before, after, event, rules, sends }: ScheduleTurn): void {
    const { disk } = before.peer
    const { log, snapshot } = after.peer.disk
    if (log !== disk.log || snapshot !== disk.snapshot) this.writeRules = rules
    if (event.type === 'CRASH' || event.type === 'START') return
    // A leader synchronizes others before its own epoch is on disk (BROADCAST-30).
    const isSynchronizing = before.life === 'leading' && before.state.startsWith('synchronization')
    const isWritten = (sends.length > 0 && !isSynchronizing) || before.life === 'looking'
    this.earlier = isWritten ? [] : [...this.earlier, disk]
  }

  /** The epochs that the server may have accepted after a crash. */
  acceptedEpochs(disk: Disk): readonly number[] {
    return [disk, ...this.earlier].map(({ acceptedEpoch }) => acceptedEpoch)
  }

  /** The possible histories if the server has logged proposals earlier than the model. */
  earlyLogs({ after }: ScheduleTurn): readonly DiskHistory[] {
    return this.proposed.map((zxid) => historyOf(after.peer.disk.currentEpoch, zxid))
  }

  /** The possible histories after a restart, if the crash has lost unacknowledged writes. */
  leftByCrash({ event }: ScheduleTurn): readonly DiskHistory[] {
    if (event.type !== 'START') return []
    return this.earlier.map(recoverEpoch).map((disk) => historyOf(disk.currentEpoch, lastLogged(disk)))
  }

  /** The violated rule if a vote claims a history that isn't allowed. */
  brokenRule(claimed: DiskHistory, expected: DiskHistory): string {
    return this.isTruncated && claimed.zxid > expected.zxid ? 'BROADCAST-41' : this.writeRules[0]!
  }
}
