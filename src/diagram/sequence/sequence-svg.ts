/** A sequence diagram as SVG: time goes down, and messages go from the sending step to the receiving one. */
import { citing } from '../cited-clauses.js'
import { escapeMarkup } from '../../base/text/escape-markup.js'
import { num } from '../svg.js'
import { type Line, textWidth, wrapText } from '../text-width.js'
import { formatChange } from '../../base/text/changed-part.js'
import { type Box, boxAround, placeLabel, type Point, type Segment } from './place-labels.js'
import {
  downTimes,
  type DrawnChange,
  type Sequence,
  type SequenceMessage,
  type SequenceStep,
} from './sequence.js'

const stylesheet = `
svg{background:#fff}
text{font-family:Inter,"Helvetica Neue",Helvetica,Arial,"DejaVu Sans",sans-serif;fill:#1f2933}
.title{font-size:14px;font-weight:600}
.event{font-size:12px;font-weight:600}
.action{font-size:11px;fill:#4b5863}
.rule{font-size:10.5px;font-weight:400;fill:#1a5fb4}
.note{font-size:11px;fill:#6b7780}
.badtext{fill:#b3261e}
.life{stroke:#9aa7b2;stroke-width:1.2}
.down{stroke:#b3261e;stroke-width:1.4;stroke-dasharray:2 5}
.actor{fill:#f4f8fc;stroke:#34495e;stroke-width:1.3}
.row{stroke:#e7ecf0;stroke-width:1}
.message{fill:none;stroke:#34495e;stroke-width:1.35}
.lost{fill:none;stroke:#b3261e;stroke-width:1.35}
.underway{fill:none;stroke:#7b8a97;stroke-width:1.25;stroke-dasharray:5 4}
.head{fill:#34495e}
.step{fill:#1f2933}
.restart{fill:#fff;stroke:#1f2933;stroke-width:2}
.cross{stroke:#b3261e;stroke-width:2.4}
.paper{fill:#fff;fill-opacity:.88}
.broken{fill:#fdecea;stroke:#b3261e;stroke-width:1.2}
`.trim()

const margin = 14
const numberColumn = 38
const headerHeight = 46
const lineHeight = 15
const textColumn = 480

/** The coordinates of the diagram, in px. `x` has one for each lifeline. */
interface Grid {
  readonly width: number
  readonly x: readonly number[]
  /** The left edge of the steps' text. */
  readonly wordsX: number
  /** By row. Row 0 is the start, and the last row the end. */
  readonly y: readonly number[]
  readonly bottom: number
}

/** A message's name and its place. */
interface Label {
  readonly message: SequenceMessage
  readonly text: string
  readonly box: Box
}

interface Row {
  readonly step: SequenceStep
  readonly lines: readonly Line[]
}

/** The SVG document. */
export function sequenceSvg(sequence: Sequence, title: string): string {
  const { rows, last, place, labels } = layOut(sequence)
  const { bottom } = place
  const verdict = verdictOf(sequence.violation, place.width - 2 * margin - 24)
  const height = bottom + (verdict.length === 0 ? margin : verdict.length * lineHeight + 34)
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${num(place.width)} ${num(height)}" width="${num(place.width)}" height="${num(height)}" role="img">`,
    `<title>${escapeMarkup(title)}</title>`,
    `<style>${stylesheet}</style>`,
    '<defs><marker id="head" viewBox="0 0 8 8" refX="7.4" refY="4" markerWidth="9" markerHeight="9" markerUnits="userSpaceOnUse" orient="auto">' +
      '<path class="head" d="M0 .6 8 4 0 7.4z"/></marker></defs>',
    ...rows.map(
      (_, at) =>
        `<path class="row" d="M${margin} ${num(place.y[at + 2]! - 13)}H${num(place.width - margin)}"/>`,
    ),
    ...lifelines(sequence, place, bottom),
    ...sequence.messages.map((message) => citingGroup(sequence, message, arrow(message, place))),
    ...rows.flatMap((row) => stepMarks(row, place)),
    ...last.map((line, at) => textAt(line, place.wordsX, place.y.at(-1)! + 4 + at * lineHeight, '')),
    ...labels.map((label) => citingGroup(sequence, label.message, labelAt(label).join('\n'))),
    ...(verdict.length === 0
      ? []
      : [
          `<rect class="broken" x="${margin}" y="${num(bottom + 8)}" width="${num(place.width - 2 * margin)}" height="${num(verdict.length * lineHeight + 14)}" rx="6"/>`,
        ]),
    ...verdict.map(({ text, style }, at) =>
      textAt([{ text, style }], margin + 12, bottom + 26 + at * lineHeight, at === 0 ? 'badtext' : ''),
    ),
    '</svg>\n',
  ].join('\n')
}

/** A message leads to the rules of the step at which it ends, or else of the one that sent it. */
function citingGroup({ steps }: Sequence, { sent, ends = sent }: SequenceMessage, inner: string): string {
  return `<g${citing([ends, sent].flatMap((row) => steps[row - 1]?.rules ?? []))}>${inner}</g>`
}

function verdictOf(violation: Sequence['violation'], width: number): Line {
  if (violation === null) return []
  const { rule, name, found } = violation
  return [
    ...wrapText(`${rule}: ${name}`, 'event', width).map((text) => ({ text, style: 'event' as const })),
    ...wrapText(found, 'action', width).map((text) => ({ text, style: 'action' as const })),
  ]
}

/**
 * Places the rows and the labels. A message without room for a label is named in the text of the row where it ends. That moves
 * the rows below, so the labels are placed again.
 */
function layOut(sequence: Sequence) {
  const { lifelines, steps, messages } = sequence
  const plain = steps.map((step) => rowOf(step, lifelines))
  const crowded = new Set<SequenceMessage>()
  const listed = (step?: SequenceStep): Line[] =>
    messages
      .filter((message) => crowded.has(message) && message.ends === step?.number && !isNamedBy(step, message))
      .map((message) => `${lifelines[message.from]} to ${lifelines[message.to]}: ${labelText(message)}`)
      .flatMap((text) => wrapText(text, 'note', textColumn).map((text): Line => [{ text, style: 'note' }]))
  for (;;) {
    const rows = plain.map(({ step, lines }) => ({ step, lines: [...lines, ...listed(step)] }))
    const last = listed()
    const place = placeOf(sequence, rows, last.length)
    const wanted = messages.filter((message) => !crowded.has(message))
    const labels = placeLabels(sequence, wanted, place)
    const failed = wanted.filter((message) => !labels.some((label) => label.message === message))
    if (failed.every((message) => isNamedBy(steps[(message.ends ?? 0) - 1], message)))
      return { rows, last, place, labels }
    for (const message of failed) crowded.add(message)
  }
}

const labelText = ({ text, lost, ends }: SequenceMessage): string =>
  text + (lost ? ' (lost)' : ends === undefined ? ' (under way)' : '')

const isNamedBy = (step: SequenceStep | undefined, message: SequenceMessage): boolean =>
  step?.text.includes(labelText(message)) === true

/** The labels that have room. If a step's text names its message, the message's type is enough. */
function placeLabels(
  { steps, messages }: Sequence,
  wanted: readonly SequenceMessage[],
  place: Grid,
): Label[] {
  const { x, y, wordsX, bottom } = place
  const arrows = new Map(messages.map((message) => [message, segmentsOf(message, place)]))
  const marks = [
    ...steps.flatMap(({ number, at, kind }) =>
      at.map((lifeline) => boxAround([x[lifeline]!, y[number]!], kind === 'crash' ? 9 : 5)),
    ),
    // Heads and crosses.
    ...messages.flatMap((message) =>
      message.ends === undefined ? [] : boxAround(arrows.get(message)!.at(-1)![1], 6),
    ),
  ]
  const area = { left: margin + numberColumn - 4, top: headerHeight - 4, right: wordsX - 8, bottom }
  const drawn = { arrows: [...arrows.values()], marks, lifelines: x, area }
  return wanted.flatMap((message) => {
    const type = isNamedBy(steps[(message.ends ?? 0) - 1], message) ? message.text.split(' ', 1) : []
    for (const text of new Set([labelText(message), ...type])) {
      const box = placeLabel(textWidth({ text, style: 'action' }), arrows.get(message)!, drawn)
      if (box === null) continue
      marks.push(box)
      return [{ message, text, box }]
    }
    return []
  })
}

/** @param lastLines lines of text below the last step */
function placeOf({ lifelines, messages }: Sequence, rows: readonly Row[], lastLines: number): Grid {
  const widest = Math.max(60, ...lifelines.map((name) => textWidth({ text: name, style: 'title' }) + 34))
  const longest = Math.max(0, ...messages.map(({ text }) => textWidth({ text, style: 'action' })))
  const max = Math.max(90, 520 / Math.max(1, lifelines.length))
  const count = Math.max(1, lifelines.length)
  // The longest label must fit into the chart, though not necessarily between two lifelines.
  const gap = Math.max(widest, Math.min(Math.max(longest + 30, 100), max), (longest + 90) / count)
  const x = lifelines.map((_, at) => margin + numberColumn + gap * (at + 0.5))
  const wordsX = margin + numberColumn + gap * lifelines.length + 10
  const y = [headerHeight + 4]
  let at = headerHeight + 20
  for (const { step, lines } of rows) {
    y.push(at)
    const hasArrow = messages.some(({ sent, ends }) => sent === step.number || ends === step.number)
    at += Math.max(lines.length * lineHeight + 7, hasArrow ? 34 : 22)
  }
  y.push(at)
  const isUnderWay = messages.some(({ ends }) => ends === undefined)
  const bottom = at + Math.max(lastLines * lineHeight, isUnderWay ? 18 : 0)
  return { width: wordsX + textColumn + margin, x, wordsX, y, bottom }
}

function rowOf(step: SequenceStep, lifelines: readonly string[]): Row {
  const own = step.at.length === 1 ? lifelines[step.at[0]!] : undefined
  const [first = [], ...more] = wrapText(step.text, 'event', textColumn).map((text): Line => [
    { text, style: 'event' },
  ])
  const rules = { text: step.rules.join(' '), style: 'rule' as const }
  const last = more.at(-1) ?? first
  const isBeside = textWidth(last[0] ?? rules) + textWidth(rules) + 12 <= textColumn
  const changes = formatChanges(step.changes, own).flatMap((part) => wrapText(part, 'action', textColumn))
  return {
    step,
    lines: [
      ...(rules.text !== '' && isBeside ? [first, ...more].with(-1, [...last, rules]) : [first, ...more]),
      ...(isBeside
        ? []
        : wrapText(rules.text, 'rule', textColumn).map((text): Line => [{ text, style: 'rule' }])),
      ...changes.map((text): Line => [{ text: text.replaceAll(noBreakSpace, ' '), style: 'action' }]),
    ],
  }
}

/** The changes, one text for each process; the process of the step isn't repeated. */
function formatChanges(changes: readonly DrawnChange[], own: string | undefined): readonly string[] {
  const parts = new Map<string, string[]>()
  for (const change of changes) {
    const field = change.field === undefined ? '' : `${change.field} `
    const text = field + formatChange(change).replace(' -> ', ' → ')
    // A change that fits on one line is not wrapped.
    const isShort = textWidth({ text, style: 'action' }) < textColumn - 8
    const whose = change.what === '' || change.what === own ? '' : `${change.what}: `
    parts.set(whose, [...(parts.get(whose) ?? []), isShort ? text.replaceAll(' ', noBreakSpace) : text])
  }
  return [...parts].map(([whose, texts]) => whose + texts.join('; '))
}

/** A space that doesn't wrap. */
const noBreakSpace = '\u00a0'

function lifelines(sequence: Sequence, { x, y }: Grid, bottom: number): string[] {
  const downs = downTimes(sequence)
  return sequence.lifelines.flatMap((name, at) => {
    const center = x[at] ?? 0
    const width = textWidth({ text: name, style: 'title' }) + 24
    const parts = [
      `<path class="life" d="M${num(center)} ${headerHeight - 8}V${num(bottom)}"/>`,
      `<rect class="actor" x="${num(center - width / 2)}" y="10" width="${num(width)}" height="28" rx="7"/>`,
      `<text class="title" text-anchor="middle" x="${num(center)}" y="29">${escapeMarkup(name)}</text>`,
    ]
    for (const [from, to] of downs[at] ?? []) {
      const [top, end] = [y[from] ?? 0, y[to] ?? bottom]
      parts.push(
        `<path class="life" style="stroke:#fff;stroke-width:3" d="M${num(center)} ${num(top)}V${num(end)}"/>`,
        `<path class="down" d="M${num(center)} ${num(top)}V${num(end)}"/>`,
      )
    }
    return parts
  })
}

/** A message's line, from row `sent` to row `ends`. One that doesn't arrive stops midway, and one to its sender is a loop. */
function segmentsOf({ from, to, sent, ends, lost }: SequenceMessage, { x, y }: Grid): readonly Segment[] {
  const [fromX, toX] = [x[from] ?? 0, x[to] ?? 0]
  const [fromY, toY] = [y[sent] ?? 0, y[ends ?? y.length - 1] ?? 0]
  const part = lost ? 0.6 : ends === undefined ? 0.5 : 1
  const endX = part === 1 ? toX - Math.sign(toX - fromX) * 5 : fromX + (toX - fromX) * part
  const way: readonly Point[] =
    from === to
      ? [
          [fromX + 24, fromY],
          [fromX + 24, toY],
          [fromX + 6, toY],
        ]
      : [[endX, toY]]
  return way.map((point, at) => [way[at - 1] ?? [fromX, fromY], point])
}

function arrow(message: SequenceMessage, place: Grid): string {
  const segments = segmentsOf(message, place)
  const points = [segments[0]![0], ...segments.map(([, to]) => to)]
  const line = `d="M${points.map((point) => point.map(num).join(' ')).join('L')}"`
  if (message.lost) return `<path class="lost" ${line}/>${cross(...points.at(-1)!, 5)}`
  if (message.ends === undefined) return `<path class="underway" ${line}/>`
  return `<path class="message" ${line} marker-end="url(#head)"/>`
}

function labelAt({ message, text, box: { left, top, right, bottom } }: Label): string[] {
  return [
    `<rect class="paper" x="${num(left)}" y="${num(top)}" width="${num(right - left)}" height="${num(bottom - top)}"/>`,
    `<text class="action label${message.lost ? ' badtext' : ''}" x="${num(left)}" y="${num(bottom - 2)}">${escapeMarkup(text)}</text>`,
  ]
}

function stepMarks({ step, lines }: Row, { x, y, wordsX }: Grid): string[] {
  const top = y[step.number]!
  const marks = step.at.map((at) => {
    const center = x[at] ?? 0
    if (step.kind === 'crash') return cross(center, top, 8)
    return `<circle class="${step.kind}" cx="${num(center)}" cy="${num(top)}" r="4.5"/>`
  })
  return [
    `<text class="note" text-anchor="end" x="${margin + numberColumn - 10}" y="${num(top + 4)}">${step.label}</text>`,
    ...marks,
    ...lines.map((chunks, at) =>
      textAt(chunks, wordsX, top + 4 + at * lineHeight, at === 0 && step.kind === 'crash' ? 'badtext' : ''),
    ),
  ]
}

function cross(x: number, y: number, size: number): string {
  return `<path class="cross" d="M${num(x - size)} ${num(y - size)}l${2 * size} ${2 * size}m0 ${-2 * size}l${-2 * size} ${2 * size}"/>`
}

function textAt(chunks: Line, x: number, y: number, also: string): string {
  const [first, ...more] = chunks
  const spans = more.map(({ text, style }) => `<tspan class="${style}" dx="8">${escapeMarkup(text)}</tspan>`)
  return `<text class="${first?.style ?? 'action'}${also === '' ? '' : ` ${also}`}" x="${num(x)}" y="${num(y)}">${escapeMarkup(first?.text ?? '')}${spans.join('')}</text>`
}
