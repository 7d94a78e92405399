/** The implementer's checklist: every clause in full, under its page and section. It is Markdown within HTML, for the site only. */
import { posix } from 'node:path'
import type { Clause } from '../../src/base/rules/rule-clauses.js'
import { escapeMarkup } from '../../src/base/text/escape-markup.js'
import { linkClasses, plainText, slug } from '../../src/site/render-markdown.js'
import { type SitePage, sitePages } from '../../src/site/site-pages.js'
import type { Rule } from './rule-forms.js'

export function formatChecklist(rules: readonly Rule[]): string {
  const pages = [...new Set(rules.map(({ prose }) => sitePages.find(({ source }) => source === prose)!))]
  const links = pages.map((page) => `<a href="#${anchorOf(page)}">${escapeMarkup(page.title)}</a>`)
  return blocks(
    '<article class="checklist">',
    `<nav aria-label="Parts of the checklist">${links.join(' ')}</nav>`,
    ...pages.map((page) => formatPage(page, rules)),
    '</article>',
  )
}

const anchorOf = ({ title }: SitePage): string => `checklist-${slug(title)}`

function formatPage(page: SitePage, all: readonly Rule[]): string {
  // A page lists a request's checks in their order, which isn't always that of the ids.
  const rules = all.filter(({ prose }) => prose === page.source).sort((a, b) => a.line - b.line)
  const leadIns = new Map(rules.map(({ section }) => [section.heading, section.leadIn]))
  const sections = [...leadIns].map(([heading, leadIn]) =>
    blocks(
      `<section><h4><a href="${page.name}#${slug(heading)}">${escapeMarkup(plainText(heading))}</a></h4>`,
      leadIn.replace(/^\*Class: \w+\.\*$/m, ''),
      ...rules.filter(({ section }) => section.heading === heading).map(formatRule),
      '</section>',
    ),
  )
  return blocks(
    `<section><h3 id="${anchorOf(page)}">${escapeMarkup(page.title)}</h3>`,
    moveLinks(blocks(...sections), page.source),
    '</section>',
  )
}

const formatRule = ({ clauses, deviations, notes }: Rule): string =>
  blocks(
    '<div class="listed-rule">',
    ...clauses.map(formatClause),
    ...deviations.map((note) => `> Deviation: ${note}`),
    ...notes.filter((note) => note.startsWith('Repair: ')).map((note) => `> ${note}`),
    '</div>',
  )

function formatClause({ id, level, class: name, text }: Clause): string {
  const label = `<p class="levels">${id} ${level}, ${linkClasses(name ?? 'no class')}</p>`
  return blocks(`<div class="requirement" data-class="${name ?? ''}">${label}<div>`, text, '</div></div>')
}

/** Code can look like a link, so it is matched first. */
const codeOrLink = /`[^`\n]+`|!?(\[[^\]]*\])\((?![a-z]+:)([^)#]*)/g

/** Makes a page's links relative to `dist/`, where the checklist is written. Pictures become links. */
const moveLinks = (markdown: string, source: string): string =>
  markdown.replaceAll(codeOrLink, (match, text: string | undefined, path: string) => {
    if (text === undefined) return match
    const file = path === '' ? source : posix.join(posix.dirname(source), path)
    return `${text}(../${file}`
  })

/** Markdown within HTML needs empty lines around it. */
const blocks = (...parts: readonly string[]): string => parts.join('\n\n')
