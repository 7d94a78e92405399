/** Connections that no server uses: those that have not identified themselves yet, and those that are left (ELECTION-79). */
import type { Link } from '../../base/platform/peer-network.js'

export class UnusedLinks {
  /** Since when, in milliseconds of a monotonic clock; undefined until the next look at the clock. */
  private readonly since = new Map<Link, number | undefined>()

  add(link: Link): void {
    this.since.set(link, undefined)
  }

  delete(link: Link): void {
    this.since.delete(link)
  }

  get all(): readonly Link[] {
    return [...this.since.keys()]
  }

  /** Those that have been unused for `timeout` milliseconds. */
  overdue(now: number, timeout: number): readonly Link[] {
    const links: Link[] = []
    for (const [link, since] of this.since) {
      if (since === undefined) this.since.set(link, now)
      else if (now - since >= timeout) links.push(link)
    }
    return links
  }
}
