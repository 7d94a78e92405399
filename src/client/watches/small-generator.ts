/**
 * An async generator by hand: one that is written with `yield` takes 2 kB while it waits. Calls are answered one after the other, as in
 * every generator.
 */
import { Fifo } from '../../base/collections/fifo.js'
import type { Waits } from '../waits.js'
import { ZooKeeperError } from '../zookeeper-error.js'

type Answer<T> = IteratorResult<T, void>

interface DeferredCalls {
  readonly calls: Fifo<() => void>
  /** Whether {@link SmallGenerator.answerLater} is draining the calls. It prevents one level of recursion for each call. */
  isRunning: boolean
}

export abstract class SmallGenerator<T> {
  /** Resolves the promise of the call that is being answered. */
  private resolve: ((answer: Answer<T> | Promise<never>) => void) | undefined = undefined
  /** Calls of `next`, `return` or `throw` that are queued behind the current one. */
  private later: DeferredCalls | undefined = undefined

  protected abstract readonly waits: Waits
  protected abstract readonly isOver: boolean
  /** Continues until {@link answer}, {@link end} or {@link fail}. */
  protected abstract resume(): void
  /** What other generators do in `finally`. */
  protected abstract finish(): void

  next(): Promise<Answer<T>> {
    return this.call(() => (this.isOver ? this.end() : this.resume()))
  }

  return(value?: void | PromiseLike<void>): Promise<Answer<T>> {
    return this.call(() => {
      Promise.resolve(value).then(
        (last) => this.end(last),
        (error: unknown) => this.fail(error),
      )
    })
  }

  throw(error: unknown): Promise<Answer<T>> {
    return this.call(() => this.fail(error))
  }

  [Symbol.asyncIterator](): this {
    return this
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.return()
  }

  /** For `console.log`: the session's password stays out of logs. */
  [Symbol.for('nodejs.util.inspect.custom')](): string {
    return 'Object [AsyncGenerator] {}'
  }

  protected answer(answer: Answer<T>): void {
    this.resolve!(answer)
    this.answered()
  }

  protected end(value?: void): void {
    if (!this.isOver) this.finish()
    this.answer({ value, done: true })
  }

  protected fail(error: unknown): void {
    if (!this.isOver) this.finish()
    this.resolve!(this.failure(error))
  }

  private call(run: () => void): Promise<Answer<T>> {
    return new Promise((resolve) => {
      const begin = (): void => {
        this.resolve = resolve
        this.waits.begin()
        run()
      }
      if (this.resolve === undefined && this.later === undefined) begin()
      else (this.later ??= { calls: new Fifo(), isRunning: false }).calls.push(begin)
    })
  }

  private answered(): void {
    this.resolve = undefined
    this.waits.end()
    if (this.later?.isRunning === false) this.answerLater(this.later)
  }

  private answerLater(later: DeferredCalls): void {
    later.isRunning = true
    while (this.resolve === undefined && later.calls.length > 0) later.calls.shift()!()
    later.isRunning = false
    if (later.calls.length === 0) this.later = undefined
  }

  /** Rejects, and appends the awaiting callers to the error's stack. V8 lists them only inside a function that they await. */
  private async failure(error: unknown): Promise<never> {
    if (error instanceof ZooKeeperError) {
      await microtasks(2) // After the first microtask, the caller's promise has adopted this function's.
      const callers = new Error().stack?.split('\n').filter((line) => line.startsWith('    at async ')) ?? []
      const own = error.stack ?? ''
      error.stack = [own, ...callers.filter((line) => !own.includes(line))].join('\n')
    }
    // The caller's promise rejects within two microtasks. The next queued call must start after that.
    void microtasks(3).then(() => this.answered())
    throw error
  }
}

async function microtasks(count: number): Promise<void> {
  for (let passed = 0; passed < count; passed++) await Promise.resolve()
}

// Inherits from the native prototype, to get every method that this Node.js version gives async generators.
const generators = Object.getPrototypeOf(async function* () {}) as { readonly prototype: object }
Object.setPrototypeOf(SmallGenerator.prototype, generators.prototype)
