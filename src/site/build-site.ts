/** The static site generator: a pure function from the repository's files to the site's. `tools/build/write-site.ts` does the I/O. */
import { overviewFile } from '../diagram/overview/overviews.js'
import { escapeMarkup } from '../base/text/escape-markup.js'
import { collectMarks } from '../base/rules/apache-marks.js'
import { formatLabel } from '../base/rules/rule-clauses.js'
import type { SpecIndex, IndexedRule, Place, PlaceKind } from '../base/rules/spec-index.js'
import {
  drawingsOf,
  fold,
  foldFullDiagram,
  machineFiles,
  fullDiagramsOf,
  savableDrawing,
  specMachinesOf,
  titleOf,
  withOverviews,
} from './drawn-machines.js'
import { chapters } from './animation/chapters/index.js'
import { homePage } from './home-page.js'
import { legibleWidth } from './inline-diagram.js'
import { outlineOf } from './outline.js'
import { type PageContent, pageFrame } from './page-frame.js'
import { linkClasses, plainText, type Rendering, renderMarkdown } from './render-markdown.js'
import { openedScenarios, scenarioSection, scenarioLinks } from './scenario-links.js'
import { searchRows } from './search/search-rows.js'
import { layOutSheet } from './sheet.js'
import { findSimplestDrawings } from './simplest-drawings.js'
import { isPicture, siteLink, type SiteLinks, sourceLink } from './site-links.js'
import {
  explorerTabs,
  programLinks,
  programPages,
  type SitePage,
  sitePages,
  tabAddress,
} from './site-pages.js'

/** The checkout's files. */
interface SiteSources {
  /** Throws for a file that isn't there. */
  read(path: string): string
  has(path: string): boolean
  /** The names in `docs/diagrams`. */
  readonly diagrams: readonly string[]
  /** Counterexamples, walks and traces that are kept: paths. */
  readonly scenarios: readonly string[]
  /** The published site's address, with a slash at its end. Previews of links need it; the pages work without it. */
  readonly address: string | undefined
}

/** Files of the site by name. Throws an Error for a broken link. */
export function buildSite(sources: SiteSources, index: SpecIndex): ReadonlyMap<string, string> {
  const links: SiteLinks = { files: new Set(), has: (path) => sources.has(path) }
  const site = new Map<string, string>()
  const simplest = findSimplestDrawings(sources.diagrams, (name) => sources.read(`docs/diagrams/${name}`))
  for (const name of simplest.values()) links.files.add(`docs/diagrams/${name}`)
  for (const page of sitePages) site.set(page.name, specPage(page, sources, index, links, simplest))
  const { address } = sources
  const fullDiagram = figure(overviewFile('composition'), sources, links)
  site.set(
    'index.html',
    pageFrame(homePage(index, abstracts(sources), drawnIn(sources), fullDiagram), address),
  )
  site.set('api/index.html', withoutApi)
  for (const [name, text] of machineFiles()) site.set(name, text)
  for (const name of sources.diagrams.filter((each) => each.endsWith('.md')))
    site.set(
      `machines/${name.replace(/md$/, 'mmd')}`,
      /```mermaid\s+([^]*?)```/.exec(sources.read(`docs/diagrams/${name}`))![1]!,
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
        {
          title,
          name: `${name}.html`,
          about,
          main: (name === 'explorer' ? tabs : '') + programMain(sources),
          scripts: [`${name}.js`],
        },
        address,
      ),
    )
  const marks = collectMarks(index.rules)
  const rows = searchRows(site).map((row) => ({ ...row, mark: marks[row.name]?.label }))
  site.set('search.json', JSON.stringify(rows))
  for (const name of sources.diagrams)
    if (/^(poster|overview)-/.test(name)) links.files.add(`docs/diagrams/${name}`)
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
  return site
}

/** `npm run site` replaces this page, and `zoospec explore` in a checkout serves typedoc's instead. */
const withoutApi = `<!doctype html>
<html lang="en"><title>API</title><meta http-equiv="refresh" content="0; url=../importing.html#the-apis-pages"></html>`

const tabs = `<nav class="explorer-tabs" aria-label="Explorer"><a href="explorer.html">Any model</a>
${explorerTabs.map(({ name, title }) => `<a href="${tabAddress(name)}">${title}</a>`).join('\n')}</nav>\n`

const sourceMain = '<h1 id="file">Source</h1>\n<div id="source" aria-live="polite"></div>\n'

/** The names of the full diagrams. */
const drawnIn = ({ diagrams }: Pick<SiteSources, 'diagrams'>): readonly string[] =>
  diagrams.flatMap((name) => /^poster-(.*)\.svg$/.exec(name)?.[1] ?? [])

/** Passes the names of the drawings and counterexamples to the page's script. */
function programMain({ diagrams, scenarios }: SiteSources): string {
  const files = scenarios.filter((path) => !path.includes('/walks/')).map((path) => path.replace(/^.*\//, ''))
  return `<div id="explorer" data-diagrams="${drawnIn({ diagrams }).join(' ')}" data-opened="${files.join(' ')}"><noscript><p>This page needs JavaScript.</p></noscript></div>\n`
}

function specPage(
  page: SitePage,
  sources: SiteSources,
  index: SpecIndex,
  links: SiteLinks,
  simplest: ReadonlyMap<string, string>,
): string {
  const { name, title, source, subsystem } = page
  const rules = new Map(index.rules.map((rule) => [rule.id, rule]))
  const rendering: Rendering = {
    belowRule: (id) => ruleNotes(rules.get(id)!, simplest),
    programCalled: (text) => played.get(text),
    linkOf(id) {
      const rule = rules.get(id)
      return rule && `${rule.subsystem}.html#${id}`
    },
    href: (address) => siteLink(address, source, links),
    linkOfPath: (path) => siteLink(path, '.', links),
    image(address, text) {
      if (/\.(png|gif)$/.test(address)) return `<img src="${address}" alt="${escapeMarkup(text)}">`
      const file = siteLink(address, source, links)?.replace('source.html#', '')
      if (file === undefined) throw new Error(`${source}: there is no picture ${address}`)
      return savableDrawing(sources.read, file, text)
    },
  }
  const markdown = sources.read(source)
  const scenarios = subsystem === undefined ? '' : scenarioSection(subsystem, index, sources)
  // A picture right after the first paragraph opens the page, and the full diagrams then stay where the text has them.
  const hasOwnPicture = /^!\[.*\/pictures\//.test(markdown.split('\n\n')[2] ?? '')
  const fullDiagrams =
    subsystem === undefined || hasOwnPicture
      ? []
      : withOverviews(fullDiagramsOf(subsystem, sources.diagrams), sources.diagrams)
  const aside = subsystem === undefined ? undefined : machineFigures(subsystem, sources, links)
  // The full diagrams follow the first paragraph, so the text doesn't repeat them.
  const text = markdown.replaceAll(/^!\[.*\]\(.*\/(.*)\)$/gm, (picture, file: string) =>
    fullDiagrams.includes(file) ? '' : picture,
  )
  const rendered = renderMarkdown(text, rendering)
  const html =
    name === 'zab-on-one-sheet.html' ? layOutSheet(rendered, collectMarks(index.rules)) : rendered + scenarios
  const end = (subsystem === undefined ? /^[^]*?<\/h1>/ : /^[^]*?<\/p>/).exec(html)![0].length
  const outline = outlineOf(html, aside !== undefined)
  const contents = outline === '' ? '' : `<nav class="contents" aria-label="On this page">${outline}</nav>`
  const opening = `${html.slice(0, end)}\n${contents}`
  const main =
    aside === undefined
      ? opening + html.slice(end)
      : `<div class="opening">${opening}${fullDiagramFigures(fullDiagrams, sources, links)}</div>\n<div class="text">${html.slice(end)}</div>`
  return pageFrame({ title, name, about: firstSentences(markdown), main, aside, outline }, sources.address)
}

/** Descriptions longer than this are cut by search engines. */
const maxDescriptionLength = 200

/** The beginning of a page's first paragraph, in whole sentences. */
function firstSentences(markdown: string): string {
  const paragraph = markdown.split(/\n{2,}/).find((part) => /^[\p{L}`[*]/u.test(part)) ?? ''
  const [first = '', ...more] = plainText(paragraph).match(/.+?[.:?!](?=\s|$)|.+$/g) ?? []
  return more.reduce(
    (text, next) => (text.length + next.length > maxDescriptionLength ? text : text + next),
    first,
  )
}

/** Interactive pages and the chapters of the animation, by their titles. */
const played = new Map([
  ...chapters.map(({ id, title }): [string, string] => [title, `index.html#chapter=${id}`]),
  ...programLinks.map(({ address, title }): [string, string] => [title, address]),
])

/** A description of each subsystem by its page: from the table in `spec/README.md`, or else from its page's title. */
const abstracts = ({ read }: SiteSources): ReadonlyMap<string, string> =>
  new Map([
    ...sitePages.map(({ name, source }): [string, string] => {
      const [heading = ''] = read(source).split('\n', 1)
      return [name, plainText(heading.replace(/^# (?:[^:]*: )?/, ''))]
    }),
    ...[...read('spec/README.md').matchAll(/^\| (?:\d+)? ?\| \[(\w+)\]\([^)]*\) \| (.*) \|$/gm)].map(
      ([, name = '', about = '']): [string, string] => [`${name}.html`, plainText(about)],
    ),
  ])

/** A drawing of `docs/diagrams`, under its own title or a given one. */
function figure(file: string, { read }: SiteSources, links: SiteLinks, title?: string): string {
  const path = `docs/diagrams/${file}`
  links.files.add(path)
  return savableDrawing(read, path, title ?? titleOf(read(path)))
}

/** Shows the first picture, and folds the others so that the rules begin soon. */
const fullDiagramFigures = (files: readonly string[], sources: SiteSources, links: SiteLinks): string =>
  files
    .map((file, at) => {
      const html = `<div class="drawings">${figure(file, sources, links)}</div>`
      return at === 0 ? html : foldFullDiagram(titleOf(sources.read(`docs/diagrams/${file}`)), html)
    })
    .join('\n')

/** The drawings with all transitions of a subsystem's machines; undefined if it has no machine. */
function machineFigures(subsystem: string, sources: SiteSources, links: SiteLinks): PageContent['aside'] {
  const files = specMachinesOf(subsystem).flatMap((each) => drawingsOf(each, sources.diagrams))
  if (files.length === 0) return undefined
  const figures = files.map((file) =>
    figure(file, sources, links, `${file.slice('spec-'.length, -'.svg'.length)}, all transitions`),
  )
  return {
    html: fold(
      'State machines, with all transitions',
      `${referenceLegend}\n<div class="drawings">${figures.join('\n')}</div>`,
    ),
    width: Math.max(...files.map((file) => legibleWidth(sources.read(`docs/diagrams/${file}`)))),
  }
}

const referenceLegend = `<details class="key"><summary>How to read the diagrams</summary>
<p>The diagrams above describe each transition in plain words. The following ones show the same machines with their events, conditions and actions:</p>
<dl>
<dt><b>EVENT</b> <i>#2</i></dt><dd>the event that starts a transition; the first of several whose condition holds is taken</dd>
<dt class="guard">[isQuorum]</dt><dd>its condition</dd>
<dt>/ sendAck</dt><dd>its effects</dd>
<dt class="id">SESSION-12</dt><dd>its rule; a click goes there</dd>
<dt>†</dt><dd>a step that Apache lacks or doesn't promise; see the note below the diagram</dd>
<dt>●→</dt><dd>the first state; a double border is an end</dd>
<dt class="dashed">any state</dt><dd>the transition is possible in all states around it</dd>
</dl></details>`

const kinds: Readonly<Record<PlaceKind, readonly [one: string, more: string]>> = {
  machine: ['machine', 'machines'],
  code: ['place in the code', 'places in the code'],
  test: ['test', 'tests'],
  scenario: ['scenario', 'scenarios'],
  case: ['conformance case', 'conformance cases'],
}

/** The notes below a rule: the code, tests and scenarios that carry the rule. */
function ruleNotes(
  { id, clauses, places, transitions, without }: IndexedRule,
  simplest: ReadonlyMap<string, string>,
): string {
  const rows = (Object.keys(kinds) as PlaceKind[]).flatMap((kind) => {
    const found = places[kind]
    const why = without.find((each) => each.kind === kind)?.because
    if (found.length === 0)
      return why === undefined
        ? []
        : [[kinds[kind][0], `<span class="none">none: ${escapeMarkup(why)}</span>`]]
    return [
      [
        kinds[kind][found.length === 1 ? 0 : 1],
        found.map((place) => placeLink(place) + linksOf(place)).join(' '),
      ],
    ]
  })
  const counted = (Object.keys(kinds) as PlaceKind[])
    .filter((kind) => places[kind].length > 0)
    .map((kind) => `${places[kind].length} ${kinds[kind][places[kind].length === 1 ? 0 : 1]}`)
  const taken = transitions.length === 0 ? '' : ` data-transitions="${transitions.length}"`
  const files = Object.fromEntries([{ id }, ...clauses].map((each) => [each.id, simplest.get(each.id)]))
  const drawings = simplest.has(id) ? ` data-drawings="${escapeMarkup(JSON.stringify(files))}"` : ''
  const labels = `<p class="levels">${linkClasses(clauses.map(formatLabel).join(' · '))}</p>`
  return `${labels}<details class="carried"${taken}${drawings}><summary>${counted.join(', ') || 'only in prose'}</summary>
<dl>${rows.map(([name, what]) => `<dt>${name}</dt><dd>${what}</dd>`).join('\n')}</dl>
</details>
`
}

const linksOf = ({ path, isModelTest }: Place): string => {
  const links = isModelTest ? 'a model test, which takes a transition of this rule' : scenarioLinks(path)
  return links === '' ? '' : ` (${links})`
}

const placeLink = ({ path, line }: Place): string =>
  `<a class="place" href="${sourceLink(path, line)}">${escapeMarkup(path.replace(/^(spec|src|test)\//, ''))}:${line}</a>`
