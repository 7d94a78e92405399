/** An address on the command line: `HOST:PORT`, `[::1]:PORT`, or a port of this machine. */
import { UsageError } from '../usage.js'

export interface AddressArgument {
  readonly host: string
  readonly port: number
}

export function addressOf(text: string): AddressArgument {
  const [, host, port] = /^(?:(.+):)?(\d{1,5})$/.exec(text) ?? []
  if (port === undefined || Number(port) > 65535 || Number(port) === 0)
    throw new UsageError(`expected HOST:PORT, such as 127.0.0.1:2181, found "${text}"`)
  return { host: host?.replace(/^\[(.*)\]$/, '$1') ?? '127.0.0.1', port: Number(port) }
}
