/** Renders a page of Markdown as HTML. Each rule and each clause has its id as anchor, and each mentioned id links there. */
import { Marked, type Tokens } from 'marked'
import { escapeMarkup } from '../base/text/escape-markup.js'
import { classes, ruleOfClause } from '../base/rules/rule-clauses.js'
import { readSpecPage } from '../base/rules/spec-page.js'
import { issueAddress, issuePattern } from '../base/rules/apache-issues.js'

export interface Rendering {
  /** The notes below a rule's text. */
  belowRule(id: string): string
  /** The address of an interactive page or an animation by its title; undefined if there is none. */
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
        return `<a href="${escapeMarkup(to)}">${this.parser.parseInline(tokens)}</a>`
      },
      em({ tokens, text }) {
        const [, prefix = '', name = ''] = /^(Class: )?(\w+)\.$/.exec(text) ?? []
        if (Object.hasOwn(classes, name)) return `<em class="class-mark">${prefix}${linkClasses(name)}.</em>`
        const program = rendering.programCalled(text)
        const inner = this.parser.parseInline(tokens)
        return program === undefined ? `<em>${inner}</em>` : `<a href="${program}">${inner}</a>`
      },
      image: ({ href, text }) => rendering.image(href, text),
      table(table) {
        const isProse = table.header.length > 2 && table.rows.flat().some(isLong)
        const labels = table.header.map(({ text }) => ` data-column="${escapeMarkup(plainText(text))}"`)
        const inner = ({ tokens }: Tokens.TableCell) => this.parser.parseInline(tokens)
        const cell = (each: Tokens.TableCell, column: number) =>
          `<td${isProse ? labels[column]! : ''}${isProse && isLong(each) ? ' class="long"' : ''}>${inner(each)}</td>`
        const head = table.header.map((each) => `<th>${inner(each)}</th>`).join('')
        const body = table.rows.map((row) => `<tr${anchorOf(row)}>${row.map(cell).join('')}</tr>`).join('\n')
        return `<div class="table${isProse ? ' prose' : ''}" tabindex="0"><table><thead><tr>${head}</tr></thead><tbody>${body}</tbody></table></div>\n`
      },
      code: ({ text }) => `<pre tabindex="0"><code>${escapeMarkup(text)}</code></pre>\n`,
    },
  })
  const render = (text: string) => marked.parser(marked.lexer(text))
  const parts = readSpecPage(markdown.replaceAll(notHere, '')).parts.map(({ id, markdown: part }) =>
    id === undefined ? render(part) : ruleSection(id, renderClauses(id, part, render), rendering),
  )
  return linkIds(parts.join(''), rendering)
}

/** Wraps each clause of a rule with its lists and tables. Notes stay outside. */
function renderClauses(rule: string, markdown: string, render: (markdown: string) => string): string {
  const blocks = markdown.split(/\n\n(?=\([a-z]\) |>)/).map((block) => {
    const html = render(block)
    if (block.startsWith('>')) return html
    const [, letter] = /^(?:\*\w+\.\* )?\(([a-z])\) /.exec(block) ?? []
    if (letter === undefined) return `<div class="clause">${html}</div>\n`
    const linked = html.replace(`(${letter})`, `<a class="letter" href="#${rule}${letter}">$&</a>`)
    return `<div class="clause" id="${rule}${letter}">${linked}</div>\n`
  })
  return blocks.join('')
}

/** Links each name of a conformance class in a label to its row in the table of classes. */
export const linkClasses = (label: string): string =>
  label.replaceAll(/\w+/g, (word) =>
    Object.hasOwn(classes, word)
      ? `<a href="spec.html#${rowAnchor('Conformance classes', word)}">${word}</a>`
      : word,
  )

const filePath = /(?<![\w/.-])(?:docs|spec|src|test|tools)\/[\w/.-]+\.[a-z]+(?:#[\w-]+)?/g

function ruleSection(id: string, html: string, { belowRule, linkOfPath }: Rendering): string {
  const linked = replaceInText(formatNotes(html) + belowRule(id), filePath, (path) => {
    const to = linkOfPath(path)
    return to === null ? path : `<a href="${escapeMarkup(to)}">${path}</a>`
  })
  return `<section class="rule" id="${id}"><a class="id" href="#${id}">${id}</a>\n${linked}</section>\n`
}

/** Gives a deviation's fields their own line, and links Apache's issues. */
const formatNotes = (html: string): string =>
  replaceInText(
    html.replaceAll('\nHarm: ', '<br>$&'),
    issuePattern,
    (issue) => `<a href="${issueAddress(issue)}">${issue}</a>`,
  )

/** Links each id of a rule or a clause in the text of some HTML. */
export const linkIds = (html: string, { linkOf }: Pick<Rendering, 'linkOf'>): string =>
  replaceInText(html, /\b[A-Z]+-\d+[a-z]?\b/g, (id) => {
    const rule = ruleOfClause(id)
    const to = linkOf(rule)?.replace(`#${rule}`, `#${id}`)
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
