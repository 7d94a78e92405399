/**
 * Renders two state machines side by side as SVG for `full-diagrams.ts`, with their messages between them as in a sequence diagram. Each row has a
 * step of each machine and one message. Alternatives to the normal path ("way") are at the outer sides, and errors at the bottom.
 */
import { citingAll } from '../cited-clauses.js'
import { allStates, allTransitions, type Chart, type ChartState, type ChartTransition } from '../chart.js'
import { escapeMarkup } from '../../base/text/escape-markup.js'
import { num, pathData } from '../svg.js'
import type { Point } from '../layout.js'
import { wrapText, type Style } from '../text-width.js'
import { arrowGroup, type Colour, headOf, fullDiagramSvg } from './diagram-frame.js'
import { markPhrase, markPhrases, stateMark, transitionId } from './diagram-marks.js'
import { anyOf, arrowName, arrowsOf, inWords, listItem, type Look, lookOf, phrasesOf } from './phrases.js'

type Side = 'left' | 'right'
const sides: readonly Side[] = ['left', 'right']

interface PairRow {
  /** A step of the left machine: an arrow, or a transition that stays, as `broadcast: COMMIT`. */
  readonly left?: string
  readonly right?: string
  readonly message?: PairMessage
  /** What passes between the right machine and its client. */
  readonly client?: 'request' | 'reply'
}

/** A row's message. Its label comes from the transition that receives it. */
interface PairMessage {
  readonly to: Side
  /** Selects its colour, as in the site's animation. */
  readonly kind: 'epoch' | 'write' | 'ack'
  /** An alternative step of the receiver, whose message can arrive instead. */
  readonly or?: string
}

/** A message with its words. */
interface LabelledMessage extends PairMessage {
  /** The marks of the transitions that receive it. */
  readonly arrives: readonly string[]
  /** The attribute that leads to their rules. */
  readonly cites: string
  readonly name: string
  readonly lines: readonly string[]
}

export interface Pair {
  readonly title: string
  readonly colours: Readonly<Record<Side, Colour>>
  readonly rows: readonly PairRow[]
}

const [boxWidth, channel] = [250, 210]
/** At the outer side: arrows that skip states with their phrases, then states off the normal way. */
const [skipWidth, asideWidth] = [136, 154]
/** From the inner side of a box: its arrows, and its text. */
const [arrowAt, textAt] = [22, 38]
const rowHeight = 15

/** A state on the normal path, with the rows that enter and leave it. `from` is -1 for the first state. */
interface Stay {
  readonly path: string
  readonly from: number
  readonly to: number
}

const isArrow = (step: string | undefined): step is string => step?.includes(' → ') === true
const endsOf = (arrow: string) => arrow.split(' → ') as [from: string, to: string]
const phaseOf = (path: string): string => path.split('.')[0]!

/** The transitions of a step: an arrow, or the described ones of `state: EVENT`. Throws an Error if the machine has none. */
function transitionsOf(chart: Chart, step: string): readonly ChartTransition[] {
  const found = allTransitions(chart).filter((each) =>
    each.target === undefined
      ? `${each.source}: ${each.event}` === step && each.description !== undefined
      : arrowName(each) === step,
  )
  if (found.length === 0) throw new Error(`the machine ${chart.id} has no step ${step}`)
  return found
}

const stateAt = (chart: Chart, at: string): ChartState =>
  allStates(chart.root).find(({ path }) => path === at)!

/** The SVG document. Throws an Error for a step without a phrase. */
export function pairFullDiagram(machines: Readonly<Record<Side, Chart>>, pair: Pair): string {
  const { rows } = pair
  const lanes = {
    left: laneOf('left', machines.left, pair),
    right: laneOf('right', machines.right, pair),
  }
  const messages = rows.map((row) => labelMessage(row, machines))
  const y = rowPlaces(messages, lanes)
  const bottom = y.at(-1)! + 40
  const drawn = sides.map((side) => lanes[side].draw(y, bottom))
  const center = lanes.left.width + channel / 2
  return fullDiagramSvg({
    title: pair.title,
    colour: 'leading',
    width: lanes.left.width + channel + lanes.right.width,
    height: Math.max(...drawn.map(({ height }) => height)),
    parts: [
      ...drawn.flatMap(({ parts }, at) => [`<g class="${pair.colours[sides[at]!]}">`, ...parts, '</g>']),
      ...messages.flatMap((message, at) =>
        message === undefined ? [] : messageSvg(message, center, y[at]!),
      ),
    ],
  })
}

type Lane = ReturnType<typeof laneOf>

/** The y of each row, far enough below the previous one for the text of boxes and messages. */
function rowPlaces(
  messages: readonly (LabelledMessage | undefined)[],
  lanes: Readonly<Record<Side, Lane>>,
): readonly number[] {
  const places: number[] = []
  messages.forEach((message, at) => {
    const needed = sides.map((side) => lanes[side].earliest(at, places))
    const linesAbove = messages[at - 1]?.lines.length ?? 0
    const gap = message === undefined ? 44 : 43 + Math.max(1, linesAbove) * rowHeight
    places.push(Math.max((places.at(-1) ?? 40) + gap, ...needed))
  })
  return places
}

/** The top and the bottom of a box. */
type Span = readonly [top: number, bottom: number]

/** Measures and draws one machine's half of the full diagram, in px. The left half mirrors the right. A phase is a top-level state. */
function laneOf(side: Side, chart: Chart, { rows, colours }: Pair) {
  const steps = rows.map((row) => row[side])
  const stays = staysOf(steps, chart)
  const detours = detoursOf(chart, new Set(stays.map(({ path }) => path)), steps)
  const hasAside = detours.some(({ through }) => through !== undefined)
  const width = boxWidth + skipWidth + (hasAside ? asideWidth : 0) + 8
  /** `u` is the distance from the channel of the messages. */
  const x = (u: number): number => (side === 'left' ? width - u : boxWidth + skipWidth + 8 + channel + u)

  /** Half the length of an arrow; there is a frame's title between phases. */
  const half = (at: number): number => {
    const step = steps[at]
    if (!isArrow(step)) return 0
    const [from, to] = endsOf(step)
    return phaseOf(from) === phaseOf(to) ? 22 : 44
  }
  const meaning = (path: string, wide = boxWidth - textAt - 12): readonly string[] =>
    wrapText(stateAt(chart, path).description ?? '', 'meaning', wide)
  const heightOf = (path: string): number => {
    const ends = detours.filter(({ from, to }) => from === path || to === path).length
    return Math.max(30 + meaning(path).length * rowHeight, ends > 1 ? 28 + 20 * ends : 0)
  }
  const says = (step: string): string => phrasesOf(transitionsOf(chart, step)).join(', or ')

  const text = (lines: readonly string[], style: Style, u: number, y: number): string =>
    lines
      .map(
        (line, at) =>
          `<text class="${style}" text-anchor="${side === 'left' ? 'end' : 'start'}" x="${num(x(u))}" y="${num(y + at * rowHeight)}">${escapeMarkup(line)}</text>`,
      )
      .join('')
  /** Lines whose last one ends above a place. */
  const above = (lines: readonly string[], style: Style, u: number, y: number): string =>
    text(lines, style, u, y - 6 - (lines.length - 1) * rowHeight)
  const box = (kind: string, u: number, wide: number, [top, end]: Span, path?: string): string =>
    `<rect class="${kind}" x="${num(Math.min(x(u), x(u + wide)))}" y="${num(top)}" width="${num(wide)}" height="${num(end - top)}" rx="8"${path === undefined ? '' : stateMark(chart.id, path)}/>`
  const line = (way: Look, ...points: readonly (readonly [u: number, y: number])[]): string =>
    `<path d="${pathData(points.map(([u, y]): Point => ({ x: x(u), y })))}" marker-end="${headOf(way, colours[side])}"/>`
  const arrow = (way: Look, steps: readonly string[], drawn: string, phrase: string): string => {
    const transitions = steps.flatMap((step) => transitionsOf(chart, step))
    return arrowGroup(way, transitions, drawn + markPhrase(chart.id, transitions, phrase))
  }

  const spansAt = (y: readonly number[], bottom: number): ReadonlyMap<string, Span> =>
    new Map(
      stays.map(({ path, from, to }) => {
        const end = to >= steps.length ? bottom : y[to]! - half(to)
        return [path, [from < 0 ? end - heightOf(path) : y[from]! + half(from), end]]
      }),
    )

  const stateSvg = ({ path }: Stay, span: Span): string =>
    box('state on-way', 0, boxWidth, span, path) +
    text([lastName(path)], 'title', textAt, span[0] + 20) +
    text(meaning(path), 'meaning', textAt, span[0] + 36)

  /** The frames around the states of a phase. */
  function frames(spans: ReadonlyMap<string, Span>): string[] {
    return [...new Set(stays.map(({ path }) => phaseOf(path)))].flatMap((phase) => {
      const within = [...spans].filter(([path]) => path.startsWith(`${phase}.`)).map(([, span]) => span)
      if (within.length === 0) return []
      const top = within[0]![0] - 26
      return [
        box('frame', -8, boxWidth + 16, [top, within.at(-1)![1] + 8], phase),
        text([inWords(phase)], 'title', textAt, top + 18),
      ]
    })
  }

  function stepSvg(step: string, at: number, y: number): string {
    const lines = wrapText(says(step), 'strong', boxWidth - textAt - 18)
    const phrase = text(lines, 'strong', textAt, y + 5 - ((lines.length - 1) * rowHeight) / 2)
    const path = isArrow(step) ? line('normal', [arrowAt, y - half(at)], [arrowAt, y + half(at)]) : ''
    const client = side === 'right' ? rows[at]!.client : undefined
    return arrow('normal', [step], path + (client === undefined ? '' : clientSvg(client, y)), phrase)
  }

  function clientSvg(passed: 'request' | 'reply', y: number): string {
    const ends = [
      [boxWidth, y],
      [boxWidth + skipWidth, y],
    ] as const
    return [
      line('normal', ...(passed === 'reply' ? ends : ends.toReversed())),
      above([passed], 'strong', boxWidth + 40, y - 2),
      box('state', boxWidth + skipWidth, 100, [y - 17, y + 17]),
      text(['its client'], 'title', boxWidth + skipWidth + 16, y + 5),
    ].join('')
  }

  function detourSvg({ from, to, through, arrows }: Detour, spans: ReadonlyMap<string, Span>): string[] {
    const isAside = through !== undefined
    const start = spans.get(from)![1] - (isAside ? 20 : 9)
    const end = spans.get(to)![0] + (isAside ? 24 : 12)
    const [first, second] = arrows.map((name) => wrapText(says(name), 'meaning', skipWidth - 42))
    if (!isAside) {
      const track = boxWidth + 24
      const middle = (start + end) / 2 + 4 - ((first!.length - 1) * rowHeight) / 2
      const path = line('other', [boxWidth, start], [track, start], [track, end], [boxWidth, end])
      return [arrow('other', arrows, path, text(first!, 'meaning', track + 7, middle))]
    }
    const [edge, textFrom] = [boxWidth + skipWidth, boxWidth + 34]
    const lines = meaning(through, asideWidth - 20)
    const high = Math.max(end - start + 30, 34 + lines.length * rowHeight)
    const top = start - 18
    return [
      box('state', edge, asideWidth, [top, top + high], through),
      text([lastName(through)], 'title', edge + 10, top + 21),
      text(lines, 'meaning', edge + 10, top + 38),
      arrow(
        'other',
        arrows.slice(0, 1),
        line('other', [boxWidth, start], [edge, start]),
        above(first!, 'meaning', textFrom, start),
      ),
      arrow(
        'other',
        arrows.slice(1),
        line('other', [edge, end], [boxWidth, end]),
        above(second!, 'meaning', textFrom, end),
      ),
    ]
  }

  /** Draws the errors that end each phase. They lead to the final state, whose name `left` is not the side. */
  function errorsSvg(top: number): { readonly parts: readonly string[]; readonly height: number } {
    const failures = arrowsOf(chart).filter(({ way }) => way === 'error')
    const phases = [...new Set(failures.map(({ source }) => phaseOf(source)))]
    const [end, chip] = [104, 126]
    let y = top
    const parts = phases.flatMap((phase) => {
      const leaving = failures.filter(({ source }) => phaseOf(source) === phase)
      const lines = phrasesOf(leaving).flatMap((phrase) =>
        listItem(phrase, 'meaning', width - end - chip - 30),
      )
      y += lines.length * rowHeight + 20
      const from = width - chip - 4
      return [
        box('any', from, chip, [y - 14, y + 14]),
        text([phase === '' ? 'any state' : inWords(phase)], 'meaning', from + 12, y + 4),
        arrowGroup(
          'errors',
          leaving,
          line('errors', [from, y], [end, y]) +
            markPhrases(chart.id, leaving, above(lines, 'meaning', end + 14, y)),
        ),
      ]
    })
    const span: Span = [top + 6, y + 18]
    return {
      parts: [
        ...parts,
        box('state', 0, end, span, 'left'),
        box('inner', 4, end - 8, [span[0] + 4, span[1] - 4]),
        text(['left'], 'title', 14, span[0] + 24),
        text(meaning('left', end - 24), 'meaning', 14, span[0] + 40),
      ],
      height: y + 24,
    }
  }

  return {
    width,
    /** The minimum y of row `at`, given the y of the rows above it. */
    earliest(at: number, places: readonly number[]): number {
      const step = steps[at]
      const stay = stays.find(({ from, to }) => from < at && at <= to)
      if (step === undefined || stay === undefined) return 0
      const top = stay.from < 0 ? 44 : places[stay.from]! + half(stay.from)
      const isFirst = steps.slice(stay.from + 1, at).every((each) => each === undefined)
      if (isArrow(step)) return top + heightOf(stay.path) + half(at)
      return isFirst ? top + 30 + meaning(stay.path).length * rowHeight + 20 : 0
    },
    draw(
      y: readonly number[],
      bottom: number,
    ): { readonly parts: readonly string[]; readonly height: number } {
      const spans = spansAt(y, bottom)
      const errors = errorsSvg(bottom + 14)
      return {
        parts: [
          `<g class="lane">${text([chart.root.description ?? chart.id], 'heading', textAt, 24)}</g>`,
          ...frames(spans),
          ...stays.map((stay) => stateSvg(stay, spans.get(stay.path)!)),
          ...steps.flatMap((step, at) => (step === undefined ? [] : [stepSvg(step, at, y[at]!)])),
          ...detours.flatMap((each) => detourSvg(each, spans)),
          ...errors.parts,
        ],
        height: errors.height,
      }
    },
  }
}

const lastName = (path: string): string => inWords(path.split('.').at(-1)!)

/** A way around states of the normal way, perhaps through another state. */
interface Detour {
  readonly from: string
  readonly through?: string
  readonly to: string
  readonly arrows: readonly string[]
}

function detoursOf(
  chart: Chart,
  onWay: ReadonlySet<string>,
  steps: readonly (string | undefined)[],
): readonly Detour[] {
  const others = arrowsOf(chart).filter((each) => lookOf(each) === 'other')
  // A row's arrow stands for all transitions between its states.
  const names = [...new Set(others.map((each) => arrowName(each)!))].filter((name) => !steps.includes(name))
  return names.flatMap((name): Detour[] => {
    const [from, target] = endsOf(name)
    if (!onWay.has(from)) return []
    const to = innermost(target, chart)
    if (onWay.has(to)) return [{ from, to, arrows: [name] }]
    const back = names.find((each) => endsOf(each)[0] === to)!
    return [{ from, through: to, to: innermost(endsOf(back)[1], chart), arrows: [name, back] }]
  })
}

/** The states of the normal way, from the steps that enter and leave them. */
function staysOf(steps: readonly (string | undefined)[], chart: Chart): readonly Stay[] {
  const arrows = steps.flatMap((step, at) => (isArrow(step) ? [{ at, ends: endsOf(step) }] : []))
  return [
    { path: arrows[0]!.ends[0], from: -1, to: arrows[0]!.at },
    ...arrows.map(({ at, ends: [, to] }, index): Stay => ({
      path: innermost(to, chart),
      from: at,
      to: arrows[index + 1]?.at ?? steps.length,
    })),
  ]
}

/** An arrow to a phase leads to its first state. */
function innermost(path: string, chart: Chart): string {
  const { initial } = stateAt(chart, path)
  return initial === undefined ? path : innermost(initial, chart)
}

/** Names a row's message. If one of several packets can come, each has its own phrase. */
function labelMessage(
  { message, ...steps }: PairRow,
  machines: Readonly<Record<Side, Chart>>,
): LabelledMessage | undefined {
  if (message === undefined) return undefined
  const taking = [steps[message.to], message.or].flatMap((step) =>
    step === undefined ? [] : transitionsOf(machines[message.to], step),
  )
  // A packet that takes this arrow only in rare cases isn't named.
  const usual = taking.filter(({ way, carries }) => way === 'normal' || carries !== undefined)
  const packets = [...new Set(usual.map(({ event }) => event))]
  const lines = packets.flatMap((packet) => {
    const { carries } = taking.find(({ event }) => event === packet)!
    if (carries === undefined)
      throw new Error(`the transition on ${packet} needs meta.carries, for the full diagram`)
    return wrapText(packets.length > 1 ? `${packet}: ${carries}` : carries, 'meaning', channel - 30)
  })
  const arrives = taking.map((each) => transitionId(machines[message.to].id, each))
  return { ...message, name: anyOf(packets), lines, arrives, cites: citingAll(usual) }
}

function messageSvg(
  { to, kind, name, lines, arrives, cites }: LabelledMessage,
  center: number,
  y: number,
): string[] {
  const reach = channel / 2 + arrowAt - 6
  const [from, until] = to === 'right' ? [-reach, reach] : [reach, -reach]
  return [
    `<g class="message ${kind}" data-arrives="${arrives.join()}"${cites}><path d="M${num(center + from)} ${num(y)}H${num(center + until)}" marker-end="url(#head-${kind})"/>` +
      `<text class="title" text-anchor="middle" x="${num(center)}" y="${num(y - 7)}">${escapeMarkup(name)}</text>` +
      lines
        .map(
          (line, at) =>
            `<text class="meaning" text-anchor="middle" x="${num(center)}" y="${num(y + 17 + at * rowHeight)}">${escapeMarkup(line)}</text>`,
        )
        .join('') +
      '</g>',
  ]
}
