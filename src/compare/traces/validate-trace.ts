/** Validates the lines of a trace, each server's on its own, up to the first event that no rule allows. */
import type { AbstractService } from '../../../spec/service/abstract-service.js'
import type { Service } from '../../../spec/service/service-state.js'
import { defaultSettings } from '../../../spec/tree/default-settings.js'
import { decodeEvent, TraceFormatError } from '../../server/trace/trace-codec.js'
import type { TraceEvent } from '../../server/trace/trace-event.js'
import type { Rejection } from './rejection.js'
import { Coverage } from './rule-coverage.js'
import { ServerValidator } from './server-validator.js'
import { TraceInputError } from './trace-inputs.js'
import { readEvent } from './read-event.js'

/** The verdict on a trace. */
export interface Verdict {
  readonly rejection: Rejection | undefined
  readonly events: number
  readonly coverage: Coverage
}

interface ValidatedEvent {
  readonly event: TraceEvent
  readonly rejection: Rejection | undefined
}

/** Checks a trace line by line. After a rejection, no more lines may follow. */
export class TraceValidator {
  private readonly servers = new Map<string, ServerValidator>()
  private readonly seqs = new Map<string, number>()
  private line = 0

  constructor(
    private readonly service: AbstractService,
    private readonly coverage: Coverage,
  ) {}

  /** Null for an empty line. Throws {@link TraceFormatError} for an unreadable one. */
  read(text: string): ValidatedEvent | null {
    const line = ++this.line
    if (text.trim() === '') return null
    const decoded = decodeEvent(text, line)
    const seq = this.seqs.get(decoded.server)
    // A restarted server numbers its events from 1 again.
    if (seq !== undefined && decoded.seq !== seq + 1 && decoded.seq !== 1)
      throw new TraceFormatError(line, `event ${decoded.seq} follows event ${seq}: events are missing`)
    this.seqs.set(decoded.server, decoded.seq)
    try {
      const event = readEvent(decoded)
      return { event, rejection: this.validatorOf(event.server).accept(event) }
    } catch (error) {
      if (error instanceof TraceInputError) throw new TraceFormatError(line, error.message)
      throw error
    }
  }

  /** Checks at the end of the trace that no expected output is missing. */
  end(): Rejection | undefined {
    for (const validator of this.servers.values()) {
      const rejection = validator.end()
      if (rejection !== undefined) return rejection
    }
    return undefined
  }

  /** The spec's state for a server's clients, after the events so far. */
  stateOf(server: string): Service {
    return this.validatorOf(server).state
  }

  private validatorOf(server: string): ServerValidator {
    const existing = this.servers.get(server)
    if (existing !== undefined) return existing
    // The default configuration is that of Apache's server.
    const validator = new ServerValidator(this.service, defaultSettings, this.coverage)
    this.servers.set(server, validator)
    return validator
  }
}

/**
 * Checks a complete trace. Throws {@link TraceFormatError} for an unreadable line.
 * @param progress called every 10,000 events
 */
export async function validateTrace(
  service: AbstractService,
  lines: AsyncIterable<string> | Iterable<string>,
  progress?: (events: number) => void,
): Promise<Verdict> {
  const coverage = new Coverage()
  const validator = new TraceValidator(service, coverage)
  let events = 0
  for await (const text of lines) {
    const read = validator.read(text)
    if (read === null) continue
    if (++events % 10_000 === 0) progress?.(events)
    if (read.rejection !== undefined) return { rejection: read.rejection, events, coverage }
  }
  return { rejection: validator.end(), events, coverage }
}
