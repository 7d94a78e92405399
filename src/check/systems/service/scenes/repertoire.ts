/** The scenes of a variant with their moves, and the moves that a search combines. */
import type { Variant } from '../../../../../spec/variants/variant.js'
import { isSameValue } from '../../../../core/machine/same-value.js'
import { buildCatalogue, buildShortCatalogue, rareRequests } from './catalogue.js'
import { choose, Probe, type Reaching } from './choice.js'
import { faultsOf, formatMove, type Move, rareMoves, sends } from './moves.js'
import { buildScenes, type Scene } from './scenes.js'

/** Moves by their descriptions. */
type Moves = ReadonlyMap<string, Move>

interface Choice {
  /** The moves that reach the change in some scene. */
  readonly reaching: readonly string[]
  readonly chosen: readonly Reaching[]
}

/** Descriptions abbreviate long data, so different moves with the same one get a mark. */
export function byDescription(moves: readonly Move[]): Moves {
  const described = new Map<string, Move>()
  for (const move of moves) {
    let text = formatMove(move)
    while (!isSameValue(described.get(text) ?? move, move)) text += "'"
    described.set(text, move)
  }
  return described
}

export class Repertoire {
  readonly scenes: readonly Scene[]
  readonly all: Moves
  private readonly usual: Moves
  /** Undefined until a search needs the choice: most mistakes show before. */
  private choice: Choice | undefined

  constructor(
    sessions: number,
    private readonly variant: Variant | undefined,
  ) {
    const moves = Array.from({ length: sessions }, (_, client) => [
      ...sends(client, ...(client === 0 ? buildCatalogue(variant) : buildShortCatalogue(variant))),
      ...faultsOf(client),
    ]).flat()
    this.scenes = buildScenes(sessions, variant)
    this.usual = byDescription(moves)
    this.all = byDescription([...moves, ...sends(0, ...rareRequests), ...rareMoves])
  }

  /** The moves that a search takes after some others. A run has chosen moves, and any one other in the first two places. */
  movesAfter(scene: Scene, earlier: readonly string[]): readonly string[] {
    if (earlier.length === 0) return [...this.movesOf(scene).keys()]
    this.choice ??= this.findChoice()
    const chosen = this.choice.chosen.filter((each) => each.scene === scene).map(({ move }) => move)
    const others = new Set(earlier.filter((move) => !chosen.includes(move)))
    if (others.size > 1) return []
    const repeated = [...chosen, ...others]
    if (earlier.length > 1) return repeated
    if (others.size === 0) return [...repeated, ...this.usual.keys()]
    return scene.hasPairs ? [...repeated, ...this.choice.reaching] : repeated
  }

  /** The lines of the report. */
  describe(): readonly string[] {
    const ops = new Set(
      [...this.all.values()].flatMap((move) => (move.kind === 'request' ? move.request.op : [])),
    )
    const chosen = new Set(this.choice?.chosen.map(({ move }) => move.replace('client 1 asks: ', '')))
    return [
      `${this.all.size} requests and faults in ${this.scenes.length} scenes (see "What clients send" in the reference of variants): ${[...ops].join(', ')}`,
      ...(chosen.size === 0
        ? []
        : [`chosen for longer runs, since they reach the change: ${[...chosen].join('; ')}`]),
    ]
  }

  private movesOf({ catalogue = 'usual' }: Scene): Moves {
    return catalogue === 'none' ? new Map() : this[catalogue]
  }

  private findChoice(): Choice {
    const probe = new Probe(this.variant)
    const found = this.scenes.flatMap((scene) => probe.findReaching(scene, this.movesOf(scene)))
    // A change that no single move reaches may need two.
    const reaching = [...this.usual.keys()].filter(
      (move) => found.length === 0 || found.some((each) => each.isDirect && each.move === move),
    )
    return { chosen: choose(found), reaching }
  }
}

const known = new WeakMap<Variant, Repertoire[]>()

/** The choice takes seconds, so the runs of a variant share it. */
export function findRepertoire(sessions: number, variant: Variant | undefined): Repertoire {
  if (variant === undefined) return new Repertoire(sessions, variant)
  if (!known.has(variant)) known.set(variant, [])
  return (known.get(variant)![sessions] ??= new Repertoire(sessions, variant))
}
