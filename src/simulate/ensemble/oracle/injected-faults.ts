/**
 * Records which servers and links each injected fault affects, and until when. Oracles look up their exemptions here, because a
 * wrong server can also report a wrong reason.
 */
import { maxPause, slowestDisk } from '../../overload/small-limits.js'
import type { EventQueue } from '../event-queue.js'
import type { Fault } from '../fault.js'

/** Where a fault acts: `[1, 2]` is the link between servers 1 and 2, and `[1, 1]` is the machine of server 1. */
type Place = readonly [number, number]

interface Entry {
  readonly fault: Fault
  readonly place: Place
  endsAt: number
}

/** The milliseconds of the slowest fsync without a fault. */
export const maxSyncTime = 60

/** Whether a fault only slows its server down, within `syncLimit`. It justifies no loss of a session. */
export const isMild = (fault: Fault): boolean =>
  fault.type === 'slowLearner' || (fault.type === 'slowDisk' && fault.factor <= slowestDisk)

export class InjectedFaults {
  private readonly entries: Entry[] = []

  constructor(
    private readonly queue: Pick<EventQueue, 'now'>,
    private readonly sids: readonly number[],
    private readonly config: { readonly tickTime: number; readonly syncLimit: number },
  ) {}

  add(fault: Fault): void {
    const endsAt = this.queue.now + ('for' in fault ? fault.for : 0)
    for (const place of this.findPlaces(fault)) this.entries.push({ fault, place, endsAt })
  }

  /** Ends the faults of some servers, and of the links between them. */
  heal(sids = this.sids): void {
    for (const entry of this.entries)
      if (entry.fault.type !== 'pauseLeader' && entry.place.every((sid) => sids.includes(sid)))
        entry.endsAt = Math.min(entry.endsAt, this.queue.now)
  }

  /**
   * The faults of a server's machine, and of its link to a peer.
   * @param since earlier faults are left out. By default, servers get two ticks to react
   */
  affecting(sid: number, peer = sid, since = this.queue.now - 2 * this.config.tickTime): readonly Fault[] {
    return this.entries
      .filter(({ place }) => place.includes(sid) && place.every((each) => each === sid || each === peer))
      .filter(({ fault, endsAt }) => endsAt + this.aftermathOf(fault) >= since)
      .map(({ fault }) => fault)
  }

  /** Whether a server's clock has run at another rate in the last milliseconds. */
  hasDriftedWithin(ms: number): boolean {
    return this.entries.some(
      ({ fault, endsAt }) => fault.type === 'clockRate' && endsAt >= this.queue.now - ms,
    )
  }

  private findPlaces(fault: Fault): readonly Place[] {
    const { sids } = this
    const machines = (of: readonly number[]) => of.map((sid): Place => [sid, sid])
    const links = (from: readonly number[], to = sids) =>
      from.flatMap((a) => to.filter((b) => a !== b).map((b): Place => [a, b]))
    switch (fault.type) {
      case 'slowDisk':
      case 'fullDisk':
      case 'unwritableLists':
      case 'hungDisk':
      case 'clockRate':
        return machines([fault.sid])
      case 'reconfigure':
        return machines(sids)
      case 'cut':
      case 'slowLink':
        return [[fault.from, fault.to]]
      case 'reset':
        return [[fault.a, fault.b]]
      case 'isolate':
      case 'thinLink':
      case 'slowLearner':
        return links([fault.sid])
      case 'dropConnections':
        return links(fault.sids)
      case 'split':
        return links(
          fault.side,
          sids.filter((sid) => !fault.side.includes(sid)),
        )
      case 'slowNetwork':
        return links(sids)
      case 'pauseLeader':
        return fault.for > maxPause ? links(sids) : []
      default:
        // The others affect only clients, names, housekeeping or wall clocks, or they end a process, which the oracles see directly.
        return []
    }
  }

  /** Milliseconds after a fault's end in which an fsync or a packet may still be late, or a broken connection unnoticed. */
  private aftermathOf(fault: Fault): number {
    const { tickTime, syncLimit } = this.config
    if (fault.type === 'slowDisk') return fault.factor * maxSyncTime
    if (fault.type === 'slowNetwork') return 10 * fault.most
    return 'for' in fault ? 0 : syncLimit * tickTime
  }
}
