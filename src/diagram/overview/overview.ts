/**
 * The model of an overview, a state diagram that fits one slide, for `overview-svg.ts`. The arrows come from the machine's transitions with
 * `meta.brief`. Coordinates and captions come from a fixed `Layout`.
 */
import { allStates, allTransitions, type Chart, type ChartState, type ChartTransition } from '../chart.js'
import { type Look, lookOf } from '../full/phrases.js'
import type { Colour } from '../full/diagram-frame.js'
import { stateId } from '../full/diagram-marks.js'
import { isWithin } from '../view.js'

/** For a slide, or for a phone. */
export type Shape = 'wide' | 'narrow'

export type Rectangle = readonly [x: number, y: number, width: number, height: number]
export type Place = readonly [x: number, y: number]

/** The middle of a label, its width, and the places that its arrow passes. Without places, the arrow passes the label. */
type Route = readonly [x: number, y: number, width: number, ...via: Place[]]

interface Box extends Readonly<Record<Shape, Rectangle>> {
  /** By default the state's name. */
  readonly title?: string
  /** Left out where the box has the height of only one line. */
  readonly caption?: string
  /** Other states that the box stands for. */
  readonly includes?: readonly string[]
  /** A frame surrounds the boxes of its substates. An outside box is not part of the subject. */
  readonly kind?: 'frame' | 'outside'
}

/** The part of an overview that shows one machine. */
export interface Lane {
  readonly colour: Colour
  /** The middle of its name, if there are several lanes. */
  readonly heading?: Readonly<Record<Shape, Place>>
  /** By the paths of their states. */
  readonly boxes: Readonly<Record<string, Box>>
  /** By name: `a → b`, `a → b, error`, `a: label` for a step within a box, or `a → b: label` for a transition of an outer state. */
  readonly routes: Readonly<Record<string, Readonly<Record<Shape, Route>>>>
  readonly packets?: readonly Packet[]
}

/** A packet that a machine receives. */
export interface Packet extends Readonly<Record<Shape, readonly [fromX: number, toX: number, y: number]>> {
  readonly state: string
  readonly events: readonly string[]
  /** By default the name of its event. */
  readonly text?: string
  /** Its colour in the animation. */
  readonly kind: 'epoch' | 'write' | 'ack'
}

export interface Layout {
  readonly title: string
  readonly narrowHeight: number
  /** By the ids of their machines. */
  readonly lanes: Readonly<Record<string, Lane>>
}

export interface OverviewArrow {
  readonly name: string
  readonly from: string
  readonly to: string
  readonly look: Look
  /** Its transition belongs to an outer state, but the arrow stands for it only in this box. */
  readonly isGeneral: boolean
  readonly transitions: readonly ChartTransition[]
}

/** The paths of the states that a box stands for. */
export const statesIn = ({ boxes }: Lane, box: string): readonly string[] => [
  box,
  ...(boxes[box]!.includes ?? []),
]

const stateBoxes = ({ boxes }: Lane): readonly string[] =>
  Object.keys(boxes).filter((box) => boxes[box]!.kind !== 'frame')

const findBox = (lane: Lane, path: string): string | undefined =>
  stateBoxes(lane).find((box) => statesIn(lane, box).some((outer) => isWithin(path, outer)))

/** Whether a box stands for a state. @param id its mark, as `session/attached` */
export function showsState({ lanes }: Layout, id: string): boolean {
  const [machine, path] = id.split('/') as [string, string]
  return findBox(lanes[machine]!, path) !== undefined
}

/** Throws an Error if the machine has no such state. */
export function findState(chart: Chart, path: string): ChartState {
  const state = allStates(chart.root).find((each) => each.path === path)
  if (state === undefined)
    throw new Error(
      `the overview has the state ${stateId(chart.id, path)}, but the machine doesn't: remove or rename it in overviews.ts`,
    )
  return state
}

/** The arrows of the transitions with `meta.brief`. Throws an Error where machine and layout disagree. */
export function overviewArrows(chart: Chart, lane: Lane): readonly OverviewArrow[] {
  for (const box of Object.keys(lane.boxes)) for (const path of statesIn(lane, box)) findState(chart, path)
  const arrows = allTransitions(chart).flatMap((transition) => {
    const possible = transition.brief === undefined ? [] : possibleArrows(chart, lane, transition)
    if (possible.length > 0 && !possible.some(({ name }) => name in lane.routes))
      throw new Error(
        `the overview of ${chart.id} has no route for "${possible[0]!.name}": add one in overviews.ts`,
      )
    return possible
  })
  return Object.keys(lane.routes).map((name) => {
    const same = arrows.filter((each) => each.name === name)
    if (same.length === 0)
      throw new Error(
        `the overview of ${chart.id} has the route "${name}", but no such transition has meta.brief`,
      )
    return {
      ...(same.find(({ look }) => look === 'normal') ?? same[0]!),
      transitions: citingSharedRules(same.flatMap(({ transitions }) => transitions)),
    }
  })
}

/** An arrow that stands for several transitions is explained by the rules that they all cite, if there are any. */
function citingSharedRules(transitions: readonly ChartTransition[]): readonly ChartTransition[] {
  const isShared = (rule: string) => transitions.every(({ rules }) => rules.includes(rule))
  if (!transitions[0]!.rules.some(isShared)) return transitions
  return transitions.map(({ rules, clauses = [], ...rest }) => ({
    ...rest,
    rules: rules.filter(isShared),
    clauses: isShared(rules[0]!) ? clauses : [],
  }))
}

/** A transition of an outer state can be drawn from each box within that state. That of an omitted state is omitted too. */
function possibleArrows(chart: Chart, lane: Lane, transition: ChartTransition): readonly OverviewArrow[] {
  const { source, target, brief } = transition
  const noBox = (path: string): never => {
    throw new Error(
      `the overview of ${chart.id} has no box for ${path}, which "${brief}" needs: add one in overviews.ts`,
    )
  }
  const entered = (path: string): string => {
    const { initial } = findState(chart, path)
    return findBox(lane, path) ?? (initial === undefined ? noBox(path) : entered(initial))
  }
  return stateBoxes(lane)
    .filter((box) => box === findBox(lane, source) || isWithin(box, source))
    .map((from) => {
      const to = target === undefined ? from : entered(target)
      const look = lookOf(transition)
      const isGeneral = from !== findBox(lane, source)
      const ends = from === to ? from : `${from} → ${to}`
      const name =
        from === to || isGeneral ? `${ends}: ${brief}` : `${ends}${look === 'errors' ? ', error' : ''}`
      return { name, from, to, look, isGeneral, transitions: [transition] }
    })
}
