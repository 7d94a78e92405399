/**
 * One process's share of the distributed liveness check (`check --cluster`): backward reachability from the goal states. A state
 * is marked once it is known to reach the goal. A process subscribes to the marks of its remote successors by sending "questions"
 * to their owners. `io/cluster/part-tasks.ts` drives it after all states are explored.
 */
import { type Aim, atStandstill, reachesGoal } from '../engine/edge-log.js'
import type { Fingerprint } from '../engine/explorer.js'
import { noParent } from '../engine/visited.js'
import { Pool } from '../values/int-tables.js'
import type { ClusterPart } from './cluster-part.js'

/** Ints for another process. */
export type Ints = readonly [to: number, ints: Int32Array]

/** A state that can't reach the goal. */
export interface DeadEnd extends Fingerprint {
  readonly depth: number
}

/** The state with the smaller depth. The fingerprint breaks ties, so the result is deterministic. */
export function shallowerOf(one: DeadEnd | null, other: DeadEnd | null): DeadEnd | null {
  if (one === null || other === null) return one ?? other
  const order = one.depth - other.depth || one.high - other.high || one.low - other.low
  return order <= 0 ? one : other
}

/** Ints of a question: the halves of a state's fingerprint, and its number at the process that asks. */
const questionWidth = 3
const questionsInMessage = 1 << 14

/** Another process's subscriptions. Each pair is a state's index in our table, and the subscriber's number for that state. */
interface Subscriptions {
  readonly process: number
  readonly pairs: Int32Array
  length: number
}

export class BackwardSearch {
  /** Whether some state here has served all requests. */
  readonly isDone: boolean
  private readonly marked: Uint8Array
  private readonly markedElsewhere: Uint8Array
  private readonly waiting: Subscriptions[] = []

  constructor(private readonly part: ClusterPart) {
    const { explorer, visited, elsewhere } = part
    this.isDone = explorer.edges.hasServedAllRequests()
    this.marked = new Uint8Array(visited.capacity)
    this.markedElsewhere = new Uint8Array(elsewhere.length)
  }

  /** Yields a question for each remote successor, batched by owner. A record of `elsewhere` is `low, high, owner`. */
  *questions(): Generator<Ints> {
    const { elsewhere, options } = this.part
    const { records, length } = elsewhere
    const lists = Array.from({ length: options.of }, () => new Pool())
    for (let number = 0; number < length; number++) {
      const to = records.get(number, 2)
      const list = lists[to]!
      list.push(records.get(number, 0))
      list.push(records.get(number, 1))
      list.push(number)
      if (list.length < questionsInMessage * questionWidth) continue
      yield [to, list.words.slice(0, list.length)]
      list.length = 0
    }
    for (const [to, { words, length }] of lists.entries()) if (length > 0) yield [to, words.slice(0, length)]
  }

  takeQuestions(words: Int32Array, process: number): void {
    const pairs = new Int32Array((words.length / questionWidth) * 2)
    for (let at = 0, to = 0; at < words.length; at += questionWidth) {
      pairs[to++] = this.part.visited.find(words[at]!, words[at + 1]!)
      pairs[to++] = words[at + 2]!
    }
    this.waiting.push({ process, pairs, length: pairs.length })
  }

  /** Spreads marks as far as this process can. @returns the marked states that others wait for, by their numbers there */
  spread(aim: Exclude<Aim, 'standstill'>): readonly Ints[] {
    while (this.part.explorer.edges.reach(this.marked, aim, this.markedElsewhere) > 0);
    return this.waiting.flatMap((subscriptions): Ints[] => {
      const numbers = this.answer(subscriptions)
      return numbers.length === 0 ? [] : [[subscriptions.process, numbers]]
    })
  }

  /** Takes the numbers of states that other processes have marked. */
  arrive(numbers: Int32Array): void {
    for (const number of numbers) this.markedElsewhere[number] = reachesGoal
  }

  /** The shallowest state without a way to the goal, and the shallowest of those without a next step. */
  lost(): { readonly first: DeadEnd | null; readonly standstill: DeadEnd | null } {
    const { marked, part } = this
    const { visited } = part
    part.explorer.edges.reach(marked, 'standstill', this.markedElsewhere)
    let first: DeadEnd | null = null
    let standstill: DeadEnd | null = null
    for (let index = 0; index < marked.length; index++) {
      if (!visited.isOccupied(index) || marked[index] === reachesGoal) continue
      const parent = visited.parent(index)
      // If its parent can't reach the goal either, it isn't among the shallowest.
      const mayBeFirst = parent <= noParent || marked[parent] === reachesGoal
      if (!mayBeFirst && marked[index] !== atStandstill) continue
      const state = { low: visited.low(index), high: visited.high(index), depth: part.depthOf(index) }
      if (mayBeFirst) first = shallowerOf(first, state)
      if (marked[index] === atStandstill) standstill = shallowerOf(standstill, state)
    }
    return { first, standstill }
  }

  /** Ends the subscriptions whose states are marked. @returns the subscriber's numbers for those states */
  private answer(subscriptions: Subscriptions): Int32Array {
    const { pairs, length } = subscriptions
    const numbers: number[] = []
    let kept = 0
    for (let at = 0; at < length; at += 2) {
      if (this.marked[pairs[at]!] === reachesGoal) {
        numbers.push(pairs[at + 1]!)
        continue
      }
      pairs[kept++] = pairs[at]!
      pairs[kept++] = pairs[at + 1]!
    }
    subscriptions.length = kept
    return Int32Array.from(numbers)
  }
}
