/** Transition coverage of a model-checking run. For a variant (a user's change of the spec), it also records which steps differed. */
import type { AnyStateMachine } from 'xstate'
import type { Transition } from '../../core/machine/structure.js'
import { fullExemptions, type Exemption } from './exemptions.js'
import { type AddedVariable, AddedVariables } from './added-variables.js'
import { type ExcusedDifference, ExcusedKinds } from './excused.js'
import {
  type DefinedTransition,
  transitionsOf,
  doTheSame,
  isOriginal,
  leadAlike,
  placeOf,
} from './transitions-of.js'

/** A transition, and how a run took it. */
export interface TransitionCount extends Omit<DefinedTransition, 'definition' | 'does' | 'guard'> {
  readonly machine: string
  readonly guard?: string
  /** Steps that took it, in whatever state. */
  readonly taken: number
  /** How a variant changes it; absent if it doesn't. */
  readonly change?: 'new' | 'gone' | 'changed'
  /** Whether the spec has no transition like it. */
  readonly isOriginal?: true
  /** Whether a step with this transition had another outcome than the spec's. */
  readonly differs?: true
}

export interface CoverageSummary {
  readonly transitions: readonly TransitionCount[]
  /** Whether any step of a variant's machines differed from the spec's; absent without a variant. */
  readonly exercised?: boolean
  /** Whether a step on zoospec's protocol would have had another outcome on Apache's; absent without a variant. */
  readonly dependsOnProtocol?: true
  /** Each kind of difference that `replaces` excused; absent if there is none. */
  readonly excused?: readonly ExcusedDifference[]
  /** The reasons for which some state didn't have to reach the goal; absent if there is none. */
  readonly waived?: readonly Exemption[]
  /** The variables that only the variant writes; absent if there is none. */
  readonly added?: readonly AddedVariable[]
  /** The requests that the model's clients send, in words. */
  readonly sent?: readonly string[]
  /** For each new request of a variant, whether it succeeded in some step. */
  readonly succeeded?: Readonly<Record<string, boolean>>
  /** For each difference between an old and a new version, whether some step has shown it. */
  readonly mixed?: Readonly<Record<string, boolean>>
  /** In a run with two versions, whether each block of the variant's source has run. The keys are `file:line:column`. */
  readonly blocks?: Readonly<Record<string, boolean>>
}

type MutableCount = { -readonly [Field in keyof TransitionCount]: TransitionCount[Field] }

/** The transitions of one step. */
export type TransitionNumbers = readonly number[]

/** In {@link TransitionNumbers}, it follows transitions whose outcome differs from the spec's. */
export const differenceMark = -1

/** Counts for all machines of a model, in one thread. */
export class Coverage {
  readonly excused = new ExcusedKinds()
  readonly added = new AddedVariables()
  /** See {@link CoverageSummary.mixed}. */
  readonly mixed = new Map<string, boolean>()
  /** See {@link CoverageSummary.blocks}. The code that loads the variant sets it. */
  blocks: ReadonlyMap<string, boolean> = new Map()
  /** The rules that the transitions of the unchanged machines name. */
  readonly specRules = new Set<string>()
  /** How often {@link differ} or {@link dependOnProtocol} was called. A later run can't reuse such a step. */
  differences = 0
  /** How often a machine was called in a way that can run a variant's code. */
  changedCalls = 0
  /** Set by a model that chooses its requests while it runs. */
  describeSent = (): readonly string[] => []
  private readonly counts: MutableCount[] = []
  private readonly definitions: Transition[] = []
  private readonly numbers = new Map<Transition, number>()
  /** The spec's transitions whose position (state, event, index) holds an unrelated transition in the variant. */
  private readonly displaced = new Set<Transition>()
  private readonly succeeded = new Map<string, boolean>()
  private exercised: boolean | undefined
  private dependsOnProtocol = false
  /** While {@link keep} runs a step, its transitions are collected here instead of being counted. */
  private keeping: number[] | undefined

  /** Whether a step has differed from the spec's. */
  get isDifferent(): boolean {
    return this.exercised === true
  }

  /** Adds a machine of the model. @param made the variant's version of it */
  add(machine: AnyStateMachine, made: AnyStateMachine): void {
    const [spec, variant] = [transitionsOf(machine), transitionsOf(made)]
    const unmatchedOfSpec = new Map(spec.map((each) => [placeOf(each), each]))
    for (const { rules } of spec) for (const rule of rules) this.specRules.add(rule)
    for (const each of variant) {
      const was = unmatchedOfSpec.get(placeOf(each))
      unmatchedOfSpec.delete(placeOf(each))
      const change = was === undefined ? 'new' : doTheSame(was, each) ? undefined : 'changed'
      const number = this.count(machine.id, each, change)
      if (change !== undefined && isOriginal(each, spec, variant)) this.counts[number]!.isOriginal = true
      if (was === undefined) continue
      this.numbers.set(was.definition, number)
      if (!leadAlike(was, each)) this.displaced.add(was.definition)
    }
    for (const gone of unmatchedOfSpec.values()) this.count(machine.id, gone, 'gone')
    if (made !== machine) this.expectDifference()
  }

  /** To be called if a variant changes one of the machines. */
  expectDifference(): void {
    this.exercised ??= false
  }

  /** To be called with the new requests of a variant that clients send. */
  expectRequests(ops: readonly string[]): void {
    for (const op of ops) this.succeeded.set(op, false)
    if (ops.length > 0) this.expectDifference()
  }

  /** To be called for a step that serves a new request, or a multi with one. */
  serveNew(op: string, isSuccess: boolean): void {
    this.differ([])
    if (isSuccess && this.succeeded.has(op)) this.succeeded.set(op, true)
  }

  take(transition: Transition): void {
    const number = this.numbers.get(transition)!
    if (this.keeping === undefined) this.counts[number]!.taken++
    else this.keeping.push(number)
  }

  /**
   * To be called for a step that differs from the spec's.
   * @param taken its transitions @param bySpec those of the spec's step: a stricter guard differs when it isn't taken
   */
  differ(taken: readonly Transition[], bySpec: readonly Transition[] = []): void {
    this.exercised = true
    this.differences++
    this.keeping?.push(differenceMark)
    for (const transition of [...taken, ...bySpec.filter((each) => !this.displaced.has(each))]) {
      const count = this.counts[this.numbers.get(transition)!]!
      if (count.change !== undefined) count.differs = true
    }
  }

  /** To be called for a step that would have another outcome on Apache's protocol. */
  dependOnProtocol(): void {
    this.dependsOnProtocol = true
    this.differences++
  }

  /** Runs a step whose outcome is cached from now on. {@link use} counts its transitions. */
  keep<Outcome>(step: () => Outcome): { readonly outcome: Outcome; readonly taken: TransitionNumbers } {
    const taken: number[] = []
    this.keeping = taken
    try {
      return { outcome: step(), taken }
    } finally {
      this.keeping = undefined
    }
  }

  /** The transitions that a step takes, in their order. They are not counted. */
  observe(
    step: () => unknown,
  ): readonly { readonly count: TransitionCount; readonly definition: Transition }[] {
    const numbers = this.keep(step).taken.filter((number) => number !== differenceMark)
    return numbers.map((number) => ({ count: this.counts[number]!, definition: this.definitions[number]! }))
  }

  use(numbers: TransitionNumbers, times: number): void {
    for (const number of numbers) if (number !== differenceMark) this.counts[number]!.taken += times
  }

  /** The counts so far. */
  covered(): CoverageSummary {
    const transitions = this.counts.map((each) => ({ ...each }))
    return buildCovered(
      transitions,
      this.exercised,
      this.excused.list(),
      this.succeeded,
      this.describeSent(),
      this.added.list(),
      this.mixed,
      this.blocks,
      this.dependsOnProtocol,
    )
  }

  private count(machine: string, defined: DefinedTransition, change: TransitionCount['change']): number {
    const { definition, source, event, turn, guard, actions, rules } = defined
    const named = guard === undefined ? {} : { guard }
    this.numbers.set(definition, this.counts.length)
    this.definitions.push(definition)
    const count = { machine, source, event, turn, ...named, actions, rules, taken: 0 }
    return this.counts.push(change === undefined ? count : { ...count, change }) - 1
  }
}

/** Adds up the counts of several threads or runs. */
export function coveredByAll(parts: readonly CoverageSummary[]): CoverageSummary {
  const sums = new Map<string, MutableCount>()
  for (const each of parts.flatMap(({ transitions }) => transitions)) {
    const key = `${each.machine} ${placeOf(each)}`
    const sum = sums.get(key)
    if (sum === undefined) sums.set(key, { ...each })
    else {
      sum.taken += each.taken
      if (each.differs) sum.differs = true
    }
  }
  const known = parts.flatMap(({ exercised }) => exercised ?? [])
  const kinds = new ExcusedKinds()
  for (const each of parts.flatMap(({ excused = [] }) => excused)) kinds.add(each)
  const variables = new AddedVariables()
  for (const each of parts.flatMap(({ added = [] }) => added)) variables.add(each)
  const all = buildCovered(
    [...sums.values()],
    known.length === 0 ? undefined : known.includes(true),
    kinds.list(),
    trueInAny(parts.map(({ succeeded = {} }) => succeeded)),
    [...new Set(parts.flatMap(({ sent = [] }) => sent))],
    variables.list(),
    trueInAny(parts.map(({ mixed = {} }) => mixed)),
    trueInAny(parts.map(({ blocks = {} }) => blocks)),
    parts.some(({ dependsOnProtocol }) => dependsOnProtocol),
  )
  return withWaived(
    all,
    parts.flatMap(({ waived = [] }) => waived),
  )
}

function trueInAny(parts: readonly Readonly<Record<string, boolean>>[]): ReadonlyMap<string, boolean> {
  const all = new Map<string, boolean>()
  for (const [name, isTrue] of parts.flatMap((part) => Object.entries(part)))
    all.set(name, isTrue || all.get(name) === true)
  return all
}

/** A summary with the exemptions that its run has used. */
export function withWaived(covered: CoverageSummary, used: Iterable<Exemption>): CoverageSummary {
  const distinct = new Set(used)
  const waived = fullExemptions.filter((each) => distinct.has(each))
  return waived.length === 0 ? covered : { ...covered, waived }
}

const buildCovered = (
  transitions: readonly TransitionCount[],
  exercised: boolean | undefined,
  excused: readonly ExcusedDifference[],
  succeeded: ReadonlyMap<string, boolean>,
  sent: readonly string[],
  added: readonly AddedVariable[],
  mixed: ReadonlyMap<string, boolean>,
  blocks: ReadonlyMap<string, boolean>,
  dependsOnProtocol: boolean,
): CoverageSummary => ({
  transitions,
  ...(dependsOnProtocol && { dependsOnProtocol }),
  ...(exercised !== undefined && { exercised }),
  ...(excused.length > 0 && { excused }),
  ...(succeeded.size > 0 && { succeeded: Object.fromEntries(succeeded) }),
  ...(sent.length > 0 && { sent }),
  ...(added.length > 0 && { added }),
  ...(mixed.size > 0 && { mixed: Object.fromEntries(mixed) }),
  ...(blocks.size > 0 && { blocks: Object.fromEntries(blocks) }),
})
