/**
 * The model checker's random walks, in one thread. A walk ends at a violation, at a state without successors, or at its
 * maximum length. At each step it checks all successors, and continues with one, drawn by weight. A space that can `sample`
 * builds only that one.
 *
 * The `Space` is a cursor over the model. A state is a row of slots, one for each process (a server or client) or channel.
 * `load` selects a state, and `expand` calls back with each successor in the reused buffer `next`. During the callback,
 * `code()` is the step's number, `kind` and `fault` (such as a crash) describe it, and `broken()` tests the invariants.
 *
 * The optional `RareSteps` knows which steps earlier runs rarely took, and gives them more weight. It may also start a
 * walk by replaying a recorded path towards such a step. The path dictates each choice ("take the third successor"), and
 * the walk is random from its end.
 */
import type { Violation } from '../model/counterexample.js'
import { brokenIn, deadlock, goalViolation, thrown, type BrokenPath } from '../model/findings.js'
import { hashText } from '../values/fingerprint.js'
import { Random } from '../../base/random/random.js'
import { TupleTable } from '../values/int-tables.js'
import { findTrap, isGoalOrExcused, isSmallFailover } from './find-trap.js'
import type { Move, Space } from '../model/space.js'
import type { RareSteps } from './rare-steps.js'

/** The default length of a walk. */
export const usualDepth = 200

/** A swarm walk draws one of these weights for each kind of step, so it avoids a quarter of the kinds. */
const swarmWeights = [0, 1, 1, 4] as const

/** The weights of faults. Faults are possible in most states, so at full weight a walk spends them all in its first steps. */
const faultWeights = [1, 0.1, 0.03, 0.01] as const
/** The weights of processes: a slow one moves only when the others can't. */
const processWeights = [0.001, 1, 1] as const
/** The mean number of steps after which the weights of processes are drawn again. */
const phaseSteps = 30

/** A calm walk that finds a larger share of new states is in no small trap. */
const maxNewShare = 2 / 3

/** A state of a walk, and the number of steps before it. */
interface Visit {
  readonly row: Int32Array
  readonly steps: number
}

/**
 * Each walk makes three independent draws, because each bias finds mistakes that the others miss:
 * - the weight of faults;
 * - with probability 1/2, whether it prefers some kinds of steps (swarm testing);
 * - with probability 1/2, whether some processes are slow (probabilistic concurrency testing).
 */
export class Walker {
  /** States generated, over all walks. */
  generated = 0
  private random = new Random(0)
  /** A random value of this walk, from which `kindWeights` are derived on demand. */
  private salt = 0
  private kindWeights: number[] = []
  private faultWeight = 1
  /** The weights of processes. A step belongs to the process of the first slot that it changes. */
  private slotWeights: number[] = []
  private hasSwarm = false
  private hasSlowProcesses = false
  /** Whether the walk checks the goal now: it takes no fault, and has no bias. */
  private isCalm = false
  /** The successor chosen so far, which becomes the walk's next state. `onSuccessor` writes it and the counters below. */
  private readonly chosen: Int32Array
  private chosenCode = -1
  private isFaultChosen = false
  /** False while the candidates are initial states. No step leads to those, so they have no code and equal weights. */
  private hasInitialState = false
  private totalWeight = 0
  private successors = 0
  private zeroWeightCount = 0
  private brokenCode = -1
  private violation: Violation | null = null

  constructor(
    private readonly space: Space,
    private readonly seed: number,
    /** Is told of each candidate (`choose`), and when the last candidate becomes the step (`take`). */
    private readonly rareSteps?: RareSteps,
  ) {
    this.chosen = new Int32Array(space.slots)
  }

  /** Takes one walk, which the seed and `number` determine. Returns the path to a violation, or null. */
  walk(number: number, depth: number): BrokenPath | null {
    // Walks keep no set of visited states, so they need no hashes.
    this.space.hasFingerprints = false
    try {
      return this.walkOn(number, depth)
    } finally {
      this.space.hasFingerprints = true
    }
  }

  private walkOn(number: number, depth: number): BrokenPath | null {
    this.random = new Random(this.seed, number)
    this.salt = this.random.word()
    this.kindWeights = []
    this.isCalm = false
    this.faultWeight = faultWeights[this.random.below(faultWeights.length)]!
    this.hasSwarm = this.random.below(2) === 0
    this.hasSlowProcesses = this.random.below(2) === 0
    const start = this.start()
    this.rare?.begin(this.random)
    const codes: number[] = []
    if (this.violation !== null) return { start, codes, violation: this.violation }
    const beforeFaults: Visit[] = []
    while (codes.length < depth) {
      if (codes.length === 0 || this.random.below(phaseSteps) === 0) this.slotWeights = []
      const ended = this.step(codes)
      if (this.violation !== null) return { start, codes, violation: this.violation }
      if (ended) break
      if (!this.isFaultChosen) continue
      beforeFaults.push({ row: this.space.current.slice(), steps: codes.length - 1 })
      const { space, chosen } = this
      if (isSmallFailover(space, chosen) && findTrap(space, chosen) !== null)
        return {
          start,
          codes,
          violation: goalViolation(space.plain, space.decode(chosen)),
          end: chosen.slice(),
        }
    }
    if (this.space.plain.goal === undefined) return null
    // Only a fault leaves a trap, so a walk that entered one is still there at its next fault, or at its end.
    const halt = beforeFaults.find(({ row }) => findTrap(this.space, row, 1) !== null)
    const suspects = halt
      ? [halt]
      : [{ row: this.chosen.slice(), steps: codes.length }, ...beforeFaults.slice(-1)]
    for (const { row, steps } of suspects) {
      const path = codes.slice(0, steps)
      const violation = this.walkCalmly(row, path, depth)
      if (violation !== null) return { start, codes: path, violation, end: this.chosen.slice() }
    }
    return null
  }

  /** Continues from a state until the goal holds. If the walk halts or circles instead, its last state is tested for a trap. */
  private walkCalmly(from: Int32Array, codes: number[], depth: number): Violation | null {
    const { space, chosen } = this
    const seen = new TupleTable(space.slots)
    this.isCalm = true
    chosen.set(from)
    for (let left = depth; left > 0; left--) {
      seen.intern(chosen)
      const ended = this.step(codes)
      if (this.violation !== null) return this.violation
      if (ended) break
      if (left === 1 && seen.count > maxNewShare * depth) return null
    }
    return findTrap(space, chosen) === null ? null : goalViolation(space.plain, space.decode(chosen))
  }

  private get rare(): RareSteps | undefined {
    return this.isCalm ? undefined : this.rareSteps
  }

  /** Picks an initial state. */
  private start(): Int32Array {
    this.reset()
    this.hasInitialState = false
    this.space.initial(this.onSuccessor)
    this.hasInitialState = true
    return this.chosen.slice()
  }

  /**
   * Takes a step, appends it to `codes`, and sets `violation` if it finds one. Returns true if the walk can't continue.
   */
  private step(codes: number[]): boolean {
    const { space } = this
    space.load(this.chosen, 0)
    this.reset()
    try {
      if (this.isCalm && isGoalOrExcused(space)) return true
      // The weight of a rare step depends on its transitions, which are known only once it is built.
      if (this.rare === undefined) space.sample?.(this.drawMove, this.onSuccessor)
      if (this.successors === 0) space.expand(this.onSuccessor)
    } catch (error) {
      this.violation = thrown(error)
      return false
    }
    if (this.violation !== null) codes.push(this.brokenCode)
    // `refused`: no transition handles a message in the current state. `plain` is the model with decoded states.
    else if (space.refused) this.violation = brokenIn(space.plain, space.decode(space.current))[0] ?? null
    else if (this.successors === 0 && !space.mayEnd())
      this.violation = deadlock(space.plain, space.decode(space.current))
    else if (this.chosenCode !== -1) {
      codes.push(this.chosenCode)
      this.rare?.take()
    }
    return this.chosenCode === -1
  }

  private reset(): void {
    this.totalWeight = this.successors = this.zeroWeightCount = 0
    this.chosenCode = -1
    this.violation = null
  }

  /** Returns -1 if all weights are 0. */
  private readonly drawMove = (moves: readonly Move[]): number => {
    const weights = moves.map(({ kind, fault, process }) => this.weight(kind, fault, process))
    let left = this.random.part() * weights.reduce((sum, weight) => sum + weight, 0)
    return weights.findIndex((weight) => (left -= weight) < 0)
  }

  /** Checks the successor in `space.next`, and may make it the walk's next state. */
  private readonly onSuccessor = (): void => {
    if (this.violation !== null) return
    const { space } = this
    this.generated++
    const position = this.successors++
    if (this.drawReplacement(position)) {
      for (let slot = 0; slot < space.slots; slot++) this.chosen[slot] = space.next[slot]!
      this.isFaultChosen = space.fault
      if (this.hasInitialState) this.chosenCode = space.code()
      if (this.hasInitialState) this.rare?.choose(position)
    }
    if (!space.broken()) return
    this.violation = brokenIn(space.plain, space.decode(space.next))[0] ?? null
    this.brokenCode = this.hasInitialState ? space.code() : -1
    this.chosen.set(space.next)
  }

  /**
   * Draws whether this successor replaces the choice so far. Successors come one at a time, so this is reservoir sampling:
   * each wins with its share of the total weight so far. `random.part()` is uniform between 0 and 1.
   * @param position the successor's index among those of its state, from 0
   */
  private drawReplacement(position: number): boolean {
    const replayed = this.hasInitialState ? this.rare?.positionToReplay() : undefined
    // In a replay, the recorded successor wins, and no later one replaces it. Earlier ones are still drawn, as a fallback
    // in case the state has fewer successors than when the path was recorded.
    if (replayed !== undefined && position >= replayed) return position === replayed
    const { kind, fault } = this.space
    if (this.isCalm && fault) return false
    const weight = this.hasInitialState ? this.weight(kind, fault) : 1
    this.totalWeight += weight
    if (weight > 0) return this.random.part() * this.totalWeight < weight
    // A step of weight 0 is a last resort: while there are only such steps, each is equally likely.
    return this.totalWeight === 0 && this.random.part() * ++this.zeroWeightCount < 1
  }

  private weight(kind: number, fault: boolean, process?: number): number {
    if (this.isCalm) return fault ? 0 : 1
    const priority = fault ? this.faultWeight : this.hasSlowProcesses ? this.processWeight(process) : 1
    return (this.hasSwarm ? this.preference(kind) : 1) * priority * (this.rare?.weight() ?? 1)
  }

  private processWeight(slot = this.firstChangedSlot()): number {
    return (this.slotWeights[slot] ??= processWeights[this.random.below(processWeights.length)]!)
  }

  private firstChangedSlot(): number {
    const { current, next, slots } = this.space
    let slot = 0
    while (slot < slots && current[slot] === next[slot]) slot++
    return slot
  }

  /** The swarm weight of a kind of step. It hashes the kind's name, because its number depends on this thread's earlier walks. */
  private preference(kind: number): number {
    const known = this.kindWeights[kind]
    if (known !== undefined) return known
    const { low } = hashText(`${this.salt} ${this.space.kinds[kind] ?? ''}`)
    return (this.kindWeights[kind] = swarmWeights[low & 3] ?? 1)
  }
}
