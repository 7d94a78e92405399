/** Builds the site's pages from the repository's files. A pure function: files in, files out. */
import { escape } from '../diagram/svg.js'
import type { SpecIndex } from '../base/rules/spec-index.js'
import { chapters } from './film/chapters/index.js'
import { homePage } from './home-page.js'
import { drawnInText, inlineDiagram } from './inline-diagram.js'
import { machineFigures } from './machine-figures.js'
import { withContents } from './page-contents.js'
import { pageFrame } from './page-frame.js'
import { plainText } from './plain-text.js'
import { type Rendering, renderMarkdown } from './render-markdown.js'
import { ruleNotes } from './rule-notes.js'
import { openedScenarios, scenarioSection } from './scenario-links.js'
import { searchRows } from './search-rows.js'
import { isPicture, siteLink, type SiteLinks } from './site-links.js'
import { movedPages, programPages, type SitePage, sitePages } from './site-pages.js'

/** The checkout's files. */
export interface SiteSources {
  /** Throws for a file that isn't there. */
  read(path: string): string
  has(path: string): boolean
  /** The names in `docs/diagrams`. */
  readonly diagrams: readonly string[]
  /** Counterexamples, walks and traces that are kept: paths. */
  readonly scenarios: readonly string[]
  /** Whether the site has the API's pages, in `api/`. */
  readonly hasApi: boolean
  /** The published site's address, with a slash at its end. Previews of links need it; the pages work without it. */
  readonly address: string | undefined
}

/** Files of the site by name. Throws an Error for a broken link. */
export function buildSite(sources: SiteSources, index: SpecIndex): ReadonlyMap<string, string> {
  const links: SiteLinks = { files: new Set(), has: (path) => sources.has(path) }
  const site = new Map<string, string>()
  for (const page of sitePages) site.set(page.name, specPage(page, sources, index, links))
  const { address } = sources
  site.set(
    'index.html',
    pageFrame(homePage(index, abstracts(sources), drawnIn(sources), sources.hasApi), address),
  )
  const about = 'A file of zoospec: a specification of Apache ZooKeeper that runs.'
  site.set(
    'source.html',
    pageFrame({ title: 'Source', name: 'source.html', about, main: sourceMain }, address),
  )
  for (const { name, title, about } of programPages)
    site.set(
      `${name}.html`,
      pageFrame(
        { title, name: `${name}.html`, about, main: programMain(sources), scripts: [`${name}.js`] },
        address,
      ),
    )
  site.set('search.json', JSON.stringify(searchRows(index, sources.read, site)))
  for (const name of sources.diagrams.filter((each) => each.startsWith('spec-')))
    site.set(
      `diagrams/${name.slice('spec-'.length)}`,
      inlineDiagram(sources.read(`docs/diagrams/${name}`), 'shown'),
    )
  for (const path of sources.scenarios) site.set(`opened/${path.replace(/^.*\//, '')}`, sources.read(path))
  for (const [name, text] of openedScenarios(index, sources)) site.set(name, text)
  const named = index.rules.flatMap(({ places }) =>
    Object.values(places)
      .flat()
      .map(({ path }) => path),
  )
  // The validator of traces reads the table of errors from the source of a page.
  for (const path of new Set([...links.files, ...named, ...sitePages.map(({ source }) => source)]))
    site.set(isPicture(path) ? path : `source/${path}.txt`, sources.read(path))
  // A guide keeps its own address.
  for (const name of movedPages.filter((each) => !sources.has(`docs/${each}.md`)))
    site.set(`source/docs/${name}.md.txt`, sources.read(`docs/machines/${name}.md`))
  return site
}

const sourceMain = '<h1 id="file">Source</h1>\n<div id="source" aria-live="polite"></div>\n'

/** The spec's machines that are drawn. */
const drawnIn = ({ diagrams }: Pick<SiteSources, 'diagrams'>): readonly string[] =>
  diagrams.flatMap((name) => /^spec-(.*)\.svg$/.exec(name)?.[1] ?? [])

/** Passes the names of the drawings and counterexamples to the page's script. */
function programMain({ diagrams, scenarios }: SiteSources): string {
  const files = scenarios.filter((path) => !path.includes('/walks/')).map((path) => path.replace(/^.*\//, ''))
  return `<div id="explorer" data-diagrams="${drawnIn({ diagrams }).join(' ')}" data-opened="${files.join(' ')}"><noscript><p>This page needs JavaScript.</p></noscript></div>\n`
}

function specPage(page: SitePage, sources: SiteSources, index: SpecIndex, links: SiteLinks): string {
  const { name, title, source, subsystem } = page
  const rules = new Map(index.rules.map((rule) => [rule.id, rule]))
  const rendering: Rendering = {
    belowRule: (id) => ruleNotes(rules.get(id)!),
    programCalled: playedAt,
    linkOf(id) {
      const rule = rules.get(id)
      return rule && `${rule.subsystem}.html#${id}`
    },
    href: (address) => siteLink(address, source, links),
    image(address, text) {
      if (/\.(png|gif)$/.test(address)) return `<img src="${address}" alt="${escape(text)}">`
      const file = siteLink(address, source, links)?.replace('source.html#', '')
      if (file === undefined) throw new Error(`${source}: there is no picture ${address}`)
      return drawnInText(sources.read(file), file, text)
    },
  }
  const markdown = sources.read(source)
  const scenarios = subsystem === undefined ? '' : scenarioSection(subsystem, index, sources)
  const aside = subsystem === undefined ? [] : machineFigures(subsystem, sources, markdown)
  return pageFrame(
    {
      title,
      name,
      about: firstSentences(markdown),
      main: withContents(renderMarkdown(markdown, rendering) + scenarios, aside.length > 0),
      ...(aside.length === 0 ? {} : { aside: aside.join('\n') }),
    },
    sources.address,
  )
}

/** Descriptions longer than this are cut by search engines. */
const longest = 200

/** The beginning of a page's first paragraph, in whole sentences. */
function firstSentences(markdown: string): string {
  const paragraph = markdown.split(/\n{2,}/).find((part) => /^[\p{L}`[*]/u.test(part)) ?? ''
  const [first = '', ...more] = plainText(paragraph).match(/.+?[.:?!](?=\s|$)|.+$/g) ?? []
  return more.reduce((text, next) => (text.length + next.length > longest ? text : text + next), first)
}

/** Interactive pages and the chapters of the film, by their titles. */
const played = new Map([
  ...chapters.map(({ id, title }): [string, string] => [title, `index.html#chapter=${id}`]),
  ...programPages.map(({ name, title }): [string, string] => [title, `${name}.html`]),
])

/** `Catching up, scene 4` opens the chapter at that scene. */
function playedAt(text: string): string | undefined {
  const [, title = text, scene] = /^(.*), scene (\d+)$/.exec(text) ?? []
  const address = played.get(title)
  return address === undefined || scene === undefined ? address : `${address}&amp;scene=${scene}`
}

/** A description of each subsystem: from the table in `spec/README.md`, or else from its page's title. */
const abstracts = ({ read }: SiteSources): ReadonlyMap<string, string> =>
  new Map([
    ...sitePages.map(({ title, source }): [string, string] => {
      const [heading = ''] = read(source).split('\n', 1)
      return [title, plainText(heading.replace(/^# (?:[^:]*: )?/, ''))]
    }),
    ...[...read('spec/README.md').matchAll(/^\| (?:\d+)? ?\| \[(\w+)\]\([^)]*\) \| (.*) \|$/gm)].map(
      ([, name = '', about = '']): [string, string] => [name, plainText(about)],
    ),
  ])
