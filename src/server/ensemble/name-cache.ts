/** ENSEMBLE-25: a DNS cache with the last answer for each member's host, so that a failover doesn't depend on DNS. */
import type { Clock } from '../../base/platform/clock.js'
import { reasonOf } from '../../base/platform/connect-first.js'
import type { Logger } from '../../base/platform/logger.js'
import type { NameResolver } from '../../base/platform/peer-network.js'

/** Milliseconds that a look-up may take before the last answer is used. */
const lookupTimeout = 200

interface Lookup {
  readonly result: Promise<readonly string[]>
  readonly deadline: number
}

export class NameCache {
  private readonly answers = new Map<string, readonly string[]>()
  /** A host has one look-up at a time: slow ones would queue up before those of other hosts. */
  private readonly pending = new Map<string, Lookup>()

  /** @param hosts those of the current members. Others aren't cached, since any peer can announce any name. */
  constructor(
    private readonly lookup: NameResolver,
    private readonly hosts: () => readonly string[],
    private readonly clock: Clock,
    private readonly logger: Logger,
  ) {}

  /** The current answer, or the last one if the look-up fails or is slow. */
  readonly resolve: NameResolver = (host) => {
    if (!this.hosts().includes(host)) return this.lookup(host)
    const pending = this.start(host)
    const last = this.answers.get(host)
    if (last === undefined) return pending.result
    return new Promise((resolve, reject) => {
      const cancel = this.clock.every(Math.max(1, pending.deadline - this.clock.elapsed()), () => {
        cancel()
        this.warn(host, `no answer within ${lookupTimeout} ms`, last)
        resolve(last)
      })
      void pending.result.then(resolve, reject).finally(cancel)
    })
  }

  /** Looks up all members: this server may first connect to one of them when the name service is down. */
  refresh(): void {
    const hosts = this.hosts()
    for (const host of this.answers.keys()) if (!hosts.includes(host)) this.answers.delete(host)
    // A host without an address is reported when a connection needs it.
    for (const host of hosts) this.start(host).result.catch(() => {})
  }

  private start(host: string): Lookup {
    const lookup = this.pending.get(host) ?? {
      result: this.update(host),
      deadline: this.clock.elapsed() + lookupTimeout,
    }
    this.pending.set(host, lookup)
    return lookup
  }

  private async update(host: string): Promise<readonly string[]> {
    try {
      const answer = await this.lookup(host)
      this.answers.set(host, answer)
      return answer
    } catch (error) {
      // Even ENOTFOUND may be an outage: glibc reports only the result of the last source in nsswitch.conf.
      const last = this.answers.get(host)
      if (last === undefined) throw error
      this.warn(host, reasonOf(error), last)
      return last
    } finally {
      this.pending.delete(host)
    }
  }

  private warn(host: string, why: string, last: readonly string[]): void {
    this.logger.warn({ host }, `can't look up ${host} (${why}); using the last answer, ${last.join(', ')}`)
  }
}
