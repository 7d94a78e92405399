/** Where a check is printed. */
import type { Look } from '../../base/text/colors.js'
import type { ProgressSink } from '../report/progress-line.js'

export interface Screen {
  /** The result. */
  write(text: string): void
  /** Progress and remarks. */
  readonly aside: ProgressSink
  readonly look: Look
  /** It decides how the words of a command are quoted. */
  readonly platform: NodeJS.Platform
  /** In milliseconds. */
  now(): number
}
