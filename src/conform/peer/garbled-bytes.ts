/** Reports malformed or incomplete messages on the election and quorum ports. They end the whole run of `zoospec conform peer`. */
import { DeviationError } from '../suite/oracle/deviation.js'

/** Milliseconds between the parts of a message. */
const maxPause = 1000
const shownBytes = 32

const ports = {
  quorum: { rule: 'BROADCAST-90', message: 'packet', cause: 'bytes on the quorum port are no packet' },
  election: { rule: 'ELECTION-72', message: 'message', cause: 'bytes on the election port are no message' },
} as const

/** @param error what their decoder threw; undefined if the rest of the message never came */
export function garbledBytes(port: keyof typeof ports, bytes: Buffer, error?: unknown): DeviationError {
  const { rule, message, cause } = ports[port]
  const start = bytes.toString('hex', 0, shownBytes).replaceAll(/..(?=.)/g, '$& ')
  const shown = `${start}${bytes.length > shownBytes ? ' …' : ''}`
  const why = error instanceof Error ? error.message : 'its lengths announce more bytes'
  const found = `${bytes.length} bytes that are no ${message}: ${shown} (${why})`
  return new DeviationError(rule, `garbled-${port}-bytes`, found, [`a valid ${message}`], cause)
}

/** Notices a message that has begun and never ends: one of its lengths is wrong, or a field is missing. */
export class StallWatch {
  private timer: NodeJS.Timeout | undefined

  constructor(private readonly stalled: () => void) {}

  /** Call it after each chunk of the stream, and with `false` at its end. */
  update(isIncomplete: boolean): void {
    clearTimeout(this.timer)
    this.timer = undefined
    if (!isIncomplete) return
    // Sockets are read once more first: this process may have been too busy for them.
    const check = () => setImmediate(() => this.timer === timer && this.stalled())
    const timer = setTimeout(check, maxPause).unref()
    this.timer = timer
  }
}
