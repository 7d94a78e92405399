/** Prints the log of simulated servers. */
import type { Logger } from '../../base/platform/logger.js'
import type { Output } from './output.js'

export function logLines(output: Output): (sid: bigint) => Logger {
  return (sid) => {
    const line = (level: string) => (fields: object, message: string) =>
      output.write(`server ${sid} ${level}: ${message} ${JSON.stringify(fields, plain)}\n`)
    return { debug: () => {}, info: line('info'), warn: line('warn'), error: line('error') }
  }
}

function plain(_: string, value: unknown): unknown {
  if (value instanceof Error) return value.message
  return typeof value === 'bigint' ? String(value) : value
}
