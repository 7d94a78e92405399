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

/** The processor time of all files together, then the processor time and the duration of the slowest ones. */
export function formatTimes(files: readonly FileTime[], maxFiles = Infinity): string {
  const slowest = files.length > maxFiles ? `; the ${maxFiles} slowest` : ''
  const heading = `${numbered(files.length, 'file')} used ${timeOf(files)} of processor time${slowest}:`
  return [heading, ...rowsOf(files).slice(0, maxFiles), ''].join('\n')
}

/** The lines that {@link parseFileTimes} reads. */
export const encodeFileTimes = (files: readonly FileTime[]): string =>
  files.map(({ file, milliseconds, lasted }) => `${milliseconds}\t${file}\t${lasted}\n`).join('')
