/** Computes a transition cover for `zoospec traces`: a breadth-first search finds each kind of step, and a shortest path to it. */
import { noParent, VisitedSet } from '../engine/visited.js'
import type { Space, Path } from '../model/space.js'

interface StepKinds {
  /** Every kind found, in the order of the first step. */
  readonly names: readonly string[]
  /** Paths that together take all kinds, the longest first. */
  readonly ways: readonly Path[]
  /** Whether every state was looked at. */
  readonly isWhole: boolean
}

/** A state that was found, and the step that it was first reached by. */
interface SearchNode {
  readonly row: Int32Array
  /** Null for an initial state. */
  readonly from: SearchNode | null
  readonly code: number
  readonly stepKind: string
}

/** @param states the most states to explore */
export function findStepKinds(space: Space, states: number): StepKinds {
  const search = new KindSearch(space, states)
  search.run()
  return { names: [...search.firsts.keys()], ways: search.ways(), isWhole: search.isWhole }
}

class KindSearch {
  /** The first step of each kind: its state and its code. */
  readonly firsts = new Map<string, { readonly from: SearchNode; readonly code: number }>()
  isWhole = true
  private readonly reached: SearchNode[] = []
  private readonly visited: VisitedSet
  /** Memoizes `stepKind`. The key is the step's number (`code`), and the slots of the encoded state that it changes. */
  private readonly known = new Map<string, string>()

  constructor(
    private readonly space: Space,
    private readonly states: number,
  ) {
    this.visited = VisitedSet.make(states + 1, false)
  }

  run(): void {
    const { space, reached } = this
    space.initial(() => this.reach(null, -1, ''))
    for (const from of reached) {
      space.load(from.row, 0)
      space.expand(() => {
        const stepKind = this.stepKind()
        if (!this.firsts.has(stepKind)) this.firsts.set(stepKind, { from, code: space.code() })
        this.reach(from, space.code(), stepKind)
      })
    }
  }

  /** Builds the paths to the deepest kinds first, and skips the kinds that those paths already take. */
  ways(): Path[] {
    const ways: Path[] = []
    const covered = new Set<string>()
    for (const [stepKind, { from, code }] of [...this.firsts].reverse()) {
      if (covered.has(stepKind)) continue
      covered.add(stepKind)
      const codes = [code]
      let state = from
      for (; state.from !== null; state = state.from) {
        covered.add(state.stepKind)
        codes.push(state.code)
      }
      ways.push({ start: state.row, codes: codes.reverse() })
    }
    return ways
  }

  private reach(from: SearchNode | null, code: number, stepKind: string): void {
    const { space, reached, visited } = this
    if (reached.length >= this.states) {
      this.isWhole = false
      return
    }
    // The table reserves 0 for empty entries, hence `|| 1`. `insert` returns a negative number for a new state.
    if (visited.insert(space.low || 1, space.high || 1, noParent) >= 0) return
    reached.push({ row: space.next.slice(), from, code, stepKind })
  }

  /** The kind of the step just emitted, with its rules. */
  private stepKind(): string {
    const { space } = this
    const { current, next, plain } = space
    let key = `${space.code()}`
    for (let slot = 0; slot < space.slots; slot++)
      if (next[slot] !== current[slot]) key += ` ${slot}:${current[slot]}:${next[slot]}`
    const known = this.known.get(key)
    if (known !== undefined) return known
    const { rules } = plain.tell(space.decode(current), space.action(space.code()), space.decode(next))
    const stepKind = `${space.kinds[space.kind]}: ${rules.join(' ')}`
    this.known.set(key, stepKind)
    return stepKind
  }
}
