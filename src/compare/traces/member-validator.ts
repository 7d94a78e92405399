/** Validates one server's turns on the spec's machines, each subsystem on its own. Other subsystems are ignored. */
import type { TraceEvent } from '../../server/trace/trace-event.js'
import { ElectionValidator } from './election-validator.js'
import type { EnsembleInput } from './ensemble-input.js'
import { leaderRejection, LeaderValidator } from './leader-validator.js'
import { checkMemberEvent } from './member-inputs.js'
import { LearnerValidator } from './learner-validator.js'
import type { Rejection } from './rejection.js'
import type { Coverage } from './rule-coverage.js'
import { checkTransition } from './state-mapping.js'

export class MemberValidator {
  private readonly election: ElectionValidator
  private readonly learner: LearnerValidator
  /** A new one for each BEGIN event. */
  private leader: LeaderValidator | undefined
  private ensemble: EnsembleInput | undefined

  /** @param coverage counts the rules that decide, where somebody wants to know */
  constructor(private readonly coverage?: Coverage) {
    this.election = new ElectionValidator(coverage)
    this.learner = new LearnerValidator(coverage)
  }

  /** Checks an event. Throws `TraceInputError` if it is malformed. */
  read(event: TraceEvent): Rejection | undefined {
    checkMemberEvent(event)
    return this.accept(event)
  }

  /** The first rejection is the last word: nothing should follow it. */
  accept(event: TraceEvent): Rejection | undefined {
    const { subsystem, input } = event
    if (input.type === 'ENSEMBLE' || input.type === 'RECONFIGURED')
      this.ensemble = input as unknown as EnsembleInput
    if (subsystem === 'election') return this.election.accept(event)
    if (subsystem === 'learner') return this.learner.accept(event)
    if (subsystem === 'leader') return this.acceptOfLeader(event)
    return checkTransition(event)
  }

  private acceptOfLeader(event: TraceEvent): Rejection | undefined {
    if (event.input.type === 'BEGIN') {
      if (this.ensemble === undefined) return leaderRejection(event, 'the trace has no ENSEMBLE event')
      this.leader = new LeaderValidator(event.input, this.ensemble, this.coverage)
      return undefined
    }
    if (this.leader === undefined)
      return leaderRejection(event, 'the trace has no BEGIN event for the leader')
    return this.leader.accept(event)
  }
}
