/** The output of `npm test`: its failures, its progress and its last lines. */
import { duration } from '../../src/base/text/format-numbers.js'
import { countReasons, failsGate } from './skip-reasons.js'
import type { TestResult } from './ava-output.js'

interface Terminal {
  readonly isTTY?: boolean
  write(text: string): unknown
}

/** The pause between two lines of progress if the output is not a terminal. */
const progressPauseMs = 30_000

/** Prints each failure at once, and counts the other results. */
export class TestProgress {
  passed = 0
  failed = 0
  /** The titles of skipped tests. */
  readonly skipped: string[] = []
  private last = 0
  private shown = false

  constructor(
    private readonly terminal: Terminal,
    private readonly elapsed: () => number,
  ) {}

  add(result: TestResult): void {
    if (result.outcome === 'failed') {
      this.failed++
      this.above(`\n✘ ${result.title}\n`)
    } else if (result.outcome === 'detail') {
      this.above(`${result.line}\n`)
    } else if (result.outcome === 'skipped') {
      this.skipped.push(result.title)
    } else {
      this.passed++
      this.show()
    }
  }

  end(): void {
    this.above('')
  }

  private show(): void {
    const elapsed = this.elapsed()
    const text = `${duration(elapsed / 1000)}: ${this.passed} tests passed`
    if (this.terminal.isTTY === true) {
      this.terminal.write(`\r\u001b[2K${text}`)
      this.shown = true
    } else if (elapsed - this.last >= progressPauseMs) {
      this.last = elapsed
      this.terminal.write(`${text}\n`)
    }
  }

  /** Prints a permanent line in place of the progress line. */
  private above(text: string): void {
    this.terminal.write(this.shown ? `\r\u001b[2K${text}` : text)
    this.shown = false
  }
}

interface RunEnd {
  /** ava's exit code; null after a signal. */
  readonly code: number | null
  readonly seed: number
  readonly sample: number
  readonly needsAllPackages: boolean
}

/** The last lines of a run, and its verdict. A run in which no test passed is not green. */
export function summarize(
  { passed, failed, skipped }: Pick<TestProgress, 'passed' | 'failed' | 'skipped'>,
  { code, seed, sample, needsAllPackages }: RunEnd,
): { readonly text: string; readonly isGreen: boolean } {
  const reasons = [...countReasons(skipped)]
  const isRefused = (reason: string): boolean => needsAllPackages && failsGate(reason)
  const refused = reasons.reduce((sum, [reason, count]) => sum + (isRefused(reason) ? count : 0), 0)
  const isGreen = code === 0 && failed + refused === 0 && passed > 0
  // An uncaught exception or a dead process fails the run, but no single test.
  const failures = isGreen ? 0 : Math.max(1, failed + refused)
  const lines = [
    ...reasons.map(
      ([reason, count]) => `${count} ${isRefused(reason) ? 'must run, but did not' : 'skipped'}: ${reason}`,
    ),
    ...(passed === 0 && code === 0 ? ['No test ran.'] : []),
    `SEED=${seed} SAMPLE=${sample} repeats this run.`,
    `${passed} passed, ${failures} failed, ${skipped.length - refused} skipped`,
  ]
  return { text: `${lines.join('\n')}\n`, isGreen }
}
