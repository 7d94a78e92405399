/** RPC proxies for the model checker's workers: one asynchronous interface, whether a worker runs in this thread or in its own. */
import type { ExplorerOptions, Report } from '../engine/explorer.js'
import {
  distinctStates,
  generatedStates,
  makeSharedCounters,
  type SharedCounters,
  stopAll,
  total,
} from '../engine/shared-counters.js'
import { isOutOfMemory } from '../model/findings.js'
import { InputError } from '../model/input-error.js'
import type { SpaceSource } from '../model/space.js'
import { ExplorerWorker, type PoolWorker } from '../engine/worker.js'
import { startThread } from './start-thread.js'
import type { Job, JobResult } from '../engine/jobs.js'

/** What a thread of the pool begins a run with. */
export interface PoolWorkerStart {
  readonly source: SpaceSource
  readonly table: ArrayBufferLike
  readonly options: ExplorerOptions
  readonly shared: SharedCounters
  readonly number: number
}

/** A call of a worker's method in another thread. */
export type WorkerCall = { readonly method: keyof ExplorerWorker; readonly args: readonly unknown[] }
type Request = WorkerCall | { readonly job: Job; readonly shared: SharedCounters }
/** A message to a thread: a request, the start of an exploration, or its end (null). */
export type ThreadMessage = Request | { readonly begin: PoolWorkerStart | null }
export type CallResult = { readonly value: unknown } | { readonly error: PlainError }
type PlainError = Required<Pick<Error, 'name' | 'message' | 'stack'>>

/** Milliseconds that the explorer of this thread runs before it lets signals and timers in. */
const timeSliceMs = 25

export function invoke(worker: ExplorerWorker, call: WorkerCall): unknown {
  return Reflect.apply(worker[call.method], worker, call.args)
}

/** A proxy that passes each call of a method to `ask`. */
function poolWorker(ask: (call: WorkerCall) => Promise<unknown>, end: () => Promise<void>): PoolWorker {
  const names = Object.getOwnPropertyNames(ExplorerWorker.prototype).filter(
    (name) => name !== 'constructor',
  ) as WorkerCall['method'][]
  const calls = names.map((name) => [name, (...args: unknown[]) => ask({ method: name, args })])
  return { ...Object.fromEntries(calls), end }
}

/** The worker in this thread. Its calls are deferred by a microtask, so that the other threads get theirs before it blocks. */
export function localWorker(worker: ExplorerWorker): PoolWorker {
  let sliceEnds = performance.now() + timeSliceMs
  const soon = <T>(result: () => T | Promise<T>): Promise<T> => Promise.resolve().then(result)
  async function explore(milliseconds: number): Promise<Report> {
    const deadline = performance.now() + milliseconds
    const findings: Report['findings'][number][] = []
    for (;;) {
      const report = worker.explore(timeSliceMs)
      findings.push(...report.findings)
      if (performance.now() > sliceEnds) {
        await new Promise<void>((resolve) => setImmediate(resolve))
        sliceEnds = performance.now() + timeSliceMs
      }
      if (report.status !== 'paused' || performance.now() > deadline) return { ...report, findings }
    }
  }
  const ask = (call: WorkerCall) => soon(() => invoke(worker, call))
  return { ...poolWorker(ask, async () => {}), explore: (milliseconds) => soon(() => explore(milliseconds)) }
}

/** Idle threads, kept for the next runs. Loading the checker in a new one takes longer than most short runs. */
const spares: ExplorerThread[] = []
/** A larger run may leave much memory behind, so its thread isn't reused. */
const maxStatesToReuse = 200_000

/** A worker in a thread of its own. */
export function threadWorker(start: PoolWorkerStart): PoolWorker {
  const thread = takeThread()
  thread.begin(start)
  let isEnded = false
  const ask = (call: WorkerCall) => (isEnded ? Promise.reject(endedError()) : thread.ask(call))
  return poolWorker(ask, async () => {
    if (isEnded) return
    isEnded = true
    return release(thread, total(start.shared, distinctStates) <= maxStatesToReuse)
  })
}

/** Only a model's function that never returns keeps a job from making progress for so many seconds. */
const maxStalledSeconds = 300

/** Runs a job in a thread. The result is undefined if its memory runs out, or if a function never returns. */
export async function runJob<Of extends Job>(
  job: Of,
  signal: AbortSignal,
): Promise<JobResult<Of> | undefined> {
  const thread = takeThread()
  const shared = makeSharedCounters(1)
  const stop = () => stopAll(shared)
  if (signal.aborted) stop()
  signal.addEventListener('abort', stop)
  let [progress, stalled, isGivenUp] = [0, 0, false]
  const watch = setInterval(() => {
    const now = total(shared, generatedStates)
    stalled = now === progress ? stalled + 1 : 0
    progress = now
    isGivenUp = stalled > (signal.aborted ? 1 : maxStalledSeconds)
    if (isGivenUp) void thread.end()
  }, 1000)
  try {
    return (await thread.ask({ job, shared })) as JobResult<Of>
  } catch (error) {
    if (!isGivenUp && !isOutOfMemory(error)) throw error
    return undefined
  } finally {
    clearInterval(watch)
    signal.removeEventListener('abort', stop)
    await release(thread, true)
  }
}

/** The thread that was released last, since it probably has the memo tables that the next run needs. */
function takeThread(): ExplorerThread {
  const spare = spares.pop()
  return spare?.isIdle === true ? spare.wake() : new ExplorerThread()
}

async function release(thread: ExplorerThread, isReusable: boolean): Promise<void> {
  if (!isReusable || !thread.isIdle) return thread.end()
  thread.rest()
  spares.push(thread)
}

interface PendingCall {
  resolve(value: unknown): void
  reject(error: Error): void
}

const endedError = (): Error => new Error('a worker thread exited during the search')

/** A thread that answers in the order in which it is asked; when it dies, what waits is rejected. */
class ExplorerThread {
  private readonly thread = startThread({ task: 'explore' })
  private readonly waiting: PendingCall[] = []
  private dead: Error | null = null
  /** After an error or a full heap it takes no other run. */
  private isSpent = false

  constructor() {
    this.thread.on('message', (result: CallResult) => {
      // A result may arrive after the thread's uncaught error, which has rejected its call.
      if (this.dead !== null) return
      const { resolve, reject } = this.waiting.shift()!
      this.isSpent ||= 'error' in result || (result.value as Report | undefined)?.status === 'heap'
      if ('value' in result) resolve(result.value)
      else reject(errorOf(result.error))
    })
    this.thread.on('error', (error: Error & { readonly code?: string }) => {
      const isFull = error.code === 'ERR_WORKER_OUT_OF_MEMORY'
      this.die(isFull ? new RangeError('allocation failed in a thread') : error)
    })
    this.thread.on('exit', () => this.die(this.dead ?? endedError()))
  }

  get isIdle(): boolean {
    return this.dead === null && !this.isSpent && this.waiting.length === 0
  }

  wake(): this {
    this.thread.ref()
    return this
  }

  begin(start: PoolWorkerStart): void {
    this.thread.postMessage({ begin: start } satisfies ThreadMessage)
  }

  ask(call: Request): Promise<unknown> {
    if (this.dead !== null) return Promise.reject(this.dead)
    return new Promise((resolve, reject) => {
      this.waiting.push({ resolve, reject })
      this.thread.postMessage(call)
    })
  }

  /** Drops the states of its run, and lets the process end. */
  rest(): void {
    this.thread.postMessage({ begin: null } satisfies ThreadMessage)
    this.thread.unref()
  }

  async end(): Promise<void> {
    await this.thread.terminate()
  }

  private die(error: Error): void {
    this.dead = error
    for (const { reject } of this.waiting.splice(0)) reject(error)
  }
}

function errorOf({ name, message, stack }: PlainError): Error {
  const error = new ({ RangeError, InputError }[name] ?? Error)(message)
  error.stack = stack
  return error
}
