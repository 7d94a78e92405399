/**
 * Timers and clocks that a test's fake timers don't affect. The embedded server and the client talk over real sockets, so they
 * would hang in a time that stands still. This module keeps the real functions, or builds substitutes if it finds fakes.
 */
import { Socket } from 'node:net'
import { performance } from 'node:perf_hooks'
import { scheduler } from 'node:timers/promises'
import { runInNewContext } from 'node:vm'
import { MessageChannel, type MessagePort } from 'node:worker_threads'
import type { Cancel } from '../platform/clock.js'

export interface Timer {
  /** The timer stops keeping the process alive. */
  unref(): Timer
}

export interface Timers {
  setTimeout(this: void, action: () => void, ms: number): Timer
  setInterval(this: void, action: () => void, ms: number): Timer
  clearTimeout(this: void, timer: Timer | undefined): void
  clearInterval(this: void, timer: Timer | undefined): void
}

/** A timer made of the idle timeout of an unconnected socket, which no library fakes. An open port keeps the process alive. */
class SocketTimer implements Timer {
  private static hold: MessagePort | undefined
  private static readonly holding = new Set<SocketTimer>()
  private readonly socket = new Socket()

  constructor(action: () => void, ms: number, isRepeated: boolean) {
    // A socket's timeout of 0 means none.
    const start = () => this.socket.setTimeout(Math.max(1, ms))
    start().on('timeout', () => {
      if (isRepeated) start()
      else this.unref()
      action()
    })
    SocketTimer.holding.add(this)
    ;(SocketTimer.hold ??= new MessageChannel().port1).ref()
  }

  unref(): this {
    SocketTimer.holding.delete(this)
    if (SocketTimer.holding.size === 0) SocketTimer.hold?.unref()
    return this
  }

  clear(): void {
    // Node's sockets may have been loaded with a fake clearTimeout, so the listener goes too.
    this.unref().socket.removeAllListeners('timeout').setTimeout(0)
  }
}

const substitutes: Timers = {
  setTimeout: (action, ms) => new SocketTimer(action, ms, false),
  setInterval: (action, ms) => new SocketTimer(action, ms, true),
  clearTimeout: (timer?: SocketTimer) => timer?.clear(),
  clearInterval: (timer?: SocketTimer) => timer?.clear(),
}

/** Real timers appear among the resources of the process until they are cleared. */
function areReal<Handle>(set: (action: () => void) => Handle, clear: (handle: Handle) => void): boolean {
  // Jest's environment for browsers has no setImmediate.
  if (typeof set !== 'function') return false
  const count = () => process.getActiveResourcesInfo().length
  const before = count()
  const handle = set(() => {})
  const isCounted = count() > before
  clear(handle)
  // The timers of jsdom wrap real ones, but return a number, which has no `unref`.
  return isCounted && count() === before && typeof handle === 'object'
}

export const { setTimeout, setInterval, clearTimeout, clearInterval }: Timers =
  areReal<NodeJS.Timeout>(globalThis.setTimeout, globalThis.clearTimeout) &&
  areReal<NodeJS.Timeout>(globalThis.setInterval, globalThis.clearInterval)
    ? (globalThis as Timers)
    : substitutes

export const setImmediate: (action: () => void) => void = areReal<NodeJS.Immediate>(
  globalThis.setImmediate,
  globalThis.clearImmediate,
)
  ? globalThis.setImmediate
  : (action) => void scheduler.yield().then(action)

interface FakeClock {
  runMicrotasks(): void
}

/** The clock of Jest, Vitest or Sinon, while it fakes `process.nextTick`. */
const clockOfTicks = (): FakeClock | undefined => (process.nextTick as { clock?: FakeClock }).clock

export const nextTick: (action: () => void) => void =
  clockOfTicks() === undefined ? process.nextTick : (action) => void Promise.resolve().then(action)

/** Milliseconds since the process started. Sinon replaces the object's method, but not its prototype's. Bun has only the former. */
export const elapsed = (
  (Object.getPrototypeOf(performance) as Partial<typeof performance>).now ?? performance.now
).bind(performance)

/** Milliseconds since 1970. A new context has a `Date` of its own. */
export const timeOfDay = /^function now\(\) \{\s+\[native code\]/.test(String(Date.now))
  ? Date.now
  : (runInNewContext('Date.now') as () => number)

/**
 * Runs the callbacks that wait in a faked `process.nextTick`. Sinon fakes it by default, which stops all of Node's sockets.
 * @returns stops doing so
 */
export function runFakedTicks(): Cancel {
  // Jest's sandbox has its own globals, so its fakes don't reach Node's modules.
  if (!(Socket instanceof Function)) return () => {}
  let clock: FakeClock | undefined
  let timer: Timer
  const run = () => {
    // A clock that was just uninstalled may still have callbacks.
    clock?.runMicrotasks()
    clock = clockOfTicks()
    timer = setTimeout(run, clock === undefined ? 20 : 1)
    // Waiting callbacks must keep the process alive, as real ones do.
    if (clock === undefined) timer.unref()
  }
  run()
  return () => clearTimeout(timer)
}
