/** The SVG that all full diagrams (simplified state diagrams) share: style sheet, arrowheads and legend. The colours match the site's animations. */
import { citingAll } from '../cited-clauses.js'
import type { ChartTransition } from '../chart.js'
import { escapeMarkup } from '../../base/text/escape-markup.js'
import { num } from '../svg.js'
import { fontSize, textWidth } from '../text-width.js'
import type { Look } from './phrases.js'

const colours = { leading: '#9a6700', following: '#1a5fb4', looking: '#7b3fb5', client: '#1a7f37' }
export type Colour = keyof typeof colours
const messages = { epoch: '#1a5fb4', write: '#7c4a03', ack: '#1a7f37' }
const error = '#b3261e'

const stylesheet = [
  'svg{background:#fff}',
  'text{font-family:Inter,"Helvetica Neue",Helvetica,Arial,"DejaVu Sans",sans-serif;fill:#1f2933}',
  `.title{font-size:${fontSize.title}px;font-weight:700}`,
  `.phrase{font-size:${fontSize.phrase}px}`,
  `.meaning{font-size:${fontSize.meaning}px;fill:#4b5863}`,
  '.heading{font-size:20px;font-weight:700}',
  '.paper{fill:#fff}',
  '.initial{fill:#1f2933}',
  '.state{fill:#f4f8fc;stroke:#7b8a97;stroke-width:1.3}',
  '.frame,.any{fill:#fff;stroke:#9aa7b2;stroke-width:1.2}',
  '.any{stroke-dasharray:4 3}',
  '.inner{fill:none;stroke:#7b8a97}',
  '.other path{fill:none;stroke:#52616f;stroke-width:1.4}',
  `.errors path{fill:none;stroke:${error};stroke-width:1.2}`,
  `.errors text{fill:${error}}`,
  '.normal path{fill:none;stroke-width:4}',
  `.strong{font-size:${fontSize.strong}px;font-weight:600}`,
  '.on-way{stroke-width:2.5}',
  ...Object.entries(colours).map(
    ([name, colour]) =>
      `.${name} .normal path,.${name} .on-way{stroke:${colour}}.head-${name},.${name} .lane .heading{fill:${colour}}`,
  ),
  '.message path{fill:none;stroke-width:2.5}',
  ...Object.entries(messages).map(
    ([name, colour]) => `.${name} path{stroke:${colour}}.${name} .title,.head-${name}{fill:${colour}}`,
  ),
  '.head-other{fill:#52616f}',
  `.head-errors{fill:${error}}`,
].join('\n')

interface FullDiagramContent {
  readonly title: string
  readonly colour: Colour
  readonly width: number
  readonly height: number
  /** SVG elements. */
  readonly parts: readonly string[]
}

const top = 40
const bottom = 44

/** The SVG document, with a heading above the content and the legend below. */
export function fullDiagramSvg({ title, colour, width, height, parts }: FullDiagramContent): string {
  const [wide, high] = [Math.ceil(Math.max(width, 620)), Math.ceil(height + top + bottom)]
  return fullDiagramDocument({
    title,
    colour,
    width: wide,
    height: high,
    parts: [
      `<text class="heading" x="12" y="27">${escapeMarkup(title)}</text>`,
      `<g transform="translate(${num((wide - width) / 2)} ${top})">`,
      ...parts,
      '</g>',
      legend(colour, high - 18),
    ],
  })
}

/** The SVG document with only the content. @param style more rules for its style sheet */
export function fullDiagramDocument(
  { title, colour, width, height, parts }: FullDiagramContent,
  style = '',
): string {
  const head = (name: string, size: number) =>
    `<marker id="head-${name}" viewBox="0 0 8 8" refX="6.5" refY="4" markerWidth="${size}" markerHeight="${size}" markerUnits="userSpaceOnUse" orient="auto"><path class="head-${name}" d="M0 .4 8 4 0 7.6z"/></marker>`
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" role="img">`,
    `<title>${escapeMarkup(title)}</title>`,
    `<style>${stylesheet}${style === '' ? '' : `\n${style}`}</style>`,
    `<defs>${Object.keys(colours)
      .map((name) => head(name, 15))
      .join('')}${Object.keys(messages)
      .map((name) => head(name, 12))
      .join('')}${head('other', 10)}${head('errors', 10)}</defs>`,
    `<g class="poster ${colour}">`,
    ...parts,
    '</g>',
    '</svg>\n',
  ].join('\n')
}

function legend(colour: string, y: number): string {
  let x = 14
  return (
    [
      ['normal', 'the normal way', colour],
      ['other', 'also possible', 'other'],
      ['errors', 'something fails', 'errors'],
    ] as const
  )
    .map(([way, text, head]) => {
      const part = `<g class="${way}"><path d="M${x} ${y}h38" marker-end="url(#head-${head})"/><text class="meaning" x="${x + 46}" y="${y + 4}">${text}</text></g>`
      x += 46 + Math.ceil(textWidth({ text, style: 'meaning' })) + 26
      return part
    })
    .join('\n')
}

/** An arrow with its phrase. Its rules are named in a tip, and marked when a page shows one of them. */
export function arrowGroup(way: Look, transitions: readonly ChartTransition[], inner: string): string {
  const rules = [...new Set(transitions.flatMap((transition) => transition.rules))]
  const events = [...new Set(transitions.map(({ event }) => event))]
  const tip = `${events.join(', ')}: ${rules.join(', ')}`
  return `<g class="${way}" data-rules="${rules.join(' ')}"${citingAll(transitions)}><title>${escapeMarkup(tip)}</title>${inner}</g>`
}

/** The marker of an arrow's head. */
export const headOf = (way: Look, colour: string): string => `url(#head-${way === 'normal' ? colour : way})`
