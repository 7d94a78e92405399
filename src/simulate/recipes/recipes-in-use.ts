/** Creates the workloads (locks, queues, …) and clients of a run of `zoospec simulate --recipes`, and calls their checks. */
import type { SessionId } from '../../../spec/vocabulary/index.js'
import { formatHex } from '../../core/tree/zxid.js'
import type { EnsembleClient, EnsembleClientOptions } from '../ensemble/ensemble-client.js'
import type { EventQueue } from '../ensemble/event-queue.js'
import type { InjectedFaults } from '../ensemble/oracle/injected-faults.js'
import type { SpecOrder } from '../ensemble/oracle/spec-order.js'
import { Violation } from '../ensemble/oracle/violation.js'
import type { Story } from '../ensemble/story.js'
import { RecipeClient } from './recipe-client.js'
import type { RecipeWorkload } from './recipe-workload.js'
import type { Workloads } from './workloads.js'

interface RecipesInUseOptions {
  readonly names: readonly string[]
  readonly known: Workloads
  /** The number of clients at any time. */
  readonly clients: number
  readonly order: SpecOrder
  readonly story: Story
  readonly queue: EventQueue
  /** Milliseconds for which a host's client may rely on a session that has ended, after the faults since some time. */
  grace(host: string, since: number): number
  readonly faults: InjectedFaults
  readonly tickTime: number
  validate(work: () => void): void
}

export class RecipesInUse {
  private readonly workloads: readonly RecipeWorkload[]
  private clients: RecipeClient[] = []

  constructor(private readonly options: RecipesInUseOptions) {
    const { names, known, order } = options
    const committed = {
      get tree() {
        return order.state.tree
      },
      isAlive: (session: SessionId) => order.isAlive(session),
    }
    this.workloads = names.map((name) => known[name]!(committed))
  }

  newClient(options: EnsembleClientOptions): EnsembleClient {
    const tell = (what: string): void => this.options.story.add(options.name, what)
    const client = new RecipeClient({
      ...options,
      tell,
      clients: this.options.clients,
      recipes: this.workloads,
    })
    this.clients.push(client)
    return client
  }

  /** A write is committed. */
  check(): void {
    for (const workload of this.workloads) workload.check?.()
  }

  /**
   * CLIENT-22, CLIENT-24: checks that an ended session's client stops relying on it within a grace period. That covers a server
   * that still answers after it has lost its leader, and a new lease of which the leader hasn't yet had a tick to learn.
   */
  ended(session: SessionId): void {
    // Each workload checks that holders with living sessions exclude each other. So no two clients see `isHeld` at once.
    const holder = this.clients.find((client) => !client.isGone && client.holdsIn(session))
    if (holder !== undefined && !this.options.faults.hasDriftedWithin(holder.sessionTimeout))
      throw new Violation(
        'SESSION-85',
        `${holder.name} sees isHeld, but its session ${formatHex(session)} has ended`,
      )
    const reliesOn = (): RecipeClient | undefined =>
      this.clients.find((client) => !client.isGone && client.reliesOn(session))
    const relying = reliesOn()
    if (relying === undefined) return
    const { queue, validate, tickTime } = this.options
    const since = queue.now - relying.sessionTimeout - tickTime
    const grace =
      this.options.grace(relying.tap.heardFrom, since) + relying.unconfirmedLease(queue.now - tickTime)
    queue.after(grace, () =>
      validate(() => {
        const client = reliesOn()
        if (client !== undefined)
          throw new Violation(
            'CLIENT-22',
            `${client.name} relies on session ${formatHex(session)}, which ended ${grace} ms ago`,
          )
      }),
    )
  }

  /** Every client has used each recipe for the last time. */
  get isFinished(): boolean {
    return this.clients.every(({ isGone, unfinished }) => isGone || unfinished.size === 0)
  }

  checkEnd(): void {
    const clients = this.clients.filter(({ isGone }) => !isGone)
    for (const { name, unfinished } of clients)
      for (const { progress } of unfinished)
        throw new Violation(progress, `${name} still waits, long after the last fault`)
    const names = clients.map(({ name }) => name)
    for (const workload of this.workloads) workload.checkEnd(names)
  }
}
