/** Marks the steps of a finished drawing that are zoospec's own, and explains each below it. The layout doesn't change. */
import { formatMark, isOurs, type Marks } from '../base/rules/apache-marks.js'
import { escapeMarkup } from '../base/text/escape-markup.js'
import { num } from './svg.js'
import { lineHeight, wrapText } from './text-width.js'

const margin = 14
const gap = 5
const style = (size: number): string =>
  `.dagger{font-size:${size}px;font-weight:700;fill:#7c4a03}.footnote{font-size:${size}px;fill:#4b5863}`

const isOverview = (svg: string): boolean => svg.includes('class="overview')

/** A full diagram's phrase, up to the end of its last line. */
const phrase = /<g data-takes="[^"]*" data-cites="([^"]+)">.*?(?=<\/text><\/g>)/g
const writtenIds = /(?<=<(?:tspan|text) class="rule"[^>]*>)[^<]+/g

interface Footnote {
  readonly number: number
  readonly ids: Set<string>
}

/** The SVG document with its footnotes. One that has them already is unchanged. */
export function addFootnotes(svg: string, marks: Marks): string {
  if (svg.includes('class="footnote"')) return svg
  const notes = new Map<string, Footnote>()
  const note = (id: string, scope = ''): number => {
    // An overview must fit a slide, so it leaves the explanation to the rule.
    const text = `${scope}: ${isOverview(svg) ? marks[id]!.label : formatMark(marks[id]!)}`
    const { number, ids } = notes.get(text) ?? { number: notes.size + 1, ids: new Set<string>() }
    notes.set(text, { number, ids: ids.add(id) })
    return number
  }
  const withPhrases = svg.replaceAll(phrase, (text, list: string) => {
    const cited = list.split(' ')
    const ours = cited.filter((id) => isOurs(marks[id]))
    const scope = ours.length < cited.length ? ', only one case of this step' : ''
    const numbers = new Set(ours.map((id) => note(id, scope)))
    return ours.length === 0 ? text : `${text}<tspan class="dagger">†${[...numbers].join()}</tspan>`
  })
  // A written id identifies its footnote, and needs no number.
  const isNumbered = notes.size > 0
  const marked = withPhrases.replaceAll(writtenIds, (ids) =>
    ids.replaceAll(/[A-Z]+-\d+[a-z]?/g, (id) => {
      if (!isOurs(marks[id])) return id
      note(id)
      return `${id}†`
    }),
  )
  const texts = [...notes].map(
    ([text, { number, ids }]) => `†${isNumbered ? number : ''} ${[...ids].join(', ')}${text}`,
  )
  return texts.length === 0 ? svg : appendTexts(marked, texts)
}

function appendTexts(svg: string, texts: readonly string[]): string {
  const [size, width, height] = /viewBox="0 0 (\S+) (\S+)" width="\S+" height="\S+"/.exec(svg)!
  let y = Number(height)
  const groups = texts.map((text) => {
    y += gap
    const lines = wrapText(text, 'meaning', Number(width) - 2 * margin).map(
      (line) =>
        `<text class="footnote" x="${margin}" y="${num((y += lineHeight))}">${escapeMarkup(line)}</text>`,
    )
    return `<g class="footnotes">${lines.join('')}</g>\n`
  })
  const bottom = num(y + margin)
  return svg
    .replace(size, `viewBox="0 0 ${width} ${bottom}" width="${width}" height="${bottom}"`)
    .replace('</style>', `\n${style(isOverview(svg) ? 15 : 12)}</style>`)
    .replace('</svg>', () => `${groups.join('')}</svg>`)
}
