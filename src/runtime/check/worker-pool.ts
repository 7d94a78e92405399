/** The workers of a run, in this thread or in others, behind one interface. */
import { Worker } from 'node:worker_threads'
import { getHeapStatistics } from 'node:v8'
import type { ExplorerOptions, Report } from '../../check/engine/explorer.js'
import type { SharedCounters } from '../../check/engine/shared-counters.js'
import type { SpaceSource } from '../../check/model/space.js'
import { ExplorerWorker, type PoolWorker } from '../../check/engine/worker.js'

/** What a thread of the pool is started with. */
export interface PoolWorkerStart {
  readonly task: 'explore'
  readonly source: SpaceSource
  readonly table: ArrayBufferLike
  readonly options: ExplorerOptions
  readonly shared: SharedCounters
  readonly number: number
}

/** A question to a worker in another thread, and its answer. */
export type Question = { readonly ask: keyof ExplorerWorker; readonly with: readonly unknown[] }
export type Answer = { readonly value: unknown } | { readonly error: PlainError }
type PlainError = Required<Pick<Error, 'name' | 'message' | 'stack'>>

/** Milliseconds that the explorer of this thread runs before it lets signals and timers in. */
const turn = 25

export function answerOf(worker: ExplorerWorker, question: Question): unknown {
  return Reflect.apply(worker[question.ask], worker, question.with)
}

/** A worker that turns each call into a question. */
function poolWorker(ask: (question: Question) => Promise<unknown>, end: () => Promise<void>): PoolWorker {
  const names = Object.getOwnPropertyNames(ExplorerWorker.prototype).filter(
    (name) => name !== 'constructor',
  ) as Question['ask'][]
  const calls = names.map((name) => [name, (...args: unknown[]) => ask({ ask: name, with: args })])
  return { ...Object.fromEntries(calls), end }
}

/** The worker in this thread. It begins after a moment, so that the others are asked at the same time. */
export function localWorker(worker: ExplorerWorker): PoolWorker {
  let turnEnds = performance.now() + turn
  const soon = <T>(answer: () => T | Promise<T>): Promise<T> => Promise.resolve().then(answer)
  async function explore(milliseconds: number): Promise<Report> {
    const deadline = performance.now() + milliseconds
    const findings: Report['findings'][number][] = []
    for (;;) {
      const report = worker.explore(turn)
      findings.push(...report.findings)
      if (performance.now() > turnEnds) {
        await new Promise<void>((resolve) => setImmediate(resolve))
        turnEnds = performance.now() + turn
      }
      if (report.status !== 'paused' || performance.now() > deadline) return { ...report, findings }
    }
  }
  const ask = (question: Question) => soon(() => answerOf(worker, question))
  return { ...poolWorker(ask, async () => {}), explore: (milliseconds) => soon(() => explore(milliseconds)) }
}

/** A worker in a thread of its own. */
export function threadWorker(start: PoolWorkerStart): PoolWorker {
  const thread = startThread(start)
  return poolWorker(asker(thread), async () => void (await thread.terminate()))
}

/** Starts a thread that may take as much heap as this one, unless it is told how many megabytes. */
export function startThread(
  workerData: unknown,
  maxOldGenerationSizeMb = Math.floor(getHeapStatistics().heap_size_limit / 2 ** 20),
): Worker {
  return new Worker(new URL('./worker-thread.js', import.meta.url), {
    workerData,
    resourceLimits: { maxOldGenerationSizeMb },
  })
}

interface Waiting {
  resolve(value: unknown): void
  reject(error: Error): void
}

/** Asks a thread, which answers in the order in which it is asked; when it dies, what waits is rejected. */
function asker(thread: Worker) {
  const waiting: Waiting[] = []
  let dead: Error | null = null
  const die = (error: Error) => {
    dead = error
    for (const { reject } of waiting.splice(0)) reject(error)
  }
  thread.on('message', (answer: Answer) => {
    const { resolve, reject } = waiting.shift()!
    if ('value' in answer) resolve(answer.value)
    else reject(errorOf(answer.error))
  })
  thread.on('error', (error: Error & { readonly code?: string }) =>
    die(error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? new RangeError('allocation failed in a thread') : error),
  )
  thread.on('exit', () => die(dead ?? new Error('a thread of the run ended')))
  return (question: Question): Promise<unknown> => {
    if (dead !== null) return Promise.reject(dead)
    return new Promise((resolve, reject) => {
      waiting.push({ resolve, reject })
      thread.postMessage(question)
    })
  }
}

function errorOf({ name, message, stack }: PlainError): Error {
  const error = name === 'RangeError' ? new RangeError(message) : new Error(message)
  error.stack = stack
  return error
}
