/** Shows the progress of a run: one line that is overwritten on a terminal, or a line now and then in a file. */
import type { Progress } from '../engine/check-result.js'
import { amount, bytes } from '../../base/text/format-numbers.js'
import { cutTo } from '../../base/text/wrap-lines.js'

/** `1,234,567 states, 456,789 distinct, 12,345 queued, depth 23, 210,000/s, 812 MiB, about 30,000 to come`. */
function formatProgress({
  generated,
  distinct,
  queue,
  depth,
  ratePerSecond,
  memoryBytes,
  left,
  cluster,
}: Progress): string {
  return [
    `${amount(generated)} states`,
    `${amount(distinct)} distinct`,
    `${amount(queue)} queued`,
    `depth ${depth}`,
    `${amount(Math.round(ratePerSecond))}/s`,
    bytes(memoryBytes),
    ...(cluster === undefined
      ? []
      : [`waiting ${Math.round(100 * cluster.waiting)} %, slowest part ${cluster.slowest}`]),
    ...(left === null ? [] : [`about ${amount(left)} to come`]),
  ].join(', ')
}

/** Where progress is written to. */
export interface ProgressSink {
  readonly isTTY?: boolean
  readonly columns?: number
  write(text: string): unknown
}

/** `name` is what is checked. */
export interface ProgressLine {
  show(name: string, progress: Progress): void
  /** Shows another activity, in a file every half minute. */
  say(name: string, doing: string): void
  /** Clears the line before other output. */
  clear(): void
}

/** Milliseconds between two lines in a file. */
const countsEveryMs = 10_000
const activityEveryMs = 30_000

export function progressLine(sink: ProgressSink, now: () => number): ProgressLine {
  const terminal = sink.isTTY === true
  let last = now()
  let shown = false
  const put = (name: string, text: string, everyMs: number) => {
    if (terminal) {
      sink.write(`\r\u001b[2K${cutTo(`${name}: ${text}`, (sink.columns ?? 80) - 1)}`)
      shown = true
    } else if (now() - last >= everyMs) {
      last = now()
      sink.write(`${name}: ${text}\n`)
    }
  }
  const clear = () => {
    if (shown) sink.write('\r\u001b[2K')
    shown = false
  }
  return {
    say: (name, doing) => put(name, doing, activityEveryMs),
    show(name, progress) {
      if (progress.warning === undefined) return put(name, formatProgress(progress), countsEveryMs)
      clear()
      sink.write(`warning: ${name}: ${progress.warning}\n`)
    },
    clear,
  }
}
