/**
 * The sequential part of the checker's model `service`: short sequences of moves (requests and faults) from each scene (test
 * fixture). A state is stored as its scene and moves, and rebuilt by replay, so no variable, zxid or time is abstracted away.
 */
import type { StepDescription } from '../../../model/model.js'
import type { StepViolation } from '../../statements.js'
import type { CheckedService } from '../checked-service.js'
import { tellMove, tellSetup } from './format-scene.js'
import { followUps, isPossible, type World } from './moves.js'
import { hasChanged, play, type MoveOutcome, setUp } from './play.js'
import { byDescription, type Repertoire } from './repertoire.js'
import type { Scene } from './scenes.js'

export interface SceneState {
  readonly scene: string
  readonly moves: readonly string[]
  /** The moves that count towards the limit `requests`. Follow-ups (a reconnection, an expiry, a reaping) are free. */
  readonly counted: readonly string[]
  readonly broken: readonly StepViolation[]
}

export interface SetupAction {
  readonly kind: 'setUp'
  readonly scene: string
}

export interface SceneAction {
  readonly kind: 'move'
  readonly move: string
}

/** Follow-ups need a limit too: in a user's variant of the spec, an expiry may stay possible for ever. */
const maxFollowUps = 4
const maxCachedWorlds = 20_000

export class SceneRuns {
  private readonly worlds = new Map<string, World>()

  constructor(
    private readonly checked: CheckedService,
    private readonly repertoire: Repertoire,
    private readonly requests: number,
  ) {}

  setUps(): readonly SetupAction[] {
    return this.repertoire.scenes.map(({ name }) => ({ kind: 'setUp', scene: name }))
  }

  begin({ scene }: SetupAction): SceneState {
    const outcomes = setUp(this.checked, this.sceneNamed(scene))
    const state = { scene, moves: [], counted: [], broken: outcomes.flatMap(({ broken }) => broken) }
    this.remember(state, outcomes.at(-1)!.world)
    return state
  }

  /** The moves that the search takes. */
  actions(state: SceneState): readonly SceneAction[] {
    return this.possible(state, () => this.repertoire.movesAfter(this.sceneNamed(state.scene), state.counted))
  }

  allActions(state: SceneState): readonly SceneAction[] {
    return this.possible(state, () => [...this.repertoire.all.keys()])
  }

  next(state: SceneState, { move }: SceneAction): SceneState {
    const before = this.worldOf(state)
    const { world, broken } = this.play(before, move)
    if (!hasChanged(before, world)) return { ...state, broken }
    const counted = this.followUps(state).includes(move) ? state.counted : [...state.counted, move]
    const after = { scene: state.scene, moves: [...state.moves, move], counted, broken }
    this.remember(after, world)
    return after
  }

  tellSetUp({ scene }: SetupAction): StepDescription {
    const named = this.sceneNamed(scene)
    const outcomes = setUp(this.checked, named)
    return tellSetup(named, outcomes, this.checked.isViolated(outcomes.at(-1)!.broken))
  }

  tell(state: SceneState, { move }: SceneAction): StepDescription {
    return tellMove(this.play(this.worldOf(state), move))
  }

  worldOf(run: Run): World {
    const known = this.worlds.get(keyOf(run))
    if (known !== undefined) return known
    const { scene, moves } = run
    const { world } =
      moves.length === 0
        ? setUp(this.checked, this.sceneNamed(scene)).at(-1)!
        : this.play(this.worldOf({ scene, moves: moves.slice(0, -1) }), moves.at(-1)!)
    this.remember(run, world)
    return world
  }

  private possible(state: SceneState, offered: () => readonly string[]): readonly SceneAction[] {
    if (state.broken.length > 0) return []
    const world = this.worldOf(state)
    const counting = state.counted.length < this.requests ? offered() : []
    const moves = [
      ...this.followUps(state),
      ...counting.filter((move) => isPossible(world, this.repertoire.all.get(move)!)),
    ]
    return [...new Set(moves)].map((move) => ({ kind: 'move', move }))
  }

  private followUps(state: SceneState): readonly string[] {
    if (state.moves.length - state.counted.length >= maxFollowUps) return []
    return [...byDescription(followUps(this.worldOf(state))).keys()]
  }

  private play(world: World, move: string): MoveOutcome {
    return play(
      this.checked,
      world,
      this.repertoire.all.get(move) ?? byDescription(followUps(world)).get(move)!,
    )
  }

  private sceneNamed(name: string): Scene {
    return this.repertoire.scenes.find((scene) => scene.name === name)!
  }

  private remember(run: Run, world: World): void {
    if (this.worlds.size >= maxCachedWorlds) this.worlds.clear()
    this.worlds.set(keyOf(run), world)
  }
}

type Run = Pick<SceneState, 'scene' | 'moves'>

const keyOf = ({ scene, moves }: Run): string => [scene, ...moves].join('\n')
