/** The test oracle of `zoospec conform --variant`: the spec with a user's protocol change. It rejects changes that the suite can't test. */
import type { AnyStateMachine } from 'xstate'
import { type AbstractService, abstractService } from '../../../../spec/service/abstract-service.js'
import { service as spec, serviceMachine } from '../../../../spec/service/standard-service.js'
import type { Submodels } from '../../../../spec/service/submodels.js'
import { sessionMachine } from '../../../../spec/session/session-machine.js'
import { type Variant, varied } from '../../../../spec/variants/variant.js'
import { InputError } from '../../../check/model/input-error.js'
import { eventsApart } from '../../../check/variants/changed-events.js'
import { variedService } from '../../../check/models/varied/varied-service.js'
import { isSameValue } from '../../../core/machine/same-value.js'

const testedMachines = ['tree', 'acl', 'permission', 'watches', 'watcher', 'watchLife', 'session', 'service']

/** The other events of these machines decide when sessions and znodes end, which the suite measures by the spec's clocks. */
const testedEvents: readonly (readonly [AnyStateMachine, readonly string[]])[] = [
  [sessionMachine, ['CREATED', 'RENEW', 'CLOSE', 'ENDED']],
  [serviceMachine, ['connect', 'request', 'serve']],
]

export class VariantSpec {
  private readonly service: AbstractService
  /** Counts the decisions in which a machine has differed from the spec's. */
  private differences = 0

  /** Throws an {@link InputError} for a variant that the suite can't test. */
  constructor(readonly variant: Variant) {
    const refusal = findRefusal(variant)
    if (refusal !== undefined) throw new InputError(`the variant ${variant.id} ${refusal}`)
    const { submodels, machine } = variedService(variant, { onDifference: () => void this.differences++ })
    this.service = abstractService(submodels as Submodels<unknown>, () => varied(machine, variant))
  }

  /** The service for one case. Its steps throw an {@link InputError} if the variant's code fails. */
  forCase(): AbstractService & { readonly hasDiffered: () => boolean } {
    let hasDiffered = false
    const step: AbstractService['step'] = (state, event) => {
      const before = this.differences
      const own = this.step(state, event)
      hasDiffered ||=
        this.differences > before || !isSameValue(effectOf(own), effectOf(spec.step(state, event)))
      return own
    }
    return { ...this.service, step, hasDiffered: () => hasDiffered }
  }

  private readonly step: AbstractService['step'] = (state, event) => {
    try {
      return this.service.step(state, event)
    } catch (cause) {
      const found = cause instanceof Error ? cause.message : String(cause)
      throw new InputError(`the variant ${this.variant.id} has no answer in a case: ${found}`, { cause })
    }
  }
}

const effectOf = (step: ReturnType<AbstractService['step']>) =>
  step.ok && [step.outputs, [...step.state.tree]]

function findRefusal(variant: Variant): string | undefined {
  const changed = [...Object.keys(variant.machines), ...(variant.quorums ? ['quorums'] : [])]
  const others = changed.filter((id) => !testedMachines.includes(id))
  if (others.length > 0)
    return `changes ${others.join(', ')}; conform tests only changes of ${testedMachines.join(', ')}. Use zoospec traces --variant`
  if (changed.length === 0 && variant.requests === undefined)
    return 'changes no machine; run conform without --variant'
  if (changed.includes('watches') && changed.includes('watcher'))
    return 'changes watches and watcher, which describe two releases; change one of them'
  for (const [machine, events] of testedEvents) {
    const event = eventsApart(machine, varied(machine, variant)).find((each) => !events.includes(each))
    if (event !== undefined)
      return `changes the machine ${machine.id} on ${event || 'always'}; conform tests only its changes on ${events.join(', ')}. Use zoospec traces --variant`
  }
  return undefined
}
