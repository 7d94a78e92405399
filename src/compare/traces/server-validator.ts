/** Trace validation of one server: routes each recorded event to the validator that replays its subsystem on the spec. */
import type { AbstractService } from '../../../spec/service/abstract-service.js'
import type { Service } from '../../../spec/service/service-state.js'
import type { Settings } from '../../../spec/tree/tree-types.js'
import type { TraceEvent } from '../../server/trace/trace-event.js'
import { MemberValidator } from './member-validator.js'
import { TrafficChecker } from '../traffic/traffic-checker.js'
import type { Rejection } from './rejection.js'
import type { Coverage } from './rule-coverage.js'
import { ServiceValidator } from './service-validator.js'

export class ServerValidator {
  private readonly clients: ServiceValidator
  private readonly member: MemberValidator
  private readonly traffic = new TrafficChecker()

  constructor(service: AbstractService, settings: Settings, coverage?: Coverage) {
    this.clients = new ServiceValidator(service, settings, coverage)
    this.member = new MemberValidator(coverage)
  }

  /** The spec's state for the server's clients. */
  get state(): Service {
    return this.clients.state
  }

  /** Checks an event. Must not be called again after a rejection. */
  accept(event: TraceEvent): Rejection | undefined {
    if (event.subsystem === 'wire') {
      const [finding] = this.traffic.take(Number(event.instance), event.input)
      return finding === undefined ? undefined : { event, ...finding, allowed: [] }
    }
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
