/** Renders an overview (a state diagram that fits one slide) as SVG for `full-diagrams.ts`, with the attributes by which the site highlights steps. */
import { citingAll } from '../cited-clauses.js'
import { allTransitions, type Chart } from '../chart.js'
import type { Point } from '../layout.js'
import { anyOf, inWords } from '../full/phrases.js'
import { arrowGroup, headOf, fullDiagramDocument } from '../full/diagram-frame.js'
import { markPhrase, stateId, stateMark, transitionId } from '../full/diagram-marks.js'
import { escapeMarkup } from '../../base/text/escape-markup.js'
import { num, pathData } from '../svg.js'
import { fontSize, textWidth, wrapText } from '../text-width.js'
import { isWithin } from '../view.js'
import {
  findState,
  type Lane,
  type Layout,
  type OverviewArrow,
  overviewArrows,
  type Packet,
  type Place,
  type Rectangle,
  type Shape,
  statesIn,
} from './overview.js'

/** 16 to 9, with the heading above the content. */
const slide = { width: 896, height: 504, top: 64 }
const narrowWidth = 440

const textSize = 15
const scale = textSize / fontSize.phrase
const lineHeight = 18
const phraseGap = 4
const minCaptionedHeight = 50

const style = [
  `.overview .phrase,.overview .meaning,.overview .message .title{font-size:${textSize}px}`,
  '.overview .title{font-size:18px}',
  '.is-narrow .title{font-size:16px}',
  '.overview>.heading{font-size:24px}',
  '.overview .other path,.overview .errors path{stroke-width:2}',
  '.overview .errors path{stroke-dasharray:7 4}',
].join('\n')

/** The SVG document. Throws an Error where machines and layout disagree. */
export function overviewSvg(charts: readonly Chart[], layout: Layout, shape: Shape): string {
  const { title, lanes, narrowHeight } = layout
  const content = charts.flatMap((chart) => laneSvg(chart, lanes[chart.id]!, shape))
  const titled = [
    `<text class="heading" x="16" y="38">${escapeMarkup(title)}</text>`,
    `<g transform="translate(0 ${slide.top})">`,
    ...content,
    '</g>',
  ]
  return fullDiagramDocument(
    {
      title,
      colour: lanes[charts[0]!.id]!.colour,
      ...(shape === 'wide' ? slide : { width: narrowWidth, height: narrowHeight }),
      parts: [`<g class="overview is-${shape}">`, ...(shape === 'wide' ? titled : content), '</g>'],
    },
    style,
  )
}

function laneSvg(chart: Chart, lane: Lane, shape: Shape): string[] {
  const { colour, heading, boxes, packets = [] } = lane
  const arrows = overviewArrows(chart, lane)
  const onWay = arrows.flatMap(({ from, to, look }) => (look === 'normal' ? [from, to] : []))
  return [
    `<g class="${colour}">`,
    ...(heading === undefined
      ? []
      : [`<g class="lane">${centred([chart.root.description ?? chart.id], 'heading', heading[shape])}</g>`]),
    ...Object.keys(boxes).map((path) =>
      boxSvg(chart, lane, path, shape, {
        isOnWay: onWay.includes(path),
        hasSteps: arrows.some(({ from, to }) => from === path && to === path),
      }),
    ),
    ...arrows.map((arrow) => arrowSvg(chart, lane, arrow, shape)),
    ...packets.map((packet) => packetSvg(chart, packet, shape)),
    '</g>',
  ]
}

function boxSvg(
  chart: Chart,
  lane: Lane,
  path: string,
  shape: Shape,
  { isOnWay, hasSteps }: { isOnWay: boolean; hasSteps: boolean },
): string {
  const state = findState(chart, path)
  const { title = inWords(state.name), caption = '', kind, [shape]: place } = lane.boxes[path]!
  const [x, y, width, height] = place
  if (kind === 'frame')
    return `${rectangle('frame', place)}<text class="title" x="${x + 14}" y="${y + 24}">${escapeMarkup(title)}</text>`
  const lines = height < minCaptionedHeight ? [] : wrapLines(caption, width - 20)
  const titleY = hasSteps ? y + 20 : y + (height - lines.length * lineHeight) / 2
  const look = kind === 'outside' ? 'any' : `state${isOnWay ? ' on-way' : ''}`
  return [
    rectangle(look, place, stateMark(chart.id, ...statesIn(lane, path))),
    state.kind === 'final' ? rectangle('inner', [x + 4, y + 4, width - 8, height - 8]) : '',
    centred([title], 'title', [x + width / 2, titleY]),
    centred(lines, 'meaning', [x + width / 2, titleY + 12 + (lines.length * lineHeight) / 2]),
  ].join('')
}

function arrowSvg(
  chart: Chart,
  lane: Lane,
  { name, from, to, look, isGeneral, transitions }: OverviewArrow,
  shape: Shape,
): string {
  const [x, y, maxWidth, ...via] = lane.routes[name]![shape]
  const briefs = [...new Set(transitions.map(({ brief }) => brief!))]
  const wrapped = briefs.map((brief) => wrapLines(brief, maxWidth))
  const heightOf = (phrases: readonly string[][]) =>
    phrases.flat().length * lineHeight + phrases.length * phraseGap
  const top = y - heightOf(wrapped) / 2
  const phrases = wrapped.map((lines, at) =>
    markPhrase(
      chart.id,
      transitions.filter(({ brief }) => brief === briefs[at]),
      centred(lines, 'phrase', [x, top + heightOf(wrapped.slice(0, at)) + heightOf([lines]) / 2]),
    ),
  )
  const places: readonly Place[] = via.length > 0 ? via : [[x, y]]
  const points = [
    nearestPoint(lane.boxes[from]![shape], places[0]!),
    ...places.map(([x, y]) => ({ x, y })),
    nearestPoint(lane.boxes[to]![shape], places.at(-1)!),
  ]
  const width = Math.max(...wrapped.flat().map((text) => textWidth({ text, style: 'phrase' }))) * scale + 12
  const line =
    `<path d="${pathData(points)}" marker-end="${headOf(look, lane.colour)}"/>` +
    (via.length > 0 ? '' : rectangle('paper', [x - width / 2, top, width, heightOf(wrapped)]))
  const arrow = arrowGroup(look, transitions, (from === to ? '' : line) + phrases.join(''))
  return isGeneral ? `<g data-from="${escapeMarkup(stateId(chart.id, from))}">${arrow}</g>` : arrow
}

function packetSvg(chart: Chart, packet: Packet, shape: Shape): string {
  const {
    state,
    events,
    text = anyOf(events),
    kind,
    [shape]: [from, to, y],
  } = packet
  const transitions = events.flatMap((event) => {
    const receiving = allTransitions(chart).filter(
      (each) => each.event === event && isWithin(each.source, state),
    )
    if (receiving.length === 0)
      throw new Error(
        `the overview has the packet ${event}, but ${stateId(chart.id, state)} doesn't receive it`,
      )
    return receiving
  })
  const ids = transitions.map((each) => transitionId(chart.id, each))
  // The overview doesn't show what a packet does in rare cases.
  const usual = transitions.filter(({ way, carries }) => way === 'normal' || carries !== undefined)
  return `<g class="message ${kind}" data-arrives="${ids.join()}"${citingAll(usual)}><path d="M${from} ${y}H${to}" marker-end="url(#head-${kind})"/>${centred([text], 'title', [(from + to) / 2, y - 14])}</g>`
}

const wrapLines = (text: string, width: number): string[] => wrapText(text, 'phrase', width / scale)

const nearestPoint = ([left, top, width, height]: Rectangle, [x, y]: Place): Point => ({
  x: Math.min(Math.max(x, left), left + width),
  y: Math.min(Math.max(y, top), top + height),
})

const rectangle = (look: string, [x, y, width, height]: Rectangle, mark = ''): string =>
  `<rect class="${look}" x="${num(x)}" y="${num(y)}" width="${num(width)}" height="${num(height)}" rx="${look === 'inner' ? 6 : 10}"${mark}/>`

const centred = (lines: readonly string[], look: string, [x, y]: Place): string =>
  lines
    .map(
      (line, at) =>
        `<text class="${look}" text-anchor="middle" x="${num(x)}" y="${num(y + 5.5 + (at - (lines.length - 1) / 2) * lineHeight)}">${escapeMarkup(line)}</text>`,
    )
    .join('')
