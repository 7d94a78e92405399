/** Diffs the guards and actions of two versions of a state machine, with their source and uses, for `zoospec diff`. */
import type { AnyStateMachine } from 'xstate'
import { allStates, allTransitions, chartOf } from '../../diagram/chart.js'
import { type CapturedVariable, sameSource, sourceOf, sourceWith } from './function-source.js'

/** A place of the machine that names a function. */
interface FunctionUse {
  /** `broadcast: PROPOSAL #2`, `entry of on`. */
  readonly at: string
  readonly rules: readonly string[]
}

/** A guard or an action that differs, or that one version lacks. */
export interface ReplacedFunction {
  readonly kind: 'guard' | 'action'
  readonly name: string
  /** Their source; null if a version has no such function. Equal if only functions that they call can differ. */
  readonly before: string | null
  readonly after: string | null
  /** Uses in the second version, or in the first if only that has the function. */
  readonly uses: readonly FunctionUse[]
}

/**
 * The functions that differ. @param isOneCheckout whether unchanged functions are the same objects in both versions.
 * Functions of two checkouts never are, so only their source is compared
 */
export function compareFunctions(
  before: AnyStateMachine,
  after: AnyStateMachine,
  isOneCheckout: boolean,
  capturedBy: (made: unknown) => readonly CapturedVariable[] = () => [],
): readonly ReplacedFunction[] {
  return (['guards', 'actions'] as const).flatMap((of) => {
    const kind = of === 'guards' ? 'guard' : 'action'
    const [was, is] = [before, after].map(
      (machine) => machine.implementations[of] as Readonly<Record<string, unknown>>,
    ) as [Readonly<Record<string, unknown>>, Readonly<Record<string, unknown>>]
    return [...new Set([...Object.keys(was), ...Object.keys(is)])].flatMap((name): ReplacedFunction[] => {
      if (was[name] === is[name]) return []
      const [one, other] = [was, is].map((all) =>
        Object.hasOwn(all, name) ? sourceOf(all[name]) : null,
      ) as [string | null, string | null]
      const isComparable = one !== null && other !== null && !isOneCheckout
      // The spec's wrapper `named` exposes its function as `of`. If only one checkout's does, the sources can't be compared.
      if (isComparable && (sameSource(one, other) || exposesWrapped(was[name]) !== exposesWrapped(is[name])))
        return []
      const whole = (all: Readonly<Record<string, unknown>>): string | null =>
        Object.hasOwn(all, name) ? sourceWith(all[name], capturedBy) : null
      const uses = usesOf(other === null ? before : after, name)
      return [{ kind, name, before: whole(was), after: whole(is), uses }]
    })
  })
}

const exposesWrapped = (made: unknown): boolean => typeof made === 'function' && 'of' in made

function usesOf(machine: AnyStateMachine, name: string): readonly FunctionUse[] {
  const chart = chartOf(machine)
  const isNamed = (names: readonly string[]) => names.some((each) => isCallOf(each, name))
  const inStates = allStates(chart.root).flatMap(({ path, entry, exit, rules }) =>
    (Object.entries({ entry, exit }) as [string, readonly string[]][])
      .filter(([, names]) => isNamed(names))
      .map(([when]) => ({ at: `${when} of ${path === '' ? 'the machine' : path}`, rules })),
  )
  const inTransitions = allTransitions(chart)
    .filter((transition) => isNamed(namesOf(transition)))
    .map(({ source, event, turn, rules }) => ({
      at: `${source === '' ? 'any state' : source}: ${event}${turn === undefined ? '' : ` #${turn}`}`,
      rules,
    }))
  return [...inStates, ...inTransitions]
}

/** The names of a transition's guards and actions. A compound guard, such as `a and b`, is split into words. */
export function namesOf(transition: {
  readonly guard: string | undefined
  readonly actions: readonly string[]
}): readonly string[] {
  return [...(transition.guard?.split(' ') ?? []), ...transition.actions]
}

/** Whether a name, which may have parameters behind it, is a function's. */
export function isCallOf(named: string, name: string): boolean {
  return named === name || named.startsWith(`${name}(`)
}
