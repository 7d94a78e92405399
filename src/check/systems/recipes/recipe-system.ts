/** Builds the checker's model of a recipe (a client algorithm such as a lock), with lost replies, expired sessions and stale reads. */
import { type Recipe, type RecipeInvariant, requestsOf, restarted } from '../../../../spec/recipes/recipe.js'
import {
  firstWorld,
  forgotten,
  isAbandoned,
  type RecipeClient,
  type RecipeStep,
  type RecipeWorld,
  serve,
  stepsOfClient,
  stepsOfCounter,
  stepsOfOperator,
} from '../../../../spec/recipes/recipe-world.js'
import type { Answer, Request } from '../../../../spec/recipes/request.js'
import { varied, type Variant } from '../../../../spec/variants/variant.js'
import type { PureMachine } from '../../../core/machine/compile-pure.js'
import { Coverage } from '../../coverage/coverage.js'
import { coveredMachine } from '../../coverage/covered-steps.js'
import type { Invariant, Model } from '../../model/model.js'
import { canonical } from '../../values/canonical.js'
import { type Broken, brokenOf, type Statement, statement } from '../statements.js'
import { mistakeIn } from './request-mistakes.js'
import { allows, counted, type Counts } from './recipe-counts.js'
import { byWhom, pictureOf, withNames } from './recipe-picture.js'
import { ordered, renumbered, within } from './recipe-reductions.js'
import { showWorld, stepText } from './recipe-words.js'

export interface RecipeBounds {
  readonly clients: number
  /** How many writes a server may be behind. */
  readonly lag: number
  /** How often each application begins something, how many sessions end, and how many writes, answers or connections are lost; 0 for any number. */
  readonly calls: number
  readonly ends: number
  readonly losses: number
  /** How many sessions clients abandon, which then live on for a while. */
  readonly abandoned: number
  /** Whether an operator deletes znodes of clients; by default nobody does. */
  readonly deletions?: boolean
  /** Whether the counter of sequential znodes reaches its end; by default it doesn't. */
  readonly exhaustion?: boolean
  /** Whether sessions end and answers get lost at all; by default they do. */
  readonly faults?: boolean
  /** Whether states that differ only in the names of clients are one. */
  readonly symmetry: boolean
}

export interface Client extends RecipeClient<unknown> {
  /** How often its application may still begin something; absent for any number. */
  readonly left?: number
}

export interface RecipeState extends RecipeWorld<unknown>, Counts {
  readonly clients: readonly Client[]
  readonly broken: readonly Broken[]
}

/** A model of a recipe, with the parts of its steps. */
export interface RecipeModel extends Model<RecipeState, RecipeStep> {
  /** Absent where clients and znodes keep their names and numbers. */
  readonly parts?: RecipeParts
}

/** What a step reads and changes: one client, the service, and counts. Of the other clients, only the lag may change. */
export interface RecipeParts extends Pick<RecipeBounds, 'lag' | 'symmetry'> {
  /** The model's invariants that read only the violations which a state records. */
  readonly recorded: readonly Invariant<RecipeState>[]
  /** The steps of a client, also those that the bounds no longer allow. */
  stepsOf(state: RecipeState, client: number): readonly RecipeStep[]
  /** The steps that no client takes. */
  stepsOfService(state: RecipeState): readonly RecipeStep[]
  /** The counters after a step; null if the bounds disable it. */
  counted(before: Counts, step: RecipeStep): Counts | null
  /** The state after a step, with the service's numbers. */
  after(state: RecipeState, step: RecipeStep): RecipeState
  /** The rules that a step violates. */
  validate(after: RecipeWorld, before: RecipeWorld, step: RecipeStep): readonly Broken[]
}

const unanswered: Statement = statement('recipe', 'the machine has a transition for each answer')

/** @param isForReaders whether clients and znodes keep their names and numbers */
export function recipeModel<Context>(
  recipe: Recipe<Context>,
  bounds: RecipeBounds,
  variant?: Variant,
  also: readonly RecipeInvariant<Context>[] = [],
  isForReaders = false,
): RecipeModel {
  const { clients, lag, calls, faults = true, symmetry } = bounds
  const { ends, losses, abandoned } = faults ? bounds : { ends: 0, losses: 0, abandoned: 0 }
  const coverage = new Coverage()
  const machine = coveredMachine(recipe.machine, variant, coverage) as PureMachine<
    unknown,
    Answer | { readonly type: string }
  >
  const made = varied(recipe.machine, variant)
  const first = machine.initial(undefined)
  const requestIn = requestsOf<unknown>(made)
  const requests: typeof requestIn = (client) => {
    const request = requestIn(client)
    const mistake = request === null ? null : mistakeIn(request)
    if (mistake !== null) throw new Error(`${client.value} asks wrongly: ${mistake}`)
    if (isAsInSpec && !isSameRequest(client, request)) {
      isAsInSpec = false
      coverage.differ([])
    }
    return request
  }
  /** Whether a variant's clients have asked for the same as the spec's so far. */
  let isAsInSpec = made !== recipe.machine
  const requestInSpec = requestsOf<unknown>(recipe.machine)
  const isSameRequest = (client: Parameters<typeof requestIn>[0], request: Request | null): boolean => {
    try {
      return canonical(requestInSpec(client)) === canonical(request)
    } catch {
      return false // It needs variables that the variant has replaced.
    }
  }
  const atEnd = bounds.exhaustion === true ? (recipe.atLastNumber ?? []) : []
  const invariants = [
    ...also,
    ...recipe.invariants,
    ...atEnd,
  ] as unknown as readonly RecipeInvariant<unknown>[]
  const goal = recipe.goal as Recipe['goal']
  const writes = recipe.writes as Recipe['writes']

  /** What the step's client asks for or writes. */
  const asked = (client: Client, step: RecipeStep): Request | null =>
    step.kind === 'write' ? writes!.changes(client.context) : requests(client)

  const askedIn = (state: RecipeState, step: RecipeStep): Request | null =>
    'client' in step ? asked(state.clients[step.client]!, step) : null

  function stepsOf(state: RecipeState, at: number): readonly RecipeStep[] {
    const client = state.clients[at]!
    const { value, context, left } = client
    const mayCall = value !== first.value || left !== 0
    const begun = mayCall ? Object.keys(recipe.calls) : []
    return [
      ...begun
        .filter((type) => machine.can(value, context, { type }))
        .map((call) => ({ kind: 'call', client: at, call }) as const),
      ...(writes?.in === value && writes.changes(context) !== null
        ? [{ kind: 'write', client: at } as const]
        : []),
      ...stepsOfClient(state, at, requests(client), recipe.hasPersistentWatch).filter(
        (step) => !('lag' in step) || step.lag <= lag,
      ),
      ...(bounds.deletions === true ? stepsOfOperator(state, at, recipe.watchesOwnIn) : []),
      ...(bounds.exhaustion === true ? stepsOfCounter(state, at, requests(client)) : []),
      ...(abandoned > 0 && !client.isOver
        ? (['abandon', 'restart'] as const).map((kind) => ({ kind, client: at }))
        : []),
    ]
  }

  /** The state after a step with the service's numbers, and the rules that allow it. */
  function stepped(state: RecipeState, step: RecipeStep) {
    if (step.kind === 'expire abandoned')
      return { after: serve(state, step, null).world as RecipeState, rules: [] }
    const { client: at } = step
    const client = state.clients[at]!
    const { world, answer } =
      step.kind === 'call'
        ? { world: state, answer: { type: step.call } }
        : serve(state, step, asked(client, step))
    const served = counted(recipe, world as RecipeState, step)
    const to = (change: Partial<Client>, from = served): RecipeState => ({
      ...from,
      clients: from.clients.with(at, { ...from.clients[at]!, ...change }),
    })
    if (step.kind === 'restart') {
      const context = restarted(recipe, first.context as Context, client.context as Context)
      return { after: to({ ...first, context, read: null }), rules: [] }
    }
    if (answer === null) return { after: served, rules: [] }
    const taken = machine.step(client.value, client.context, answer)
    if (taken === null) {
      // These answer no request, so a machine may ignore them.
      const broken = ['ENDED', 'RECONNECTED', 'DELETED'].includes(answer.type)
        ? []
        : [unhandled(client.value, answer)]
      return { after: { ...served, broken }, rules: [] }
    }
    const { value, context, transition } = taken
    const isWaiting = requests(taken) === 'change'
    const { read, left } = served.clients[at]!
    if (isWaiting && read === null)
      throw new Error(
        `${value} waits for a change of what was read last, but ${client.value} read nothing: read again before it`,
      )
    const after = to({
      value,
      context,
      read: isWaiting ? read : null,
      ...(left !== undefined && step.kind === 'call' && client.value === first.value
        ? { left: left - 1 }
        : {}),
    })
    return {
      after: value === first.value ? (forgotten(after, at) as RecipeState) : after,
      rules: transition.rules,
    }
  }

  const parts: RecipeParts = {
    lag,
    symmetry,
    recorded: [...invariants, unanswered].map(brokenOf),
    stepsOf,
    stepsOfService: ({ znodes }) => (znodes[0]!.some(isAbandoned) ? [{ kind: 'expire abandoned' }] : []),
    counted: (before, step) => (allows(before, step) ? counted(recipe, before, step) : null),
    after: (state, step) => stepped(state, step).after,
    validate: (after, before, step) =>
      invariants.flatMap(({ rule, name, broken: validate }) => {
        const found = validate(after, before, step)
        return found === null ? [] : [{ rule, name, found }]
      }),
  }

  return {
    ...(isForReaders ? {} : { parts }),
    name: recipe.name,
    coverage,
    processes: Array.from({ length: clients }, (_, at) => `client ${at + 1}`),
    initial: () => {
      const world = firstWorld(clients, first.value, first.context, recipe.znodes)
      const bounded = world.clients.map((client) => ({ ...client, ...(calls === 0 ? {} : { left: calls }) }))
      return [
        {
          ...world,
          clients: bounded,
          abandoned,
          broken: [],
          ...(faults && ends === 0 ? {} : { ends }),
          ...(faults && losses === 0 ? {} : { losses }),
        },
      ]
    },
    actions(state) {
      if (state.broken.length > 0) return []
      const steps = state.clients.flatMap((_, at) => stepsOf(state, at))
      return [...steps.filter((step) => allows(state, step)), ...parts.stepsOfService(state)]
    },
    next(state, step) {
      const after = parts.after(state, step)
      const all = within({ ...after, broken: [...after.broken, ...parts.validate(after, state, step)] }, lag)
      if (isForReaders) return all
      const smaller = renumbered(all)
      return symmetry ? ordered(smaller) : smaller
    },
    invariants: parts.recorded,
    // Without more calls, clients may wait for ever for others. The goal says whether they should.
    mayEnd: ({ broken }) => broken.length > 0 || calls > 0,
    ...(goal === undefined
      ? {}
      : {
          goal: {
            rule: goal.rule,
            name: goal.name,
            holds: (state) => state.broken.length > 0 || goal.holds(state),
            // Without calls left, a goal that needs one is out of reach.
            excuse: ({ clients: all }) =>
              goal.calls !== undefined && all.every(({ left }) => left === 0) ? 'over' : null,
            isFault: (step) =>
              step.kind === 'call'
                ? !goal.calls?.includes(step.call)
                : ['expire', 'delete', 'exhaust', 'reconnect', 'abandon', 'restart', 'write'].includes(
                    step.kind,
                  ) ||
                  (step.kind === 'change' && step.fate !== 'done'),
          },
        }),
    ...(symmetry
      ? {
          unreduced: () => ({
            bounds: { symmetry: false },
            model: recipeModel(recipe, { ...bounds, symmetry: false }, variant, also),
            key: (state) => canonical(ordered(state)),
          }),
        }
      : {}),
    forReaders: () => recipeModel(recipe, { ...bounds, symmetry: false }, variant, also, true),
    tell(state, step) {
      const text = stepText(step, askedIn(state, step), recipe)
      return {
        text: isForReaders && 'client' in step ? withNames(text, step.client, state) : text,
        rules: stepped(state, step).rules,
        by: byWhom(step),
        ...('client' in step ? { process: step.client } : {}),
      }
    },
    show: showWorld,
    picture: (state, last) =>
      pictureOf(
        state,
        { id: made.id, requests },
        last && { before: last.before, step: last.action, asked: askedIn(last.before, last.action) },
      ),
  }
}

const unhandled = (value: string, answer: { readonly type: string; readonly code?: string }): Broken => ({
  ...unanswered,
  found: `in ${value}, it has none for ${answer.type}${answer.code === undefined ? '' : ` ${answer.code}`}`,
})
