/** Simulated DNS, with slow failures. A process runs two look-ups at a time, as Node does, so slow ones delay the others. */
import type { PeerNetwork, NameResolver } from '../../base/platform/peer-network.js'
import type { EventQueue } from './event-queue.js'

const threads = 2

export class NameService {
  /** The names that can't be resolved, with the milliseconds until a look-up fails. */
  readonly failing = new Map<string, number>()
  failures = 0
  /** Ends each running look-up. */
  private readonly running = new Set<() => void>()

  constructor(private readonly queue: EventQueue) {}

  /** The look-ups of one process. */
  newResolver(): NameResolver {
    const waiting: (() => void)[] = []
    let busy = 0
    return async (name) => {
      if (busy < threads) busy++
      else await new Promise<void>((start) => waiting.push(start))
      await this.wait(this.failing.get(name) ?? 0)
      if (waiting.length === 0) busy--
      else waiting.shift()!()
      if (!this.failing.has(name)) return [name]
      this.failures++
      throw Object.assign(new Error(`getaddrinfo EAI_AGAIN ${name}`), { code: 'EAI_AGAIN' })
    }
  }

  /** A network that looks up a host before it listens or connects. The look-up counts against the timeout. */
  attach(network: PeerNetwork, resolve: NameResolver): PeerNetwork {
    const { queue } = this
    return {
      listen: async (at, accept) => {
        if (at.host !== null) await resolve(at.host)
        return network.listen(at, accept)
      },
      connect: async (to, timeout, listener) => {
        const deadline = queue.now + timeout
        await new Promise((found, reject) => {
          resolve(to.host!).then(found, reject)
          queue.at(deadline, () => reject(new Error(`no address of ${to.host}`)))
        })
        return network.connect(to, deadline - queue.now, listener)
      },
    }
  }

  heal(): void {
    this.failing.clear()
    for (const finish of this.running) finish()
  }

  private wait(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const finish = () => {
        this.running.delete(finish)
        resolve()
      }
      this.running.add(finish)
      this.queue.after(ms, finish)
    })
  }
}
