/**
 * The model checker's watchdog for infinite loops in a model's functions. The main thread polls each worker's progress counters.
 * If they stop, it repeats the worker's step with a time limit, to name the function.
 */
import { Script } from 'node:vm'
import type { SearchData } from '../engine/explain-findings.js'
import { pathTo } from '../engine/path-to-state.js'
import { idle, type SharedCounters } from '../engine/shared-counters.js'
import type { Counterexample } from '../model/counterexample.js'
import { confirmed } from '../replay/confirmed.js'
import { latest } from '../../core/machine/compile-pure.js'

/** With less than this share of a CPU, a timeout proves nothing: the machine was busy, or the process paused. */
const minShare = 0.1
/** After this many time limits without progress, low CPU use is no excuse: a function can also block. */
const maxWait = 16

/**
 * Watches the threads of a run. @returns a function that stops watching
 * @param explored is called when a thread seems stuck
 * @param callTimeout the time limit in milliseconds for a thread's progress, and for a function
 */
export function watchThreads(
  { expanding, counts }: SharedCounters,
  explored: () => SearchData,
  onStuck: (found: Counterexample) => void,
  callTimeout = 5000,
): () => void {
  const since = Array.from(expanding, () => ({ index: idle, count: 0, at: 0, wait: callTimeout }))
  const poll = (): void => {
    const now = performance.now()
    for (const [at, thread] of since.entries()) {
      const [index, count] = [expanding[at]!, counts[at]!]
      if (index === idle || index !== thread.index || count !== thread.count) {
        Object.assign(thread, { index, count, at: now })
        continue
      }
      if (now - thread.at < thread.wait) continue
      const found = neverReturning(explored(), index, callTimeout, thread.wait >= maxWait * callTimeout)
      if (found !== null) return onStuck(found)
      // The step was only slow. Wait longer before examining this thread again.
      thread.wait *= 4
    }
  }
  const timer = setInterval(poll, callTimeout / 5)
  return () => clearInterval(timer)
}

/**
 * The function that never returns for the state at an index of the visited table; null if all do, or may.
 * @param mayBlock whether one counts that has used no processor meanwhile
 */
function neverReturning(
  { space, visited, fingerprintMask, request }: SearchData,
  index: number,
  callTimeout: number,
  mayBlock: boolean,
): Counterexample | null {
  const { plain } = space
  const { start, end, codes } = pathTo(space, visited, index, fingerprintMask)
  if (end === null) return null
  const state = space.decode(end)
  let asked: string | null = null
  let invariants = 0
  const ask = (): void => {
    for (const action of plain.actions(state)) {
      const after = plain.next(state, action)
      for (const { rule, name, broken } of plain.invariants) {
        asked = `invariant ${rule}, ${name}`
        invariants++
        broken(after)
      }
      asked = null
    }
  }
  // Run the step with two time limits, and count the calls (`latest` tracks guards and actions). A slow step makes more calls in
  // more time. An endless loop stops at the same call.
  const calls = [callTimeout / 2, callTimeout].map((milliseconds) => {
    const before = latest.calls
    invariants = 0
    // Measure the CPU use of this call alone, without that of rebuilding the state.
    const [usage, began] = [process.cpuUsage(), performance.now()]
    if (endsWithin(milliseconds, ask)) return null
    const { user, system } = process.cpuUsage(usage)
    const hasRun = (user + system) / 1000 > minShare * (performance.now() - began)
    return hasRun || mayBlock ? latest.calls - before + invariants : null
  })
  if (calls[1] === null || calls[0] !== calls[1]) return null
  const { machine, event, value, name } = latest
  const what = asked ?? (machine === '' ? 'a function' : `machine ${machine}, ${event} in ${value}: ${name}`)
  const actions = codes.map((code) => space.action(code))
  return confirmed(plain, request, space.decode(start), actions, {
    kind: 'error',
    rule: 'exception',
    name: 'every function of a model must return',
    found: `${what} has not returned within ${callTimeout / 1000} seconds`,
  })
}

const called = 'zoospecWatchedCall'

/** Runs a function with a timeout. True if it returns or throws in time. */
function endsWithin(milliseconds: number, run: () => void): boolean {
  Reflect.set(globalThis, called, run)
  try {
    new Script(`${called}()`).runInThisContext({ timeout: milliseconds })
    return true
  } catch (error) {
    return (error as { readonly code?: string }).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT'
  } finally {
    Reflect.deleteProperty(globalThis, called)
  }
}
