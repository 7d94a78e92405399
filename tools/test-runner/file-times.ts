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

const timeOf = (files: readonly FileTime[]): string =>
  duration(files.reduce((sum, { milliseconds }) => sum + milliseconds, 0) / 1000)

/** A line for each file, the slowest first. */
function rowsOf(files: readonly FileTime[]): readonly string[] {
  const column = (time: number): string => duration(time / 1000).padStart(10)
  return [...files]
    .sort((a, b) => b.milliseconds - a.milliseconds)
    .map(({ file, milliseconds, lasted }) => `${column(milliseconds)} of ${column(lasted)}  ${file}`)
}

/** What `--times` prints: processor time and duration of every file. */
export const timesOfAll = (files: readonly FileTime[]): string =>
  [`${numbered(files.length, 'file')} used ${timeOf(files)} of processor time:`, ...rowsOf(files), ''].join(
    '\n',
  )
