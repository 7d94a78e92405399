/** Trace validation of one server: routes each recorded event to the validator that replays its subsystem on the spec. */
import type { AbstractService } from '../../../spec/service/abstract-service.js'
import type { Service } from '../../../spec/service/service-state.js'
import type { Settings } from '../../../spec/tree/tree-types.js'
import type { TraceEvent } from '../../server/trace/trace-event.js'
import { MemberValidator } from './member-validator.js'
import { TrafficValidator } from '../traffic/traffic-validator.js'
import type { Rejection } from './rejection.js'
import type { Coverage } from './rule-coverage.js'
import { ServiceValidator } from './service-validator.js'

export class ServerValidator {
  private readonly clients: ServiceValidator
  private readonly member: MemberValidator
  private readonly traffic = new TrafficValidator()

  constructor(service: AbstractService, settings: Settings, coverage?: Coverage) {
    this.clients = new ServiceValidator(service, settings, coverage)
    this.member = new MemberValidator(coverage)
  }

  /** The spec's state for the server's clients. */
  get state(): Service {
    return this.clients.state
  }

  /** Checks an event. Throws `TraceInputError` if it is malformed. */
  read(event: TraceEvent): Rejection | undefined {
    if (event.subsystem === 'wire') return this.traffic.read(event)
    return event.subsystem === 'service' ? this.accept(event) : this.member.read(event)
  }

  /** Like `read`, for a running server's own events, so without a check of a member's fields. Stop after a rejection. */
  accept(event: TraceEvent): Rejection | undefined {
    const rejection = event.subsystem === 'service' ? this.clients.accept(event) : undefined
    // A member's deadlines also pass while it serves clients.
    return rejection ?? this.member.accept(event)
  }

  /** Checks at the end of the trace that no expected output is missing. */
  end(): Rejection | undefined {
    this.member.end()
    return this.clients.end()
  }
}
