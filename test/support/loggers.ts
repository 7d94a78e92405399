/** Loggers that keep what they are told. */
import { type Log, type Logger, silent } from '../../src/base/platform/logger.js'

/** One line of the server's log. */
export interface LogLine {
  readonly level: 'debug' | 'info' | 'warn' | 'error'
  readonly fields: Readonly<Record<string, unknown>>
  readonly message: string
}

/** Appends every line to `lines`. */
export function logLinesTo(lines: LogLine[]): Logger {
  const log =
    (level: LogLine['level']): Log =>
    (fields, message) =>
      void lines.push({ level, fields, message })
  return { debug: log('debug'), info: log('info'), warn: log('warn'), error: log('error') }
}

/** Appends the messages of these levels to `messages`, and drops the others. */
export function logMessagesTo(messages: string[], ...levels: readonly LogLine['level'][]): Logger {
  const log: Log = (_, message) => void messages.push(message)
  return { ...silent, ...Object.fromEntries(levels.map((level) => [level, log])) }
}
