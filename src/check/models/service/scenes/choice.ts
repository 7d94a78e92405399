/**
 * Coverage-guided input selection for `repertoire.ts`. Tries each move (a request or fault) in a scene (a test fixture), and
 * picks a few that exercise a user's change of the spec. The checker combines those into longer runs.
 */
import { isNewRequest } from '../../../../../spec/variants/new-requests.js'
import type { Variant } from '../../../../../spec/variants/variant.js'
import { Coverage } from '../../../coverage/coverage.js'
import { CheckedService } from '../checked-service.js'
import { followUps, isPossible, type SceneMove, type World } from './moves.js'
import { hasChanged, play, type MoveOutcome, setUp } from './play.js'
import type { Scene } from './scenes.js'

/** A move that sends a new request, or takes a changed transition, itself or in a follow-up. */
export interface CandidateMove {
  readonly scene: Scene
  readonly move: string
  /** Whether it needs no follow-up for that. */
  readonly isDirect: boolean
  /** Whether the outcome differs from the spec's. A new request always does. */
  readonly differs: boolean
  /** The move's equivalence class: its operation, `differs`, and the rules that decided it. */
  readonly kind: string
  /** Moves that differ from the spec count most, then those that change the state. */
  readonly weight: number
}

/** These limits keep a check with three requests within seconds. */
const maxChosen = 12
const maxChosenInScene = 3

/** Tries moves on machines whose steps don't count for the report. */
export class MoveTester {
  private readonly coverage = new Coverage()
  private readonly checked: CheckedService

  constructor(private readonly variant: Variant | undefined) {
    this.checked = new CheckedService(variant, this.coverage, { onlyCompares: true })
  }

  findReaching(scene: Scene, moves: ReadonlyMap<string, SceneMove>): readonly CandidateMove[] {
    const world = unlessFailing(() => setUp(this.checked, scene))?.at(-1)?.world
    return [...moves].flatMap(([name, move]) => {
      const reach = world && isPossible(world, move) && unlessFailing(() => this.classify(world, move))
      return reach ? { scene, move: name, ...reach } : []
    })
  }

  private classify(before: World, move: SceneMove): Omit<CandidateMove, 'scene' | 'move'> | undefined {
    const first = this.observe(before, move)
    const isChange = hasChanged(before, first.world)
    const later =
      isChange && !first.reaches ? followUps(first.world).map((each) => this.observe(first.world, each)) : []
    const reaching = [first, ...later].find(({ reaches }) => reaches)
    if (reaching === undefined) return undefined
    const { differs, taken } = reaching
    const rules = new Set(taken.flatMap(({ after }) => after.rules))
    const kind = [move.kind === 'request' ? move.request.op : move.kind, differs, ...rules].join()
    return { kind, differs, isDirect: first.reaches, weight: 2 * Number(differs) + Number(isChange) }
  }

  private observe(
    world: World,
    move: SceneMove,
  ): MoveOutcome & { readonly differs: boolean; readonly reaches: boolean } {
    let outcome!: MoveOutcome
    const transitions = this.coverage.observe(() => (outcome = play(this.checked, world, move)))
    const isNew = move.kind === 'request' && isNewRequest(move.request, this.variant?.requests)
    const differs = isNew || outcome.broken.length > 0
    return {
      ...outcome,
      differs,
      reaches: differs || transitions.some(({ count }) => count.change !== undefined),
    }
  }
}

/** Ignores an exception. The main search takes the same step later, and reports it with a counterexample. */
function unlessFailing<Result>(step: () => Result): Result | undefined {
  try {
    return step()
  } catch {
    return undefined
  }
}

/** Takes one move of each kind, the weightiest first, and then another of each, up to the limits. */
export function choose(moves: readonly CandidateMove[]): readonly CandidateMove[] {
  const candidates = moves.toSorted((a, b) => b.weight - a.weight)
  const chosen: CandidateMove[] = []
  for (let round = 1; round <= maxChosen; round++)
    for (const each of candidates) {
      if (chosen.length === maxChosen) return chosen
      const hasCapacity = chosen.filter(({ scene }) => scene === each.scene).length < maxChosenInScene
      const isDue = chosen.filter(({ kind }) => kind === each.kind).length < round
      if (hasCapacity && isDue && !chosen.includes(each)) chosen.push(each)
    }
  return chosen
}
