/**
 * Finds the forms of each rule by its id: the prose that defines it, and its machines, code, tests, scenarios and cases.
 * Pure: files in, findings out.
 */
import { parseRule, type RuleParts } from '../../src/base/rules/rule-clauses.js'
import { readSpecPage } from '../../src/base/rules/spec-page.js'
import type { Place } from '../../src/base/rules/spec-index.js'
import { type FileKind, findPlaces, kindOf, ruleId, type SourceFile } from './find-places.js'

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
  /** One place for each file, sorted by path. */
  readonly places: Readonly<Record<Form, readonly Place[]>>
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

/** The five subsystems. Their rules all bind a server, even the invariants, which no single place of the code implements. */
const ofServer: ReadonlySet<string> = new Set(['ELECTION', 'BROADCAST', 'SESSION', 'WATCHER', 'ACL'])

/** These scenarios steer several servers step by step, and only the spec's machines play them. */
const runsOnSpecAlone = /^spec\/(election|ensemble|reconfiguration|restoration)\//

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
  const uses = new Map<string, { kind: FileKind; place: Place }[]>([...defined.keys()].map((id) => [id, []]))
  const undefinedIds: { id: string; path: string }[] = []
  for (const file of sorted) {
    for (const id of new Set(file.text.match(ruleId)))
      if (known.has(familyOf(id)) && !defined.has(id)) undefinedIds.push({ id, path: file.path })
    const kind = kindOf(file.path)
    if (kind !== undefined)
      for (const [id, place] of findPlaces(file, kind)) uses.get(id)?.push({ kind, place })
  }

  const rules = [...defined].map(([id, { parts, line, section, paths }]): Rule => {
    const named = (wanted: FileKind) =>
      uses.get(id)!.flatMap(({ kind, place }) => (kind === wanted ? [place] : []))
    // A rule that nothing implements, such as an invariant of the proof, can only be tested on the spec.
    const isOfSpecAlone = named('code').length === 0 && !ofServer.has(familyOf(id))
    return {
      id,
      ...parts,
      text: firstWords(parts.clauses[0]!.text),
      prose: paths[0] ?? '',
      line,
      section,
      places: {
        machine: named('machine'),
        code: named('code'),
        test: [...named('test'), ...(isOfSpecAlone ? named('specTest') : [])],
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
 * A case or a scenario that runs on the server can stand in for the test.
 */
function lacksOf({ id, places, clauses }: Rule): readonly Form[] {
  const needsCase = seenOutside.has(familyOf(id)) || clauses.some((clause) => clause.class === 'Essential')
  const isPlayed = places.case.length > 0 || places.scenario.some(({ path }) => !runsOnSpecAlone.test(path))
  const isNeeded = { machine: true, code: true, test: !isPlayed, scenario: false, case: needsCase }
  return forms.filter((form) => isNeeded[form] && places[form].length === 0)
}

/** The prefix of an id. */
export function familyOf(id: string): string {
  return id.slice(0, id.lastIndexOf('-'))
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
