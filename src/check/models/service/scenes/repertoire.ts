/**
 * The test plan of `scene-runs.ts` for the spec or a variant (a user's change of it): which moves (requests and faults) follow which,
 * in each scene (test fixture). All sequences would be too many, so longer ones use the moves that `choice.ts` selects.
 */
import type { Request } from '../../../../../spec/vocabulary/index.js'
import type { Variant } from '../../../../../spec/variants/variant.js'
import { isSameValue } from '../../../../core/machine/same-value.js'
import { findAdded } from './added-operations.js'
import { buildValues, varyEach, varyPairs } from './arguments.js'
import { buildCatalogue, buildShortCatalogue, rareRequests, specSamples } from './catalogue.js'
import { choose, MoveTester, type CandidateMove } from './choice.js'
import { faultsOf, formatMove, type SceneMove, rareMoves, sends } from './moves.js'
import { buildScenes, type Scene } from './scenes.js'

/** Moves by their descriptions. */
type Moves = ReadonlyMap<string, SceneMove>

interface Choice {
  /** The moves that execute a part of the variant's change in some scene. `chosen` are the few selected for longer runs. */
  readonly reaching: readonly string[]
  readonly chosen: readonly CandidateMove[]
  /** The operations in which the variant differs from the spec. */
  readonly changedOps: ReadonlySet<string>
}

/** The variations of a sample request: with one argument replaced (`singles`), and with two (`pairs`). */
interface Variations {
  readonly op: string
  readonly singles: readonly string[]
  readonly pairs: readonly string[]
}

/** Adds a move under its description, and returns that. Descriptions abbreviate data, so collisions get a trailing `'`. */
function register(described: Map<string, SceneMove>, move: SceneMove): string {
  let text = formatMove(move)
  while (!isSameValue(described.get(text) ?? move, move)) text += "'"
  described.set(text, move)
  return text
}

export function byDescription(moves: readonly SceneMove[]): Moves {
  const described = new Map<string, SceneMove>()
  for (const move of moves) register(described, move)
  return described
}

export class Repertoire {
  readonly scenes: readonly Scene[]
  readonly all: Moves
  /** The standard requests and faults. `withRare` adds the rare ones, and `all` also the variations. */
  private readonly usual: Moves
  private readonly withRare: Moves
  /** The variations of the added operations and the variant's samples, and those of the other operations. */
  private readonly own: readonly Variations[]
  private readonly ofSpec: readonly Variations[]
  /** The descriptions of each scene's own moves. */
  private readonly ownMoves: ReadonlyMap<Scene, readonly (readonly string[])[] | undefined>
  /** Undefined until a search needs the choice. */
  private choice: Choice | undefined

  constructor(
    sessions: number,
    private readonly variant: Variant | undefined,
  ) {
    const extensionSamples = findAdded(variant?.requests)
    const moves = Array.from({ length: sessions }, (_, client) => [
      ...sends(
        client,
        ...(client === 0
          ? buildCatalogue(extensionSamples, variant?.samples)
          : buildShortCatalogue(extensionSamples)),
      ),
      ...faultsOf(client),
    ]).flat()
    this.scenes = buildScenes(sessions, variant)
    this.usual = byDescription(moves)
    this.withRare = byDescription([...moves, ...sends(0, ...rareRequests), ...rareMoves])
    const all = new Map(this.withRare)
    const { samples = {}, machines = {} } = variant ?? {}
    const values = buildValues(sessions, samples.paths)
    const add = (varied: readonly Request[]) =>
      sends(0, ...varied)
        .map((move) => register(all, move))
        .filter((move) => !this.usual.has(move))
    const vary = (sample: Request): Variations => ({
      op: sample.op,
      singles: add([sample, ...varyEach(sample, values)]),
      pairs: add(varyPairs(sample, values)),
    })
    this.own = [...extensionSamples.requests, ...(samples.requests ?? [])].map(vary)
    // The machine `session` sees no arguments.
    this.ofSpec =
      variant === undefined || Object.keys(machines).some((id) => id !== 'session')
        ? specSamples.map(vary)
        : []
    this.ownMoves = new Map(
      this.scenes.map((scene) => [
        scene,
        scene.ownMoves?.map((each) => each.map((move) => register(all, move))),
      ]),
    )
    this.all = all
  }

  /**
   * The moves that may follow `earlier`. A run consists of chosen moves (C), and one other move (x) that must first occur in the
   * first two places: `x C C` and `C x x` are tried, but `C C x` isn't.
   * A run with a variation ends after two moves.
   */
  movesAfter(scene: Scene, earlier: readonly string[]): readonly string[] {
    const ownMoves = this.ownMoves.get(scene)
    if (ownMoves !== undefined) return ownMoves[earlier.length] ?? []
    if (earlier.length === 0) return [...this.movesOf(scene).keys(), ...this.variationsIn(scene)]
    this.choice ??= this.findChoice()
    const chosen = this.choice.chosen.filter((each) => each.scene === scene).map(({ move }) => move)
    if (!earlier.every((move) => this.withRare.has(move))) return earlier.length === 1 ? chosen : []
    const others = new Set(earlier.filter((move) => !chosen.includes(move)))
    if (others.size > 1) return []
    const repeated = [...chosen, ...others]
    if (earlier.length > 1) return repeated
    const varied = this.own.flatMap(({ singles }) => singles)
    if (others.size === 0) return [...repeated, ...this.usual.keys(), ...varied]
    return scene.hasPairs ? [...repeated, ...this.choice.reaching, ...varied] : repeated
  }

  /** The lines of the report. */
  describe(): readonly string[] {
    const ops = new Set(
      [...this.all.values()].flatMap((move) => (move.kind === 'request' ? move.request.op : [])),
    )
    const sent = new Set([
      ...this.withRare.keys(),
      ...[...this.ownMoves.values()].flatMap((each) => each?.flat() ?? []),
    ])
    const chosen = new Set(this.choice?.chosen.map(({ move }) => move.replace('client 1 asks: ', '')))
    return [
      `${sent.size} requests and faults in ${this.scenes.length} scenes (see "What clients send" in the reference of variants): ${[...ops].join(', ')}`,
      ...(chosen.size === 0
        ? []
        : [`chosen for longer runs, since they reach the change: ${[...chosen].join('; ')}`]),
    ]
  }

  private movesOf({ catalogue = 'usual' }: Scene): Moves {
    return catalogue === 'none' ? new Map() : catalogue === 'all' ? this.withRare : this.usual
  }

  /** New and changed requests vary in every scene. The others vary with the rare requests, since a change may show only then. */
  private variationsIn({ catalogue }: Scene): readonly string[] {
    if (catalogue === 'none') return []
    const isChanged = ({ op }: Variations) => (this.choice ??= this.findChoice()).changedOps.has(op)
    const changed = [...this.own, ...this.ofSpec.filter(isChanged)]
    if (catalogue !== 'all') return changed.flatMap(({ singles }) => singles)
    return [
      ...[...this.own, ...this.ofSpec].flatMap(({ singles }) => singles),
      ...changed.flatMap(({ pairs }) => pairs),
    ]
  }

  private findChoice(): Choice {
    // Any move may reach an edit of the spec.
    if (this.variant === undefined)
      return {
        chosen: [],
        reaching: [...this.usual.keys()],
        changedOps: new Set(),
      }
    const tester = new MoveTester(this.variant)
    const found = this.scenes
      .filter(({ catalogue }) => catalogue !== 'none')
      .flatMap((scene) => tester.findReaching(scene, this.movesOf(scene)))
    // A change that no single move reaches may need two.
    const reaching = [...this.usual.keys()].filter(
      (move) => found.length === 0 || found.some((each) => each.isDirect && each.move === move),
    )
    const changedOps = found
      .filter(({ isDirect, differs }) => isDirect && differs)
      .map(({ move }) => this.all.get(move)!)
      .flatMap((move) => (move.kind === 'request' ? move.request.op : []))
    return { chosen: choose(found), reaching, changedOps: new Set(changedOps) }
  }
}

const known = new WeakMap<Variant, Repertoire[]>()

/** The choice takes seconds, so the runs of a variant share it. */
export function findRepertoire(sessions: number, variant: Variant | undefined): Repertoire {
  if (variant === undefined) return new Repertoire(sessions, variant)
  if (!known.has(variant)) known.set(variant, [])
  return (known.get(variant)![sessions] ??= new Repertoire(sessions, variant))
}
