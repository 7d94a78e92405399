/**
 * Parses a page of the spec into its rules and the rows of its tables. A rule begins with its id in bold at the start of a line, and ends
 * at the next rule or heading.
 */

interface PageLine {
  /** From 1. */
  readonly line: number
  readonly heading: string
}

export interface RuleText extends PageLine {
  readonly id: string
  /** Markdown without the id: every paragraph, list, table and code block, each paragraph on one line. */
  readonly text: string
  /** The conformance class of its section, or else of its page. */
  readonly defaultClass?: string
}

export interface TableRow extends PageLine {
  readonly cells: Readonly<Record<string, string>>
}

interface SpecPage {
  /** The page in chunks: the rules, and the text between them (with an undefined `id`). */
  readonly parts: readonly { readonly id?: string; readonly markdown: string }[]
  readonly rules: readonly RuleText[]
  readonly rows: readonly TableRow[]
}

/** @param text a README of `spec/`; line ends of Windows, blanks before them and a byte order mark are no part of it */
export function readSpecPage(text: string): SpecPage {
  const parts: { id?: string; lines: string[]; line: number; heading: string }[] = []
  const rows: TableRow[] = []
  let heading = ''
  let header: readonly string[] | null = null
  let isCode = false
  const page = plainLines(text)
  for (const [at, line] of page.entries()) {
    const [, title] = (!isCode && /^#+ (.*)/.exec(line)) || []
    const [, id, words = ''] = (!isCode && /^\*\*([A-Z]+-\d+)\*\*[ \t]*(.*)/.exec(line)) || []
    if (line.startsWith('```')) isCode = !isCode
    heading = title ?? heading
    if (id !== undefined) parts.push({ id, lines: [words], line: at + 1, heading })
    else if (title !== undefined || at === 0) parts.push({ lines: [line], line: at + 1, heading })
    else parts.at(-1)!.lines.push(line)

    const cells = isCode ? null : cellsOf(line)
    if (cells === null) header = null
    else if (header === null) header = cells
    else if (!cells.every((cell) => /^:?-+:?$/.test(cell)))
      rows.push({ line: at + 1, heading, cells: named(header, cells) })
  }
  return {
    parts: parts.map(({ id, lines }) => ({ ...(id !== undefined && { id }), markdown: lines.join('\n') })),
    rules: parts.flatMap(({ id, lines, line, heading: under }) => {
      if (id === undefined) return []
      const defaultClass = classAt(page, line)
      return [{ id, text: unwrapped(lines), line, heading: under, ...(defaultClass && { defaultClass }) }]
    }),
    rows,
  }
}

/** The last line `*Class: NAME.*` before a line: in its section, or before the page's first section. */
function classAt(page: readonly string[], line: number): string | undefined {
  const sections = page.slice(0, line).join('\n').split(/^## /m)
  return [...`${sections[0]!}\n${sections.at(-1)!}`.matchAll(/^\*Class: (\w+)\.\*$/gm)].at(-1)?.[1]
}

const plainLines = (text: string): readonly string[] => text.split('\n').map((line) => line.trimEnd())

/** Joins the lines of each paragraph and list item; tables, notes and code blocks don't change. */
function unwrapped(lines: readonly string[]): string {
  const joined: string[] = []
  let isCode = false
  let isOpen = false
  for (const line of lines) {
    const isFence = line.startsWith('```')
    const stands = isFence || isCode || line.trim() === '' || /^[|>]/.test(line)
    if (isOpen && !stands && !/^(- |\d+\. )/.test(line)) joined.push(`${joined.pop()!} ${line.trim()}`)
    else joined.push(isCode ? line : line.trimEnd())
    if (isFence) isCode = !isCode
    isOpen = !stands
  }
  return joined.join('\n').trim()
}

function cellsOf(line: string): readonly string[] | null {
  if (!line.startsWith('|')) return null
  return line
    .split(/(?<!\\)\|/)
    .slice(1, -1)
    .map((cell) => cell.trim().replaceAll('\\|', '|'))
}

const named = (header: readonly string[], cells: readonly string[]) =>
  Object.fromEntries(header.map((name, at) => [name, cells[at] ?? '']))
