/**
 * Supervises the server under test (the "target") during a conformance run: detects that it has crashed, hangs or commits no writes, and
 * restarts it. To isolate the case that caused the outage, the suite reruns the cases in flight one at a time. It does
 * the same, without an outage, if the target answers again once the suite has stopped its load.
 */
import { NoAnswer } from '../ask-within.js'
import type { Case } from '../case.js'
import { UnusableTarget } from '../../io/unusable-target.js'
import { type Failure, outage, type TargetServers } from './target-servers.js'
import { ReadWriteLock, Turn } from './turns.js'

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

export class Outages {
  /** Set once the target is down for good. */
  lost: Failure | undefined
  private readonly lock = new ReadWriteLock()
  private outageCount = 0
  /** The number of running cases at the latest outage. */
  private suspects = 0
  private runningCheck: Promise<Failure | undefined> | undefined
  private readonly running = new Set<Case>()
  /** The concurrent work that is sending requests. */
  private readonly load = new Set<Promise<unknown>>()
  /** Set while a check needs a target without load. It holds the cases that were running before. */
  private stoppedCases: readonly Case[] | undefined
  private stopCount = 0

  constructor(
    private readonly servers: TargetServers,
    private readonly onOutage?: (outage: Outage) => void,
  ) {}

  /** Reports an outage. One that doesn't recur is blamed on no case, and still fails the run. */
  record(failure: Failure): void {
    const cases = this.stoppedCases ?? [...this.running]
    this.suspects = cases.length
    this.onOutage?.({ ...failure, cases })
  }

  /**
   * Runs work that may end the target, concurrently with other work. Throws {@link UnusableTarget} if it can't be done on a running target.
   * @param isFine whether the result shows a running target, so that no check is needed
   */
  async run<T>(work: () => Promise<T>, isFine: (value: T) => boolean, of?: Case): Promise<WorkOutcome<T>> {
    const { first, failure, wasOverloaded } = await this.together(of, async () => {
      const [before, stops] = [this.outageCount, this.stopCount]
      const attempting = attempt(work)
      this.load.add(attempting)
      const first = await attempting.finally(() => this.load.delete(attempting))
      if ('value' in first && isFine(first.value)) return { first }
      const failure = this.outageCount === before ? await this.check() : outage('down')
      return { first, failure, wasOverloaded: this.stopCount !== stops }
    })
    if (failure === undefined && wasOverloaded !== true) return valueOf(first)
    // Without a server there is no rerun. The first result counts only if no other case was running.
    if (this.lost !== undefined) return { ...(this.suspects === 1 && first), failure: this.lost }
    const repeat = async () => {
      // Another rerun may have crashed the restarted servers too.
      await this.check()
      if (this.lost !== undefined) throw new UnusableTarget(this.lost.text)
      return work()
    }
    return this.runAlone(repeat, isFine, of)
  }

  /** The same without other work at the same time, unless the work leaves its turn while it waits. */
  async runAlone<T>(
    work: (turn: Turn) => Promise<T>,
    isFine: (value: T) => boolean,
    of?: Case,
  ): Promise<WorkOutcome<T>> {
    const turn = new Turn(
      () => this.acquire(of),
      () => this.servers.areCommitting(),
    )
    await turn.take()
    try {
      for (let times = 1; ; times++) {
        const before = this.outageCount
        const found = await attempt(() => work(turn).finally(() => turn.take()))
        if ('value' in found && isFine(found.value)) return found
        // Other work has crashed the target while this work was waiting.
        if (this.outageCount !== before && this.lost !== undefined) return { failure: this.lost }
        if (this.outageCount !== before && times < maxAttempts) continue
        const stops = this.stopCount
        const failure = this.lost ?? (await this.check())
        // The backlog of earlier work has kept it from beginning.
        if (failure === undefined && 'error' in found && this.stopCount !== stops && times < maxAttempts)
          continue
        if (failure === undefined) return valueOf(found)
        if ('value' in found) return { ...found, failure }
        // Work that couldn't begin didn't crash the target. Earlier work did, with a delay.
        if (this.lost !== undefined || times === maxAttempts) return { failure }
      }
    } finally {
      turn.leave()
    }
  }

  private together<T>(of: Case | undefined, work: () => Promise<T>): Promise<T> {
    return this.lock.together(async () => {
      const end = await this.begin(of)
      return work().finally(end)
    })
  }

  private async acquire(of: Case | undefined): Promise<() => void> {
    const release = await this.lock.acquire()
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

/** The maximum number of attempts at a task that finds the target down. */
const maxAttempts = 3

type Attempt<T> = { readonly value: T } | { readonly error: Error }

async function attempt<T>(work: () => Promise<T>): Promise<Attempt<T>> {
  try {
    return { value: await work() }
  } catch (error) {
    if (error instanceof UnusableTarget || error instanceof NoAnswer) return { error }
    throw error
  }
}

function valueOf<T>(found: Attempt<T>): WorkOutcome<T> {
  if ('value' in found) return found
  throw found.error
}
