/** Builds the two versions of the model `replicas` from a variant and its `from`, and records which of their differences a run shows. */
import {
  type RecoveryContext,
  type RecoveryEvent,
  recoveryMachine,
} from '../../../../spec/files/recovery-machine.js'
import { apacheReactions, type Release, type Releases } from '../../../../spec/files/replicas/release.js'
import { findError } from '../../../../spec/files/replicas/serve-replicated.js'
import type { Evaluation } from '../../../../spec/tree/tree-types.js'
import { isNewRequest, type NewRequests } from '../../../../spec/variants/new-requests.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import { ErrorCode } from '../../../../spec/vocabulary/index.js'
import { isSameValue } from '../../../core/machine/same-value.js'
import type { Coverage } from '../../coverage/coverage.js'
import { MachineFailure } from '../../coverage/pure-steps.js'
import { keepsField } from '../../upgrade/dropped-fields.js'
import { decidingMachines, findDifferingKeys, replicatedMachines } from '../../upgrade/replicated-parts.js'
import { variedService } from '../varied/varied-service.js'
import { changes, type Observers, variedMachine } from '../varied/varied-steps.js'

export function buildReleases(variant: Variant | undefined, coverage: Coverage): Releases {
  const from = variant?.from
  const old = buildRelease(from, (field) => keepsField(from, field))
  const changed = buildRelease(variant, () => true, { coverage }, from)
  const differing = findDifferingKeys(from?.machines, variant?.machines)
  const [decisions, replays] = [decidingMachines, ['recovery']].map(
    (ids) => `a difference in ${ids.filter((id) => differing.includes(id)).join(' or ')}`,
  ) as [string, string]
  const ofRequest = (op: string) => `a successful ${op}`
  const ofType = (type: string) => `a transaction ${type}`

  for (const id of replicatedMachines)
    if (differing.includes(id)) coverage.mixed.set(id === 'recovery' ? replays : decisions, false)
  for (const op of findDifferingKeys(old.requests, changed.requests)) coverage.mixed.set(ofRequest(op), false)
  for (const type of findDifferingKeys(old.transactions, changed.transactions))
    if (old.transactions[type] || changed.transactions[type]) coverage.mixed.set(ofType(type), false)

  /** Records a part of the change when `shows` is true for the first time. */
  function record(part: string, shows: () => boolean): void {
    if (coverage.mixed.get(part) === false && shows()) coverage.mixed.set(part, true)
  }
  const outcomeOf = ({ tree, err, result }: Evaluation) => [tree, err, result]

  const observe = (own: Release, other: Release): Release => ({
    ...own,
    evaluate(...args) {
      const [evaluation, request] = [own.evaluate(...args), args[1]]
      record(ofRequest(request.op), () => findError(evaluation) === ErrorCode.Ok)
      record(
        decisions,
        () =>
          !isNewRequest(request, own.requests as NewRequests) &&
          !isSameValue(outcomeOf(evaluation), outcomeOf(other.evaluate(...args))),
      )
      return evaluation
    },
    authenticate(...args) {
      const identities = own.authenticate(...args)
      record(decisions, () => !isSameValue(identities, other.authenticate(...args)))
      return identities
    },
    recovery: {
      ...own.recovery,
      step(...args) {
        const step = own.recovery.step(...args)
        record(replays, () => isOtherStep(step, () => other.recovery.step(...args)))
        if (args[2].type === 'COMMIT') requireSameWhileSaving(own, args[1], args[2], step)
        return step
      },
    },
    transactions: Object.fromEntries(
      Object.entries(own.transactions).map(([type, selects]) => [
        type,
        selects &&
          ((request) => {
            const isSelected = selects(request)
            if (typeof isSelected !== 'boolean')
              throw new TypeError(
                `transactions.${type} must return true or false, found ${String(isSelected)}`,
              )
            record(ofType(type), () => isSelected)
            return isSelected
          }),
      ]),
    ),
  })
  return { old: observe(old, changed), new: observe(changed, old) }
}

type Step = ReturnType<Release['recovery']['step']>

/** The model's leader proposes between snapshots. That stands for a proposal during one only if it logs the same there. */
function requireSameWhileSaving(
  { recovery }: Release,
  memory: RecoveryContext,
  commit: RecoveryEvent,
  step: Step,
): void {
  const saving = recovery.step('serving', recovery.initial().context, { type: 'SNAPSHOT' })
  const same = saving && recovery.step(saving.value, memory, commit)
  if (same && !isSameValue(same.context.log, step?.context.log))
    throw new MachineFailure(
      "machine recovery: the check of an upgrade can't mix a change that logs other transactions during a snapshot",
    )
}

/** The other machine throws if it lacks the state or a variable, which is a difference too. */
function isOtherStep(step: Step, byOther: () => Step): boolean {
  try {
    const other = byOther()
    return !isSameValue([step?.value, step?.context], [other?.value, other?.context])
  } catch {
    return true
  }
}

/** @param from its changed `recovery` makes that machine's transitions count */
function buildRelease(
  variant: Variant | undefined,
  keeps: Release['keeps'],
  observers: Observers = {},
  from?: Variant,
): Release {
  const machines = Object.entries(variant?.machines ?? {}).filter(([id]) => replicatedMachines.includes(id))
  // Only the machine `service` can serve a request without `evaluate`.
  const requests = Object.fromEntries(
    Object.entries(variant?.requests ?? {}).filter(([, { evaluate }]) => evaluate),
  )
  const own = variant && { ...variant, machines: Object.fromEntries(machines), requests }
  const { evaluate, authenticate } = variedService(own, observers).submodels
  const isCounted = changes(own, recoveryMachine) || changes(from, recoveryMachine)
  return {
    evaluate,
    authenticate,
    recovery: variedMachine(recoveryMachine, own, isCounted ? observers : {}),
    requests,
    transactions: variant?.transactions ?? {},
    unknown: { ...apacheReactions, ...variant?.unknown },
    keeps,
  }
}
