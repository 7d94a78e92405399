/**
 * The model checker's fast successor generator for recipes (client algorithms such as locks). A state is a row of interned ids:
 * each client, the service, and the counters. Tests compare it with the reference model of `recipe-model.ts`.
 */
import type { RecipeStep } from '../../../../spec/recipes/recipe-world.js'
import type { CoverageSummary } from '../../coverage/coverage.js'
import { type AnyModel, type Components, type SuccessorCallback, type Space } from '../../model/space.js'
import { modelSpace } from '../../spaces/model-space.js'
import { PlainSpace } from '../../spaces/plain-space.js'
import type { StepViolation } from '../statements.js'
import { ordered, renumbered } from './recipe-reductions.js'
import { type RecipeSuccessor, type PartStep, RecipeSteps } from './recipe-steps.js'
import type { ModelledClient, RecipeModel, RecipeParts, RecipeState } from './recipe-model.js'
import { RecipeValues, refused, tooMany } from './recipe-values.js'

/** The space of a plain model: a recipe's has a faster one. */
export function spaceOfModel(model: AnyModel): Space {
  const { parts } = model as unknown as RecipeModel
  return parts === undefined ? modelSpace(model) : new RecipeSpace(model, parts)
}

class RecipeSpace extends PlainSpace {
  readonly components: readonly Components[]
  readonly reductions: readonly string[]
  readonly kinds: readonly string[]
  /** The number of clients. In a row, slot `n` is the service (the znodes), and slot `n + 1` the counters and violations. */
  private readonly n: number
  private readonly values: RecipeValues
  private readonly steps: RecipeSteps
  /** Whether invariants read more than the violations that a state records. */
  private readonly asksAll: boolean
  /** The successor before it is written to `next`. */
  private readonly row: Int32Array
  /** Buffers of `sortClients`: `order` maps a sorted position to a client, and `place` is the inverse. */
  private readonly order: Int32Array
  private readonly place: Int32Array
  declare protected before: RecipeState
  private step: PartStep | null = null

  constructor(
    readonly plain: AnyModel,
    private readonly parts: RecipeParts,
  ) {
    const n = plain.processes.length
    super(n + 2)
    this.n = n
    this.values = new RecipeValues(n, parts)
    this.steps = new RecipeSteps(parts, this.values, plain)
    this.kinds = this.steps.kinds.names
    this.reductions = plain.unreduced === undefined ? [] : ['symmetry']
    const { clients, service, recorded: counts } = this.values
    this.components = [...Array.from({ length: n }, () => clients), service, counts]
    const recorded: readonly unknown[] = parts.recorded
    this.asksAll = !plain.invariants.every((each) => recorded.includes(each))
    this.row = new Int32Array(n + 2)
    this.order = new Int32Array(n)
    this.place = new Int32Array(n)
    this.before = plain.initial()[0] as RecipeState
  }

  initial(emit: SuccessorCallback): void {
    for (const state of this.plain.initial()) {
      this.encode(state as RecipeState)
      this.current.set(this.row)
      this.settle()
      emit()
    }
  }

  override load(rows: Int32Array, offset: number): void {
    super.load(rows, offset)
    this.before = this.decode(this.current)
  }

  expand(emit: SuccessorCallback): void {
    const { before, current, n, steps } = this
    if (before.broken.length > 0) return
    const service = current[n]!
    for (let at = 0; at < n; at++)
      for (const step of steps.ofClient(at, current[at]!, service, before)) this.take(step, at, emit)
    for (const step of steps.ofService(service, before)) this.take(step, -1, emit)
  }

  broken(): boolean {
    const { broken } = this.values.recorded.value(this.next[this.n + 1]!)
    if (broken.length === 0 && !this.asksAll) return false
    const state = this.decode(this.next)
    return this.plain.invariants.some((invariant) => invariant.broken(state) !== null)
  }

  code(): number {
    return this.step!.code
  }

  action(code: number): unknown {
    return this.steps.actions.value(code)
  }

  coverage(): CoverageSummary {
    return this.steps.coverage()
  }

  decode(row: Int32Array): RecipeState {
    const { n, values } = this
    const clients: ModelledClient[] = []
    for (let at = 0; at < n; at++) clients.push(values.clients.value(row[at]!))
    return { ...values.service.value(row[n]!), ...values.recorded.value(row[n + 1]!), clients }
  }

  /** Emits the state after a step of a client, or of the service (-1), if the bounds allow it. */
  private take(step: PartStep, at: number, emit: SuccessorCallback): void {
    const { current, row, next, slots, steps, values } = this
    const recorded = values.afterStep(current[this.n + 1]!, step.code, step.step)
    if (recorded === refused) return
    step.uses++
    this.step = step
    this.kind = step.kind
    this.fault = step.isFault
    this.fill(steps.outcomeOf(step, at, this.before), recorded, step.step, at)
    this.reduce()
    for (let slot = 0; slot < slots; slot++) {
      // `toggle` XORs a slot's hash out of the fingerprint (`low`, `high`), or into it.
      if (row[slot] === next[slot]) continue
      this.toggle(slot, next[slot]!)
      this.toggle(slot, row[slot]!)
      next[slot] = row[slot]!
    }
    emit()
    for (let slot = 0; slot < slots; slot++) next[slot] = current[slot]!
    this.low = this.currentLow
    this.high = this.currentHigh
  }

  /**
   * Writes the unreduced successor to `row`. A write adds to the other clients' lag. Versions that no client can read are
   * dropped.
   */
  private fill(outcome: RecipeSuccessor, recorded: number, step: RecipeStep, at: number): void {
    const { client: own, isWrite, service, broken } = outcome
    const { current, n, row, values } = this
    const clients: ModelledClient[] = []
    let oldest = 0
    for (let each = 0; each < n; each++) {
      const client = each === at ? own : isWrite ? values.afterWrite(current[each]!) : current[each]!
      clients.push(values.clients.value(client))
      row[each] = values.within(client)
      const lag = values.lagOf(row[each]!)
      if (lag > oldest) oldest = lag
    }
    const { next, znodes } = values.service.value(service)
    const { called } = values.recorded.value(recorded)
    const after = called === undefined ? { clients, next, znodes } : { clients, next, znodes, called }
    const found = this.parts.validate(after, this.before, step)
    row[n] = values.upTo(service, oldest)
    row[n + 1] =
      found.length + broken.length === 0 ? recorded : this.withBroken(recorded, [...broken, ...found])
  }

  /** Adds a step's violations to the counters, except those of rules that a variant replaces. */
  private withBroken(recorded: number, found: readonly StepViolation[]): number {
    const { replaced = [] } = this.plain
    const counts = this.values.recorded
    const broken = found.filter(({ rule }) => !replaced.includes(rule))
    return counts.intern({ ...counts.value(recorded), broken })
  }

  /** Canonicalizes `row`, like the plain model: renumbers the znodes' sequence numbers from 1, and sorts the clients. */
  private reduce(): void {
    const { n, row, values } = this
    let used = values.service.numbersIn(row[n]!)
    let isLarge = used === tooMany
    for (let at = 0; at < n; at++) {
      const numbers = values.clients.numbersIn(row[at]!)
      isLarge ||= numbers === tooMany
      used |= numbers
    }
    if (isLarge) return this.reduceSlowly()
    // `used` is a bit set of the sequence numbers. If it has no gap (0b0111), they are 1, 2, 3 … already.
    if ((used & (used + 1)) !== 0) {
      for (let at = 0; at < n; at++) row[at] = values.clients.fromOne(row[at]!, used)
      row[n] = values.service.fromOne(row[n]!, used)
      row[n + 1] = values.recorded.fromOne(row[n + 1]!, used)
    }
    if (this.parts.symmetry) this.sortClients()
  }

  private reduceSlowly(): void {
    const smaller = renumbered(this.decode(this.row))
    this.encode(this.parts.symmetry ? ordered(smaller) : smaller)
  }

  private encode({ clients, next, znodes, ...recorded }: RecipeState): void {
    const { n, row, values } = this
    clients.forEach((client, at) => (row[at] = values.clients.intern(client)))
    row[n] = values.service.intern({ next, znodes })
    row[n + 1] = values.recorded.intern(recorded)
  }

  private sortClients(): void {
    const { n, order, place, row, values } = this
    let isSorted = true
    for (let at = 0; at < n; at++) {
      let to = at
      for (; to > 0 && this.isBefore(at, order[to - 1]!); to--) order[to] = order[to - 1]!
      order[to] = at
      isSorted &&= to === at
    }
    if (isSorted) return
    for (let to = 0; to < n; to++) place[order[to]!] = to
    row[n] = values.withClientsAt(row[n]!, place)
    const before = row.slice(0, n)
    for (let at = 0; at < n; at++) row[place[at]!] = before[at]!
  }

  private isBefore(one: number, other: number): boolean {
    const { n, row, values } = this
    return row[one] === row[other]
      ? values.ownTextOf(row[n]!, one) < values.ownTextOf(row[n]!, other)
      : values.textOf(row[one]!) < values.textOf(row[other]!)
  }
}
