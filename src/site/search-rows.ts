/** The index of the search: terms, guides, films, rules, and rows of tables. */
import type { SpecIndex } from '../base/rules/spec-index.js'
import { chapters } from './film/chapters/index.js'
import { plainText, rowAnchor, slug } from './render-markdown.js'
import { programPages, sitePages } from './site-pages.js'

/** A place of the site that can be found. Chapters are films, and the page that explains all terms. */
export interface SearchRow {
  readonly kind: 'term' | 'chapter' | 'guide' | 'rule' | 'table'
  readonly to: string
  readonly name: string
  readonly about: string
  readonly text: string
}

/** The page whose last table defines the terms. */
const glossary = 'docs/concepts.md'

const pageNames = new Map(sitePages.map(({ source, name }) => [source, name]))

/** @param read reads a file of the repository @param site the site's pages by name */
export const searchRows = (
  index: SpecIndex,
  read: (path: string) => string,
  site: ReadonlyMap<string, string>,
): readonly SearchRow[] => [
  ...termRows(read(glossary)),
  ...playedRows(),
  ...guideRows(read),
  ...ruleRows(index),
  ...tableRows(index, site),
]

function termRows(markdown: string): readonly SearchRow[] {
  const title = 'Glossary'
  const [, table = ''] = markdown.split(`## ${title}`)
  return [...table.matchAll(/^\| (?!term |---)(.*?) \| (.*) \|$/gm)].flatMap(([, terms = '', meaning = '']) =>
    terms.split(', ').map((name): SearchRow => ({
      kind: 'term',
      to: `${pageNames.get(glossary)!}#${rowAnchor(title, terms)}`,
      name,
      about: 'meaning',
      text: plainText(meaning),
    })),
  )
}

const playedRows = (): readonly SearchRow[] => [
  ...chapters.map(({ id, title }): SearchRow => ({
    kind: 'chapter',
    to: `index.html#chapter=${id}`,
    name: title,
    about: 'film',
    text: 'How ZooKeeper works',
  })),
  ...programPages.map(({ name, title, about }): SearchRow => ({
    kind: 'guide',
    to: `${name}.html`,
    name: title,
    about: 'try it',
    text: about,
  })),
]

/** Guides, findings and references, and their sections. */
const guideRows = (read: (path: string) => string): readonly SearchRow[] =>
  sitePages
    .filter(({ group, name }) => group !== 'rules' || name === 'variants.html')
    .flatMap(({ name, title, source }) => {
      const [beginning = '', ...sections] = read(source)
        .replaceAll(/^```[^]*?^```$|^\|.*$/gm, '')
        .split(/^## /m)
      const kind = source === glossary ? 'chapter' : 'guide'
      const first = plainText(beginning.replace(/^# .*$/m, '')).trim()
      return [
        { kind, to: name, name: title, about: 'guide', text: first },
        ...sections.map((section): SearchRow => {
          const [heading = '', ...lines] = section.split('\n')
          const text = plainText(lines.join('\n')).trim()
          return { kind, to: `${name}#${slug(heading)}`, name: plainText(heading), about: title, text }
        }),
      ]
    })

const ruleRows = ({ rules }: SpecIndex): readonly SearchRow[] =>
  rules.map(({ id, subsystem, heading, text }) => ({
    kind: 'rule',
    to: `${subsystem}.html#${id}`,
    name: id,
    about: heading,
    text: plainText(text),
  }))

/** Errors, operations, messages and bytes. */
const tableRows = ({ rows }: SpecIndex, site: ReadonlyMap<string, string>): readonly SearchRow[] =>
  rows.map(({ place, heading, cells }) => {
    const [first = '', second = ''] = Object.values(cells)
    const name = /^`?-?\d+`?$/.test(first) ? `${second} ${first}` : first
    const page = pageNames.get(place.path)!
    // The index may split a row that the page shows as one.
    const row = rowAnchor(heading, first)
    return {
      kind: 'table',
      to: `${page}#${site.get(page)!.includes(`id="${row}"`) ? row : slug(heading)}`,
      name: plainText(name),
      about: heading,
      text: plainText(
        Object.entries(cells)
          .slice(1)
          .map(([column, cell]) => `${column} ${cell}`)
          .join(', '),
      ),
    }
  })
