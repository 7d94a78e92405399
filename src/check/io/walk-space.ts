/** The random simulation of `zoospec check --walk`: runs seeded random walks on one or more threads, and shrinks their counterexamples. */
import { rateMeter } from './memory.js'
import { startThread } from './start-thread.js'
import { goalViolation, keyOf } from '../model/findings.js'
import { makeSpace } from './make-space.js'
import { counterexampleAlong } from '../engine/explain-findings.js'
import { loopFrom } from '../engine/loop-from.js'
import { minimize } from '../engine/minimize.js'
import { confirmed } from '../replay/confirmed.js'
import { type Verdict, verdictOfWalks } from '../engine/verdict.js'
import { type CoverageSummary, coveredByAll, withWaived } from '../coverage/coverage.js'
import {
  counterAt,
  generatedStates,
  makeSharedCounters,
  type SharedCounters,
  stopAll,
  total,
} from '../engine/shared-counters.js'
import type { Space, SpaceSource } from '../model/space.js'
import type { PlainWalkOptions, ThreadWalks, WalkFinding } from '../engine/jobs.js'
import { addWalked, type WalkedSteps } from '../../base/shards/walked-steps.js'
import { GuidedWalker } from '../engine/guided-walker.js'
import { RareSteps } from '../engine/rare-steps.js'
import { Walker } from '../engine/walker.js'

interface WalkOptions extends PlainWalkOptions {
  readonly signal?: AbortSignal
  /** Called once a second. */
  readonly progress?: (progress: WalkProgress) => void
}

interface WalkProgress {
  readonly walks: number
  readonly generated: number
  readonly ratePerSecond: number
}

interface WalkResult {
  readonly verdict: Exclude<Verdict, 'holds'>
  readonly seed: number
  /** Walks taken. */
  readonly walks: number
  readonly generated: number
  readonly seconds: number
  readonly violations: readonly WalkFinding[]
  readonly covered: CoverageSummary
  /** Empty if steps were not counted. */
  readonly walked: WalkedSteps
}

/** Milliseconds after which a thread yields to the event loop, so that an abort and the progress timer are handled. */
const timeSlice = 25
/** The index of the shared counter in which each thread counts its walks. */
const finishedWalks = 1

/** A thread's share of the walks: every `stride`th one, from `first` on. */
export interface WalkStart {
  readonly task: 'walk'
  readonly source: SpaceSource
  readonly options: PlainWalkOptions
  readonly first: number
  readonly stride: number
  readonly thread: number
  readonly shared: SharedCounters
}

/**
 * Runs walks until all are done, `maxViolations` are found, or the signal aborts. An exception in the model is a violation. A
 * `Space` is the model with states encoded as integers; a `SpaceSource` lets another thread build its own.
 */
export async function walk(given: Space | SpaceSource, options: WalkOptions): Promise<WalkResult> {
  const { signal, progress, workers = 1, seed, maxViolations = 1, ...others } = options
  const started = performance.now()
  const shared = makeSharedCounters(workers)
  const stop = () => stopAll(shared)
  if (signal?.aborted) stop()
  signal?.addEventListener('abort', stop)
  const rate = rateMeter()
  const tellProgress = () => {
    const generated = total(shared, generatedStates)
    progress?.({ walks: total(shared, finishedWalks), generated, ratePerSecond: rate(generated) })
  }
  const timer = progress && setInterval(tellProgress, 1000)
  const plain = { ...others, seed, maxViolations }
  try {
    const threads = await Promise.all(startThreads(given, plain, workers, shared))
    const violations = distinctViolations(threads.flatMap(({ met }) => met)).slice(0, maxViolations)
    const counterexamples = violations.map(({ counterexample }) => counterexample)
    return {
      verdict: verdictOfWalks(counterexamples, signal?.aborted === true),
      seed,
      walks: total(shared, finishedWalks),
      generated: total(shared, generatedStates),
      seconds: (performance.now() - started) / 1000,
      violations,
      covered: coveredByAll(threads.map(({ covered }) => covered)),
      walked: addWalked(threads.map(({ walked }) => walked)),
    }
  } finally {
    clearInterval(timer)
    signal?.removeEventListener('abort', stop)
  }
}

/** Deals the walks round-robin to shards, then threads. In shard 1 of 2, two threads take 0, 4, 8 … and 2, 6, 10 …. */
function startThreads(
  given: Space | SpaceSource,
  options: PlainWalkOptions,
  workers: number,
  shared: SharedCounters,
): Promise<ThreadWalks>[] {
  const { shard = { number: 1, of: 1 } } = options
  const first = (options.first ?? 0) + shard.number - 1
  const start = { options, stride: workers * shard.of, shared }
  if (workers === 1) {
    const space = 'module' in given ? makeSpace(given) : Promise.resolve(given)
    return [space.then((space) => takeWalks(space, { ...start, first, thread: 0 }))]
  }
  if (!('module' in given))
    throw new Error(
      'worker threads need a module that builds the state space; pass its source, or use one worker',
    )
  return Array.from({ length: workers }, (_, thread) =>
    walkInThread({ ...start, task: 'walk', source: given, first: first + thread * shard.of, thread }),
  )
}

function walkInThread(start: WalkStart): Promise<ThreadWalks> {
  const worker = startThread(start)
  return new Promise((resolve, reject) => {
    worker.on('message', (walks: ThreadWalks) => resolve(walks))
    worker.on('error', reject)
    worker.on('exit', () => reject(new Error('a worker thread exited during the random walks')))
  })
}

/** Runs a share of the walks in the calling thread. */
export async function takeWalks(
  space: Space,
  start: Omit<WalkStart, 'task' | 'source'>,
): Promise<ThreadWalks> {
  const { options, shared, stride, thread } = start
  const { walks, first = 0, maxViolations = 1, maxSteps = Infinity } = options
  const rare = options.earlier && new RareSteps(space, options.earlier)
  const walker = options.guided
    ? new GuidedWalker(space, options.seed)
    : new Walker(space, options.seed, rare)
  const met = new Map<string, WalkFinding>()
  let sliceEnd = performance.now() + timeSlice
  for (let number = start.first; number < first + walks && shared.stop[0] === 0; number += stride) {
    walkOnce(space, walker, number, options, met)
    shared.counts[counterAt(thread, generatedStates)] = walker.generated
    shared.counts[counterAt(thread, finishedWalks)]!++
    if (met.size >= maxViolations) stopAll(shared)
    if (walker.generated >= maxSteps) break
    if (performance.now() < sliceEnd) continue
    await new Promise<void>((resolve) => setImmediate(resolve))
    sliceEnd = performance.now() + timeSlice
  }
  return {
    met: [...met.values()],
    covered: withWaived(space.coverage(), space.waivedInWalks),
    walked: rare?.walked() ?? {},
    isCut: walker.generated >= maxSteps,
  }
}

/** Keeps one counterexample for each violation: that of the walk with the lowest number. */
function distinctViolations(met: readonly WalkFinding[]): WalkFinding[] {
  const different = new Map<string, WalkFinding>()
  for (const one of met.toSorted((a, b) => a.walk - b.walk)) {
    const key = keyOf(one.counterexample.violation)
    if (!different.has(key)) different.set(key, one)
  }
  return [...different.values()]
}

/** Runs one walk. If it finds a new violation, shrinks the path, confirms it by a replay, and adds it to `met`. */
function walkOnce(
  space: Space,
  walker: Walker | GuidedWalker,
  number: number,
  { depth, request }: PlainWalkOptions,
  met: Map<string, WalkFinding>,
): void {
  const walked = walker.walk(number, depth)
  if (walked === null || met.has(keyOf(walked.violation))) return
  const { start, codes, violation, end = null } = minimize(space, walked)
  const actions = codes.map((code) => space.action(code))
  const missedGoal = (last: Int32Array) => goalViolation(space.plain, space.decode(last))
  const short =
    violation.kind === 'goal'
      ? counterexampleAlong(space, request, { start, end, codes }, missedGoal, loopFrom)
      : confirmed(space.plain, request, space.decode(start), actions, violation)
  met.set(keyOf(violation), { walk: number, walked: walked.codes.length, counterexample: short })
}
