/** The site's files by themselves: each rule has its anchor, and no link leads nowhere. */
// runner: computes, needs site
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import test from 'ava'
import type { SpecIndex } from '../../src/base/rules/spec-index.js'
import { chapters } from '../../src/site/animation/chapters/index.js'
import { runnables } from '../../src/site/run/runnables.js'
import { explorerTabs, programPages, sitePages, tabAddress } from '../../src/site/site-pages.js'

const site = 'dist/site/'
const pages = new Map(
  readdirSync(site)
    .filter((name) => name.endsWith('.html'))
    .map((name) => [name, readFileSync(site + name, 'utf8')]),
)
const { rules } = JSON.parse(readFileSync('dist/spec-index.json', 'utf8')) as SpecIndex

test('each rule and each clause has an anchor on the page of its subsystem, once', (t) => {
  t.true(rules.length > 400)
  for (const { id: rule, clauses, subsystem } of rules)
    for (const id of new Set([rule, ...clauses.map((each) => each.id)]))
      t.is(pages.get(`${subsystem}.html`)?.split(`id="${id}"`).length, 2, id)
})

test('the checklist has the whole text of each clause in its page’s order, and the guides link to it', (t) => {
  const letters = (html: string) => html.replaceAll(/<[^>]*>|&#?\w+;|[^a-z]/gi, '')
  const listed = pages.get('traceability.html')!.split('<div class="requirement"').slice(1)
  const clauses = [...new Set(rules.map(({ subsystem }) => subsystem))]
    .flatMap((name) =>
      rules.filter(({ subsystem }) => subsystem === name).sort((a, b) => a.place.line - b.place.line),
    )
    .flatMap((rule) => rule.clauses)
  t.is(listed.length, clauses.length)
  for (const [at, { id, text }] of clauses.entries())
    t.true(letters(listed[at]!).includes(letters(text.replaceAll(/\]\([a-z.#][^)]*\)|```\w+|[<>]/g, ''))), id)
  t.true(pages.get('writing-a-server.html')!.includes('href="traceability.html?class=Essential"'))
})

test('each link leads to a page, and to what it names there', (t) => {
  const dead: string[] = []
  for (const [name, html] of pages)
    for (const [, href = ''] of html.matchAll(/<a [^>]*href="([^"]+)"/g)) {
      if (/^[a-z]+:/.test(href)) continue
      const [file = '', anchor] = href.replaceAll('&amp;', '&').split('#')
      const target = file === '' ? name : file.replace(/\?(class=\w+|drawing)$/, '')
      if (!isThere(target, anchor)) dead.push(`${name}: ${href}`)
    }
  t.deepEqual(dead, [])
})

test('a link to a guide leads to a page, and not to its Markdown', (t) => {
  const links = [...pages.values()].flatMap((html) => html.match(/source\.html#docs\/[\w-]+\.md/g) ?? [])
  t.deepEqual([...new Set(links)], [])
})

test('no link to diagrams opens Markdown', (t) => {
  const links = [...pages.values()].flatMap(
    (html) => html.match(/source\.html#docs\/(machines|diagrams)\/[\w-]+\.md/g) ?? [],
  )
  t.deepEqual([...new Set(links)], [])
})

test('the page of diagrams has every drawing of a machine and every poster, once', (t) => {
  const html = pages.get('diagrams.html')!
  for (const name of readdirSync('docs/diagrams').filter((each) => /^(spec|src|poster)-/.test(each)))
    t.is(html.split(`href="docs/diagrams/${name}" download`).length, 2, name)
})

test('the sidebar marks each page, once', (t) => {
  for (const name of [
    ...sitePages.map((page) => page.name),
    ...programPages.map((page) => `${page.name}.html`),
  ])
    t.is(pages.get(name)!.split(`href="${name}" aria-current`).length, 2, name)
})

test('a page of rules has its first paragraph before any drawing, and the tree’s then shows a tree', (t) => {
  for (const { name } of sitePages.filter(({ subsystem }) => subsystem !== undefined))
    t.true(/<\/h1>\s*<p>\w/.test(pages.get(name)!), name)
  t.is(/id="drawing-(.*?)"/.exec(pages.get('tree.html')!)![1], 'tree')
})

test('a rule shows its deviation once', (t) => {
  const [rule] = /<section class="rule" id="SESSION-31"[^]*?<\/section>/.exec(pages.get('session.html')!)!
  t.is(rule.match(/Deviation:/g)?.length, 1)
})

test('a deviation’s issue is a link, below its rule and in the lists', (t) => {
  const link = '<a href="https://issues.apache.org/jira/browse/ZOOKEEPER-5094">'
  for (const name of ['broadcast', 'deviations']) t.true(pages.get(`${name}.html`)!.includes(link), name)
})

test('a file’s path in a rule is a link', (t) => {
  const sections = [...pages.values()]
    .flatMap((html) => html.match(/<section class="rule"[^]*?<\/section>/g) ?? [])
    .join('')
  t.true(sections.includes('<a href="index.html#file=pravega-66.txt">docs/bugs/pravega-66.txt</a>'))
  t.is(sections.replaceAll(/<a .*?<\/a>/g, '').match(/docs\/\S+\.md/g), null)
})

test('each thing that the search finds has its place', (t) => {
  const found = JSON.parse(readFileSync(`${site}search.json`, 'utf8')) as { to: string; name: string }[]
  const dead = found.filter(({ to }) => !isThere(...(to.split('#') as [string, string])))
  t.deepEqual(dead, [])
  t.is(found.find(({ name }) => name === 'NoNode, -101')?.to, 'wire.html#errors.-101')
})

function isThere(target: string, anchor: string | undefined): boolean {
  if (explorerTabs.some(({ name }) => tabAddress(name) === target)) return true
  if (anchor === undefined) return existsSync(site + target)
  if (target === 'source.html' && anchor !== 'main')
    return existsSync(`${site}source/${anchor.replace(/:\d+$/, '')}.txt`)
  const file = new URLSearchParams(anchor).get('file')
  if (file !== null) return existsSync(`${site}opened/${file}`)
  const fullDiagram = new URLSearchParams(anchor).get('poster')
  if (fullDiagram !== null) return runnables.has(fullDiagram)
  const chapter = new URLSearchParams(anchor).get('chapter')
  if (chapter !== null) return chapters.some(({ id }) => id === chapter)
  return pages.get(target)?.includes(`id="${anchor}"`) === true
}
