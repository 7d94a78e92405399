/**
 * Finds the forms of each rule by its id: the prose that defines it, and the machines, code, tests and scenarios that name it.
 * Pure: files in, findings out.
 */
import { parseRule, type RuleParts } from '../../src/base/rules/rule-clauses.js'
import { readSpecPage } from '../../src/base/rules/spec-page.js'

/** A file's path, relative to the checkout, and its text. */
export interface SourceFile {
  readonly path: string
  readonly text: string
}

/** The forms of a rule apart from its prose. */
export const forms = ['machine', 'code', 'test', 'scenario', 'case'] as const
export type Form = (typeof forms)[number]

/** A section of a page of rules. */
interface Section {
  readonly heading: string
  /** The Markdown between the heading and the first rule. */
  readonly leadIn: string
}

export interface Rule extends RuleParts {
  readonly id: string
  /** The rule's first words. */
  readonly text: string
  /** The page that defines it. */
  readonly prose: string
  readonly line: number
  readonly section: Section
  /** The files that name it, by form, sorted. */
  readonly files: Readonly<Record<Form, readonly string[]>>
}

export interface Traceability {
  /** In reading order. */
  readonly rules: readonly Rule[]
  /** Ids that are used but not defined, with their files. */
  readonly undefinedIds: readonly { readonly id: string; readonly path: string }[]
  /** Ids that are defined more than once, with their files. */
  readonly twice: readonly { readonly id: string; readonly paths: readonly string[] }[]
}

const families = [
  'TREE',
  'SESSION',
  'WATCHER',
  'ACL',
  'WIRE',
  'SERVICE',
  'FILES',
  'QUORUM',
  'ELECTION',
  'BROADCAST',
  'ENSEMBLE',
  'ANSWERS',
  'CLIENT',
]
/** Subsystems whose rules clients can observe; the others concern messages between servers. */
const seenOutside: ReadonlySet<string> = new Set(['TREE', 'SESSION', 'WATCHER', 'ACL', 'WIRE', 'SERVICE'])

/** The server's files. Code that compares, simulates, tests or displays doesn't implement rules. */
const server = /^src\/(base\/(io|platform|sasl|tls)|client|core|server(?!\/(admin|trace)\/))\/.*\.ts$/

/** Reads the files of a checkout. Ids with an unknown prefix are ignored. */
export function traceRules(files: readonly SourceFile[]): Traceability {
  const sorted = files.toSorted(inPageOrder)
  const defined = new Map<string, { parts: RuleParts; line: number; section: Section; paths: string[] }>()
  for (const { path, text } of sorted) {
    if (!/^spec\/.*README\.md$/.test(path)) continue
    const { parts, rules } = readSpecPage(text)
    for (const rule of rules) {
      const at = parts.findIndex(({ id }) => id === rule.id)
      const opening = parts.slice(0, at).findLast(({ id }) => id === undefined)?.markdown ?? ''
      const section = { heading: rule.heading, leadIn: opening.replace(/^#.*/, '') }
      const found = defined.get(rule.id)
      if (found === undefined)
        defined.set(rule.id, { parts: parseRule(rule), line: rule.line, section, paths: [path] })
      else found.paths.push(path)
    }
  }

  const known = new Set([...families, ...[...defined.keys()].map(familyOf)])
  const uses = new Map<string, Map<Form, string[]>>()
  const undefinedIds: { id: string; path: string }[] = []
  for (const { path, text } of sorted) {
    const form = formOf(path)
    const ids = new Set(
      [...text.matchAll(/\b([A-Z]+)-\d+\b/g)]
        .filter(([, family = '']) => known.has(family))
        .map(([id]) => id),
    )
    // A test's title can name a range of rules: `TREE-30 to TREE-69`.
    if (form === 'test') for (const id of runsOf(text, defined.keys())) ids.add(id)
    for (const id of ids) {
      if (!defined.has(id)) undefinedIds.push({ id, path })
      if (form === undefined) continue
      const byForm = uses.get(id) ?? new Map<Form, string[]>()
      uses.set(id, byForm.set(form, [...(byForm.get(form) ?? []), path]))
    }
  }

  const rules = [...defined].map(([id, { parts, line, section, paths }]): Rule => {
    const named = (form: Form) => uses.get(id)?.get(form) ?? []
    return {
      id,
      ...parts,
      text: firstWords(parts.clauses[0]!.text),
      prose: paths[0] ?? '',
      line,
      section,
      files: {
        machine: named('machine'),
        code: named('code'),
        test: named('test'),
        scenario: named('scenario'),
        case: named('case'),
      },
    }
  })
  const twice = [...defined].flatMap(([id, { paths }]) => (paths.length > 1 ? [{ id, paths }] : []))
  return { rules: [...rules].sort(inReadingOrder), undefinedIds, twice }
}

export interface MissingFormReason {
  readonly rule: string
  readonly form: Form
  readonly because: string
}

/** The forms that a rule lacks without a reason. */
export function holesOf(rule: Rule, reasons: readonly MissingFormReason[] = []): readonly Form[] {
  return lacksOf(rule).filter((form) => !reasons.some((one) => one.rule === rule.id && one.form === form))
}

/** Reasons that no longer apply: the form exists, or the rule doesn't. */
export function staleReasons(
  { rules }: Traceability,
  reasons: readonly MissingFormReason[],
): readonly MissingFormReason[] {
  const byId = new Map(rules.map((rule) => [rule.id, rule]))
  return reasons.filter(({ rule, form }) => {
    const found = byId.get(rule)
    return found === undefined || !lacksOf(found).includes(form)
  })
}

/**
 * The forms that a rule lacks. Each rule needs a machine, code and a test, and a conformance case if clients can observe it.
 * Scenarios and cases count as tests, because both run on the spec and the server.
 */
function lacksOf({ id, files, clauses }: Rule): readonly Form[] {
  const needsCase = seenOutside.has(familyOf(id)) || clauses.some((clause) => clause.class === 'Essential')
  return forms.filter((form) => {
    if (form === 'scenario' || (form === 'case' && !needsCase)) return false
    return (
      files[form].length === 0 &&
      (form !== 'test' || (files.scenario.length === 0 && files.case.length === 0))
    )
  })
}

/** The prefix of an id. */
export function familyOf(id: string): string {
  return id.slice(0, id.lastIndexOf('-'))
}

function runsOf(text: string, defined: Iterable<string>): string[] {
  const all = [...defined]
  return [...text.matchAll(/\b([A-Z]+)-(\d+) to \1-(\d+)\b/g)].flatMap(([, family, from, to]) =>
    all.filter((id) => {
      const number = Number(id.slice(id.lastIndexOf('-') + 1))
      return familyOf(id) === family && number >= Number(from) && number <= Number(to)
    }),
  )
}

function formOf(path: string): Form | undefined {
  if (/^spec\/.*\/scenarios\//.test(path)) return 'scenario'
  if (/^(spec\/.*\/cases|src\/conform\/suite\/(bytes|crashes))\//.test(path)) return 'case'
  // A variant names the rules that it breaks.
  if (/^spec\/variants\//.test(path)) return undefined
  if (/^spec\/.*\.ts$/.test(path)) return 'machine'
  if (server.test(path)) return 'code'
  if (/^test\/.*\.test\.ts$/.test(path)) return 'test'
  return undefined
}

/** Files in the order in which their subsystems are read. */
export function inPageOrder(a: { readonly path: string }, b: { readonly path: string }): number {
  return order(a.path) - order(b.path) || (a.path < b.path ? -1 : 1)
}

function order(path: string): number {
  const at = families.findIndex((family) => path.startsWith(`spec/${family.toLowerCase()}/`))
  return at === -1 ? families.length : at
}

function inReadingOrder(a: Rule, b: Rule): number {
  const family = familyOf(a.id)
  if (family !== familyOf(b.id))
    return rank(family) - rank(familyOf(b.id)) || (family < familyOf(b.id) ? -1 : 1)
  return Number(a.id.slice(family.length + 1)) - Number(b.id.slice(family.length + 1))
}

function rank(family: string): number {
  const at = families.indexOf(family)
  return at === -1 ? families.length : at
}

function firstWords(text: string): string {
  const [flat = ''] = text.split('\n', 1)
  if (flat.length <= 100) return flat
  return `${flat.slice(0, 100).replace(/\s+\S*$/, '')} …`
}
