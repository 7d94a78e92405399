/**
 * The step function of the checker's model `service` (one abstract ZooKeeper), with its oracles. It checks each step against the
 * guarantees and contracts. For a variant (a user's change of the spec), it also compares the step with the unchanged spec's.
 */
import type { Fields } from '../../../../spec/notation/added-fields.js'
import { addedToService } from '../../../../spec/service/added-to-service.js'
import type { ServiceEvent } from '../../../../spec/service/service-events.js'
import type { Service } from '../../../../spec/service/service-state.js'
import type { Submodels } from '../../../../spec/service/submodels.js'
import { evaluate } from '../../../../spec/tree/tree-model.js'
import type { Settings, ZnodeChange } from '../../../../spec/tree/tree-types.js'
import { isNewRequest } from '../../../../spec/variants/new-requests.js'
import { type Variant, varied } from '../../../../spec/variants/variant.js'
import { ErrorCode } from '../../../../spec/vocabulary/index.js'
import { firstContext } from '../../../core/machine/compile-pure.js'
import { steady } from '../../../core/machine/compile-steady.js'
import { isSameValue } from '../../../core/machine/same-value.js'
import type { Coverage } from '../../coverage/coverage.js'
import { coveredSteady } from '../../coverage/covered-steps.js'
import { MachineFailure } from '../../coverage/pure-steps.js'
import type { Invariant } from '../../model/model.js'
import { accessByMachines } from '../varied/varied-machines.js'
import { ImpossibleStep } from '../varied/by-tree.js'
import { comparisons, variedService } from '../varied/varied-service.js'
import { effectStatements } from '../watcher/effect-checks.js'
import { checkContracts, unexcused } from '../replaced-rules.js'
import {
  type StepViolation,
  ownStatement,
  ownViolations,
  type Statement,
  takesEffect,
} from '../statements.js'
import { bookkeepingStatements, checkBookkeeping } from './bookkeeping.js'
import { brokenGuarantees, statements as guarantees } from './guarantees.js'
import { checkNotifications, checkWithoutChanges, findDropped, watchStatements } from './notifications.js'
import { ownStepInvariants } from './own-steps.js'
import { type Access, checkPermissions, findReads, findWrites, permissionStatements } from './permissions.js'
import {
  decidingRules,
  refusedStep,
  sameStep,
  serviceDifferences,
  type Sides,
} from './service-differences.js'
import { checkServiceContracts, serviceContracts } from './service-contracts.js'
import { checkSessions, sessionStatements } from './sessions.js'
import { replyIn, type ServedRequest, servedIn, type ServiceTransition } from './taken.js'
import { findChanges } from './tree-changes.js'

export interface CheckedStep extends ServiceTransition {
  readonly broken: readonly StepViolation[]
}

/** Guarantees of the service that restate a rule of a subsystem. A variant that replaces that rule needn't name both. */
const restated: Readonly<Record<string, string>> = {
  'SERVICE-14': 'SESSION-25',
  'SERVICE-44': 'WATCHER-81',
  'WATCHER-36': 'WATCHER-80',
}

/** A variant that replaces one of these rules may end a session early, or take an end back (SESSION-83). */
const lifting: Readonly<Record<string, readonly string[]>> = {
  'SESSION-81': ['SERVICE-56'],
  'SESSION-83': ['SERVICE-52', 'SERVICE-55', 'SERVICE-56', 'SESSION-41', 'SESSION-46'],
}

export class CheckedService {
  /** Everything that a step can violate. */
  readonly statements: readonly Statement[]
  /** The first values of the variables that the variant adds to the service. */
  readonly variables: Fields
  /** The variant's machine `service` and the spec's. Both run the variant's subsystems, which report their differences. */
  private readonly observed: Sides
  /** The same without counts and reports. */
  private readonly sides: Sides
  /** Events that a changed machine `service` handles as the spec's does. They need no comparison, which saves most of the time. */
  private readonly unchangedEvents: ReadonlySet<string> | undefined
  private readonly submodels: Submodels<unknown>
  private readonly withAcl: (settings: Settings) => Settings
  private readonly own: readonly Invariant<ServiceTransition>[]
  /** The differences of the subsystems in the current step. */
  private differences: StepViolation[] = []

  constructor(
    private readonly variant: Variant | undefined,
    private readonly coverage: Coverage,
    private readonly options: { readonly onlyCompares?: boolean } = {},
  ) {
    const onDifference = (difference: StepViolation) => void this.differences.push(difference)
    const { machine } = variedService(variant, { coverage, onDifference })
    this.observed = { variant: coveredSteady(machine, variant, coverage), spec: steady(machine) }
    this.variables = addedToService(firstContext(varied(machine, variant), undefined))
    this.unchangedEvents = variant?.machines['service'] && findUnchangedEvents(coverage)
    const unobserved = variedService(variant)
    this.sides = { variant: steady(varied(unobserved.machine, variant)), spec: steady(unobserved.machine) }
    this.submodels = unobserved.submodels as Submodels<unknown>
    this.withAcl = accessByMachines(variant, {}).withAcl
    this.own = ownStepInvariants(variant)
    this.statements = [
      ...guarantees,
      ...sessionStatements,
      takesEffect,
      ...watchStatements,
      ...permissionStatements,
      ...bookkeepingStatements,
      ...this.own.map(ownStatement),
      ...serviceContracts,
      ...comparisons,
      sameStep,
      ...effectStatements,
    ]
    for (const rule of decidingRules) coverage.specRules.add(rule)
    coverage.expectRequests(Object.keys(variant?.requests ?? {}))
  }

  /** Null if no rule allows the event. */
  step(before: Service, event: ServiceEvent): CheckedStep | null {
    this.differences = []
    try {
      const after = this.observed[this.unchangedEvents?.has(event.type) ? 'spec' : 'variant'](before, event)
      return after && { before, event, after, broken: this.check({ before, event, after }) }
    } catch (error) {
      const impossible = [error, (error as Error).cause].find((each) => each instanceof ImpossibleStep)
      if (impossible === undefined) throw error
      const after = { ...before, outputs: [], rules: [impossible.rule] }
      return { before, event, after, broken: [{ ...takesEffect, found: impossible.message }] }
    }
  }

  /** The violations and differences of an event that {@link step} has just refused. */
  checkRefusal(before: Service, event: ServiceEvent): readonly StepViolation[] {
    const differences = this.compareRefusal(before, event)
    const check = () => checkServiceContracts({ before, event, after: { ...before, outputs: [] } }, evaluate)
    return [...checkContracts([...this.differences, ...differences], this.variant, check), ...differences]
  }

  /** The service may omit a step that only takes a zxid. */
  private compareRefusal(before: Service, event: ServiceEvent): readonly StepViolation[] {
    if (!this.isChanged(event)) return this.differences
    const after = this.isNew({ before, event }) ? null : this.sides.spec(before, event)
    if (after === null || (event.type === 'reap' && after.tree === before.tree)) return []
    return [refusedStep({ before, event, after })]
  }

  /** Whether a violation or difference remains, apart from the rules that the variant changes on purpose (`replaces`). */
  isViolated(violations: readonly StepViolation[]): boolean {
    return unexcused(violations, this.variant?.replaces ?? [], undefined).length > 0
  }

  private check(transition: ServiceTransition): readonly StepViolation[] {
    const isNew = this.isNew(transition)
    const differences = this.isChanged(transition.event) ? this.compare(transition, isNew) : this.differences
    if (this.options.onlyCompares) return differences
    if (isNew) this.recordNew(transition)
    const changes = findChanges(transition.before.tree, transition.after.tree)
    const isKept = ({ rule }: StepViolation) => !this.replaces(restated[rule])
    // A new request and an intended difference have no contracts, but nothing excuses their effects.
    const isOwn = isNew || (differences.length > 0 && !this.isViolated(differences))
    const effects = this.checkEffects(transition, changes, isNew, differences.length > 0)
    const violations = [...this.violations(transition, changes, isNew), ...(isOwn ? effects : [])]
    const stepViolations = [...violations.filter(isKept), ...ownViolations(this.own, transition)]
    // A violated rule says more than the difference of a whole step.
    if (this.isViolated(stepViolations))
      return [...stepViolations, ...differences.filter(({ name }) => name !== sameStep.name)]
    if (isOwn) return [...stepViolations, ...differences]
    const breaches = checkContracts(differences, this.variant, () => [
      // A multi that does what the spec's does is right, even if the variant changes its parts outside of multis.
      ...checkServiceContracts(transition, differences.length > 0 ? this.submodels.evaluate : evaluate),
      ...(changes.length === 0 ? checkWithoutChanges(transition, this.submodels) : []),
      ...effects,
    ])
    return [...stepViolations, ...breaches.filter(isKept), ...differences]
  }

  private compare(transition: ServiceTransition, isNew: boolean): readonly StepViolation[] {
    if (isNew) return []
    // A changed machine repeats earlier steps to test its purity, so the differences so far may be theirs.
    this.differences = []
    const expected = this.observed.spec(transition.before, transition.event)
    return [...this.differences, ...serviceDifferences(transition, expected, this.sides)]
  }

  private violations(
    transition: ServiceTransition,
    changes: readonly ZnodeChange[],
    isNew: boolean,
  ): readonly StepViolation[] {
    return [
      ...brokenGuarantees(transition),
      ...checkSessions(transition).filter(({ rule }) => !lifting[rule]?.some((each) => this.replaces(each))),
      ...checkNotifications(transition, changes, this.submodels, !isNew),
      ...(!isNew && this.isChanged(transition.event) ? findDropped(transition, changes, this.submodels) : []),
      ...this.checkAccesses(transition, isNew, (served) => findWrites(transition, served, changes)),
    ]
  }

  /** Checks the bookkeeping of any write, and searches any reply for unreadable content. */
  private checkEffects(
    transition: ServiceTransition,
    changes: readonly ZnodeChange[],
    isNew: boolean,
    differs: boolean,
  ): readonly StepViolation[] {
    // The spec's own run covers its steps. Here, a sample path such as /a/data would be mistaken for the field of a reply.
    if (this.variant !== undefined && !isNew && !differs) return []
    const { tree: before, settings } = transition.before
    const { tree: after, zxid } = transition.after
    const isRead = ({ request }: ServedRequest) => this.variant?.requests?.[request.op]?.kind === 'read'
    return [
      ...checkBookkeeping({ before, after, changes, zxid, settings }),
      ...this.checkAccesses(transition, isNew, (served) =>
        findReads(transition, served, replyIn(transition.after), isRead(served)),
      ),
    ]
  }

  private checkAccesses(
    transition: ServiceTransition,
    isNew: boolean,
    find: (served: ServedRequest) => readonly Access[],
  ): readonly StepViolation[] {
    const served = servedIn(transition)
    // A variant with other permissions states them for the spec's requests, and the comparison checks those.
    if (served === undefined || this.replaces('ACL-50') || (!isNew && this.variant?.machines['permission']))
      return []
    return checkPermissions(transition, served, find(served), this.withAcl(transition.before.settings))
  }

  /** Counts a new request that succeeds. Throws a {@link MachineFailure} if its evaluation is not a function of its arguments. */
  private recordNew(transition: ServiceTransition): void {
    const { op } = servedIn(transition)!.request
    if (!isSameValue(transition.after, this.sides.variant(transition.before, transition.event)))
      throw new MachineFailure(
        `the same ${op} had two different outcomes; evaluate may depend only on its arguments`,
      )
    this.coverage.serveNew(op, replyIn(transition.after)?.err === ErrorCode.Ok)
  }

  private isChanged({ type }: ServiceEvent): boolean {
    return this.unchangedEvents?.has(type) === false
  }

  private isNew(step: Pick<ServiceTransition, 'before' | 'event'>): boolean {
    const served = this.variant?.requests && servedIn(step)
    return served !== undefined && isNewRequest(served.request, this.variant?.requests)
  }

  private replaces(rule: string | undefined): boolean {
    return this.variant?.replaces?.some((each) => each === rule) === true
  }
}

function findUnchangedEvents(coverage: Coverage): ReadonlySet<string> {
  const transitions = coverage.covered().transitions.filter(({ machine }) => machine === 'service')
  const changed = transitions.filter(({ change }) => change !== undefined).map(({ event }) => event)
  return new Set(transitions.map(({ event }) => event).filter((event) => !changed.includes(event)))
}
