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

interface ProgressLine {
  show(progress: Progress): void
  /** Shows another activity, on a terminal only. */
  say(doing: string): void
  /** Clears the line before other output. */
  clear(): void
}

/** Milliseconds between two lines in a file. */
const seldom = 10_000

/** Shows progress; `name` is what is checked. */
export function progressLine(name: string, sink: ProgressSink, now: () => number): ProgressLine {
  const terminal = sink.isTTY === true
  let last = now()
  let shown = false
  const put = (text: string) => {
    sink.write(`\r\u001b[2K${cutTo(text, (sink.columns ?? 80) - 1)}`)
    shown = true
  }
  return {
    say(doing) {
      if (terminal) put(`${name}: ${doing}`)
    },
    show(progress) {
      const text = `${name}: ${formatProgress(progress)}`
      if (terminal) put(text)
      else if (now() - last >= seldom) {
        last = now()
        sink.write(`${text}\n`)
      }
    },
    clear() {
      if (shown) sink.write('\r\u001b[2K')
      shown = false
    },
  }
}
