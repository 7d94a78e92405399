/**
 * Memoizes the steps of a recipe (a client algorithm such as a lock) for `recipe-space.ts`. The key is the interned ids of one
 * client and of the service, because a step reads neither the other clients nor the counters.
 */
import type { RecipeStep } from '../../../../spec/recipes/recipe-world.js'
import { isSameValue } from '../../../core/machine/same-value.js'
import type { CoverageSummary, TransitionNumbers } from '../../coverage/coverage.js'
import type { AnyModel } from '../../model/space.js'
import { kindOf } from '../../values/canonical.js'
import { PairTable } from '../../values/int-tables.js'
import { Interner, KindNumbers } from '../../values/interner.js'
import type { StepViolation } from '../statements.js'
import type { ModelledClient, RecipeParts, RecipeState } from './recipe-model.js'
import type { RecipeValues } from './recipe-values.js'

/** A step that a client or the service may take. */
export interface PartStep {
  readonly step: RecipeStep
  readonly code: number
  readonly kind: number
  readonly isFault: boolean
  /** Absent until the step is first taken. */
  outcome?: RecipeSuccessor
  uses: number
}

/** The interned ids of the client and the service after a step. */
export interface RecipeSuccessor {
  /** The client that takes it; none for a step of the service. */
  readonly client: number
  readonly service: number
  /** Whether the servers of the others may now be one more write behind. */
  readonly isWrite: boolean
  readonly broken: readonly StepViolation[]
  readonly taken: TransitionNumbers
}

/** Stands for a client whose state makes no difference. */
const placeholder: ModelledClient = { value: '', context: null, isOver: false, lag: 0, read: null }
const noClient = -1

export class RecipeSteps {
  readonly kinds = new KindNumbers()
  readonly actions = new Interner<RecipeStep>()
  private readonly known = new PairTable()
  private readonly steps: (readonly PartStep[])[] = []
  private readonly taken = new Interner<TransitionNumbers>()

  constructor(
    private readonly parts: RecipeParts,
    private readonly values: RecipeValues,
    private readonly plain: AnyModel,
  ) {}

  /** A client's steps. `at` is its index; `client` and `service` are the interned ids of its state and the service's. */
  ofClient(at: number, client: number, service: number, state: RecipeState): readonly PartStep[] {
    return this.of(client * state.clients.length + at, service, state, at)
  }

  /** The steps that no client takes. */
  ofService(service: number, state: RecipeState): readonly PartStep[] {
    return this.of(noClient, service, state, noClient)
  }

  /** What a step changes. @param at the place of its client, or -1 */
  outcomeOf(part: PartStep, at: number, state: RecipeState): RecipeSuccessor {
    return (part.outcome ??= this.take(part.step, at, aloneIn(state, at)))
  }

  coverage(): CoverageSummary {
    const { coverage } = this.plain
    if (coverage === undefined) return { transitions: [] }
    for (const steps of this.steps)
      for (const step of steps) {
        if (step.outcome !== undefined) coverage.use(step.outcome.taken, step.uses)
        step.uses = 0
      }
    return coverage.covered()
  }

  private of(key: number, service: number, state: RecipeState, at: number): readonly PartStep[] {
    const known = this.known.get(key, service)
    if (known !== -1) return this.steps[known]!
    const { parts } = this
    const alone = aloneIn(state, at)
    const steps = at === noClient ? parts.stepsOfService(alone) : parts.stepsOf(alone, at)
    this.known.add(key, service, this.steps.length)
    const made = steps.map((step) => this.make(alone, step))
    this.steps.push(made)
    return made
  }

  private make(alone: RecipeState, step: RecipeStep): PartStep {
    const { actions, plain } = this
    const code = actions.intern(step)
    return {
      step: actions.value(code),
      code,
      kind: this.kinds.of(kindOf(step, 'step')),
      isFault: plain.goal?.isFault(step, alone) ?? false,
      uses: 0,
    }
  }

  private take(step: RecipeStep, at: number, alone: RecipeState): RecipeSuccessor {
    const { plain, values } = this
    const make = (): RecipeState => this.parts.after(alone, step)
    const { outcome, taken } = plain.coverage?.keep(make) ?? { outcome: make(), taken: [] }
    const { broken, clients, next, znodes } = outcome
    const others = clients.filter((_, each) => each !== at)
    // The other clients are placeholders with a lag of 0, and only a write raises that.
    const isWrite = others.some(({ lag }) => lag > 0)
    if (!others.every((other) => isSameValue(other, { ...placeholder, lag: Number(isWrite) })))
      throw new Error(`the step ${step.kind} changes other clients`)
    return {
      client: at === noClient ? noClient : values.clients.intern(clients[at]!),
      service: values.service.intern({ next, znodes }),
      isWrite,
      broken,
      taken: this.taken.value(this.taken.intern(taken)),
    }
  }
}

/** The state without the other clients. */
const aloneIn = (state: RecipeState, at: number): RecipeState => ({
  ...state,
  clients: state.clients.map((client, each) => (each === at ? client : placeholder)),
})
