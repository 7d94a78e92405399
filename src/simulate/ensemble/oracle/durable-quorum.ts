/**
 * The simulation's durability oracle: committed writes, and an established leader's epoch and history, must be fsynced on a
 * quorum. It inspects the simulated disks, so it needs no crash to find a violation.
 */
import { isQuorum, majority, type QuorumSystem } from '../../../../spec/quorum/quorum.js'
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import { formatHex } from '../../../core/tree/zxid.js'
import type { SimulatedDisk } from '../../simulated-disk.js'
import { DurableData } from './durable-data.js'
import { Violation } from './violation.js'

/** A voter, with the current state of its disk. */
interface Voter {
  readonly sid: bigint
  readonly disk: SimulatedDisk
  /** A disk that was replaced. Its acknowledgements may arrive afterwards. */
  readonly lostDisk?: SimulatedDisk | undefined
}

export class DurableQuorum {
  /** @param votersOfEach the voters of each configuration that decides: all of them need a quorum (RECONFIGURATION-21) */
  constructor(
    private readonly votersOfEach: () => readonly (readonly Voter[])[],
    private readonly data = new DurableData(),
    private readonly weighted?: QuorumSystem,
  ) {}

  /** A write is committed for the first time. */
  committed(zxid: Zxid): void {
    this.check('BROADCAST-54', `${formatHex(zxid)} is committed`, ({ disk }) => this.holds(disk, zxid))
  }

  /** A leader is established. `history` is the last zxid of the history with which it starts. */
  leads(sid: bigint, epoch: number, history: Zxid): void {
    const what = `server ${sid} leads epoch ${epoch}`
    this.check(
      'BROADCAST-28',
      `${what}, accepted`,
      ({ disk }) => this.data.epoch(disk, 'acceptedEpoch') >= epoch,
    )
    this.check(
      'BROADCAST-39',
      `${what}, current`,
      ({ disk }) => this.data.epoch(disk, 'currentEpoch') >= epoch,
    )
    if (history > 0n)
      this.check('BROADCAST-39', `${what} with ${formatHex(history)}`, ({ disk }) =>
        this.holds(disk, history),
      )
    this.serves(sid, epoch)
  }

  /** A voter must have its currentEpoch on disk before it serves in that epoch. */
  serves(sid: bigint, epoch: number): void {
    const voter = this.votersOfEach()
      .flat()
      .find((one) => one.sid === sid)
    if (voter !== undefined && this.data.epoch(voter.disk, 'currentEpoch') < epoch)
      throw new Violation('BROADCAST-47', `server ${sid} serves in epoch ${epoch}, which is not on its disk`)
  }

  private check(rule: string, what: string, isDurable: (voter: Voter) => boolean): void {
    for (const voters of this.votersOfEach()) this.checkQuorum(voters, rule, what, isDurable)
  }

  private checkQuorum(
    voters: readonly Voter[],
    rule: string,
    what: string,
    isDurable: (voter: Voter) => boolean,
  ): void {
    const quorums = this.weighted ?? majority(voters.map(({ sid }) => Number(sid)))
    const having: number[] = []
    for (const voter of voters) {
      const { sid, lostDisk } = voter
      if (isDurable(voter) || (lostDisk !== undefined && isDurable({ sid, disk: lostDisk })))
        having.push(Number(sid))
      if (isQuorum(quorums, having)) return
    }
    throw new Violation(
      rule,
      `${what}: durable on ${having.length} of ${voters.length} voters (${having.join(', ')})`,
    )
  }

  /** Whether a transaction survives a crash of the machine, in a log or a snapshot. */
  holds(disk: SimulatedDisk, zxid: Zxid): boolean {
    return this.data.snapshot(disk) >= zxid || this.data.loggedAfter(disk, zxid - 1n).includes(zxid)
  }
}
