/**
 * Symbolic timestamps for the test oracle (`parallel-spec.ts`), which can't predict `ctime` and `mtime`. Each write gets a placeholder. The
 * first Stat from the server binds it to a real time, which must be plausible, and all later Stats must agree.
 */
import { isRecord } from '../../../compare/traces/differing-fields.js'
import { DeviationError } from './deviation.js'

/** Placeholders count up from here, above any real time. */
const firstPlaceholder = 1e15

/**
 * SERVICE-22: the longest difference between a server's clock and ours, in milliseconds. Real clocks differ by less; a confusion of seconds
 * and milliseconds or of time zones causes more.
 */
const tolerance = 10 * 60_000
/** How far the server's clock may drift from ours during a case, in milliseconds. */
const drift = 1000

interface WrongTime {
  readonly code: string
  readonly why: string
}

/** In milliseconds since 1970, by this machine's clock. */
export interface Period {
  readonly from: number
  readonly to: number
}

export class UnknownTimes {
  private count = 0
  private readonly bindings = new Map<number, number>()
  private readonly periods = new Map<number, Period>()
  /** The range of offsets of the server's clock from ours that fits all its times so far. */
  private ahead = { min: -Infinity, max: Infinity }

  /**
   * @param isOneClock all writes have their times from one server
   * @param earliest when the first of them took place, at the earliest
   */
  constructor(
    private readonly isOneClock: boolean,
    private earliest = Date.now(),
  ) {}

  /** Later requests take place after this moment. */
  begin(): void {
    this.earliest = Date.now()
  }

  /** A new placeholder, for the next write. */
  next(): number {
    const time = firstPlaceholder + this.count++
    this.periods.set(time, { from: this.earliest, to: Date.now() })
    return time
  }

  /** The interval in which the write with this placeholder took place. */
  placeOf(time: number): Period {
    return this.periods.get(time)!
  }

  /** Binds the unbound placeholders in `expected` to the times in `actual`. Returns the first implausible time. */
  learn(expected: unknown, actual: unknown): WrongTime | undefined {
    if (!isRecord(expected) || !isRecord(actual)) return undefined
    let firstWrong: WrongTime | undefined
    for (const [key, value] of Object.entries(expected)) {
      const other = actual[key]
      if (!isTime(key)) {
        const wrong = this.learn(value, other)
        firstWrong ??= wrong
      } else if (
        (value as number) >= firstPlaceholder &&
        !this.bindings.has(value as number) &&
        typeof other === 'number'
      ) {
        this.bindings.set(value as number, other)
        const wrong = this.validate(other, this.periods.get(value as number)!)
        if (wrong !== undefined)
          firstWrong ??= { code: `${key} ${wrong.code}`, why: `${key} ${other} ${wrong.why}` }
      }
    }
    return firstWrong
  }

  /**
   * A write between 100 and 110 by our clock, with the time 150, implies an offset of 40 to 50. All writes' ranges must overlap.
   */
  private validate(actual: number, { from, to }: Period): WrongTime | undefined {
    const min = actual - to
    const max = actual - from
    if (min > tolerance || max < -tolerance)
      return {
        code: 'far',
        why: `is ${Math.round(Math.abs(min) / 1000)} s from the suite's clock; expected milliseconds since 1970, within ${tolerance / 60_000} minutes`,
      }
    this.ahead = { min: Math.max(this.ahead.min, min), max: Math.min(this.ahead.max, max) }
    const leap = this.ahead.min - this.ahead.max
    if (!this.isOneClock || leap <= drift) return undefined
    return {
      code: 'drifts',
      why: `does not match the time that has passed: since an earlier write the clocks have drifted ${leap} ms apart`,
    }
  }

  /** The output with the target's times, as far as they are known. */
  inTargetsTime<T>(value: T): T {
    if (Array.isArray(value)) return value.map((each: unknown) => this.inTargetsTime(each)) as T
    if (!isRecord(value)) return value
    return Object.fromEntries(
      Object.entries(value).map(([key, each]) => [
        key,
        isTime(key) ? (this.bindings.get(each as number) ?? each) : this.inTargetsTime(each),
      ]),
    ) as T
  }
}

/** The expected output as text; an unknown time may have any value. */
export const withAnyTime = (text: string): string => text.replaceAll(/"([cm]time)":1\d{15}\b/g, '"$1":"any"')

const isTime = (key: string): boolean => key === 'ctime' || key === 'mtime'

export const wrongTimes = (why: string): DeviationError =>
  new DeviationError('SERVICE-22', 'wrong-times', why, [], 'the times in a Stat are wrong')
