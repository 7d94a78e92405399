/** Splits the rendered pages into the documents ("rows") of the search index, such as sections and rules. */
import { chapters } from '../animation/chapters/index.js'
import { programLinks, type SitePage, sitePages } from '../site-pages.js'

export interface SearchRow {
  /** A `page` is the text before the first section, a `term` a row of the glossary, a `name` an error or an operation, a `message` a log line. */
  readonly kind:
    | 'term'
    | 'message'
    | 'list'
    | 'name'
    | 'page'
    | 'section'
    | 'rule'
    | 'clause'
    | 'table'
    | 'poster'
    | 'drawing'
    | 'film'
  readonly group: SitePage['group']
  readonly to: string
  readonly name: string
  /** The titles of its page and section. */
  readonly about: string
  readonly text: string
  /** The label of a rule or clause that doesn't describe Apache. */
  readonly mark?: string
}

/** @param site the site's pages by name */
export function searchRows(site: ReadonlyMap<string, string>): readonly SearchRow[] {
  const drawn = new Set<string>()
  const home = { name: 'index.html', title: 'zoospec', group: 'guides' } as const
  return [
    ...[...sitePages, home].flatMap((page) => pageRows(page, site.get(page.name)!, drawn)),
    ...animationRows(),
    ...programLinks.map(({ address, title, about }): SearchRow => ({
      kind: 'section',
      group: 'guides',
      to: address,
      name: title,
      about: 'Try it',
      text: about,
    })),
  ]
}

/** Navigation, tooltips, the heads of tables, the labels and files below a rule, the checklist, which repeats the rules, and its counts. */
const aroundContent =
  /<(nav|noscript|title|thead)\b[^]*?<\/\1>|<details class="carried"[^]*?<\/details>|<p class="levels">.*?<\/p>|<article class="checklist"[^]*?<\/article>|<h2 id="exceptions">Exceptions[^]*<h2 id="all-rules">[^]*<\/table>/g
const drawing =
  /<span class="drawn" id="([^"]+)"[^]*?<span class="name">(.*?)<\/span>[^]*?(<svg [^]*?<\/svg>)/g
const tableRow = /<tr id="([^"]+)">([^]*?)<\/tr>/g
const rule = /<section class="rule" id="([^"]+)"><a .*?<\/a>([^]*?)<\/section>/g
/** The only `div` within a clause is the frame of a table. */
const clause = /<div class="clause" id="([^"]+)">([^]*?)(?<!<\/table>)<\/div>/g

/** Sections that mention many topics, and explain none. */
const lists = ['Scenarios to watch', 'Reading order']

function rowKind(heading: string, isNumbered: boolean): SearchRow['kind'] {
  if (heading === 'Glossary') return 'term'
  if (/^In Apache.s source$/.test(heading)) return 'list'
  return isNumbered && ['Errors', 'Operations'].includes(heading) ? 'name' : 'table'
}

/** @param drawn the drawings of earlier pages; each is found only on its first page */
function pageRows(
  { name: page, title, group }: Pick<SitePage, 'name' | 'title' | 'group'>,
  html: string,
  drawn: Set<string>,
): readonly SearchRow[] {
  const rows: SearchRow[] = []
  /** Returns the empty string, which takes the part out of the text around it. */
  const take = (kind: SearchRow['kind'], id: string, name: string, about: string, part: string): string => {
    rows.push({ kind, group, to: id === '' ? page : `${page}#${id}`, name, about, text: visibleText(part) })
    return ''
  }
  const content = html
    .slice(html.indexOf('<h1'))
    .replaceAll(aroundContent, '')
    // A drawing's footnotes repeat the rules' notes.
    .replaceAll(/<g class="footnotes">.*?<\/g>/g, '')
    .replaceAll(drawing, (_, id: string, name: string, svg: string) => {
      if (drawn.has(id)) return ''
      drawn.add(id)
      return take(
        svg.includes('class="poster') ? 'poster' : 'drawing',
        id,
        visibleText(name),
        `${title} › diagram`,
        svg,
      )
    })
    .replace(/<\/main>[^]*/, '')
  for (const section of content.split(/(?=<h[2-6] id=)/)) {
    const [, level, anchor = '', inner = '', body = ''] = /^<h(\d)(?: id="(.*?)")?>(.*?)<\/h\d>([^]*)/.exec(
      section,
    )!
    const heading = visibleText(inner)
    const about = level === '1' ? title : `${title} › ${heading}`
    const rest = body
      .replaceAll(tableRow, (_, id: string, row: string) => {
        const cells = row.split('</td>').filter((cell) => visibleText(cell) !== '')
        // A number, such as an error's, follows the name beside it.
        const named = cells.splice(0, /^-?\d+$/.test(visibleText(cells[0] ?? '')) ? 2 : 1)
        return take(
          rowKind(heading, named.length > 1),
          id,
          named.map(visibleText).toReversed().join(', '),
          about,
          cells.join(' · '),
        )
      })
      .replaceAll(rule, (_, id: string, text: string) => {
        for (const [, name = '', part = ''] of text.matchAll(clause)) take('clause', name, name, about, part)
        return take('rule', id, id, about, text)
      })
    if (level === '1') take('page', '', heading, title, rest)
    else if (page === 'log-messages.html') {
      // Its other headings only group the messages.
      if (level === '3') take('message', anchor, heading, title, rest)
    } else take(lists.includes(heading) ? 'list' : 'section', anchor, heading, title, rest)
  }
  return rows
}

const animationRows = (): readonly SearchRow[] =>
  chapters.map(({ id, title, tell }) => ({
    kind: 'film',
    group: 'basics',
    to: `index.html#chapter=${id}`,
    name: title,
    about: 'Animation',
    text: tell()
      .scenes.map((scene) => `${scene.title}: ${scene.text} ${scene.outcome ?? ''}`.trim())
      .join(' '),
  }))

const entities: Readonly<Record<string, string>> = {
  lt: '<',
  gt: '>',
  amp: '&',
  quot: '"',
  '#39': "'",
  nbsp: ' ',
}

export const visibleText = (html: string): string =>
  html
    .replaceAll(/<\/?(?:a|b|code|em|strong)\b[^>]*>/g, '')
    .replaceAll(/<[^>]*>/g, ' ')
    .replaceAll(/&(#?\w+);/g, (entity, name: string) => entities[name] ?? entity)
    .replaceAll(/\s+/g, ' ')
    .trim()
