/** The processor time of each test file. */
import { duration, numbered } from '../../src/base/text/format-numbers.js'

export interface FileTime {
  readonly file: string
  /** Processor time, with that of its child processes. */
  readonly milliseconds: number
  /** The time on the clock, in milliseconds. */
  readonly lasted: number
}

/** A line for each test file, written by `test/support/file-time.ts`. */
export function parseFileTimes(text: string): readonly FileTime[] {
  return text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => {
      const [milliseconds, file, lasted] = line.split('\t')
      return { file: file!, milliseconds: Number(milliseconds), lasted: Number(lasted) }
    })
}

/** The processor time that `npm test` should stay within. */
const quickAimMs = 300_000

const timeOf = (files: readonly FileTime[]): string =>
  duration(files.reduce((sum, { milliseconds }) => sum + milliseconds, 0) / 1000)

/** A line for each file, the slowest first. */
function rowsOf(files: readonly FileTime[]): readonly string[] {
  const column = (time: number): string => duration(time / 1000).padStart(10)
  return [...files]
    .sort((a, b) => b.milliseconds - a.milliseconds)
    .map(({ file, milliseconds, lasted }) => `${column(milliseconds)} of ${column(lasted)}  ${file}`)
}

/** @returns nothing if all quick files together stay within the aim */
export function slowestFiles(files: readonly FileTime[], isLong = false): string {
  const taken = files.reduce((sum, { milliseconds }) => sum + milliseconds, 0)
  if (!isLong && taken <= quickAimMs) return ''
  const used = `${isLong ? 'The tests' : 'npm test'} used ${timeOf(files)} of processor time`
  const rows = rowsOf(files).slice(0, 10)
  return isLong
    ? [`${used}. The slowest files:`, ...rows, ''].join('\n')
    : [
        `${used}; ${duration(quickAimMs / 1000)} is the aim. The slowest files:`,
        ...rows,
        'Leave large runs to the gate: see docs/how-zoospec-is-tested.md#adding-a-test.\n',
      ].join('\n')
}

/** What `--times` prints: processor time and duration of every file. */
export const timesOfAll = (files: readonly FileTime[]): string =>
  [`${numbered(files.length, 'file')} used ${timeOf(files)} of processor time:`, ...rowsOf(files), ''].join(
    '\n',
  )
