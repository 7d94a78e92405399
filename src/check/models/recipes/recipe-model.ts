/** Builds the checker's model of a recipe (a client algorithm such as a lock), with lost replies, expired sessions and stale reads. */
import {
  isIn,
  type Recipe,
  type RecipeInvariant,
  requestsOf,
  restarted,
} from '../../../../spec/recipes/recipe.js'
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
import { type StepViolation, brokenOf, type Statement, statement } from '../statements.js'
import { mistakeIn } from './request-mistakes.js'
import { allows, counted, type RecipeCounts } from './recipe-counts.js'
import { byWhom, pictureOf, withNames } from './recipe-picture.js'
import { ordered, renumbered, within } from './recipe-reductions.js'
import { showWorld, stepText } from './recipe-words.js'

/** The limits that keep the model finite. */
export interface RecipeBounds {
  readonly clients: number
  /** How many writes a server may be behind. */
  readonly lag: number
  /** The maximum of calls that each application starts, such as acquiring a lock. Here and in the next two, 0 means unlimited. */
  readonly calls: number
  /** The maximum of expired sessions. */
  readonly ends: number
  /** The maximum of lost writes, replies and connections. */
  readonly losses: number
  /** The maximum of sessions that clients abandon, which then live on until they expire. Here 0 means none. */
  readonly abandoned: number
  /** Whether an operator deletes znodes of clients; by default nobody does. */
  readonly deletions?: boolean
  /** Whether the counter of sequential znodes can reach its maximum; by default it can't. */
  readonly exhaustion?: boolean
  /** Whether sessions end and answers get lost at all; by default they do. */
  readonly faults?: boolean
  /** Whether states that differ only in the names of clients are one. */
  readonly symmetry: boolean
}

export interface ModelledClient extends RecipeClient<unknown> {
  /** The calls that its application may still start; absent if unlimited. */
  readonly left?: number
}

/** The "world" (clients and znodes), the remaining budget of faults, and the violations of the last step. */
export interface RecipeState extends RecipeWorld<unknown>, RecipeCounts {
  readonly clients: readonly ModelledClient[]
  readonly broken: readonly StepViolation[]
}

/** A model of a recipe, with the parts of its steps. */
export interface RecipeModel extends Model<RecipeState, RecipeStep> {
  /** Absent in the model for counterexamples (`isForReaders`). */
  readonly parts?: RecipeParts
}

/**
 * The parts of a step, which `recipe-space.ts` memoizes. A step affects one client, the znodes, the counters, and others' lag.
 */
export interface RecipeParts extends Pick<RecipeBounds, 'lag' | 'symmetry'> {
  /** The model's invariants that read only the violations which a state records. */
  readonly recorded: readonly Invariant<RecipeState>[]
  /** The steps of a client, also those that the bounds no longer allow. */
  stepsOf(state: RecipeState, client: number): readonly RecipeStep[]
  /** The steps that no client takes. */
  stepsOfService(state: RecipeState): readonly RecipeStep[]
  /** The counters after a step; null if the bounds disable it. */
  counted(before: RecipeCounts, step: RecipeStep): RecipeCounts | null
  /** The state after a step, before sequence numbers are renumbered and clients are sorted. */
  after(state: RecipeState, step: RecipeStep): RecipeState
  /** The rules that a step violates. */
  validate(after: RecipeWorld, before: RecipeWorld, step: RecipeStep): readonly StepViolation[]
}

const unanswered: Statement = statement('recipe', 'the machine has a transition for each answer')

/** @param isForReaders for printing counterexamples: don't sort the clients, or renumber the sequential znodes */
export function recipeModel<Context>(
  recipe: Recipe<Context>,
  bounds: RecipeBounds,
  variant?: Variant,
  extraInvariants: readonly RecipeInvariant<Context>[] = [],
  isForReaders = false,
): RecipeModel {
  const { clients, lag, calls, faults = true, symmetry } = bounds
  const { ends, losses, abandoned } = faults ? bounds : { ends: 0, losses: 0, abandoned: 0 }
  const coverage = new Coverage()
  const machine = coveredMachine(recipe.machine, variant, coverage) as PureMachine<
    unknown,
    Answer | { readonly type: string }
  >
  const variedMachine = varied(recipe.machine, variant)
  const idle = machine.initial(undefined)
  const uncheckedRequest = requestsOf<unknown>(variedMachine)
  // The request that a client's current state sends. Also rejects malformed ones, and notes if a variant changes one.
  const pendingRequest: typeof uncheckedRequest = (client) => {
    const request = uncheckedRequest(client)
    const mistake = request === null ? null : mistakeIn(request)
    if (mistake !== null) throw new Error(`${client.value} asks wrongly: ${mistake}`)
    if (isAsInSpec && !isSameRequest(client, request)) {
      isAsInSpec = false
      coverage.differ([])
    }
    return request
  }
  /** Whether a variant's clients have asked for the same as the spec's so far. */
  let isAsInSpec = variedMachine !== recipe.machine
  const requestInSpec = requestsOf<unknown>(recipe.machine)
  const isSameRequest = (
    client: Parameters<typeof uncheckedRequest>[0],
    request: Request | null,
  ): boolean => {
    try {
      return canonical(requestInSpec(client)) === canonical(request)
    } catch {
      return false // The spec's request reads variables that the variant has replaced.
    }
  }
  const atEnd = bounds.exhaustion === true ? (recipe.atLastNumber ?? []) : []
  const invariants = [
    ...extraInvariants,
    ...recipe.invariants,
    ...atEnd,
  ] as unknown as readonly RecipeInvariant<unknown>[]
  const goal = recipe.goal as Recipe['goal']
  const writes = recipe.writes as Recipe['writes']

  /** What the step's client asks for or writes. */
  const requestOfStep = (client: ModelledClient, step: RecipeStep): Request | null =>
    step.kind === 'write' ? writes!.changes(client.context) : pendingRequest(client)

  const requestToShow = (state: RecipeState, step: RecipeStep): Request | null =>
    'client' in step ? requestOfStep(state.clients[step.client]!, step) : null

  function stepsOf(state: RecipeState, at: number): readonly RecipeStep[] {
    const client = state.clients[at]!
    const { value, context, left } = client
    // Only a call from the idle state counts against the limit, so a client can always finish what it has started.
    const mayCall = value !== idle.value || left !== 0
    const callTypes = mayCall ? Object.keys(recipe.calls) : []
    return [
      ...callTypes
        .filter((type) => machine.can(value, context, { type }))
        .map((call) => ({ kind: 'call', client: at, call }) as const),
      ...(writes !== undefined && isIn(value, writes.in) && writes.changes(context) !== null
        ? [{ kind: 'write', client: at } as const]
        : []),
      ...stepsOfClient(state, at, pendingRequest(client), recipe.hasPersistentWatch).filter(
        (step) => !('lag' in step) || step.lag <= lag,
      ),
      ...(bounds.deletions === true ? stepsOfOperator(state, at, recipe.watchesOwnIn) : []),
      ...(bounds.exhaustion === true ? stepsOfCounter(state, at, pendingRequest(client)) : []),
      ...(abandoned > 0 && !client.isOver
        ? (['abandon', 'restart'] as const).map((kind) => ({ kind, client: at }))
        : []),
    ]
  }

  /** Lets the service handle a step, and feeds its answer to the client's machine. Also returns the rules of that transition. */
  function stepped(state: RecipeState, step: RecipeStep) {
    if (step.kind === 'expire abandoned')
      return { after: serve(state, step, null).world as RecipeState, rules: [] }
    const { client: at } = step
    const client = state.clients[at]!
    const { world, answer } =
      step.kind === 'call'
        ? { world: state, answer: { type: step.call } }
        : serve(state, step, requestOfStep(client, step))
    const served = counted(recipe, world as RecipeState, step)
    const updateClient = (change: Partial<ModelledClient>, from = served): RecipeState => ({
      ...from,
      clients: from.clients.with(at, { ...from.clients[at]!, ...change }),
    })
    if (step.kind === 'restart') {
      const context = restarted(recipe, idle.context as Context, client.context as Context)
      return { after: updateClient({ ...idle, context, read: null }), rules: [] }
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
    // The request `change` waits for a watch on the client's last read. Otherwise that read needn't be kept.
    const isWaiting = pendingRequest(taken) === 'change'
    const { read, left } = served.clients[at]!
    if (isWaiting && read === null)
      throw new Error(
        `${value} waits for a change of what was read last, but ${client.value} read nothing: read again before it`,
      )
    const after = updateClient({
      value,
      context,
      read: isWaiting ? read : null,
      ...(left !== undefined && step.kind === 'call' && client.value === idle.value
        ? { left: left - 1 }
        : {}),
    })
    return {
      after: value === idle.value ? (forgotten(after, at) as RecipeState) : after,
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
      const world = firstWorld(clients, idle.value, idle.context, recipe.znodes)
      const bounded = world.clients.map((client) => ({ ...client, ...(calls === 0 ? {} : { left: calls }) }))
      return [
        {
          ...world,
          clients: bounded,
          abandoned,
          broken: [],
          // In a state, 0 means that the budget is used up, and an unlimited budget is absent.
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
            // Without calls left, a goal that needs one is out of reach. But the last calls must not all hang.
            excuse({ clients: all }) {
              if (goal.calls === undefined || all.some(({ left }) => left !== 0)) return null
              return all.some(({ value }) => value === idle.value) ? 'no call' : 'last try'
            },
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
            model: recipeModel(recipe, { ...bounds, symmetry: false }, variant, extraInvariants),
            key: (state) => canonical(ordered(state)),
          }),
        }
      : {}),
    forReaders: () => recipeModel(recipe, { ...bounds, symmetry: false }, variant, extraInvariants, true),
    tell(state, step) {
      const text = stepText(step, requestToShow(state, step), recipe)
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
        { id: variedMachine.id, requests: pendingRequest },
        last && { before: last.before, step: last.action, asked: requestToShow(last.before, last.action) },
      ),
  }
}

const unhandled = (
  value: string,
  answer: { readonly type: string; readonly code?: string },
): StepViolation => ({
  ...unanswered,
  found: `in ${value}, it has none for ${answer.type}${answer.code === undefined ? '' : ` ${answer.code}`}`,
})
