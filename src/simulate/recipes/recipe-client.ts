/** A simulated application that runs the real client library, and uses several recipes (locks, queues, …) concurrently. */
import { startClient } from '../../client/start-client.js'
import type { Client } from '../../client/recipes/client.js'
import type { Held } from '../../client/recipes/held.js'
import { hasCode, ZooKeeperError } from '../../client/zookeeper-error.js'
import type { EnsembleClient, EnsembleClientOptions } from '../ensemble/ensemble-client.js'
import { Violation } from '../ensemble/oracle/violation.js'
import { AnswerTimes } from './answer-times.js'
import { ClientTap } from './client-tap.js'
import { ProcessHost } from './process-host.js'
import type { RecipeWorkload, User } from './recipe-workload.js'

interface RecipeClientOptions extends EnsembleClientOptions {
  readonly recipes: readonly RecipeWorkload[]
  readonly clients: number
  /** Adds a line to the story of the run. */
  tell(what: string): void
}

/** The longest pause between two uses of a recipe, in milliseconds. */
const maxPause = 1500

/** Milliseconds for which a graceful shutdown waits for work in progress. */
const shutdownGrace = 3000
/** Further milliseconds for the application's own pauses during a shutdown. The deadline also adds a session timeout. */
const maxEnd = 8000
/** An upper limit of the library's retry delay, in ms. Leaks are checked this long after it has closed. */
const maxPauseOfClient = 1000

class CallTimeoutError extends Error {}

export class RecipeClient implements EnsembleClient {
  private client: Client | undefined
  private readonly host: ProcessHost
  readonly tap: ClientTap
  private readonly times: AnswerTimes
  private held: readonly Held[] = []
  private isBusy = true
  isGone = false
  /** Aborts when the process is told to end. */
  private readonly stopping = new AbortController()
  /** Settles when the process has nothing more to do. */
  private running: Promise<void> | undefined
  /** Recipes that the client still uses. */
  readonly unfinished: Set<RecipeWorkload>

  constructor(private readonly options: RecipeClientOptions) {
    this.unfinished = new Set(options.recipes)
    this.times = new AnswerTimes(options.queue)
    const tap = (this.tap = new ClientTap(options, this.times))
    this.host = new ProcessHost({
      ...options,
      opened: (host) => tap.opened(host),
      sent: (bytes) => options.validate(() => tap.sent(bytes)),
      received: (bytes) => options.validate(() => tap.received(bytes)),
    })
  }

  get name(): string {
    return this.options.name
  }

  get isReady(): boolean {
    return this.client?.state === 'connected'
  }

  get sessionId(): bigint {
    return this.client?.session.id ?? 0n
  }

  get sessionTimeout(): number {
    return this.client!.session.timeout
  }

  /** Whether the client's lease on this session is valid: it is sure that the session hasn't expired. */
  reliesOn(session: bigint): boolean {
    return this.client?.session.id === session && this.client.hasRecentAnswer
  }

  /** Whether the client believes that it holds a lock, or the like, in this session. */
  holdsIn(session: bigint): boolean {
    return this.sessionId === session && this.held.some(({ isHeld }) => isHeld)
  }

  /** CLIENT-24: the milliseconds for which the lease may be wrong, if it lapsed and was resumed after `since`; otherwise 0. */
  unconfirmedLease(since: number): number {
    return this.host.leaseResumedAt > since ? (this.sessionTimeout * 2) / 3 : 0
  }

  start(): void {
    this.running = this.run().catch((error: unknown) =>
      this.options.validate(() => {
        this.unlessEnding(error)
      }),
    )
  }

  pause(ms: number): void {
    this.times.paused(ms)
    this.host.stop()
    this.options.queue.after(ms, () => this.host.goOn())
  }

  endFaults(): void {
    this.host.goOn()
  }

  stopLoad(): void {
    this.isBusy = false
  }

  vanish(): void {
    this.isGone = true
    this.host.kill()
  }

  /** The application stops what it does, and closes its client after a while, whether or not all of it has stopped. */
  end(): void {
    const { queue, random, validate, timeOut, name, tell } = this.options
    tell('is told to end')
    this.isGone = true
    this.isBusy = false
    this.host.goOn()
    this.stopping.abort(new CallTimeoutError())
    let hasEnded = false
    const closing = this.host.sleep(random.part() * shutdownGrace).then(() => this.client?.close())
    void Promise.all([closing, this.running]).then(() => {
      hasEnded = true
      queue.after(maxPauseOfClient, () =>
        validate(() => {
          const [left] = this.host.left
          if (left !== undefined) throw new Violation('CLIENT-50', `${name} is closed, and leaves ${left}`)
        }),
      )
    })
    const { timeout } = this.client?.session ?? { timeout: timeOut }
    queue.after(shutdownGrace + timeout + maxEnd, () =>
      validate(() => {
        if (!hasEnded) throw new Violation('CLIENT-65', `${name} was told to end, and still waits`)
      }),
    )
  }

  /** Ignores errors that the client's shutdown causes. */
  private unlessEnding(error: unknown): void {
    if (error instanceof Violation || !this.stopping.signal.aborted) throw error
  }

  private async run(): Promise<void> {
    const { hosts, timeOut, recipes } = this.options
    const { signal } = this.stopping
    const client = await startClient(
      this.host,
      { servers: hosts.length, chroot: '' },
      { sessionTimeout: timeOut, signal },
    )
    this.client = client
    const all = recipes.flatMap((recipe) => [
      recipe.observe?.(this.user(client, false)),
      this.useOften(recipe, client),
    ])
    const untilEnd = async (work: Promise<void> | undefined): Promise<void> => {
      try {
        await work
      } catch (error) {
        this.unlessEnding(error)
      }
    }
    await Promise.all(all.map(untilEnd))
  }

  private async useOften(recipe: RecipeWorkload, client: Client): Promise<void> {
    const { random, tell, queue } = this.options
    try {
      while (this.isBusy) {
        await this.host.sleep(random.part() * maxPause)
        await recipe.use(this.user(client, false)).catch((error: unknown) => {
          if (error instanceof CallTimeoutError) return tell('has given up waiting')
          if (!hasCode(error, 'OperationTimeout')) throw error
          if (this.isTimelySince(queue.now - 2 * this.sessionTimeout))
            throw new Violation(
              'CLIENT-55',
              `${this.name} is refused as too slow, although its answers were fast`,
            )
          tell('is too slow to hold anything')
        })
      }
      if (this.isGone) return
      await recipe.use(this.user(client, true))
      this.unfinished.delete(recipe)
    } catch (error) {
      if (error instanceof Violation || this.isGone) throw error
      throw new Violation(
        recipe.progress,
        `${this.name}: ${error instanceof ZooKeeperError ? error.message : (error as Error).stack}`,
      )
    }
  }

  private isTimelySince(time: number): boolean {
    return this.isReady && this.times.isTimelySince(time)
  }

  private holds(held: Held): void {
    const since = this.options.queue.now
    this.held = [...this.held.filter(({ isHeld }) => isHeld), held]
    held.signal.addEventListener('abort', () => {
      if (!this.isGone && hasCode(held.signal.reason, 'ConnectionLoss') && this.isTimelySince(since))
        this.violates('CLIENT-54', 'has lost its lease, although its answers were fast')
    })
  }

  private inTime<Result>(call: Promise<Result>): Promise<Result> {
    const interval = this.sessionTimeout / 20
    // Both the client and this check poll, so half a timeout is tolerated.
    let left = 4.5 * this.sessionTimeout
    const poll = (): void => {
      if (this.isReady) left -= interval
      if (left > 0) cancel = this.host.after(interval, poll)
      else this.violates('CLIENT-55', 'still waits for a call after four timeouts with a connection')
    }
    let cancel = this.host.after(interval, poll)
    return call.finally(() => cancel())
  }

  private violates(rule: string, what: string): void {
    this.options.validate(() => {
      throw new Violation(rule, `${this.name} ${what}`)
    })
  }

  /** The interface for a workload. `isLast` marks its final use after the load has stopped, which is never aborted. */
  private user(client: Client, isLast: boolean): User {
    const { name, random, tell, clients } = this.options
    return {
      name,
      client,
      random,
      isLast,
      tell,
      clients,
      holds: (held) => this.holds(held),
      inTime: (call) => this.inTime(call),
      sleep: (ms) => this.host.sleep(ms),
      timeoutSignal: (max, part = 1 / 4) => {
        const { signal } = this.stopping
        if (isLast || random.part() >= part) return isLast ? undefined : signal
        const ending = new AbortController()
        this.host.later(random.part() * max, () => ending.abort(new CallTimeoutError()))
        return AbortSignal.any([ending.signal, signal])
      },
    }
  }
}
