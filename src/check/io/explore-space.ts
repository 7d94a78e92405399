/** The entry point of the exhaustive search of `zoospec check`: sets up workers and the visited table, and runs an `Exploration`. */
import { readCheckpoint } from './checkpoint-files.js'
import type { Identity } from '../engine/checkpoint-format.js'
import type { ModelRequest } from '../model/counterexample.js'
import { localWorker, threadWorker } from './worker-pool.js'
import type { ExplorerOptions } from '../engine/explorer.js'
import { LateWorkers } from './late-workers.js'
import { makeSpace } from './make-space.js'
import { thisThread } from './memory.js'
import type { ExploreOptions, CheckResult } from '../engine/check-result.js'
import { Exploration } from './exploration.js'
import { makeSharedCounters } from '../engine/shared-counters.js'
import type { Space, SpaceSource } from '../model/space.js'
import { digestsOf } from './source-digest.js'
import { ExplorerWorker } from '../engine/worker.js'
import { VisitedSet } from '../engine/visited.js'

/** The default size of the first table. */
const initialCapacity = 100_000

/**
 * Checks invariants, deadlocks and the goal of a space, and returns shortest counterexamples. Exceptions of the model
 * are violations. Throws an Error for options that don't go together, and for a checkpoint of another model or other
 * bounds. With a `Space`, this thread is the first worker. With a source (a module that builds one), it only coordinates.
 */
export async function exploreSpace(
  given: Space | SpaceSource,
  options: ExploreOptions,
): Promise<CheckResult> {
  const { workers = 1, aloneUntil = 0 } = options
  const exploresInThisThread = !('module' in given || options.onlyCoordinates)
  const source = 'module' in given ? given : options.source
  if (workers > 1 && source === undefined)
    throw new Error(
      'worker threads need a module that builds the state space; pass its source, or use one worker',
    )
  const space = 'module' in given ? await makeSpace(given) : given
  const settings = settingsOf(options)
  const shared = makeSharedCounters(workers)
  const usesCheckpoint = options.checkpoint !== undefined || options.resume !== undefined
  const identity = identityOf(space, settings, options.request, usesCheckpoint)
  const isShared = source !== undefined
  const run = options.resume === undefined ? null : readCheckpoint(options.resume, identity, isShared)
  const visitedSet = run?.visited ?? VisitedSet.make(options.capacity ?? initialCapacity, isShared)
  const thread = ({ buffer: table }: VisitedSet, number: number) =>
    threadWorker({ source: source!, table, options: settings, shared, number })
  const first = exploresInThisThread
    ? localWorker(new ExplorerWorker(space, visitedSet.buffer, settings, shared, 0, thisThread))
    : thread(visitedSet, 0)
  const others = (table: VisitedSet) => Array.from({ length: workers - 1 }, (_, at) => thread(table, at + 1))
  const pool = [first, ...(aloneUntil === 0 ? others(visitedSet) : [])]
  const late = new LateWorkers(aloneUntil, aloneUntil === 0 ? () => [] : others)
  return new Exploration(space, pool, late, visitedSet, shared, settings, options, identity).run(run)
}

/** A request for a space without a name, for tests. */
export function requestOf(model: string): ModelRequest {
  return { model, bounds: {} }
}

/** The identity of a space: name, slots and initial states. */
function identityOf(
  space: Space,
  settings: ExplorerOptions,
  request: ModelRequest,
  usesCheckpoint: boolean,
): Identity {
  const starts: string[] = []
  try {
    space.initial(() => starts.push(`${(space.high >>> 0).toString(16)}-${(space.low >>> 0).toString(16)}`))
  } catch {
    // The run meets the same error and reports it.
  }
  return {
    request,
    // Only a checkpoint needs the source files' digests.
    files: usesCheckpoint ? digestsOf(request) : {},
    space: `${space.plain.name}, ${space.slots} slots, from ${starts.join(' ')}`,
    reductions: space.reductions,
    fingerprintBits: settings.fingerprintBits,
  }
}

function settingsOf(options: ExploreOptions): ExplorerOptions {
  return {
    fingerprintBits: options.fingerprintBits ?? 32,
    maxStates: options.maxStates ?? Infinity,
    maxViolations: options.maxViolations ?? 1,
  }
}
