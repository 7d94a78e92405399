/**
 * The edges of the state graph, for the liveness check: every state must have a path without faults to the model's goal. So
 * steps that are faults aren't logged.
 * The log is a sequence of 32-bit words, with one record for each expanded state: `~index, [mark], successor, successor, …`.
 * States are indexes in the table of visited states. Only a record's first word is negative, and marks are above every index.
 *
 * A goal is a condition such as "a leader is established", and a fault is a step such as a crash. A model's bounds, such as
 * a maximum epoch, can make the goal unreachable. Such a state is "excused", and is no violation. For example, once the
 * allowed elections are used up, a state with a leader is a `last try`, and one without has the waiver `no election`.
 *
 * Example of a log: `~4, 7, 9, ~7, goalMark, 9` says that state 4 leads to 7 and 9, and that 7 meets the goal and leads to 9.
 */
import { fullExemptions, type Exemption } from '../coverage/exemptions.js'

const chunkBits = 16
const wordsInChunk = 1 << chunkBits
/** The goal holds in the state. */
const goalMark = 0x7fffffff
/** The bounds allow only the current attempt, so a path to an excused state is enough. */
const lastTryMark = goalMark - 1
/** The goal holds, and all requests of clients are served. */
const doneMark = goalMark - 2
/** The smallest mark. Each waiver has one, from here up to `doneMark`. */
const firstMark = doneMark - fullExemptions.length

/** What a state means for the goal. */
export type Mark = 'goal' | 'done' | Exemption

const marks = {
  goal: goalMark,
  done: doneMark,
  'last try': lastTryMark,
  ...Object.fromEntries(fullExemptions.map((waiver, at) => [waiver, firstMark + at])),
} as Readonly<Record<Mark, number>>
const notAskedMark = marks['not asked']
const isWaiver = (mark: number): boolean => mark >= firstMark && mark < doneMark

const names = new Map(Object.entries(marks).map(([name, word]) => [word as number, name as Mark]))

/**
 * The states that {@link EdgeLog.reach} looks for. `goal`: those with a path to the goal. `last try`: those that the bounds
 * excuse. `not asked`: those outside the goal's `from`. `standstill`: of the remaining states, those without a successor.
 */
export type Aim = (typeof passingAims)[number] | 'standstill'

/** The aims that let a state pass, in their order. `not asked` is last, so that it excuses no state that leads there. */
export const passingAims = ['goal', 'last try', 'not asked'] as const

/** The values that {@link EdgeLog.reach} writes into `results`, where 0 means undecided. An excused state gets `reachesGoal` too. */
export const reachesGoal = 1
export const atStandstill = 2

const noResults = new Uint8Array(0)

/** One thread's records, in chunks of a fixed size. */
export class EdgeLog {
  /** The exemptions of the states that {@link reach} has let pass without a path to the goal. */
  readonly waived = new Set<Exemption>()
  private chunks: Int32Array[] = []
  private length = 0
  /** The state whose record is being written. */
  private from = -1
  /** The offset of the first record that {@link reach} has not removed. */
  private start = 0

  /** @param firstRemote in a cluster, successors from this number on are states of other processes */
  constructor(private readonly firstRemote = firstMark) {}

  /** Begins the record of a state. */
  begin(index: number, mark: Mark | null): void {
    this.from = index
    this.push(~index)
    if (mark !== null) this.push(marks[mark])
  }

  /** Adds a successor to the current record. Self-loops are ignored. */
  add(index: number): void {
    if (index !== this.from) this.push(index)
  }

  /** Updates the indexes after the table has grown. `moved` maps old indexes to new ones. */
  move(moved: Int32Array): void {
    for (const words of this.words())
      for (let at = 0; at < words.length; at++) {
        const word = words[at]!
        if (word < 0) words[at] = ~moved[~word]!
        else if (word < this.firstRemote) words[at] = moved[word]!
      }
  }

  /** All that was logged, in order. */
  words(): Int32Array[] {
    return this.chunks.map((chunk, at) =>
      chunk.subarray(0, Math.min(wordsInChunk, this.length - at * wordsInChunk)),
    )
  }

  /** Adds the edges of another log. */
  append(words: Int32Array): void {
    for (const word of words) this.push(word)
  }

  /** Calls back for each state, and for each of its edges. */
  visit(state: (index: number, mark: Mark | null) => void, edge: (from: number, to: number) => void): void {
    let from = -1
    // A state is reported one word late, because only the next word shows whether it has a mark.
    let isReported = true
    for (const words of this.words())
      for (const word of words) {
        if (word >= firstMark) {
          state(from, names.get(word)!)
          isReported = true
          continue
        }
        if (!isReported) state(from, null)
        isReported = word >= 0
        if (word >= 0) edge(from, word)
        else from = ~word
      }
    if (!isReported) state(from, null)
  }

  /** Whether some state has served all requests. Call it before {@link reach}, which removes edges. */
  hasServedAllRequests(): boolean {
    return this.words().some((words) => words.includes(doneMark))
  }

  /**
   * One pass of backward reachability: sets `results[index]` for the states that meet the aim, and returns their number.
   * Repeat it until it returns 0. It drops the records of states that reach the goal, and compacts the others towards the
   * end. So each pass is shorter, and the log is useless for anything else afterwards.
   * @param remoteResults the results for the states of other processes
   */
  reach(results: Uint8Array, aim: Aim, remoteResults: Uint8Array = noResults): number {
    const { firstRemote } = this
    let found = 0
    // Each word is copied to `keptFrom`, which moves down. Setting it back to `recordEnd` drops the record just copied.
    let keptFrom = this.length
    let recordEnd = keptFrom
    let hasReachingSuccessor = false
    let hasSuccessor = false
    let mark = 0
    // Successors are mostly logged after their parents, so a backward scan carries a result up many levels in one pass. It
    // meets a record's successors first, then its mark, and last its `~index`.
    for (let at = this.length - 1; at >= this.start; at--) {
      const word = this.chunks[at >> chunkBits]![at & (wordsInChunk - 1)]!
      keptFrom--
      this.chunks[keptFrom >> chunkBits]![keptFrom & (wordsInChunk - 1)] = word
      if (word >= firstMark) mark = word
      else if (word >= 0) {
        hasSuccessor = true
        hasReachingSuccessor ||=
          (word < firstRemote ? results[word] : remoteResults[word - firstRemote]) === reachesGoal
      } else {
        // The scan runs backwards, so this negative word completes a record.
        const isMatch = aim === 'standstill' ? !hasSuccessor : meetsAim(aim, mark, hasReachingSuccessor)
        if (results[~word] === 0 && isMatch) {
          results[~word] = aim === 'standstill' ? atStandstill : reachesGoal
          found++
          if (isWaivedBy(aim, mark)) this.waived.add(fullExemptions[mark - firstMark]!)
        }
        if (results[~word] === reachesGoal) keptFrom = recordEnd
        recordEnd = keptFrom
        hasReachingSuccessor = false
        hasSuccessor = false
        mark = 0
      }
    }
    this.start = keptFrom
    return found
  }

  private push(word: number): void {
    const at = this.length % wordsInChunk
    if (at === 0) this.chunks.push(new Int32Array(wordsInChunk))
    this.chunks[this.chunks.length - 1]![at] = word
    this.length++
  }
}

function meetsAim(aim: Exclude<Aim, 'standstill'>, mark: number, hasReachingSuccessor: boolean): boolean {
  if (aim === 'goal') return mark === goalMark || mark === doneMark || hasReachingSuccessor
  // A last try may lead through states outside the goal's `from`.
  const passesOn = aim === 'last try' && (mark === lastTryMark || mark === notAskedMark)
  return isWaivedBy(aim, mark) || (passesOn && hasReachingSuccessor)
}

const isWaivedBy = (aim: Aim, mark: number): boolean =>
  isWaiver(mark) && aim === (mark === notAskedMark ? 'not asked' : 'last try')
