/**
 * Lays out a view's states, arrows and labels on a page. It tries ELK's layered layout downwards and sideways, and keeps the
 * better one. `svg.ts` draws the result.
 */
import { newElk, type ElkExtendedEdge, type ElkNode } from './elk.js'
import type { ChartState, ChartTransition } from './chart.js'
import { sizeOf, type Widths } from './label.js'
import { type Level, reference } from './level.js'
import { lineHeight, type Line } from './text-width.js'
import { isWithin, type End, type Link, type View } from './view.js'

export interface Point {
  readonly x: number
  readonly y: number
}

interface Box extends Point {
  readonly width: number
  readonly height: number
}

export interface PlacedState extends Box {
  readonly kind: 'atomic' | 'compound' | 'closed' | 'final' | 'initial' | 'any' | 'outside'
  readonly title: string
  readonly lines: readonly Line[]
}

export interface PlacedArrow {
  /** From its start to its head, with right angles. */
  readonly points: readonly Point[]
  readonly transitions: readonly ChartTransition[]
  readonly label: (Box & { readonly groups: readonly (readonly Line[])[] }) | undefined
}

export interface Drawing {
  readonly width: number
  readonly height: number
  /** Outer states before inner ones. */
  readonly states: readonly PlacedState[]
  readonly arrows: readonly PlacedArrow[]
}

/** The size of a page in px; larger pictures are split if possible. */
export const page = { width: 1000, height: 1500 }

const titleHeight = 24
const groupGap = 5
const dot = 12

type ElkOptions = Readonly<Record<string, string>>
interface Layout {
  readonly way: ElkOptions
  readonly widths: Widths
  readonly level: Level
}
/** The content of each of ELK's nodes. */
type NodeContents = Map<string, Omit<PlacedState, keyof Box>>

const spacing: ElkOptions = {
  'elk.algorithm': 'layered',
  'elk.hierarchyHandling': 'INCLUDE_CHILDREN',
  'elk.edgeRouting': 'ORTHOGONAL',
  'elk.json.shapeCoords': 'ROOT',
  'elk.json.edgeCoords': 'ROOT',
  'elk.randomSeed': '1',
  'elk.layered.thoroughness': '10',
  'elk.layered.spacing.nodeNodeBetweenLayers': '28',
  'elk.layered.spacing.edgeNodeBetweenLayers': '14',
  'elk.layered.spacing.edgeEdgeBetweenLayers': '12',
  'elk.spacing.nodeNode': '26',
  'elk.spacing.edgeNode': '16',
  'elk.spacing.edgeEdge': '12',
  'elk.spacing.edgeLabel': '4',
  'elk.spacing.labelLabel': '8',
  'elk.spacing.nodeSelfLoop': '14',
}

// Regions without an arrow between them are laid out separately, side by side.
const apart: ElkOptions = { 'elk.hierarchyHandling': 'SEPARATE_CHILDREN' }
const regions: ElkOptions = { ...apart, 'elk.algorithm': 'rectpacking', 'elk.aspectRatio': '1.6' }

// Layouts, the preferred one first.
const down = { 'elk.direction': 'DOWN' }
const right = { 'elk.direction': 'RIGHT' }
const straight = { 'elk.layered.nodePlacement.strategy': 'BRANDES_KOEPF' }
const short = { 'elk.layered.nodePlacement.strategy': 'NETWORK_SIMPLEX' }
const ways: readonly ElkOptions[] = [
  { ...down, ...straight },
  { ...down, ...short },
  { ...right, ...short },
  { ...right, ...straight },
]
// Text is wrapped more tightly only if the page requires it.
const widthsTried: readonly Widths[] = [
  { label: 200, box: 400 },
  { label: 160, box: 250 },
  { label: 140, box: 180 },
]

/** Lays a view out. */
export async function place(view: View, level: Level = reference, tried = widthsTried): Promise<Drawing> {
  const drawings: Drawing[] = []
  for (const widths of tried) {
    for (const way of ways) drawings.push(await placeOnce(view, { way, widths, level }))
    if (drawings.some(({ width }) => width <= page.width)) break
  }
  return drawings.reduce((best, next) => (cost(next) < cost(best) ? next : best))
}

/** The last resort for a view that is too wide, and can't be split. */
export const placeTightly = (view: View): Promise<Drawing> =>
  place(view, reference, [{ label: 120, box: 160 }])

/** Whether a drawing is legible at a page's width. */
export function fits({ width, height }: Drawing): boolean {
  return width <= page.width && height <= page.height
}

/** Lower is better. Exceeding the page costs most, above all in width. Within the page, the smaller drawing wins. */
function cost({ width, height }: Drawing): number {
  return Math.max(0, width - page.width) * 20 + Math.max(0, height - page.height) * 5 + width * 0.4 + height
}

async function placeOnce(view: View, layout: Layout): Promise<Drawing> {
  const { way, widths, level } = layout
  const placed: PlacedState[] = []
  const contents: NodeContents = new Map()
  const root: ElkNode = {
    id: 'page',
    layoutOptions: {
      ...spacing,
      ...way,
      ...level.options,
      ...(isOfRegions(view.focus, view) ? apart : {}),
      'elk.padding': '[top=8,left=8,bottom=8,right=8]',
    },
    children: [],
    edges: [],
  }
  const frame = nodeOf(view.focus, view, layout, contents)
  const outside = outsideNodes(view, contents)
  root.children = [frame]
  // A whole machine has nothing around it.
  if (view.focus.path === '') frame.children?.push(...outside)
  else root.children.push(...outside)
  root.edges = view.links.map((link, at) => edgeOf(link, at, view, layout))
  const result = await newElk().layout(root)

  const visit = (node: ElkNode): void => {
    const what = contents.get(node.id)
    if (what !== undefined) placed.push({ ...what, ...boxOf(node) })
    node.children?.forEach(visit)
  }
  visit(result)
  return {
    width: Math.ceil(result.width ?? 0),
    height: Math.ceil(result.height ?? 0),
    states: placed,
    arrows: view.links.map((link, at) =>
      arrowOf(result.edges![at]!, link, level.groupsOf(link, view, widths)),
    ),
  }
}

function nodeOf(state: ChartState, view: View, layout: Layout, contents: NodeContents): ElkNode {
  const { way, widths, level } = layout
  const id = idOf({ kind: 'state', path: state.path })
  const isClosed = view.closed.has(state.path)
  const { title, lines } = level.stateOf(state, view, widths)
  const kind =
    state.kind === 'final' ? 'final' : isClosed ? 'closed' : state.states.length > 0 ? 'compound' : 'atomic'
  contents.set(id, { kind, title, lines })

  const text = sizeOf([[{ text: title, style: 'title' }], ...lines])
  const width = Math.max(70, text.width + 28)
  const header = titleHeight + (lines.length > 0 ? lines.length * lineHeight + 12 : 0)
  if (kind !== 'compound') return { id, width, height: Math.max(34, header + 8) }

  const starts = (['initial', 'any'] as const)
    .filter((end) => view.links.some(({ from }) => from.kind === end && from.path === state.path))
    .map((end): ElkNode => {
      const inner = idOf({ kind: end, path: state.path })
      const exceptions = end === 'any' ? (level.exceptionsOf?.(state) ?? []) : []
      contents.set(inner, { kind: end, title: end === 'any' ? 'any state' : '', lines: exceptions })
      return end === 'any'
        ? {
            id: inner,
            width: Math.max(94, sizeOf(exceptions).width + 28),
            height: 28 + exceptions.length * (lineHeight + 4),
          }
        : {
            id: inner,
            width: dot,
            height: dot,
            layoutOptions: { 'elk.layered.layering.layerConstraint': 'FIRST' },
          }
    })
  return {
    id,
    layoutOptions: {
      ...spacing,
      ...way,
      ...level.options,
      ...(isOfRegions(state, view) ? regions : {}),
      'elk.padding': `[top=${header + 12},left=16,bottom=16,right=16]`,
      'elk.nodeSize.constraints': 'MINIMUM_SIZE',
      'elk.nodeSize.minimum': `(${width},${header + 20})`,
    },
    children: [...starts, ...state.states.map((inner) => nodeOf(inner, view, layout, contents))],
  }
}

/** Whether the view shows this parallel state, and no arrow leaves one of its regions. */
function isOfRegions(state: ChartState, view: View): boolean {
  const regionOf = ({ path }: End) => state.states.find((inner) => isWithin(path, inner.path))
  return (
    state === view.focus &&
    state.kind === 'parallel' &&
    view.links.every(({ from, to }) => {
      const region = regionOf(from)
      return region !== undefined && region === regionOf(to)
    })
  )
}

function outsideNodes(view: View, contents: NodeContents): ElkNode[] {
  const ends = view.links.flatMap(({ from, to }) => [from, to]).filter(({ kind }) => kind === 'outside')
  return [...new Map(ends.map((end) => [idOf(end), end.path]))].map(([id, path]) => {
    const title = path === '' ? view.chart.id : path
    contents.set(id, { kind: 'outside', title, lines: [] })
    return { id, width: sizeOf([[{ text: title, style: 'title' }]]).width + 28, height: 30 }
  })
}

function edgeOf(link: Link, at: number, view: View, { widths, level }: Layout): ElkExtendedEdge {
  const edge: ElkExtendedEdge = {
    id: `edge${at}`,
    sources: [idOf(link.from)],
    targets: [idOf(link.to)],
    layoutOptions: level.optionsOf(link, view),
  }
  const groups = level.groupsOf(link, view, widths)
  if (groups.length === 0) return edge
  const { width, height } = sizeOf(groups.flat())
  const isLoop = link.from.path === link.to.path || isWithin(link.from.path, link.to.path)
  return {
    ...edge,
    labels: [
      {
        id: `label${at}`,
        text: `${view.chart.id}${at}`,
        width: width + 8,
        height: height + (groups.length - 1) * groupGap + 2,
        layoutOptions: isLoop
          ? { 'elk.edgeLabels.placement': 'CENTER' }
          : { 'elk.edgeLabels.inline': 'true', 'elk.edgeLabels.placement': 'CENTER' },
      },
    ],
  }
}

function arrowOf(
  edge: ElkExtendedEdge,
  { transitions }: Link,
  groups: readonly (readonly Line[])[],
): PlacedArrow {
  const points = (edge.sections ?? []).flatMap(({ startPoint, bendPoints, endPoint }) => [
    startPoint,
    ...(bendPoints ?? []),
    endPoint,
  ])
  const label = edge.labels?.[0]
  return { points, transitions, label: label === undefined ? undefined : { ...boxOf(label), groups } }
}

function boxOf({ x, y, width, height }: Partial<Box>): Box {
  return { x: x ?? 0, y: y ?? 0, width: width ?? 0, height: height ?? 0 }
}

function idOf({ kind, path, copy }: End): string {
  return `${kind}:${path}${copy === undefined ? '' : `:${copy}`}`
}
