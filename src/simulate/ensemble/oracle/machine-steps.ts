/** The simulation's oracle for traces: each step of each server is a step of the spec's machines. */
import { service } from '../../../../spec/service/standard-service.js'
import type { Settings } from '../../../../spec/tree/tree-types.js'
import { ServerValidator } from '../../../compare/traces/server-validator.js'
import type { TraceEvent } from '../../../server/trace/trace-event.js'
import type { SimulatedMember } from '../simulated-member.js'
import { Violation } from './violation.js'

export class MachineSteps {
  private readonly validators = new Map<string, ServerValidator>()

  constructor(private readonly settings: Settings) {}

  check({ sid, neededFile }: SimulatedMember, event: TraceEvent): void {
    if (neededFile !== undefined && event.input.type === 'BEGIN')
      throw new Violation('BROADCAST-66', `server ${sid} can't write ${neededFile}, but begins another role`)
    // A server's first event begins a new process.
    if (event.seq === 1) this.validators.set(event.server, new ServerValidator(service, this.settings))
    const rejection = this.validators.get(event.server)?.accept(event)
    if (rejection === undefined) return
    throw new Violation(rejection.rule, `${rejection.why}; the spec allows ${rejection.allowed.join(', ')}`)
  }
}
