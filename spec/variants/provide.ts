/** `provide` replaces guards and actions of a machine, and `bring` adds new ones. */
import type { AnyStateMachine } from 'xstate'
import type { Taking } from '../notation/named.js'
import type { Take } from './state-patch.js'
import { type Change, VariantError } from './variant.js'

type Implementations<Machine extends AnyStateMachine> = Parameters<Machine['provide']>[0]

/** A replacement for a function. It must accept the same events. */
type FunctionReplacement<Function extends Take> = (
  args: Parameters<Function>[0],
  params: [Taking<EventOf<Parameters<Function>[0]>> | undefined] extends [Parameters<Function>[1]]
    ? never
    : Parameters<Function>[1],
) => ReturnType<Function>

type EventOf<Args> = Args extends { readonly event: { readonly type: infer Type extends string } }
  ? Type
  : never

/** Functions by name, if the machine's type is unknown. */
type FunctionReplacements<Functions> = string extends keyof Functions
  ? Functions
  : { readonly [Name in keyof Functions]?: FunctionReplacement<Extract<Functions[Name], Take>> }

/** Replacements for guards and actions. With a machine's type, names, arguments and events are checked. */
export interface Overrides<Machine extends AnyStateMachine> {
  readonly guards?: FunctionReplacements<NonNullable<Implementations<Machine>['guards']>>
  readonly actions?: FunctionReplacements<NonNullable<Implementations<Machine>['actions']>>
}

/**
 * Returns a change that replaces guards and actions by name. `provide<typeof sessionMachine>({ guards: { … } })` checks
 * names and types. {@link defineVariant} shows how to check the change.
 * @throws VariantError when the change is applied, if the machine has no such guard or action
 * @example
 * ```js
 * import { sessionMachine } from 'zoospec/spec/session/session-machine'
 * import { provide } from 'zoospec/variant'
 *
 * const neverExpire = provide({ guards: { isOverdue: () => false } })
 * const { guards } = neverExpire(sessionMachine).implementations
 * console.log(guards.isOverdue()) // false
 * ```
 */
export function provide<Machine extends AnyStateMachine = AnyStateMachine>(
  overrides: Overrides<Machine>,
): Change {
  return (machine) => {
    refuseOtherKinds(machine, overrides)
    for (const kind of ['guards', 'actions'] as const) {
      const known = Object.keys(machine.implementations[kind])
      for (const name of Object.keys(overrides[kind] ?? {})) {
        if (!known.includes(name)) throw new VariantError(machine.id, kind.slice(0, -1), name, '', known)
      }
    }
    return machine.provide(overrides as Parameters<AnyStateMachine['provide']>[0])
  }
}

/** xstate would ignore a misspelt kind. */
function refuseOtherKinds({ id, implementations }: AnyStateMachine, given: object): void {
  const wrong = Object.keys(given).find((kind) => !Object.hasOwn(implementations, kind))
  if (wrong !== undefined) throw new VariantError(id, 'kind of function', wrong, '', ['guards', 'actions'])
}

/**
 * Returns a change that adds guards and actions under new names, for {@link patch} and {@link add}.
 * @throws Error when the change is applied, if a name is taken
 * @throws VariantError when the change is applied, if `guards` or `actions` is misspelled
 * @example
 * ```js
 * import { sessionMachine } from 'zoospec/spec/session/session-machine'
 * import { bring, chain, patch } from 'zoospec/variant'
 *
 * const gracePeriod = chain(
 *   bring({ guards: { isLate: ({ context, event }) => event.now > context.expiresAt + 1000 } }),
 *   patch({ states: { detached: { on: { CHECK_EXPIRY: { guard: 'isLate' } } } } }),
 * )
 * const { detached } = gracePeriod(sessionMachine).states
 * console.log(detached.on.CHECK_EXPIRY[0].guard) // isLate
 * ```
 */
export function bring<Machine extends AnyStateMachine = AnyStateMachine>(
  brought: Readonly<Partial<Record<'guards' | 'actions', Readonly<Record<string, unknown>>>>>,
): (machine: Machine) => Machine {
  return (machine) => {
    refuseOtherKinds(machine, brought)
    for (const kind of ['guards', 'actions'] as const) {
      const known = Object.keys(machine.implementations[kind])
      const twice = Object.keys(brought[kind] ?? {}).find((name) => known.includes(name))
      if (twice !== undefined)
        throw new Error(`machine ${machine.id} has a ${kind.slice(0, -1)} ${twice} already; use provide`)
    }
    return machine.provide(brought as Parameters<AnyStateMachine['provide']>[0]) as Machine
  }
}
