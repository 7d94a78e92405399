/** Generates wrong changes that do everything right except once: a server skips an action when it is due for the n-th time. */
import { isDeepStrictEqual } from 'node:util'
import type { AnyStateMachine } from 'xstate'
import { named } from 'zoospec/spec/notation/named'
import { defineVariant, provide, type Variant } from 'zoospec/variant'

interface Context {
  readonly disk: { readonly occurrences?: number }
}
type Event = { readonly type: string }
type Action = { readonly of: (context: Context, event: Event) => Partial<Context> }

const { does } = named<Context, Event>()

/** The count is on the disk, since the other variables don't survive a crash or an election. */
const skipping = ({ of: act }: Action, skipped: number) =>
  does((context, event) => {
    const after = { ...context, ...act(context, event) }
    const { occurrences = 0 } = context.disk
    if (occurrences >= skipped || isDeepStrictEqual(after, context)) return after
    const result = occurrences + 1 === skipped ? context : after
    return { ...result, disk: { ...result.disk, occurrences: occurrences + 1 } }
  })

export const skipOccurrence = (machine: string, action: string, skipped: number): Variant =>
  defineVariant({
    id: 'skip-occurrence',
    title: `a ${machine} skips ${action} at occurrence ${skipped}`,
    forbidden: [],
    bounds: { servers: 2, epochs: 1, transactions: 1, crashes: 0 },
    machines: {
      [machine]: (spec: AnyStateMachine) => {
        const original = spec.implementations.actions[action] as unknown as Action
        return provide({ actions: { [action]: skipping(original, skipped) } })(spec)
      },
    },
  })
