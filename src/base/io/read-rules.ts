/** Reads the written rules from the README files of `spec/`. In the site, `fetched-pages.ts` replaces this file. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { decodeText } from '../text/decode-text.js'
import { readSpecPage, type RuleText } from '../rules/spec-page.js'

export interface Rule extends RuleText {
  /** The file that defines it, from the project's root. */
  readonly file: string
}

let all: ReadonlyMap<string, Rule> | undefined

/** Every rule of `spec/`, by id. */
export function rules(): ReadonlyMap<string, Rule> {
  all ??= readRules(findRoot())
  return all
}

export const editionPattern = /(?<=\*\*edition )\d+(?=\*\*)/

/** The edition that the spec's first page names. */
export function readSpecEdition(): number {
  const [edition] = editionPattern.exec(specPage('spec/README.md')) ?? []
  if (edition === undefined) throw new Error('spec/README.md names no edition; expected **edition N**')
  return Number(edition)
}

/** A rule's text for a terminal: all lines but the first are indented. */
export function indentedText(id: string, indent: number): string {
  return (rules().get(id)?.text ?? '').replaceAll(/\n(?=.)/g, `\n${' '.repeat(indent)}`)
}

/** The rules of another checkout, by id. */
export function readRules(root: string): ReadonlyMap<string, Rule> {
  const pages = readdirSync(join(root, 'spec'), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('README.md'))
    .map((path) => `spec/${path.replaceAll('\\', '/')}`)
    .sort()
  return new Map(
    pages.flatMap((file) =>
      readSpecPage(specPage(file, root)).rules.map((rule) => [rule.id, { ...rule, file }]),
    ),
  )
}

/** The text of a page. @param path from the project's root */
export const specPage = (path: string, root = findRoot()): string =>
  decodeText(readFileSync(join(root, path)))

/** The project's root: the first folder above this file, built or not, that has the spec. */
export function findRoot(): string {
  let folder = dirname(fileURLToPath(import.meta.url))
  while (!existsSync(join(folder, 'spec', 'service', 'README.md'))) {
    const above = dirname(folder)
    if (above === folder) throw new Error(`no spec/service/README.md above ${fileURLToPath(import.meta.url)}`)
    folder = above
  }
  return folder
}
