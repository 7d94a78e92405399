/**
 * The step function of the checker's model `service` (one abstract ZooKeeper), with its oracles. It checks each step against the
 * guarantees and contracts. For a variant (a user's change of the spec), it also compares the step with the unchanged spec's.
 */
import type { ServiceEvent } from '../../../../spec/service/service-events.js'
import type { Service } from '../../../../spec/service/service-state.js'
import type { Submodels } from '../../../../spec/service/submodels.js'
import { evaluate } from '../../../../spec/tree/tree-model.js'
import type { Settings, ZnodeChange } from '../../../../spec/tree/tree-types.js'
import { isNewRequest } from '../../../../spec/variants/new-requests.js'
import { type Variant, varied } from '../../../../spec/variants/variant.js'
import { ErrorCode } from '../../../../spec/vocabulary/index.js'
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
import { type Broken, ownStatement, ownViolations, type Statement, takesEffect } from '../statements.js'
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
import { replyIn, type Served, servedIn, type Taken } from './taken.js'
import { findChanges } from './tree-changes.js'

export interface CheckedStep extends Taken {
  readonly broken: readonly Broken[]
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
  /** The variant's machine `service` and the spec's. Both run the variant's subsystems, which report their differences. */
  private readonly observed: Sides
  /** The same without counts and reports. */
  private readonly sides: Sides
  /** Events that a changed machine `service` handles as the spec's does. They need no comparison, which saves most of the time. */
  private readonly unchangedEvents: ReadonlySet<string> | undefined
  private readonly submodels: Submodels<unknown>
  private readonly withAcl: (settings: Settings) => Settings
  private readonly own: readonly Invariant<Taken>[]
  /** The differences of the subsystems in the current step. */
  private differences: Broken[] = []

  constructor(
    private readonly variant: Variant | undefined,
    private readonly coverage: Coverage,
    private readonly options: { readonly onlyCompares?: boolean } = {},
  ) {
    const onDifference = (difference: Broken) => void this.differences.push(difference)
    const { machine } = variedService(variant, { coverage, onDifference })
    this.observed = { variant: coveredSteady(machine, variant, coverage), spec: steady(machine) }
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
  checkRefusal(before: Service, event: ServiceEvent): readonly Broken[] {
    const differences = this.compareRefusal(before, event)
    const check = () => checkServiceContracts({ before, event, after: { ...before, outputs: [] } }, evaluate)
    return [...checkContracts([...this.differences, ...differences], this.variant, check), ...differences]
  }

  /** The service may omit a step that only takes a zxid. */
  private compareRefusal(before: Service, event: ServiceEvent): readonly Broken[] {
    if (!this.isChanged(event)) return this.differences
    const after = this.isNew({ before, event }) ? null : this.sides.spec(before, event)
    if (after === null || (event.type === 'reap' && after.tree === before.tree)) return []
    return [refusedStep({ before, event, after })]
  }

  /** Whether a violation or difference remains, apart from the rules that the variant changes on purpose (`replaces`). */
  isViolated(broken: readonly Broken[]): boolean {
    return unexcused(broken, this.variant?.replaces ?? [], undefined).length > 0
  }

  private check(taken: Taken): readonly Broken[] {
    const isNew = this.isNew(taken)
    const differences = this.isChanged(taken.event) ? this.compare(taken, isNew) : this.differences
    if (this.options.onlyCompares) return differences
    if (isNew) this.recordNew(taken)
    const changes = findChanges(taken.before.tree, taken.after.tree)
    const isKept = ({ rule }: Broken) => !this.replaces(restated[rule])
    // A new request and an intended difference have no contracts, but nothing excuses their effects.
    const isOwn = isNew || (differences.length > 0 && !this.isViolated(differences))
    const effects = this.checkEffects(taken, changes, isNew, differences.length > 0)
    const violations = [...this.violations(taken, changes, isNew), ...(isOwn ? effects : [])]
    const broken = [...violations.filter(isKept), ...ownViolations(this.own, taken)]
    // A violated rule says more than the difference of a whole step.
    if (this.isViolated(broken))
      return [...broken, ...differences.filter(({ name }) => name !== sameStep.name)]
    if (isOwn) return [...broken, ...differences]
    const breaches = checkContracts(differences, this.variant, () => [
      // A multi that does what the spec's does is right, even if the variant changes its parts outside of multis.
      ...checkServiceContracts(taken, differences.length > 0 ? this.submodels.evaluate : evaluate),
      ...(changes.length === 0 ? checkWithoutChanges(taken, this.submodels) : []),
      ...effects,
    ])
    return [...broken, ...breaches.filter(isKept), ...differences]
  }

  private compare(taken: Taken, isNew: boolean): readonly Broken[] {
    if (isNew) return []
    // A changed machine repeats earlier steps to test its purity, so the differences so far may be theirs.
    this.differences = []
    const expected = this.observed.spec(taken.before, taken.event)
    return [...this.differences, ...serviceDifferences(taken, expected, this.sides)]
  }

  private violations(taken: Taken, changes: readonly ZnodeChange[], isNew: boolean): readonly Broken[] {
    return [
      ...brokenGuarantees(taken),
      ...checkSessions(taken).filter(({ rule }) => !lifting[rule]?.some((each) => this.replaces(each))),
      ...checkNotifications(taken, changes, this.submodels, !isNew),
      ...(!isNew && this.isChanged(taken.event) ? findDropped(taken, changes, this.submodels) : []),
      ...this.checkAccesses(taken, isNew, (served) => findWrites(taken, served, changes)),
    ]
  }

  /** Checks the bookkeeping of any write, and searches any reply for unreadable content. */
  private checkEffects(
    taken: Taken,
    changes: readonly ZnodeChange[],
    isNew: boolean,
    differs: boolean,
  ): readonly Broken[] {
    // The spec's own run covers its steps. Here, a sample path such as /a/data would be mistaken for the field of a reply.
    if (this.variant !== undefined && !isNew && !differs) return []
    const { tree: before, settings } = taken.before
    const { tree: after, zxid } = taken.after
    const isRead = ({ request }: Served) => this.variant?.requests?.[request.op]?.kind === 'read'
    return [
      ...checkBookkeeping({ before, after, changes, zxid, settings }),
      ...this.checkAccesses(taken, isNew, (served) =>
        findReads(taken, served, replyIn(taken.after), isRead(served)),
      ),
    ]
  }

  private checkAccesses(
    taken: Taken,
    isNew: boolean,
    find: (served: Served) => readonly Access[],
  ): readonly Broken[] {
    const served = servedIn(taken)
    // A variant with other permissions states them for the spec's requests, and the comparison checks those.
    if (served === undefined || this.replaces('ACL-50') || (!isNew && this.variant?.machines['permission']))
      return []
    return checkPermissions(taken, served, find(served), this.withAcl(taken.before.settings))
  }

  /** Counts a new request that succeeds. Throws a {@link MachineFailure} if its evaluation is not a function of its arguments. */
  private recordNew(taken: Taken): void {
    const { op } = servedIn(taken)!.request
    if (!isSameValue(taken.after, this.sides.variant(taken.before, taken.event)))
      throw new MachineFailure(
        `the same ${op} had two different outcomes; evaluate may depend only on its arguments`,
      )
    this.coverage.serveNew(op, replyIn(taken.after)?.err === ErrorCode.Ok)
  }

  private isChanged({ type }: ServiceEvent): boolean {
    return this.unchangedEvents?.has(type) === false
  }

  private isNew(step: Pick<Taken, 'before' | 'event'>): boolean {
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
