/**
 * Notes whether a run depends on the protocol, so that it need not be repeated on Apache's otherwise. A step that asks whether a
 * repair is in force is taken once more without the repairs. Asking alone says little, since most answers change nothing.
 */
import type { AnyStateMachine } from 'xstate'
import type { Store } from '../../../spec/broadcast/broadcast-types.js'
import { questions, settingWithout } from '../../../spec/broadcast/repairs.js'
import { repairsOffInBase } from '../../../spec/variants/apache.js'
import { varied, type Variant } from '../../../spec/variants/variant.js'
import { compilePure, type PureMachine } from '../../core/machine/compile-pure.js'
import type { Coverage } from './coverage.js'
import { isSameOutcome } from './pure-steps.js'

type Event = { readonly type: string }
type Steps<Context, On extends Event> = Pick<PureMachine<Context, On>, 'step' | 'can'>

/** Two servers lack the most repairs. */
const without = settingWithout(repairsOffInBase, 2)

const onApache = <Context extends Store>(context: Context): Context => ({
  ...context,
  ensemble: { ...context.ensemble, without },
})

/** @param counted the variant's version of `machine` */
export function notingProtocol<Context extends Store, On extends Event, Counted extends Steps<Context, On>>(
  counted: Counted & Steps<Context, On>,
  machine: AnyStateMachine,
  variant: Variant,
  coverage: Coverage,
): Counted {
  // The spec's steps count too, because a variant may differ from the spec on only one protocol.
  let versions: readonly PureMachine<Store, Event>[] | undefined

  function noting<Result>(value: string, context: Context, event: On, take: () => Result): Result {
    const before = questions.asked
    const result = take()
    if (questions.asked === before || context.ensemble.without !== undefined) return result
    versions ??= [varied(machine, variant), machine].map((each) => compilePure(each, () => {}))
    if (versions.some((each) => dependsOnProtocol(each, value, context, event))) coverage.dependOnProtocol()
    return result
  }

  return {
    ...counted,
    step: (value: string, context: Context, event: On) =>
      noting(value, context, event, () => counted.step(value, context, event)),
    can: (value: string, context: Context, event: On) =>
      noting(value, context, event, () => counted.can(value, context, event)),
  }
}

function dependsOnProtocol(
  machine: PureMachine<Store, Event>,
  value: string,
  context: Store,
  event: Event,
): boolean {
  if (!machine.values.includes(value)) return false
  try {
    const own = machine.step(value, context, event)
    return !isSameOutcome(
      own && { ...own, context: onApache(own.context) },
      machine.step(value, onApache(context), event),
    )
  } catch {
    // The run on Apache's protocol will report the error.
    return true
  }
}
