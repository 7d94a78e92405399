/**
 * Supervises the server under test (the "target") during a conformance run: detects that it has crashed, hangs or commits no writes, and
 * restarts it. To isolate the case that caused the outage, the suite reruns the cases in flight one at a time. It does
 * the same, without an outage, if the target answers again once the suite has stopped its load.
 */
import { NoAnswer } from '../ask-within.js'
import type { Case } from '../case.js'
import { UnusableTarget } from '../../io/unusable-target.js'
import { type Failure, outage, type TargetServers } from '../target/target-servers.js'
import { succeeds, withLimit } from '../with-limit.js'

/** The target has stopped serving, although no case has stopped it. */
export interface Outage extends Failure {
  /** The cases that were running. */
  readonly cases: readonly Case[]
}

/** The result of some work; `failure` if the target crashed or hung during it. */
interface WorkOutcome<T> {
  /** Undefined if the work couldn't run, or if other work may have crashed the target. */
  readonly value?: T
  readonly failure?: Failure
}

export class Supervisor {
  /** Set once the target is down for good. */
  lost: Failure | undefined
  private readonly lock = new ReadWriteLock()
  outageCount = 0
  /** The number of running cases at the latest outage. */
  suspects = 0
  private runningCheck: Promise<Failure | undefined> | undefined
  private readonly running = new Set<Case>()
  /** The concurrent work that is sending requests. */
  readonly load = new Set<Promise<unknown>>()
  /** Set while a check needs a target without load. It holds the cases that were running before. */
  private stoppedCases: readonly Case[] | undefined
  /** How often a check has stopped the load. */
  stopCount = 0

  constructor(
    readonly servers: TargetServers,
    private readonly onOutage?: (outage: Outage) => void,
  ) {}

  /** Reports an outage. One that doesn't recur is blamed on no case, and still fails the run. */
  record(failure: Failure): void {
    const cases = this.stoppedCases ?? [...this.running]
    this.suspects = cases.length
    this.onOutage?.({ ...failure, cases })
  }

  /** Runs a probe beside others, and again alone if the target went down meanwhile. */
  async runProbe<T>(work: () => Promise<T>, isFine: (value: T) => boolean): Promise<WorkOutcome<T>> {
    using turn = await this.takeTurn('shared')
    let outcome
    while (outcome === undefined) outcome = await turn.supervise(work(), isFine)
    return outcome
  }

  async takeTurn(mode: TurnMode, of?: Case): Promise<Turn> {
    const turn = new Turn(this, mode, of)
    await turn.take()
    return turn
  }

  /** Waits until a case may run, and returns the function that ends its turn. */
  async acquire(isShared: boolean, of: Case | undefined): Promise<() => void> {
    const release = await (isShared ? this.lock.acquireShared() : this.lock.acquire())
    const end = await this.begin(of)
    return () => {
      end()
      release()
    }
  }

  /** Counts a case as running, until the returned function is called. */
  private async begin(of: Case | undefined): Promise<() => void> {
    while (this.stoppedCases !== undefined) await this.runningCheck
    if (of === undefined) return () => {}
    this.running.add(of)
    return () => void this.running.delete(of)
  }

  /** Runs a health check, and returns the failure, if any. Afterwards the target serves again or is {@link lost}. */
  async check(): Promise<Failure | undefined> {
    // A check that is under way may have missed the latest work.
    const earlier = await this.runningCheck
    if (earlier !== undefined || this.lost !== undefined) return earlier ?? this.lost
    this.runningCheck ??= this.servers
      .checkServers(() => this.stopLoad())
      .then((failure) => {
        if (failure !== undefined) {
          this.outageCount++
          this.record(failure)
        }
        if (failure?.isPermanent === true) this.lost = failure
        this.runningCheck = undefined
        this.stoppedCases = undefined
        return failure
      })
    return this.runningCheck
  }

  /** Starts no other work until the check has ended, and waits for the work that is running. */
  private stopLoad(): Promise<unknown> {
    this.stoppedCases = [...this.running]
    this.stopCount++
    return Promise.allSettled(this.load)
  }
}

/** A case that is `alone` has the target to itself except while it waits. An `exclusive` one keeps it throughout. */
type TurnMode = 'shared' | 'alone' | 'exclusive'

/** The maximum number of attempts at work that finds the target down. */
const maxAttempts = 3

/** A step that takes longer than this many milliseconds is waiting for a timeout. */
const maxStepTime = 400

/**
 * A case's use of the target. While a case that is alone only waits, it lets the next one run, so that their timeouts overlap. It takes
 * its turn again before it writes, because its writes could hide a reused zxid in the other case (SERVICE-20).
 */
export class Turn implements Disposable {
  private release: (() => void) | undefined
  private attempts = 0
  /** Set if the work began as a shared one, and now runs again to find the cause of an outage. */
  private isRerun = false
  /** The number of outages before the health check that precedes a rerun. */
  private outagesBefore: number | undefined

  constructor(
    private readonly supervisor: Supervisor,
    private mode: TurnMode,
    private readonly of: Case | undefined,
  ) {}

  async take(): Promise<void> {
    this.release ??= await this.supervisor.acquire(this.mode === 'shared', this.of)
  }

  /** Lets other cases run until {@link take}, if the mode allows that. */
  leave(): void {
    if (this.mode === 'alone') this[Symbol.dispose]()
  }

  [Symbol.dispose](): void {
    this.release?.()
    this.release = undefined
  }

  /** Waits for a step, and leaves the turn if it takes long. A case that has frozen the server keeps it, so that it alone is blamed. */
  async leaveIfSlow(step: Promise<void>): Promise<void> {
    if (this.mode !== 'alone' || this.release === undefined) return step
    let hasEnded = false
    const ending = succeeds(step).then(() => (hasEnded = true))
    const isSlow = (await withLimit(ending, maxStepTime)) === undefined
    if (isSlow && (await this.supervisor.servers.areCommitting()) && !hasEnded) this.leave()
    return step
  }

  /**
   * Awaits work that has just begun, checks the servers, and assigns the blame for an outage. Returns undefined if the work must run
   * again. Throws {@link UnusableTarget} if it can't be done on a running target.
   * @param isFine whether the result shows a running target, so that no check is needed
   */
  async supervise<T>(work: Promise<T>, isFine: (value: T) => boolean): Promise<WorkOutcome<T> | undefined> {
    const outcome = await (this.mode === 'shared'
      ? this.superviseShared(work, isFine)
      : this.superviseAlone(work, isFine))
    if (outcome !== undefined || !this.isRerun) return outcome
    const { supervisor } = this
    this.outagesBefore = supervisor.outageCount
    // Another rerun may have crashed the restarted servers too.
    await supervisor.check()
    return supervisor.lost && { failure: supervisor.lost }
  }

  private async superviseShared<T>(
    work: Promise<T>,
    isFine: (value: T) => boolean,
  ): Promise<WorkOutcome<T> | undefined> {
    const { supervisor } = this
    const { outageCount, stopCount, load } = supervisor
    const attempting = attempt(work)
    load.add(attempting)
    const found = await attempting.finally(() => load.delete(attempting))
    if ('value' in found && isFine(found.value)) return found
    const failure = supervisor.outageCount === outageCount ? await supervisor.check() : outage('down')
    if (failure === undefined && supervisor.stopCount === stopCount) return valueOf(found)
    // Without a server there is no rerun. The first result counts only if no other case was running.
    if (supervisor.lost !== undefined)
      return { ...(supervisor.suspects === 1 && found), failure: supervisor.lost }
    this[Symbol.dispose]()
    this.mode = 'exclusive'
    this.isRerun = true
    await this.take()
    return undefined
  }

  private async superviseAlone<T>(
    work: Promise<T>,
    isFine: (value: T) => boolean,
  ): Promise<WorkOutcome<T> | undefined> {
    const { supervisor } = this
    const before = this.outagesBefore ?? supervisor.outageCount
    const mayRetry = ++this.attempts < maxAttempts
    const found = await attempt(work.finally(() => this.take()))
    if ('value' in found && isFine(found.value)) return found
    // Other work has crashed the target while this work was waiting.
    if (supervisor.outageCount !== before && supervisor.lost !== undefined)
      return { failure: supervisor.lost }
    if (supervisor.outageCount !== before && mayRetry) return undefined
    const { stopCount } = supervisor
    const failure = supervisor.lost ?? (await supervisor.check())
    // The backlog of earlier work has kept it from beginning.
    if (failure === undefined && 'error' in found && supervisor.stopCount !== stopCount && mayRetry)
      return undefined
    if (failure === undefined) return valueOf(found)
    if ('value' in found) return { ...found, failure }
    // Work that couldn't begin didn't crash the target. Earlier work did, with a delay.
    return supervisor.lost === undefined && mayRetry ? undefined : { failure }
  }
}

/** A readers-writer lock: exclusive work waits for all running work, and later work waits for it. Both methods return the release. */
class ReadWriteLock {
  private readonly readers = new Set<Promise<unknown>>()
  private last: Promise<unknown> = Promise.resolve()

  async acquireShared(): Promise<() => void> {
    for (let last: unknown; last !== this.last;) {
      last = this.last
      await last
    }
    const { promise, resolve } = Promise.withResolvers<void>()
    this.readers.add(promise)
    return () => {
      this.readers.delete(promise)
      resolve()
    }
  }

  async acquire(): Promise<() => void> {
    const previous = this.last
    const { promise, resolve: release } = Promise.withResolvers<void>()
    this.last = promise
    await previous
    await Promise.all(this.readers)
    return release
  }
}

type Attempt<T> = { readonly value: T } | { readonly error: Error }

async function attempt<T>(work: Promise<T>): Promise<Attempt<T>> {
  try {
    return { value: await work }
  } catch (error) {
    if (error instanceof UnusableTarget || error instanceof NoAnswer) return { error }
    throw error
  }
}

function valueOf<T>(found: Attempt<T>): WorkOutcome<T> {
  if ('value' in found) return found
  throw found.error
}
