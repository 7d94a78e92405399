/** Renders a page of Markdown as HTML. Each rule is a section with its id as anchor, and each mentioned id links to its rule. */
import { Marked, type Tokens } from 'marked'
import { escape } from '../diagram/svg.js'
import { ruleOfClause } from '../base/rules/rule-clauses.js'
import { readSpecPage } from '../base/rules/spec-page.js'

export interface Rendering {
  /** The notes below a rule's text. */
  belowRule(id: string): string
  /** The address of an interactive page or a film by its title; undefined if there is none. */
  programCalled(title: string): string | undefined
  /** The page and anchor of a rule; undefined if there is no such rule. */
  linkOf(id: string): string | undefined
  /** A link's address on the site; null for a broken link, which is an error. */
  href(address: string): string | null
  /** The address for a path of the repository; null if there is no such file. */
  linkOfPath(path: string): string | null
  /** A picture's HTML. */
  image(address: string, text: string): string
}

/** What only readers of the files need to know: how to get to these pages. */
const notHere = /<!-- repository -->[^]*?<!-- \/repository -->/g

/** A sentence, which a narrow column would break after each word. */
const isLong = ({ text }: Tokens.TableCell): boolean => plainText(text).length > 60

/** Throws an Error for a broken link. */
export function renderMarkdown(markdown: string, rendering: Rendering): string {
  let section = ''
  const rows = new Set<string>()
  const anchorOf = ([first]: readonly Tokens.TableCell[]): string => {
    const id = rowAnchor(section, first?.text ?? '')
    if (id === slug(section) || rows.has(id)) return ''
    rows.add(id)
    return ` id="${id}"`
  }
  const marked = new Marked({
    renderer: {
      heading({ tokens, depth, text }) {
        section = text
        return `<h${depth} id="${slug(text)}">${this.parser.parseInline(tokens)}</h${depth}>\n`
      },
      link({ href, tokens }) {
        const to = rendering.href(href)
        if (to === null) throw new Error(`broken link: ${href}`)
        return `<a href="${escape(to)}">${this.parser.parseInline(tokens)}</a>`
      },
      em({ tokens, text }) {
        const program = rendering.programCalled(text)
        const inner = this.parser.parseInline(tokens)
        return program === undefined ? `<em>${inner}</em>` : `<a href="${program}">${inner}</a>`
      },
      image: ({ href, text }) => rendering.image(href, text),
      table(table) {
        const isProse = table.header.length > 2 && table.rows.flat().some(isLong)
        const labels = table.header.map(({ text }) => ` data-column="${escape(plainText(text))}"`)
        const inner = ({ tokens }: Tokens.TableCell) => this.parser.parseInline(tokens)
        const cell = (each: Tokens.TableCell, column: number) =>
          `<td${isProse ? labels[column]! : ''}${isProse && isLong(each) ? ' class="long"' : ''}>${inner(each)}</td>`
        const head = table.header.map((each) => `<th>${inner(each)}</th>`).join('')
        const body = table.rows.map((row) => `<tr${anchorOf(row)}>${row.map(cell).join('')}</tr>`).join('\n')
        return `<div class="table${isProse ? ' prose' : ''}" tabindex="0"><table><thead><tr>${head}</tr></thead><tbody>${body}</tbody></table></div>\n`
      },
      code: ({ text }) => `<pre tabindex="0"><code>${escape(text)}</code></pre>\n`,
    },
  })
  const parts = readSpecPage(markdown.replaceAll(notHere, '')).parts.map(({ id, markdown: part }) => {
    const html = marked.parser(marked.lexer(part))
    return id === undefined ? html : ruleSection(id, html, rendering)
  })
  return linkIds(parts.join(''), rendering)
}

const filePath = /(?<![\w/.-])(?:docs|spec|src|test|tools)\/[\w/.-]+\.[a-z]+(?:#[\w-]+)?/g

function ruleSection(id: string, html: string, { belowRule, linkOfPath }: Rendering): string {
  const linked = replaceInText(html + belowRule(id), filePath, (path) => {
    const to = linkOfPath(path)
    return to === null ? path : `<a href="${escape(to)}">${path}</a>`
  })
  return `<section class="rule" id="${id}"><a class="id" href="#${id}">${id}</a>\n${linked}</section>\n`
}

/** Links each rule id in the text of some HTML. */
export const linkIds = (html: string, { linkOf }: Pick<Rendering, 'linkOf'>): string =>
  replaceInText(html, /\b[A-Z]+-\d+[a-z]?\b/g, (id) => {
    const to = linkOf(ruleOfClause(id))
    return to === undefined ? id : `<a class="id" href="${to}">${id}</a>`
  })

/** Replaces a pattern in the text of some HTML, except within links and drawings. */
function replaceInText(html: string, pattern: RegExp, replace: (match: string) => string): string {
  let inLink = 0
  return html
    .split(/(<[^>]*>)/)
    .map((part) => {
      if (/^<(a|svg) /.test(part)) inLink++
      else if (part === '</a>' || part === '</svg>') inLink--
      return part.startsWith('<') || inLink > 0 ? part : part.replaceAll(pattern, replace)
    })
    .join('')
}

/** The anchor of a heading, as GitHub makes it. */
export const slug = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
    .trim()
    .replaceAll(/\s/g, '-')

/** The anchor of a table's row, from its first cell; the heading's anchor if the cell is empty. */
const rowAnchor = (heading: string, first: string): string =>
  [slug(heading), slug(first)].filter((part) => part !== '').join('.')

/** Markdown as plain text: without marks and link addresses. */
export const plainText = (markdown: string): string =>
  markdown
    .replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replaceAll(/\*\*([^*]+)\*\*|(?<!\w)\*([^*\s][^*]*)\*(?!\w)/g, '$1$2')
    .replaceAll('`', '')
    .replaceAll(/\s+/g, ' ')
