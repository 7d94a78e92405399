/** Renders a full diagram as SVG for `full-diagrams.ts`: a simplified state diagram, labelled with plain phrases instead of events and guards. */
import { allStates, type Chart, type ChartState } from '../chart.js'
import { type Drawing, place, type PlacedArrow, type PlacedState } from '../layout.js'
import type { Level } from '../level.js'
import { escapeMarkup } from '../../base/text/escape-markup.js'
import { num, pathData } from '../svg.js'
import { lineHeight, type Line, lineWidth, type Style, textWidth, wrapText } from '../text-width.js'
import { isWithin, type Link, viewOf } from '../view.js'
import { describeExceptions, requireExceptionPhrases } from './general-arrows.js'
import { anyOf, inWords, isListed, type Look, listItem, lookOf, phrasesOf } from './phrases.js'
import { arrowGroup, type Colour, headOf, fullDiagramSvg } from './diagram-frame.js'
import { markPhrases, stateMark } from './diagram-marks.js'

export interface FullDiagramStyle {
  /** The colour of the normal path ("way"), as in the site's animation. */
  readonly colour: Colour
  /** States that are drawn without their content. */
  readonly closed?: readonly string[]
  /** States that only surround the subject of the full diagram. */
  readonly outside?: readonly string[]
  /** Whether arrows with the same source or target run together, for states that have a dozen. */
  readonly isBundled?: true
}

/** Several phrases become a list. */
const linesOf = (
  phrases: readonly string[],
  style: Style,
  width: number,
  isList = phrases.length > 1,
): Line[] =>
  phrases
    .flatMap((phrase) => (isList ? listItem(phrase, style, width) : wrapText(phrase, style, width)))
    .map((text) => [{ text, style }])

const lookOfLink = ({ transitions: [first] }: Pick<Link, 'transitions'>): Look =>
  first === undefined ? 'other' : lookOf(first)

const stayingIn = ({ transitions }: ChartState) =>
  transitions.filter((each) => each.target === undefined && each.description !== undefined)

/** A state's meaning, and below it the described transitions that stay in the state. */
function meaningOf(state: ChartState, width: number): Line[] {
  return [
    ...linesOf([state.description ?? ''], 'meaning', width),
    ...linesOf(phrasesOf(stayingIn(state)), 'meaning', width, true),
  ]
}

const level: Level = {
  // States keep the machine's order, so that the full diagram reads in the same direction as the animation.
  options: { 'elk.layered.cycleBreaking.strategy': 'DEPTH_FIRST' },
  optionsOf(link) {
    const weight = link.from.kind === 'initial' || lookOfLink(link) === 'normal' ? '20' : '1'
    return { 'elk.layered.priority.straightness': weight, 'elk.layered.priority.shortness': weight }
  },
  stateOf: (state, _, { box }) =>
    state.path === ''
      ? { title: '', lines: [] }
      : {
          title: inWords(state.name),
          lines: meaningOf(state, Math.min(box, state.states.length > 0 ? 400 : 230)),
        },
  exceptionsOf: (state) => linesOf(describeExceptions(state), 'meaning', 230, false),
  groupsOf(link, _, { label }) {
    if (link.transitions.length === 0) return []
    const style = lookOfLink(link) === 'normal' ? 'strong' : 'phrase'
    return [linesOf(phrasesOf(link.transitions), style, Math.min(label, 190))]
  },
}

/** ELK would shuffle bundled states. It can keep their order only in a layout without nested states. */
const bundling = {
  'elk.hierarchyHandling': 'SEPARATE_CHILDREN',
  'elk.layered.mergeEdges': 'true',
  'elk.layered.considerModelOrder.strategy': 'NODES_AND_EDGES',
  'elk.layered.crossingMinimization.forceNodeModelOrder': 'true',
}

/** Transitions between the same states are separate arrows if they look different. */
function byLook(link: Link): Link[] {
  const looks = [...new Set(link.transitions.map(lookOf))]
  if (looks.length < 2) return [link]
  return looks.map((look) => ({
    ...link,
    transitions: link.transitions.filter((each) => lookOf(each) === look),
  }))
}

/** Whether equal arrows are their states' success: the normal path, or the way on from states that lie beside it. */
function isSuccess(group: readonly Link[], links: readonly Link[]): boolean {
  const look = lookOfLink(group[0]!)
  if (look !== 'other') return look === 'normal'
  const sources = new Set(group.map(({ from }) => from.path))
  return !links.some((link) => sources.has(link.from.path) && lookOfLink(link) === 'normal')
}

/**
 * Merges arrows with the same target and phrases. The merged arrow starts at a box that lists their sources.
 * Successes keep their own arrows, or their states would seem to lead only to failures.
 */
function joined(links: readonly Link[]): Link[] {
  const groups = new Map<string, Link[]>()
  for (const [at, link] of links.entries()) {
    const name =
      link.from.kind === 'state'
        ? [link.to.path, lookOfLink(link), ...phrasesOf(link.transitions)].join('|')
        : String(at)
    groups.set(name, [...(groups.get(name) ?? []), link])
  }
  return [...groups.values()].flatMap((group): Link | Link[] => {
    const [only, ...more] = group
    if (more.length === 0 || isSuccess(group, links)) return group
    const names = group.map(({ from }) => inWords(from.path.split('.').at(-1)!))
    const path = anyOf(names)
    return {
      from: { kind: 'outside', path, copy: only!.to.path },
      to: only!.to,
      transitions: group.flatMap(({ transitions }) => transitions),
    }
  })
}

/** The SVG document. Throws an Error for an arrow, or an exception to a general arrow, without a phrase. */
export async function machineDiagram(chart: Chart, style: FullDiagramStyle): Promise<string> {
  const { colour, closed } = style
  requireExceptionPhrases(chart.root)
  const view = viewOf(chart, chart.root, new Set(closed))
  const options = { ...level.options, ...(style.isBundled && bundling) }
  const drawing = await place({ ...view, links: joined(view.links.flatMap(byLook)) }, { ...level, options })
  return fullDiagramSvg({
    title: chart.root.description ?? chart.id,
    colour,
    width: drawing.width,
    height: drawing.height,
    parts: partsOf(drawing, chart, style),
  })
}

function partsOf(
  { states, arrows }: Drawing,
  chart: Chart,
  { colour, outside = [], closed = [] }: FullDiagramStyle,
): string[] {
  const normal = arrows.flatMap(({ transitions }) => transitions).filter(({ way }) => way === 'normal')
  const ends = normal.flatMap(({ source, target }) => [
    closed.find((outer) => isWithin(source, outer)) ?? source,
    target,
  ])
  const onWay = new Set(
    allStates(chart.root)
      .filter(({ path }) => ends.includes(path))
      .map(({ name }) => inWords(name)),
  )
  const shown = states.filter(({ title, kind }) => title !== '' || kind === 'initial')
  // The layout keeps the order of the machine's states.
  const boxes = states.filter(({ kind }) => !['initial', 'any', 'outside'].includes(kind))
  const drawn = allStates(chart.root).filter(
    ({ path }) => !closed.some((outer) => path.startsWith(`${outer}.`)),
  )
  return [
    ...shown.map((state) => {
      const own = drawn[boxes.indexOf(state)]
      const mark = own === undefined ? '' : stateMark(chart.id, own.path)
      const svg = outside.map(inWords).includes(state.title)
        ? stateSvg({ ...state, kind: 'outside' }, false, arrows, mark)
        : stateSvg(state, onWay.has(state.title), arrows, mark)
      return own === undefined ? svg : markPhrases(chart.id, stayingIn(own), svg)
    }),
    ...arrows.map((arrow) => arrowSvg(arrow, colour, chart.id)),
  ]
}

/** The x of a compound state's title: at the left edge, or to the right of the arrows that would cross it. */
function clearOf(arrows: readonly PlacedArrow[], { x, y, width, title, lines }: PlacedState): number {
  const wide = Math.max(textWidth({ text: title, style: 'title' }), ...lines.map(lineWidth))
  const crossings = arrows.flatMap(({ points }) =>
    points.flatMap((point, at) => {
      const next = points[at + 1] ?? point
      return Math.min(point.y, next.y) < y + 20 && Math.max(point.y, next.y) > y + 20 ? [point.x] : []
    }),
  )
  const starts = [x, ...crossings.filter((each) => each > x).toSorted((a, b) => a - b)].map(
    (each) => each + 14,
  )
  const isClear = (start: number) => !crossings.some((each) => each > start - 6 && each < start + wide)
  return starts.find((start) => isClear(start) && start + wide < x + width) ?? x + 14
}

function stateSvg(
  state: PlacedState,
  isOnWay: boolean,
  arrows: readonly PlacedArrow[],
  mark: string,
): string {
  const { x, y, width, height, kind, title, lines } = state
  if (kind === 'initial')
    return `<circle class="initial" cx="${num(x + width / 2)}" cy="${num(y + height / 2)}" r="5.5"/>`
  const isFrame = kind === 'compound'
  const name = isFrame
    ? 'frame'
    : kind === 'any' || kind === 'outside'
      ? 'any'
      : `state${isOnWay ? ' on-way' : ''}`
  const middle = x + width / 2
  const first = lines.length > 0 || isFrame ? y + 21 : y + height / 2 + 5
  const at = isFrame ? `x="${num(clearOf(arrows, state))}"` : `x="${num(middle)}" text-anchor="middle"`
  return [
    `<rect class="${name}" x="${num(x)}" y="${num(y)}" width="${num(width)}" height="${num(height)}" rx="8"${mark}/>`,
    ...(kind === 'final'
      ? [
          `<rect class="inner" x="${num(x + 4)}" y="${num(y + 4)}" width="${num(width - 8)}" height="${num(height - 8)}" rx="5"/>`,
        ]
      : []),
    `<text class="title" ${at} y="${num(first)}">${escapeMarkup(title)}</text>`,
    ...lines.map(
      ([span], row) =>
        `<text class="meaning" ${!isFrame && isListed(span!.text) ? `x="${num(x + 14)}"` : at} y="${num(first + 17 + row * lineHeight)}">${escapeMarkup(span!.text)}</text>`,
    ),
  ].join('')
}

function arrowSvg({ points, label, transitions }: PlacedArrow, colour: Colour, machine: string): string {
  const [first] = transitions
  if (first === undefined)
    return `<g class="other"><path d="${pathData(points)}" marker-end="url(#head-other)"/></g>`
  const way = lookOf(first)
  const path = `<path d="${pathData(points)}" marker-end="${headOf(way, colour)}"/>`
  if (label === undefined) return arrowGroup(way, transitions, path)
  const { x, y, width, height, groups } = label
  const text = groups
    .flat()
    .map(
      ([span], row) =>
        `<text class="${span!.style}" ${isListed(span!.text) ? `x="${num(x + 4)}"` : `x="${num(x + width / 2)}" text-anchor="middle"`} y="${num(y + 13 + row * lineHeight)}">${escapeMarkup(span!.text)}</text>`,
    )
  const paper = `<rect class="paper" x="${num(x)}" y="${num(y)}" width="${num(width)}" height="${num(height)}" rx="3"/>`
  return arrowGroup(way, transitions, path + paper + markPhrases(machine, transitions, text.join('')))
}
