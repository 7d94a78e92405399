/** The output of `npm test` apart from failures: its progress and the slowest files. */
import { stripVTControlCharacters } from 'node:util'
import { duration, numbered } from '../../src/text/format-numbers.js'

interface Terminal {
  readonly isTTY?: boolean
  write(text: string): unknown
}

/** Milliseconds between two lines of progress if the output is not a terminal. */
const seldom = 30_000

/** Passes on ava's output, except the lines of passed tests, which are counted. */
export class TestProgress {
  passed = 0
  /** Titles of failed tests, each after the names of its file. */
  readonly failed: string[] = []
  /** Whether there was another failure: an exception outside of tests, a process that ended, a timeout. */
  hasBroken = false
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
    if (!plain.startsWith('  ✔ ')) {
      // Logs of passed tests.
      if (this.isAfterPass && /^ {4}/.test(plain)) return
      this.isAfterPass = false
      const [, failed] = /^ {2}✘ \[fail\]: (.*)$/.exec(plain) ?? []
      if (failed !== undefined) this.failed.push(failed)
      else if (/^ {2}(✘|Uncaught exception|Unhandled rejection)/.test(plain)) this.hasBroken = true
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

/**
 * The files of failed tests. ava writes `folder › file › title`, and a title can contain the same sign.
 * @returns none if one is not found, so that the others can't pass in its place
 */
export function failedFiles(titles: readonly string[], isFile: (path: string) => boolean): readonly string[] {
  const files = titles.map((title) => {
    const words = title.split(' › ')
    const names = words.map((_, at) => `dist/test/${words.slice(0, at + 1).join('/')}`)
    // The modules of shared processes end in `.js`.
    return names.flatMap((name) => [`${name}.test.js`, `${name}.js`]).find(isFile)
  })
  return files.every((file) => file !== undefined) ? [...new Set(files)] : []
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
  const used = `${isLong ? 'npm run test:long' : 'npm test'} used ${timeOf(files)} of processor time`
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
