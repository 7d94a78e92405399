/** The logger as an interface. */

/** A structured line: its fields, then one sentence. */
export type Log = (fields: Readonly<Record<string, unknown>>, message: string) => void

/** A structured logger, such as pino's. */
export interface Logger {
  debug: Log
  info: Log
  warn: Log
  error: Log
  /** Logs at every level that is set, for audit records. By default they go by `info` and `error`. */
  readonly audit?: Pick<Logger, 'info' | 'error'>
}

/** Logs nothing. */
export const silent: Logger = { debug() {}, info() {}, warn() {}, error() {} }
