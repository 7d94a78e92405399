/** The output of `npm test` apart from failures: its progress, the slowest files and its last lines. */
import { stripVTControlCharacters } from 'node:util'
import { duration, numbered } from '../../src/base/text/format-numbers.js'
import { countReasons, failsGate } from './skip-reasons.js'

interface Terminal {
  readonly isTTY?: boolean
  write(text: string): unknown
}

/** Milliseconds between two lines of progress if the output is not a terminal. */
const seldom = 30_000

/** Passes on ava's output, except the lines of passed and skipped tests, which are counted. */
export class TestProgress {
  passed = 0
  failed = 0
  /** The titles of skipped tests. */
  readonly skipped: string[] = []
  private last = 0
  private shown = false
  private empty = false
  private isAfterPass = false

  constructor(
    private readonly terminal: Terminal,
    private readonly elapsed: () => number,
  ) {}

  line(line: string): void {
    const plain = stripVTControlCharacters(line)
    if (plain.startsWith('  - [skip] ')) return void this.skipped.push(plain)
    // ava has other marks for terminals without Unicode, such as the console of Windows.
    if (!/^ {2}[✔√] /.test(plain)) {
      // Logs of passed tests.
      if (this.isAfterPass && /^ {4}/.test(plain)) return
      this.isAfterPass = false
      if (/^ {2}[✘×] \[fail\]: /.test(plain)) this.failed++
      // Without the lines of passed tests, their separators would be a run of empty lines.
      const empty = line.trim() === ''
      if (!(empty && this.empty)) this.above(`${line}\n`)
      this.empty = empty
      return
    }
    this.isAfterPass = true
    this.passed++
    this.show()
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
    } else if (elapsed - this.last >= seldom) {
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

interface Ending {
  /** ava's exit code; null after a signal. */
  readonly code: number | null
  readonly seed: number
  readonly needsAllPackages: boolean
}

/** The last lines of a run, and its verdict. A run in which no test passed is not green. */
export function summarize(
  { passed, failed, skipped }: Pick<TestProgress, 'passed' | 'failed' | 'skipped'>,
  { code, seed, needsAllPackages }: Ending,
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
    `SEED=${seed} repeats this run.`,
    `${passed} passed, ${failures} failed, ${skipped.length - refused} skipped`,
  ]
  return { text: `${lines.join('\n')}\n`, isGreen }
}

export interface FileTime {
  readonly file: string
  /** Of the processor. */
  readonly milliseconds: number
  /** From the start to the end of its process, in milliseconds. */
  readonly lasted: number
}

/** A line for each test process, written by `test/support/file-time.ts`. */
export function parseFileTimes(text: string): readonly FileTime[] {
  return text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => {
      const [milliseconds, file, lasted] = line.split('\t')
      return { file: file!, milliseconds: Number(milliseconds), lasted: Number(lasted) }
    })
}

/** The processor time for which `npm test` takes 3 minutes on two cores. */
const limit = 420_000

const timeOf = (files: readonly FileTime[]): string =>
  duration(files.reduce((sum, { milliseconds }) => sum + milliseconds, 0) / 1000)

/** A line for each file, the slowest first. */
function rowsOf(files: readonly FileTime[]): readonly string[] {
  const column = (time: number): string => duration(time / 1000).padStart(10)
  return [...files]
    .sort((a, b) => b.milliseconds - a.milliseconds)
    .map(({ file, milliseconds, lasted }) => `${column(milliseconds)} of ${column(lasted)}  ${file}`)
}

/** @returns nothing if all quick files together stay within the limit */
export function slowestFiles(files: readonly FileTime[], isLong = false): string {
  const taken = files.reduce((sum, { milliseconds }) => sum + milliseconds, 0)
  if (!isLong && taken <= limit) return ''
  const used = `${isLong ? 'The tests' : 'npm test'} used ${timeOf(files)} of processor time`
  const rows = rowsOf(files).slice(0, 10)
  return isLong
    ? [`${used}. The slowest files:`, ...rows, ''].join('\n')
    : [
        `${used}; ${duration(limit / 1000)} is the limit. The slowest files:`,
        ...rows,
        'What stays long belongs into a file that ends in .long.test.ts.\n',
      ].join('\n')
}

/** What `--times` prints: processor time and duration of every file. */
export const timesOfAll = (files: readonly FileTime[]): string =>
  [`${numbered(files.length, 'file')} used ${timeOf(files)} of processor time:`, ...rowsOf(files), ''].join(
    '\n',
  )
