/** The server's log with pino: text in a terminal, JSON elsewhere. */
import { type DestinationStream, pino } from 'pino'
import type { Logger } from '../../base/platform/logger.js'
import { supportsColor } from '../../base/text/colors.js'
import { LogStream, writeTo } from './log-stream.js'

export type LogLevel = 'debug' | 'info' | 'warn' | 'error' | 'silent'

/** A logger on standard output, whose failures never stop the server. */
export async function consoleLogger(level: LogLevel): Promise<Logger> {
  const stream = new LogStream(writeTo(1), (lines, reason) =>
    logger.warn({ lines, reason }, 'log lines were lost: they could not be written'),
  )
  process.once('exit', () => stream.end())
  const logger = pino({ level }, process.stdout.isTTY ? await prettyStream(stream) : stream)
  return Object.assign(logger, { audit: logger.child({}, { level: 'info' }) })
}

/** Loaded for terminals alone: a server that a machine starts is there sooner without it. */
async function prettyStream(stream: LogStream): Promise<DestinationStream> {
  const { default: pretty } = await import('pino-pretty')
  const line = pretty.prettyFactory({
    colorize: supportsColor(process.stdout, process.env),
    ignore: 'pid,hostname',
    translateTime: 'SYS:HH:MM:ss.l',
    singleLine: true,
  })
  return { write: (text) => stream.write(line(text)) }
}
