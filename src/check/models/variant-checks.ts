/** Adds the invariants and liveness goals of a variant (a user's change of the spec) to a model, and removes those that it replaces. */
import type { OwnGoal } from '../../../spec/variants/own-goals.js'
import type { ModelStates, OwnInvariant } from '../../../spec/variants/own-invariants.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { isComparison, type Invariant, type Model, type Unreduced } from '../model/model.js'
import { didYouMean, InputError } from '../model/input-error.js'
import type { Network } from '../model/network.js'
import { askUser, askUserStrictly } from '../model/user-calls.js'
import { unexcused } from './replaced-rules.js'
import type { StepViolation, Statement } from './statements.js'

/** A world can record the first violation of a step. */
interface RecordedViolation {
  readonly broken?: { readonly rule: string } | null
}

type Symmetry<Local, World> = NonNullable<Network<Local, never, never, World, never, never>['symmetry']>

type Renaming<Local, World> = Pick<Symmetry<Local, World>, 'permutations' | 'local' | 'world'>
type Goal<Local, World, View> = NonNullable<Network<Local, never, never, World, never, View>['goal']>

/** The part of a network's state that invariants read. */
interface InvariantInput<Local, World> {
  readonly locals: readonly Local[]
  readonly world: World
}

/** The variant's invariants for a model. @param of converts a state to their arguments */
function ownInvariants<Name extends keyof ModelStates, State>(
  variant: Variant,
  model: Name,
  of: (state: State) => ModelStates[Name],
): readonly Invariant<State>[] {
  const isOf = (invariant: OwnInvariant): invariant is Extract<OwnInvariant, { readonly model: Name }> =>
    invariant.model === model
  return (variant.invariants ?? []).filter(isOf).map(({ rule, name, broken }) => ({
    rule,
    name,
    broken: (state) => (broken as (...seen: ModelStates[Name]) => string | null)(...of(state)),
  }))
}

/** The goal that a run of a variant checks; see {@link forGoal}. */
function ownGoal<Name extends keyof ModelStates>(variant: Variant, models: readonly Name[]) {
  const goal = variant.goals?.find(({ model }) => (models as readonly string[]).includes(model))
  if (goal === undefined) return undefined
  const { holds, from = () => true, ...rest } = goal as Extract<OwnGoal, { readonly model: Name }>
  type Ask = (...seen: ModelStates[Name]) => boolean
  return {
    ...rest,
    holds: (...seen: ModelStates[Name]) =>
      askUser(`holds of the goal ${goal.rule}`, () => (holds as Ask)(...seen)),
    from: (...seen: ModelStates[Name]) =>
      askUserStrictly(`from of the goal ${goal.rule}`, () => (from as Ask)(...seen)),
  }
}

/**
 * The variant for one run, with the requested goal only, or with none for the spec's goal. Throws an {@link InputError}
 * for an unknown goal.
 */
export function forGoal(variant: Variant | undefined, rule: unknown): Variant | undefined {
  if (variant === undefined) return undefined
  const goals = variant.goals ?? []
  const requested = goals.filter((goal) => goal.rule === rule)
  if (rule !== undefined && requested.length === 0)
    throw new InputError(
      `the variant ${variant.id} has no goal ${String(rule)}${didYouMean(
        String(rule),
        goals.map((goal) => goal.rule),
      )}`,
    )
  return goals.length === 0 ? variant : { ...variant, goals: requested }
}

/** The rules of a model that the variant replaces. */
const replacedRules = (
  { replaces = [] }: Variant,
  checked: readonly { readonly rule: string }[],
): readonly string[] => replaces.filter((id) => checked.some(({ rule }) => rule === id))

/**
 * Adds a variant's invariants and goal to a network, and removes replaced ones. @param of for each model, converts a
 * state to the arguments of its invariants
 */
export function networkWithChecks<Local, Event, Message, World extends object, Note, View>(
  network: Network<Local, Event, Message, World, Note, View>,
  variant: Variant | undefined,
  of: {
    readonly [Name in keyof ModelStates]?: (state: InvariantInput<Local, World>) => ModelStates[Name]
  },
): Network<Local, Event, Message, World, Note, View> {
  if (variant === undefined) return network
  const { goal, refusalRule, invariants, ...rest } = network
  const refusals = refusalRule === undefined ? [] : [{ rule: refusalRule }]
  const checked = [...Object.values(invariants).flat(), ...refusals, ...(goal === undefined ? [] : [goal])]
  const replaced = replacedRules(variant, checked)
  const isChecked = ({ rule }: { readonly rule: string }): boolean => !replaced.includes(rule)
  const own = (Object.keys(of) as (keyof ModelStates)[]).flatMap((model) =>
    ownInvariants(variant, model, of[model]!).map((invariant) => forAnyNames(invariant, network.symmetry)),
  )
  const { world, each, pair, known, views, all } = invariants
  const variantGoal = ownGoal(variant, Object.keys(of) as (keyof ModelStates)[])
  return {
    ...rest,
    ...(refusalRule === undefined ? {} : { refusalRule }),
    ...(goal !== undefined && isChecked(goal) ? { goal } : {}),
    ...(variantGoal === undefined
      ? {}
      : { goal: goalOf(variantGoal, of[variantGoal.model]!, network.symmetry, goal?.excuse) }),
    // A world records only its first violation, so that of a replaced rule must not hide others.
    recordNote(before, process, note) {
      // A variant that serves uncommitted writes on purpose doesn't commit them by that.
      if (replaced.some((rule) => rule === (note as { readonly rule?: string }).rule)) return before
      const after = network.recordNote(before, process, note)
      const { broken } = after as RecordedViolation
      return broken === undefined || broken === null || isChecked(broken)
        ? after
        : { ...after, broken: (before as RecordedViolation).broken ?? null }
    },
    replaced,
    invariants: {
      world: [...world.filter(isChecked), recorded(checked)],
      each: each.filter(isChecked),
      pair: pair.filter(isChecked),
      known: known.filter(isChecked),
      views: views.filter(isChecked),
      all: [...all.filter(isChecked), ...own],
    },
  }
}

/** The variant's goal for a network, with the spec's excuses. */
function goalOf<Local, World extends object, View, Seen extends readonly unknown[]>(
  { rule, name, holds, from, repairs = true }: NetworkGoal<Seen>,
  of: (state: InvariantInput<Local, World>) => Seen,
  symmetry: Renaming<Local, World> | undefined,
  excuse: Goal<Local, World, View>['excuse'],
): Goal<Local, World, View> {
  const forAllNames = (ask: (...seen: Seen) => boolean) => {
    const invariant = {
      rule,
      name,
      broken: (state: InvariantInput<Local, World>) => (ask(...of(state)) ? name : null),
    }
    const { broken } = forAnyNames(invariant, symmetry)
    return (state: InvariantInput<Local, World>) => broken(state) !== null
  }
  return {
    rule,
    name,
    holds: () => false,
    ofAll: { holds: forAllNames(holds), from: forAllNames(from) },
    endures: () => !repairs,
    ...(excuse === undefined ? {} : { excuse }),
  }
}

interface NetworkGoal<Seen extends readonly unknown[]> {
  readonly rule: string
  readonly name: string
  readonly repairs?: boolean
  holds(...seen: Seen): boolean
  from(...seen: Seen): boolean
}

/** Violations that the variant's machines record under rules that the model doesn't check. */
const recorded = (checked: readonly { readonly rule: string }[]): Invariant<object> => ({
  rule: 'variant',
  name: 'its own assertions hold',
  broken(world) {
    const { broken } = world as { readonly broken?: { readonly rule: string; readonly found: string } | null }
    if (!broken || checked.some(({ rule }) => rule === broken.rule)) return null
    return `${broken.rule}: ${broken.found}`
  },
})

/** With symmetry, an invariant must have the same result for all renamings of a state. Throws an Error if it doesn't. */
function forAnyNames<Local, World>(
  invariant: Invariant<InvariantInput<Local, World>>,
  symmetry: Renaming<Local, World> | undefined,
): Invariant<InvariantInput<Local, World>> {
  if (symmetry === undefined) return invariant
  const exchanges = symmetry
    .permutations()
    .filter((to) => to.filter((after, at) => after !== at).length === 2)
  const renamed = (
    { locals, world }: InvariantInput<Local, World>,
    to: readonly number[],
  ): InvariantInput<Local, World> => ({
    locals: locals.map((_, at) => symmetry.local(locals[to[at]!]!, to)),
    world: symmetry.world(world, to),
  })
  return {
    ...invariant,
    broken(state) {
      const found = invariant.broken(state)
      for (const to of exchanges) {
        const other = renamed(state, to)
        // Variables that may name servers keep their names: such a state is the same as no other.
        if (other.locals.some((local) => Object.hasOwn(local as object, 'renamedBy'))) continue
        if ((invariant.broken(other) === null) !== (found === null))
          throw new Error(`${invariant.rule} depends on the names of servers; check it with --no-symmetry`)
      }
      return found
    },
  }
}

/** {@link networkWithChecks} for a plain model. */
export function modelWithChecks<Name extends keyof ModelStates, State extends object, Action>(
  model: Model<State, Action>,
  variant: Variant | undefined,
  name: Name,
  of: (state: State) => ModelStates[Name],
): Model<State, Action> {
  if (variant === undefined) return model
  const { goal, invariants, unreduced, forReaders, ...rest } = model
  const { transitions } = model.coverage?.covered() ?? { transitions: [] }
  const compared = invariants.some(isComparison) ? transitions : []
  const replaced = replacedRules(variant, [
    ...invariants,
    ...(goal === undefined ? [] : [goal]),
    ...compared.flatMap(({ rules }) => rules.map((rule) => ({ rule }))),
  ])
  const isChecked = (each: Statement): boolean =>
    each.isOwn ?? (!replaced.includes(each.rule) && !isComparison(each))
  const variantGoal = ownGoal(variant, [name])
  const withChecks = (whole: Unreduced<State, Action>) => ({
    ...whole,
    model: modelWithChecks(whole.model, variant, name, of),
  })
  return {
    ...rest,
    ...(unreduced === undefined ? {} : { unreduced: () => withChecks(unreduced()) }),
    ...(forReaders === undefined
      ? {}
      : { forReaders: () => modelWithChecks(forReaders(), variant, name, of) }),
    // A state with a violation has no successors.
    next(state, action) {
      const after = model.next(state, action)
      const { broken = [] } = after as { readonly broken?: readonly StepViolation[] }
      if (broken.length === 0) return after
      return { ...after, broken: unexcused(broken, variant.replaces ?? [], model.coverage) }
    },
    ...(goal !== undefined && isChecked(goal) ? { goal } : {}),
    ...(variantGoal === undefined
      ? {}
      : {
          goal: {
            rule: variantGoal.rule,
            name: variantGoal.name,
            holds: (state) => variantGoal.holds(...of(state)),
            excuse: (state) => (variantGoal.from(...of(state)) ? null : 'not asked'),
            isFault: (action, state) => goal?.isFault(action, state) ?? false,
          },
        }),
    replaced,
    // Comparisons come last: a violated rule says more than a difference.
    invariants: [
      ...invariants.filter(isChecked),
      ...ownInvariants(variant, name, of),
      ...invariants.filter(isComparison),
    ],
  }
}
