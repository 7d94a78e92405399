/**
 * The model checker's fast successor generator for message-passing models. A state is a row of interned ids: each process, each
 * channel, and the environment (the world). Steps come from the memo tables of `network-tables.ts`. Tests compare it with the
 * reference, `network-model.ts`.
 */
import type { CoverageSummary, TransitionNumbers } from '../coverage/coverage.js'
import type { Network, NetworkAction } from '../model/network.js'
import { excuseFor } from '../coverage/exemptions.js'
import type { Exemption } from '../model/model.js'
import type { AnyModel, Components, SuccessorCallback, Space } from '../model/space.js'
import { type Hashes, mixLow } from '../values/fingerprint.js'
import { Column } from '../values/int-tables.js'
import { empty } from './channels.js'
import { actionOf, codeOf, decodeRow, endsOfChannels, slotOf, type StepClass } from './network-decode.js'
import { networkModel } from './network-model.js'
import { NetworkRow } from './network-row.js'
import { refusal } from './network-tables.js'
import type { AnyNetwork, NetworkValues } from './network-values.js'
import { NetworkVerdicts } from './network-verdicts.js'
import { isHeldBack } from './timer-limit.js'
import { doneFlag, endFlag, enduresFlag, excuseIn, goalFlag, type NumberedWorldStep } from './world-steps.js'
import type { NetworkSymmetry } from './network-symmetry.js'

/** Options for comparisons in tests. */
interface NetworkSpaceOptions {
  /** Whether to use the network's symmetry (default: true). */
  readonly symmetry?: boolean
}

export function networkSpace<Local, Event, Message, World, Note, View>(
  network: Network<Local, Event, Message, World, Note, View>,
  options: NetworkSpaceOptions = {},
): Space {
  return new NetworkSpace(network as unknown as AnyNetwork, options.symmetry ?? true)
}

export class NetworkSpace extends NetworkRow {
  plain: AnyModel
  readonly components: readonly Components[]
  readonly reductions: readonly string[]
  readonly kinds: readonly string[]
  /** Spaces of one family differ only in their budgets of requests and faults, so they can share memo tables. */
  family: string | undefined
  private readonly verdicts: NetworkVerdicts
  private readonly regions: Regions
  /** Lane, sender and receiver of each channel, at `slot * 3`. */
  private readonly ends: Uint8Array
  /** The step that led to `next`. Class 0 is a delivery or loss, 1 a process's own step, and 2 a step of the world. */
  private stepClass: StepClass = 0
  private stepNumber = 0
  private currentOverview = -1
  private started = false

  constructor(network: AnyNetwork, symmetry: boolean) {
    super(network, symmetry)
    const { n, tables } = this
    this.plain = this.describing(network)
    this.verdicts = new NetworkVerdicts(tables)
    this.regions = new Regions(tables, this.symmetry)
    this.kinds = tables.kinds.names
    this.components = Array.from({ length: this.slots }, (_, slot) =>
      slot < n ? tables.locals : slot < this.worldSlot ? tables.channels : tables.worlds,
    )
    this.reductions = this.symmetry === null ? [] : ['symmetry']
    this.ends = endsOfChannels(n, this.slots)
  }

  /** The number of memoized steps and states of the environment, as a measure of memory. Infinite if they must not be kept. */
  get memoSize(): number {
    const { after, worlds, overviews, isReusable } = this.tables
    return isReusable ? after.length + worlds.count + overviews.count / 8 : Infinity
  }

  /** Becomes the space `other`, which must be of the same {@link family}, and keeps the memo tables. */
  reuseFor(other: NetworkSpace): this {
    this.network = other.network
    this.plain = other.plain
    this.tables.reuseFor(other.network)
    this.waivedInWalks.clear()
    return this
  }

  /** The plain model, which describes steps. */
  protected describing(network: AnyNetwork): AnyModel {
    return networkModel(network)
  }

  initial(emit: SuccessorCallback): void {
    const { locals, world } = this.network.initial()
    this.current.fill(empty)
    locals.forEach((local, process) => (this.current[process] = this.tables.locals.intern(local)))
    this.current[this.worldSlot] = this.tables.worlds.intern(world)
    this.settle()
    this.started = false
    this.restore()
    this.send(emit)
  }

  expand(emit: SuccessorCallback): void {
    this.beginExpansion()
    this.processesSteps(emit)
    this.worldSteps(emit)
  }

  /**
   * Emits only the steps with one expense, or with -1 those without any.
   * @returns a bit for each other expense that a step of the environment has
   */
  expandAtCost(expense: number, emit: SuccessorCallback): number {
    this.beginExpansion()
    if (expense === -1) this.processesSteps(emit)
    return this.worldSteps(emit, expense)
  }

  /** The flags of `world-steps.ts` for the loaded state. */
  goalFlags(isSpent = false): number {
    return this.tables.world.flags(this.overview(), isSpent)
  }

  /** See {@link Network.expenses}. */
  get extraElections(): number {
    return this.network.expenses!.extraElections
  }

  broken(): boolean {
    return this.verdicts.broken(this.next, this.started ? this.current : null)
  }

  override region(): number {
    return this.regions.of(this.next)
  }

  code(): number {
    return codeOf(this.stepClass, this.stepNumber)
  }

  action(code: number): NetworkAction<unknown> {
    return actionOf(this.tables, code)
  }

  coverage(): CoverageSummary {
    return this.tables.coverage()
  }

  override taken(): TransitionNumbers {
    return this.tables.transitionsOf(this.processSteps.slice(0, this.stepCount))
  }

  decode(row: Int32Array): unknown {
    return decodeRow(this.tables, row)
  }

  atGoal(): boolean {
    const { ofAll } = this.network.goal ?? {}
    return ofAll === undefined
      ? (this.goalFlags() & goalFlag) !== 0
      : ofAll.holds(this.tables.everythingIn(this.current))
  }

  isDone(): boolean {
    return (this.goalFlags() & doneFlag) !== 0
  }

  excuse(): Exemption | null {
    const isAsked = this.network.goal?.ofAll?.from(this.tables.everythingIn(this.current)) !== false
    return excuseFor(isAsked, excuseIn(this.goalFlags()))
  }

  mayEnd(): boolean {
    return (this.goalFlags() & endFlag) !== 0
  }

  protected override settle(): void {
    this.currentOverview = -1
    super.settle()
  }

  protected beginExpansion(): void {
    this.refused = false
    this.started = true
    this.restore()
  }

  private processesSteps(emit: SuccessorCallback): void {
    for (let process = 0; process < this.n; process++) this.ownSteps(process, emit)
    for (let slot = this.n; slot < this.worldSlot; slot++)
      if (this.current[slot] !== empty) this.delivery(slot, emit)
  }

  /** Emits the steps that a process takes by itself. Their memo entry is a count, then `event, step, kind` for each. */
  private ownSteps(process: number, emit: SuccessorCallback): void {
    const { tables, n } = this
    const key = this.current[process]! * n + process
    let at = tables.ownStepsOf(key)
    for (let left = tables.ownSteps.words[at++]!; left > 0; left--, at += 3) this.ownStep(process, at, emit)
  }

  protected ownStep(process: number, at: number, emit: SuccessorCallback): void {
    const { ownSteps, timerSends } = this.tables
    const { words } = ownSteps
    const sends = timerSends.size === 0 ? undefined : timerSends.get(words[at + 1]!)
    if (sends !== undefined && isHeldBack(process, sends, this.n, this.readChannel)) return
    this.stepClass = 1
    this.stepNumber = words[at]! * this.n + process
    this.kind = words[at + 2]!
    this.fault = false
    this.take(process, words[at + 1]!)
    this.send(emit)
  }

  private readonly readChannel = (from: number, to: number): readonly number[] =>
    this.tables.channels.tokens(this.current[slotOf(this.n, 0, from, to)]!)

  /** Emits the delivery of a channel's first message. Tables are keyed by `state id * n + process`. */
  private delivery(slot: number, emit: SuccessorCallback): void {
    const { tables, ends } = this
    const to = ends[slot * 3 + 2]!
    const lane = ends[slot * 3]!
    const from = ends[slot * 3 + 1]!
    const content = this.current[slot]!
    if (lane === 0 && tables.channels.endsLater(content)) this.loss(slot, content, emit)
    if (tables.isBusy(this.current[to]! * this.n + to, lane)) return
    if (lane === this.mail && !tables.reaches(this.current[this.worldSlot]!, from, to)) return
    const token = tables.channels.head(content)
    const step = tables.arrival(this.current[to]! * this.n + to, from, lane, token)
    if (step === refusal) {
      this.refused = true
      return
    }
    this.stepClass = 0
    this.stepNumber = slot
    this.kind = tables.arrivalKind(from, lane, token)
    this.fault = false
    this.put(slot, tables.channels.tail(content))
    this.take(to, step)
    this.send(emit)
  }

  /** The packets before the end of a connection are lost. */
  private loss(slot: number, content: number, emit: SuccessorCallback): void {
    this.stepClass = 0
    this.stepNumber = this.slots + slot
    this.kind = this.tables.kinds.of('loss')
    this.fault = true
    this.put(slot, this.tables.channels.fromFirstMark(content))
    this.send(emit)
  }

  /** The current state's key for the world's memo tables. */
  protected overview(): number {
    if (this.currentOverview === -1) this.currentOverview = this.tables.overviewOf(this.current)
    return this.currentOverview
  }

  /** Emits the environment's steps, such as crashes. Their memo entry is `count, step, step, …`. */
  private worldSteps(emit: SuccessorCallback, expense?: number): number {
    const { world } = this.tables
    const at = world.of(this.overview())
    const endures = (this.goalFlags() & enduresFlag) !== 0
    const end = at + world.entries.words[at]!
    let others = 0
    for (let entry = at + 1; entry <= end; entry++) {
      const step = world.steps[world.entries.words[entry]!]!
      if (expense === undefined || step.expense === expense) this.worldStep(step, endures, emit)
      else if (step.expense !== -1) others |= 1 << step.expense
    }
    return others
  }

  protected worldStep(step: NumberedWorldStep, endures: boolean, emit: SuccessorCallback): void {
    this.stepClass = 2
    this.stepNumber = step.code
    this.kind = step.kind
    this.fault = step.fault || (step.repair && endures)
    this.put(this.worldSlot, step.world)
    if (step.crashed.length > 0) this.crash(step.crashed)
    for (const [a, b] of step.cut) this.cut(a, b)
    for (const { process, event } of step.events) {
      const number = this.tables.step(this.next[process]! * this.n + process, event)
      if (number === refusal) return this.restore()
      this.take(process, number)
    }
    this.send(emit)
  }

  /** Applies a process's step: its new state, then the connections that it closes, its packets and its notes. */
  protected take(process: number, step: number): void {
    const { tables } = this
    this.put(process, tables.after[step]!)
    tables.uses[step]!++
    this.processSteps[this.stepCount++] = step
    // Three lists, each preceded by its length. `peer + n` encodes a close that comes after some last packets.
    const { words } = tables.effects
    let at = tables.effectsAt[step]!
    for (let left = words[at++]!; left > 0; left--) {
      const peer = words[at++]!
      if (peer < this.n) this.close(process, peer, false)
      else at = this.closeAfterLast(process, peer - this.n, at)
    }
    for (let left = words[at++]!; left > 0; left--, at += 3)
      this.deliverLater(process, words[at]!, words[at + 1]!, words[at + 2]!)
    for (let left = words[at++]!; left > 0; left--)
      this.put(this.worldSlot, tables.recordNote(this.next[this.worldSlot]!, words[at++]!))
  }

  /** Passes the successor in `next` to the caller, and resets `next` to `current`. */
  protected send(emit: SuccessorCallback): void {
    this.canonize()
    emit()
    this.restore()
  }
}

/**
 * Partitions states among the processes of `check --cluster`. A region is the states with the same world and views, up to
 * symmetry. Most steps stay in their region, and a region needs only a part of the memoized steps.
 */
class Regions {
  /** What the world and each process add to the number of their region. */
  private readonly ofWorlds = new Column()
  private readonly ofProcesses = new Column()

  constructor(
    private readonly tables: NetworkValues,
    private readonly symmetry: NetworkSymmetry | null,
  ) {}

  /** The number of a row's region, the same in every thread. */
  of(row: Int32Array): number {
    const { n } = this.tables
    let sum = this.ofWorld(row[row.length - 1]!)
    for (let process = 0; process < n; process++) sum += this.ofProcess(row[process]! * n + process)
    return sum | 0
  }

  private ofWorld(world: number): number {
    const known = this.ofWorlds.get(world)
    if (known !== -1) return known
    const { symmetry, tables } = this
    const renamed = symmetry?.renamedWorlds(world) ?? [world]
    const sum = sumOf(renamed.map((other) => hashOf(tables.worlds, other, tables.n)))
    this.ofWorlds.set(world, sum)
    return sum
  }

  private ofProcess(key: number): number {
    const known = this.ofProcesses.get(key)
    if (known !== -1) return known
    const { symmetry, tables } = this
    const renamed = symmetry?.renamingsOf(key) ?? [key]
    const sum = sumOf(renamed.map((other) => hashOf(tables.views, tables.view(other), other % tables.n)))
    this.ofProcesses.set(key, sum)
    return sum
  }
}

function hashOf({ hashes }: { readonly hashes: Hashes }, number: number, slot: number): number {
  return mixLow(slot, hashes.low[number]!, hashes.high[number]!)
}

/** Sums the hashes of all permutations, so that symmetric states get the same region. */
const sumOf = (terms: readonly number[]): number => terms.reduce((sum, term) => (sum + term) | 0, 0)
