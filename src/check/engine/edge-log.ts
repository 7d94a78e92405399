/**
 * A run's steps that are not faults, to find states that can't reach the goal: for each expanded state its place and those of
 * its successors, 4 bytes each.
 */

const chunkBits = 16
const wordsInChunk = 1 << chunkBits
/** Follows the place of a state in which the goal holds. */
const goalMark = 0x7fffffff
/** Follow the place of a state from which the goal need not be possible. */
const overMark = goalMark - 1
const lastTryMark = goalMark - 2
/** Follows the place of a state in which the goal holds with all done. */
const doneMark = goalMark - 3
/** The least of them. */
const firstMark = doneMark
const marks = { goal: goalMark, done: doneMark, over: overMark, 'last try': lastTryMark } as const

/** What a state means for the goal. */
export type Mark = keyof typeof marks

const names = new Map(Object.entries(marks).map(([name, word]) => [word as number, name as Mark]))

/**
 * What {@link EdgeLog.reach} searches. `goal`: states with a path to the goal. `last try`: also states whose last
 * attempt ends within the bounds. `standstill`: of the remaining states, those without a next step.
 */
export type Aim = 'goal' | 'last try' | 'standstill'

/** Marks of {@link EdgeLog.reach}: a state with a path to the goal; one without a next step. */
export const reachesGoal = 1
export const atStandstill = 2

const none = new Uint8Array(0)

/** A list of edges, in chunks. A place that edges leave from is written as its complement, and so is below 0. */
export class EdgeLog {
  private chunks: Int32Array[] = []
  private length = 0
  private from = -1
  /** All edges before it belong to marked states. */
  private start = 0

  /** @param firstRemote a successor from this number on is a state of another process */
  constructor(private readonly firstRemote = firstMark) {}

  /** Begins the edges that leave a place. */
  begin(index: number, mark: Mark | null): void {
    this.from = index
    this.push(~index)
    if (mark !== null) this.push(marks[mark])
  }

  /** Adds an edge from the current place. One that leads back to it is ignored. */
  add(index: number): void {
    if (index !== this.from) this.push(index)
  }

  /** Updates the places after the table has grown. */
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
  isDone(): boolean {
    return this.words().some((words) => words.includes(doneMark))
  }

  /**
   * Marks the places with a step to a marked one, the latest first. @returns how many were marked. To be repeated until
   * it returns 0. It removes the edges of marked places, so each round is shorter, and the log can't be used for
   * anything else afterwards. @param remoteMarks marks of other processes' states, by number
   */
  reach(marked: Uint8Array, aim: Aim, remoteMarks: Uint8Array = none): number {
    const { firstRemote } = this
    let found = 0
    let keptFrom = this.length
    let recordEnd = keptFrom
    let hasMarkedSuccessor = false
    let hasSuccessor = false
    let mark = 0
    for (let at = this.length - 1; at >= this.start; at--) {
      const word = this.chunks[at >> chunkBits]![at & (wordsInChunk - 1)]!
      keptFrom--
      this.chunks[keptFrom >> chunkBits]![keptFrom & (wordsInChunk - 1)] = word
      if (word >= firstMark) mark = word
      else if (word >= 0) {
        hasSuccessor = true
        hasMarkedSuccessor ||=
          (word < firstRemote ? marked[word] : remoteMarks[word - firstRemote]) === reachesGoal
      } else {
        const isMatch = aim === 'standstill' ? !hasSuccessor : meetsAim(aim, mark, hasMarkedSuccessor)
        if (marked[~word] === 0 && isMatch) {
          marked[~word] = aim === 'standstill' ? atStandstill : reachesGoal
          found++
        }
        if (marked[~word] === reachesGoal) keptFrom = recordEnd
        recordEnd = keptFrom
        hasMarkedSuccessor = false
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

function meetsAim(aim: Exclude<Aim, 'standstill'>, mark: number, hasMarkedSuccessor: boolean): boolean {
  return aim === 'goal'
    ? mark === goalMark || mark === doneMark || hasMarkedSuccessor
    : mark === overMark || (mark === lastTryMark && hasMarkedSuccessor)
}
