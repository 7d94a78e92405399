/**
 * The base class of `NetworkSpace`: builds a successor state in place, and updates its fingerprint incrementally. A state is a
 * row of interned ids: one slot for each process and channel, and one for the environment (the world). In a channel, a `token` is
 * a message's id, and `mark` is the end of a connection.
 */
import { Space } from '../model/space.js'
import { empty, mark } from './channels.js'
import { slotOf } from './network-decode.js'
import { NetworkSymmetry } from './network-symmetry.js'
import { NetworkTables } from './network-tables.js'
import type { AnyNetwork } from './network-values.js'

export abstract class NetworkRow extends Space {
  protected readonly tables: NetworkTables
  protected readonly symmetry: NetworkSymmetry | null
  /** The number of processes. */
  protected readonly n: number
  protected readonly worldSlot: number
  /** The connectionless lane (set of channels), or -1. Lane 0 has the connections. */
  protected readonly mail: number
  /** The slots in which `next` may differ from `current`, each once. */
  private readonly changed: Int32Array
  private changes = 0
  private readonly isChanged: Uint8Array
  /** The steps of processes that make up the step to `next`: the first `stepCount` are valid. */
  protected readonly processSteps: number[] = []
  protected stepCount = 0

  constructor(
    protected network: AnyNetwork,
    symmetry: boolean,
  ) {
    const n = network.processes.length
    // A process's connections are a bit set in one integer.
    if (n > 30) throw new RangeError(`${n} processes; a network takes at most 30`)
    super(n + network.lanes * n * n + 1)
    this.n = n
    this.changed = new Int32Array(this.slots)
    this.isChanged = new Uint8Array(this.slots)
    this.worldSlot = this.slots - 1
    this.mail = network.mail?.lane ?? -1
    this.tables = new NetworkTables(network)
    const permutations = symmetry && network.symmetry !== undefined ? network.symmetry.permutations() : []
    this.symmetry =
      permutations.length > 1 ? new NetworkSymmetry(this.tables, this.slots, permutations) : null
  }

  protected override settle(): void {
    // Undo the changes of a step that an exception has interrupted.
    this.restore()
    super.settle()
    if (this.hasFingerprints) this.symmetry?.settle(this.current)
    this.canonize()
  }

  /** Sends a message. Except for mail, it is lost across a partition, or if the receiver has already closed the connection. */
  protected deliverLater(from: number, lane: number, to: number, token: number): void {
    const { channels } = this.tables
    const slot = slotOf(this.n, lane, from, to)
    if (lane === this.mail) return this.put(slot, this.tables.queue(this.next[slot]!, token))
    if (!this.tables.reaches(this.next[this.worldSlot]!, from, to)) return
    if (lane === 0 && channels.hasMark(this.next[slotOf(this.n, 0, to, from)]!)) return
    this.put(slot, channels.push(this.next[slot]!, token))
  }

  /** Sends the last packets of a connection, and closes it. `words` has their count and tokens from `at` on. @returns the index behind them */
  protected closeAfterLast(process: number, peer: number, at: number): number {
    const { words } = this.tables.effects
    const outgoing = slotOf(this.n, 0, process, peer)
    const before = this.next[outgoing]!
    for (let left = words[at++]!; left > 0; left--) this.deliverLater(process, 0, peer, words[at++]!)
    this.close(process, peer, this.next[outgoing] !== before)
    return at
  }

  /**
   * Closes a connection, and drops its packets. If the peer has closed it first, its mark is consumed. Otherwise the peer gets a
   * mark, unless the link is silent. With `isAfterLast`, the packets on their way to the peer still arrive.
   */
  protected close(process: number, peer: number, isAfterLast: boolean): void {
    const { channels } = this.tables
    const incoming = slotOf(this.n, 0, peer, process)
    const outgoing = slotOf(this.n, 0, process, peer)
    if (channels.hasMark(this.next[incoming]!)) {
      this.put(incoming, channels.afterFirstMark(this.next[incoming]!))
      this.put(outgoing, channels.upToLastMark(this.next[outgoing]!))
    } else {
      this.put(incoming, empty)
      const isSilent = this.tables.isSilent(this.next[this.worldSlot]!, process, peer)
      this.put(
        outgoing,
        isSilent
          ? channels.upToLastMark(this.next[outgoing]!)
          : channels.push(isAfterLast ? this.next[outgoing]! : empty, mark),
      )
    }
  }

  protected crash(crashed: readonly number[]): void {
    const { n } = this
    for (const process of crashed) for (let other = 0; other < n; other++) this.lose(process, other)
    for (const process of crashed)
      for (let other = 0; other < n; other++) if (!crashed.includes(other)) this.endConnection(process, other)
  }

  protected cut(a: number, b: number): void {
    this.lose(a, b)
    this.endConnection(a, b)
    this.endConnection(b, a)
  }

  /** Empties the channels between two processes, except mail. */
  private lose(a: number, b: number): void {
    for (let lane = 0; lane < this.network.lanes; lane++) {
      if (lane === this.mail) continue
      this.put(slotOf(this.n, lane, a, b), empty)
      this.put(slotOf(this.n, lane, b, a), empty)
    }
  }

  /** Ends the connection of a process to a peer that is gone, if there was one. */
  private endConnection(gone: number, peer: number): void {
    if (this.tables.isSilent(this.next[this.worldSlot]!, gone, peer)) return
    const connections = this.tables.connections(this.current[peer]! * this.n + peer)
    if ((connections & (1 << gone)) !== 0)
      this.put(slotOf(this.n, 0, gone, peer), this.tables.channels.push(empty, mark))
  }

  /** An empty channel adds nothing to the fingerprint: most of them are empty. */
  protected override toggle(slot: number, id: number): void {
    if (id !== empty || slot < this.n || slot === this.worldSlot) super.toggle(slot, id)
  }

  protected put(slot: number, id: number): void {
    const before = this.next[slot]!
    if (before === id) return
    this.toggle(slot, before)
    this.toggle(slot, id)
    this.next[slot] = id
    if (this.isChanged[slot] === 1) return
    this.isChanged[slot] = 1
    this.changed[this.changes++] = slot
  }

  /** Replaces the fingerprint by the one that all renamings of the state share. */
  protected canonize(): void {
    if (this.symmetry === null || !this.hasFingerprints) return
    this.symmetry.choose(this.current, this.next, this.changed, this.changes, this.low, this.high)
    this.low = this.symmetry.low
    this.high = this.symmetry.high
  }

  /** Resets `next` to `current`. */
  protected restore(): void {
    for (let at = 0; at < this.changes; at++) {
      const slot = this.changed[at]!
      this.next[slot] = this.current[slot]!
      this.isChanged[slot] = 0
    }
    this.changes = 0
    this.stepCount = 0
    this.low = this.currentLow
    this.high = this.currentHigh
  }
}
