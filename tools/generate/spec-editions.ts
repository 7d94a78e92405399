/**
 * `npm run generate edition`: begins a new edition of the spec if a requirement has changed. `spec/editions.txt` has a digest of each
 * requirement under the edition that last changed it.
 */
import { hash } from 'node:crypto'
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { sourceHeading } from '../../src/base/io/apache-code.js'
import { editionPattern, rules, specPage } from '../../src/base/io/read-rules.js'
import { parseRule } from '../../src/base/rules/rule-clauses.js'
import { readSpecPage } from '../../src/base/rules/spec-page.js'

export const editionsFile = 'spec/editions.txt'
const removed = 'removed'

type Requirement = readonly [name: string, digest: string]

/** The pages that have rules, by path. */
export function readChapters(): ReadonlyMap<string, string> {
  const files = new Set([...rules().values()].map(({ file }) => file))
  return new Map([...files].map((file) => [file, specPage(file)]))
}

/** Notes, pictures, the targets of links and line breaks require nothing. */
const normalize = (markdown: string): string =>
  markdown
    .replaceAll(/^(>|!\[|\*Class: ).*/gm, '')
    .replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replaceAll(/\s+/g, ' ')
    .trim()

const digest = (text: string): string => hash('sha256', text).slice(0, 8)

/** A page's clauses, and the text between its rules, whose definitions and tables they rely on. Its introduction doesn't count. */
function listRequirements(file: string, page: string): readonly Requirement[] {
  const { rules: written, parts } = readSpecPage(page)
  const definitions = parts
    .slice(1)
    .filter(({ id, markdown }) => id === undefined && !markdown.startsWith(`## ${sourceHeading}`))
    .map(({ markdown }) => markdown.replaceAll(/^#.*/g, ''))
  return [
    [file, digest(normalize(definitions.join('\n')))],
    ...written
      .flatMap((rule) => parseRule(rule).clauses)
      .map((clause): Requirement => [clause.id, digest(`${clause.class} ${normalize(clause.text)}`)]),
  ]
}

export const findLastEdition = (editions: string): number => editions.match(/^edition \d+/gm)?.length ?? 0

/** The requirements that are new, changed or removed since the last edition. */
export function findChanges(editions: string, chapters: ReadonlyMap<string, string>): readonly Requirement[] {
  const before = new Map([...editions.matchAll(/^ +(\S+) (\w+)/gm)].map(([, name, value]) => [name!, value]))
  const now = new Map([...chapters].flatMap(([file, page]) => listRequirements(file, page)))
  return [...new Set([...now.keys(), ...before.keys()])]
    .map((name): Requirement => [name, now.get(name) ?? removed])
    .filter(([name, value]) => before.get(name) !== value)
}

export const formatEdition = (edition: number, changes: readonly Requirement[]): string =>
  `\nedition ${edition}\n${changes.map((change) => `  ${change.join(' ')}\n`).join('')}`

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const editions = readFileSync(editionsFile, 'utf8')
  const changes = findChanges(editions, readChapters())
  const edition = findLastEdition(editions) + (changes.length > 0 ? 1 : 0)
  if (changes.length > 0) appendFileSync(editionsFile, formatEdition(edition, changes))
  writeFileSync('spec/README.md', specPage('spec/README.md').replace(editionPattern, String(edition)))
}
