/**
 * Memoizes the functions of a message-passing model (`Network`), so that `NetworkSpace` takes steps by table look-ups. All
 * arguments and results are interned ids. A `token` is a message in a channel, and the world is the model's environment.
 */
import type { CoverageSummary, TransitionNumbers } from '../coverage/coverage.js'
import { kindOf } from '../values/canonical.js'
import { mark } from './channels.js'
import type { Step } from '../model/network.js'
import { Column, PairTable, Pool } from '../values/int-tables.js'
import { type AnyNetwork, NetworkValues } from './network-values.js'
import { CachedWorldSteps } from './world-steps.js'

/** The step id that means "not allowed". Index 0 of the tables below is a placeholder for it. */
export const refusal = 0
const unknownStep = -1

const noEntries = () => ({ steps: new Set<number>(), ownSteps: [] as number[], busy: [] as number[] })

/** A `key` identifies a process together with its state: `local * n + process`. */
export class NetworkTables extends NetworkValues {
  /** For each step: the new state of the process, and the index of its effects in `effects`. */
  readonly after: number[] = [-1]
  readonly effectsAt: number[] = [0]
  /** For each step: how often it was taken, and the transitions that it takes. */
  readonly uses: number[] = [0]
  private readonly transitions: TransitionNumbers[] = [[]]
  /**
   * For each step: closes (count, peers; a peer plus `n` is followed by the count and tokens of its last packets),
   * sends (count, then lane, to, token), notes (count, note keys).
   */
  readonly effects = new Pool()
  /** The index of a key's events in `ownSteps`: count, then (event, step, kind) each. */
  readonly ownSteps = new Pool()
  /** For each step of a timer: its packets, as tokens. */
  readonly timerSends = new Map<number, readonly { readonly to: number; readonly message: number }[]>()
  readonly world: CachedWorldSteps

  /** The memo tables of the methods below. Each returns -1 for an entry that isn't computed yet. */
  private readonly ownStepsAt = new Column()
  private steps = new PairTable()
  private arrivals = new PairTable()
  private readonly arrivalKinds = new Column()
  private readonly learnt = new PairTable()
  private readonly connected = new Column()
  private readonly busy = new Column()
  private readonly queued = new PairTable()
  private readonly reachable = new Column()
  private readonly silent = new Column()
  /** The entries in which a variant differs from the spec: steps, and indexes of `ownStepsAt` and `busy`. */
  private differing = noEntries()
  /** The differences that the coverage had counted before this run, or that belong to those entries. */
  private explained: number

  constructor(network: AnyNetwork) {
    super(network)
    this.world = new CachedWorldSteps(this)
    this.explained = this.differences
  }

  /**
   * False if an exception has left a step half stored, or if another table may hide a difference from the spec. The environment
   * of a restoration, for example, steps a machine of its own.
   */
  get isReusable(): boolean {
    return this.effectsAt.length === this.after.length && this.explained === this.differences
  }

  /**
   * Prepares the tables for another run, of a network that differs only in its budget. Entries in which a variant differs from
   * the spec are forgotten, because computing them is what tells the run's coverage about the difference.
   */
  reuseFor(network: AnyNetwork): void {
    const { steps, ownSteps, busy } = this.differing
    this.network = network
    this.differing = noEntries()
    this.explained = this.differences
    this.uses.fill(0)
    this.world.forgetFlags()
    for (const key of ownSteps) this.ownStepsAt.set(key, -1)
    for (const at of busy) this.busy.set(at, -1)
    if (steps.size === 0) return
    this.steps = this.steps.filter((step) => !steps.has(step))
    this.arrivals = this.arrivals.filter((step) => !steps.has(step))
  }

  /** The transitions taken so far. */
  coverage(): CoverageSummary {
    const { coverage } = this.network
    if (coverage === undefined) return { transitions: [] }
    this.transitions.forEach((taken, step) => coverage.use(taken, this.uses[step]!))
    this.uses.fill(0)
    return coverage.covered()
  }

  /** The transitions of some steps, as {@link coverage} numbers them. */
  transitionsOf(steps: readonly number[]): TransitionNumbers {
    return steps.length === 1
      ? this.transitions[steps[0]!]!
      : steps.flatMap((step) => this.transitions[step]!)
  }

  /** The index in `ownSteps` of the events that a process can take by itself. */
  ownStepsOf(key: number): number {
    const known = this.ownStepsAt.get(key)
    return known === -1 ? this.findOwnSteps(key) : known
  }

  /** The step of a process on an event, or {@link refusal}. */
  step(key: number, event: number): number {
    const known = this.steps.get(key, event)
    return known === unknownStep ? this.makeStep(key, event) : known
  }

  /** Whether a process can't receive on a lane (a set of channels, one for each pair of processes) in its current state. */
  isBusy(key: number, lane: number): boolean {
    const at = key * this.network.lanes + lane
    const known = this.busy.get(at)
    if (known !== -1) return known === 1
    const before = this.unexplained
    const busy = this.network.isBusy?.(key % this.n, this.localOf(key), lane) ?? false
    if (this.explain(before)) this.differing.busy.push(at)
    this.busy.set(at, busy ? 1 : 0)
    return busy
  }

  /** Appends a token to a connectionless ("mail") channel, where the model decides which older messages it replaces. */
  queue(content: number, token: number): number {
    const known = this.queued.get(content, token)
    if (known !== -1) return known
    const waiting = this.channels.contents(content)
    const after = this.channels.intern([...this.network.mail!.queue(waiting, this.messages.value(token - 1))])
    this.queued.add(content, token, after)
    return after
  }

  /** The step of a process on a token's arrival, or {@link refusal}. */
  arrival(key: number, from: number, lane: number, token: number): number {
    const arrival = this.arrivalKey(from, lane, token)
    const known = this.arrivals.get(key, arrival)
    if (known !== unknownStep) return known
    const step = this.step(key, this.events.intern(this.arrivalEvent(from, lane, token)))
    this.arrivals.add(key, arrival, step)
    return step
  }

  /** The number of the kind of step that a token's arrival is. */
  arrivalKind(from: number, lane: number, token: number): number {
    const arrival = this.arrivalKey(from, lane, token)
    const known = this.arrivalKinds.get(arrival)
    if (known !== -1) return known
    const name = token === mark ? 'closed' : kindOf(this.messages.value(token - 1), 'message')
    const kind = this.kinds.of(`arrival of ${name}`)
    this.arrivalKinds.set(arrival, kind)
    return kind
  }

  /** The world after a note, by which a process reports an event such as a commit. `noteKey` is `note id * n + process`. */
  recordNote(world: number, noteKey: number): number {
    const known = this.learnt.get(world, noteKey)
    if (known !== -1) return known
    const note = this.notes.value(Math.floor(noteKey / this.n))
    const after = this.worlds.intern(
      this.network.recordNote(this.worlds.value(world), noteKey % this.n, note),
    )
    this.learnt.add(world, noteKey, after)
    return after
  }

  /** Whether a message can be sent between two processes. */
  reaches(world: number, from: number, to: number): boolean {
    const at = (world * this.n + from) * this.n + to
    const known = this.reachable.get(at)
    if (known !== -1) return known === 1
    const reaches = this.network.reaches(this.worlds.value(world), from, to)
    this.reachable.set(at, reaches ? 1 : 0)
    return reaches
  }

  /** Whether the end of a connection between two processes is not noticed. */
  isSilent(world: number, from: number, to: number): boolean {
    if (this.network.isSilent === undefined) return false
    const at = (world * this.n + from) * this.n + to
    const known = this.silent.get(at)
    if (known !== -1) return known === 1
    const silent = this.network.isSilent(this.worlds.value(world), from, to)
    this.silent.set(at, silent ? 1 : 0)
    return silent
  }

  /** The peers that a process is connected to, a bit each. */
  connections(key: number): number {
    const known = this.connected.get(key)
    if (known !== -1) return known
    const peers = this.network.connections(key % this.n, this.localOf(key))
    const bits = peers.reduce((bits, peer) => bits | (1 << peer), 0)
    this.connected.set(key, bits)
    return bits
  }

  private get differences(): number {
    return this.network.coverage?.differences ?? 0
  }

  private get unexplained(): number {
    return this.differences - this.explained
  }

  /** Attributes the differences since `unexplained` was `before` to the entry just computed. Returns whether there were any. */
  private explain(before: number): boolean {
    const added = this.unexplained - before
    this.explained += added
    return added > 0
  }

  private arrivalKey(from: number, lane: number, token: number): number {
    return (token * this.network.lanes + lane) * this.n + from
  }

  private arrivalEvent(from: number, lane: number, token: number): unknown {
    if (token === mark) return this.network.closed(from)
    return this.network.arrival(from, lane, this.messages.value(token - 1))
  }

  private findOwnSteps(key: number): number {
    const [{ differences }, before] = [this, this.unexplained]
    const allowed: number[] = []
    for (const event of this.network.events(key % this.n, this.localOf(key))) {
      const number = this.events.intern(event)
      const step = this.step(key, number)
      if (step !== refusal) allowed.push(number, step, this.kinds.of(kindOf(event, 'event')))
    }
    this.explain(before)
    if (this.differences > differences) this.differing.ownSteps.push(key)
    const at = this.ownSteps.length
    this.ownSteps.push(allowed.length / 3)
    for (const word of allowed) this.ownSteps.push(word)
    this.ownStepsAt.set(key, at)
    return at
  }

  private makeStep(key: number, event: number): number {
    const { network, unexplained: before } = this
    const make = () => network.step(key % this.n, this.localOf(key), this.events.value(event))
    const { outcome: step, taken } = network.coverage?.keep(make) ?? { outcome: make(), taken: [] }
    const number = step === null ? refusal : this.keepStep(key % this.n, step)
    if (step !== null) this.transitions[number] = taken
    if (step !== null && network.isTimer?.(this.events.value(event)))
      this.timerSends.set(
        number,
        step.sends.map(({ to, message }) => ({ to, message: this.messages.intern(message) + 1 })),
      )
    if (this.explain(before)) this.differing.steps.add(number)
    this.steps.add(key, event, number)
    return number
  }

  private keepStep(process: number, step: Step<unknown, unknown, unknown>): number {
    const { effects } = this
    this.effectsAt.push(effects.length)
    const isLast = ({ to, lane, isLast }: (typeof step.sends)[number]): boolean =>
      isLast === true && lane === 0 && step.closes.includes(to)
    effects.push(step.closes.length)
    for (const peer of step.closes) {
      const last = step.sends.filter((sent) => sent.to === peer && isLast(sent))
      effects.push(last.length === 0 ? peer : peer + this.n)
      if (last.length === 0) continue
      effects.push(last.length)
      for (const { message } of last) effects.push(this.messages.intern(message) + 1)
    }
    const sends = step.sends.filter((sent) => !isLast(sent))
    effects.push(sends.length)
    for (const { lane, to, message } of sends) {
      effects.push(lane)
      effects.push(to)
      effects.push(this.messages.intern(message) + 1)
    }
    effects.push(step.notes.length)
    for (const note of step.notes) effects.push(this.notes.intern(note) * this.n + process)
    this.uses.push(0)
    return this.after.push(this.locals.intern(step.local)) - 1
  }
}
