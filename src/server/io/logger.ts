/** The server's log with pino: text in a terminal, JSON elsewhere. */
import { Buffer } from 'node:buffer'
import { pino } from 'pino'
import type { Logger } from '../../base/platform/logger.js'
import { supportsColor } from '../../base/text/colors.js'
import { LogStream, unblockTerminals, writeTo } from './log-stream.js'

export type LogLevel = 'debug' | 'info' | 'warn' | 'error' | 'silent'

/** The server reports its pid to any logger, and pino has it in each line already. */
const formatters = { log: (fields: object) => ({ ...fields, pid: undefined }) }

/** A logger on standard output, whose failures never stop the server. */
export async function consoleLogger(level: LogLevel): Promise<Logger> {
  unblockTerminals()
  const stream = new LogStream(
    writeTo(1),
    (lines, reason) => logger.warn({ lines, reason }, 'log lines were lost: they could not be written'),
    reportFailure,
  )
  process.once('exit', () => stream.end())
  const format = process.stdout.isTTY ? await loadPrettyFormat() : (json: string) => json
  const logger = pino({ level, formatters }, { write: (json) => stream.write(format(json)) })
  const audit = pino({ level: 'info' }, { write: (json) => stream.writeRecord(format(json)) })
  return Object.assign(logger, { audit })
}

/** The log may never work again, so standard error reports its losses too. */
function reportFailure(lines: number, reason: string): void {
  const text = `zoospec: the log can't be written to standard output (${reason}); lines lost so far: ${lines}\n`
  try {
    writeTo(process.stderr.fd)(Buffer.from(text))
  } catch {
    // Both outputs may have the same reader or disk.
  }
}

/** Loaded for terminals alone: a server that a machine starts is there sooner without it. */
async function loadPrettyFormat(): Promise<(json: string) => string> {
  const { default: pretty } = await import('pino-pretty')
  return pretty.prettyFactory({
    colorize: supportsColor(process.stdout, process.env),
    ignore: 'pid,hostname',
    translateTime: 'SYS:HH:MM:ss.l',
    singleLine: true,
  })
}
