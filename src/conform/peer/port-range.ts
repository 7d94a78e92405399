/** A pool of the ports that the user allows `zoospec conform peer` to use. Concurrent cases allocate from it. */
import { portsPerMember } from '../../base/io/ensemble-processes.js'
import { isFree } from '../../base/io/free-ports.js'
import { UnusableTarget } from '../io/unusable-target.js'
import { waitUntil } from '../suite/wait-until.js'

/** The largest ensembles of cases and schedules have five members. */
export const portsPerCase = 5 * portsPerMember
/** Milliseconds for which the killed server of the previous case may keep its ports: its shell can end before it. */
const maxEnd = 5000

export class PortRange {
  private readonly taken = new Set<number>()
  private latest: Promise<unknown> = Promise.resolve()

  constructor(
    private readonly first: number,
    private readonly last: number,
  ) {}

  /** How many cases have ports at the same time. */
  get cases(): number {
    return Math.floor((this.last - this.first + 1) / portsPerCase)
  }

  /** The lowest free ports. Rejects with {@link UnusableTarget} if other programs leave too few. */
  take(count: number): Promise<readonly number[]> {
    const next = this.latest.then(() => this.reserve(count))
    this.latest = next.catch(() => {})
    return next
  }

  release(ports: readonly number[]): void {
    for (const port of ports) this.taken.delete(port)
  }

  private async reserve(count: number): Promise<readonly number[]> {
    const found = await waitUntil(() => this.lowestFree(count), maxEnd, 50)
    if (found === undefined)
      throw new UnusableTarget(
        `a case needs ${count} ports, and fewer are free from ${this.first} to ${this.last}; choose other --ports`,
      )
    for (const port of found) this.taken.add(port)
    return found
  }

  private async lowestFree(count: number): Promise<readonly number[] | undefined> {
    const found: number[] = []
    for (let port = this.first; port <= this.last && found.length < count; port++)
      if (!this.taken.has(port) && (await isFree(port))) found.push(port)
    return found.length === count ? found : undefined
  }
}
