/** A member's search for a leader: when it begins, with which vote, and how long it takes. */
import { type Cancel, pause } from '../../base/platform/clock.js'
import { formatHex } from '../../core/tree/zxid.js'
import type { Availability } from '../metrics/availability.js'
import type { ElectionService, EnsembleOptions, EnsembleOutside } from './ensemble-options.js'
import { EpochRefusals } from './ahead-of-leader.js'
import type { MemberData } from './member-data.js'
import type { MemberHistory } from './member-history.js'

/** SERVICE-80: the shortest search, in milliseconds, before the server serves reads. */
const shortestSearch = 2000
/** Milliseconds between two attempts to follow a leader that this server refuses. */
const refusedPause = 1000

/** Milliseconds between the beginnings of two roles. */
const shortestRole = 50

export class LeaderSearch {
  /** Detects that elections keep finding a leader whose epoch this server must refuse. */
  readonly aheadOfLeader: EpochRefusals
  private election: ElectionService | undefined
  /** RECONFIGURATION-32: named by the last leader; there is no election then. */
  private nextLeader: bigint | undefined
  /** When the search began, in milliseconds of a monotonic clock. */
  private began = 0
  private roleBegan = 0
  private endWait: Cancel = () => {}

  constructor(
    private readonly outside: EnsembleOutside,
    private readonly options: Pick<EnsembleOptions, 'config' | 'logger'>,
    private readonly availability: Availability,
  ) {
    this.aheadOfLeader = new EpochRefusals(options.config, outside.clock, options.logger)
  }

  /** Opens the election port, as {@link EnsembleOutside.elect}. */
  async open(decided: (leader: bigint) => void, deserted: () => void): Promise<void> {
    this.election = await this.outside.elect(decided, deserted)
  }

  get isOpen(): boolean {
    return this.election !== undefined
  }

  /** BROADCAST-87: sends no notification until the next search. */
  withdraw(): void {
    this.election!.withdraw?.()
  }

  /**
   * BROADCAST-15: starts an election with the last zxid and the current epoch as the vote, unless a successor was named.
   * @param foundEmpty called before an empty server's data is marked as unknown (ELECTION-22)
   */
  begin(member: MemberData, history: MemberHistory, foundEmpty: () => void): void {
    this.began = this.outside.clock.elapsed()
    this.availability.looks()
    const { nextLeader } = this
    this.nextLeader = undefined
    if (nextLeader !== undefined) return this.election!.named(nextLeader)
    const data = member.ownData
    this.options.logger.info({ zxid: formatHex(data.zxid), epoch: data.epoch }, 'looking')
    const abstained = (): void => {
      foundEmpty()
      member.markUnknown()
    }
    this.election!.look(data, abstained, history)
  }

  /** Whether the search has lasted long enough to enter read-only mode. */
  get isInVain(): boolean {
    const { readOnlyMode, tickTime } = this.options.config
    return readOnlyMode && this.outside.clock.elapsed() - this.began > Math.max(shortestSearch, tickTime)
  }

  describePending(): string | undefined {
    return this.election?.describePending?.()
  }

  /** There is a leader, and a role begins. */
  found(): void {
    this.availability.elected()
    this.roleBegan = this.outside.clock.elapsed()
  }

  /** Resolves when the next search may begin after a role. @param nextLeader named by the last leader */
  async prepare(isObserver: boolean, nextLeader: bigint | undefined): Promise<void> {
    this.nextLeader = nextLeader
    if (nextLeader !== undefined) return
    const { clock, random } = this.outside
    // Backs off, because each attempt to follow the refused leader writes log lines.
    if (this.aheadOfLeader.isLasting) await pause(clock, refusedPause)
    this.aheadOfLeader.endPause()
    // ENSEMBLE-24: without a minimum interval, a sole voter whose role fails at once would spin.
    const rest = this.roleBegan + shortestRole - clock.elapsed()
    if (rest > 0) await pause(clock, rest)
    // ELECTION-64: observers wait at random, so that they don't all ask at once.
    const wait = isObserver ? Math.floor(random() * this.options.config.observerElectionDelayMs) : 0
    if (wait > 0) await new Promise<void>((resolve) => (this.endWait = clock.every(wait, resolve)))
    this.endWait()
  }

  /** The server stops: it doesn't search again. */
  cancel(): void {
    this.endWait()
  }

  /** ENSEMBLE-43: this server's epoch is that of its leader. */
  established(epoch: number): void {
    this.election!.established(epoch)
  }

  /** The election's connections and quorums follow the configuration. */
  membersChanged(): void {
    this.election?.membersChanged()
  }

  async close(): Promise<void> {
    await this.election?.close()
  }
}
