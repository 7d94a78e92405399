/** Parses a rule's notes on Apache's deviations and on our repairs. `spec/README.md` has their notation. */
import { issuePattern } from '../../src/base/rules/apache-issues.js'
import { parseRule, splitNote } from '../../src/base/rules/rule-clauses.js'

/** Worst first. A note that withholds its details withholds its harm too. */
export const harms = ['loses data', 'grants access', 'unavailable', 'withheld', 'detail'] as const
export type Harm = (typeof harms)[number]

/** The second line of a note. */
interface NoteFields {
  readonly harm: Harm
  /** Apache's methods, as `Class.method`. */
  readonly code: readonly string[]
  /** The name that all notes of one harmful bug share. */
  readonly bug: string | undefined
  /** The first release with the fix, of each line that has one. */
  readonly fixed: readonly string[]
  /** A counterexample's path in `docs/`. */
  readonly animation: string | undefined
  readonly advice: string | undefined
}

export interface DeviationNote extends NoteFields {
  readonly rule: string
  readonly text: string
  /** The releases on which a run showed it. */
  readonly observed: readonly string[]
  /** The releases whose source shows it. */
  readonly read: readonly string[]
  readonly issues: readonly string[]
}

export interface RepairNote {
  readonly rule: string
  readonly text: string
}

type WrittenRule = Parameters<typeof parseRule>[0]

const listPattern = ({ source }: RegExp): string => `((?:${source})(?:, (?:${source}))*)`
const releases = listPattern(/\d+\.\d+\.\d+/)
const evidenceParts = [`Observed in ${releases}`, `[Rr]ead in ${releases}`, listPattern(issuePattern)]
const evidencePattern = new RegExp(`^${evidenceParts.map((part) => `(?:${part}(?:; |$))?`).join('')}$`)

const fieldsPattern = new RegExp(
  [
    `^Harm: (${harms.filter((harm) => harm !== 'withheld').join('|')})\\.`,
    ` Code: ${listPattern(/`(?:[A-Z]\w+\.)+[a-z]\w+`/)}\\.`,
    /(?: Bug: ([^.]+)\.)?/.source,
    `(?: Fixed: ${releases}\\.)?`,
    /(?: Animation: docs\/([\w/-]+\.txt)\.)?/.source,
    /(?: Advice: ([^:]+\.))?$/.source,
  ].join(''),
)

/** Throws an Error if a note lacks its evidence or a field, or has one in another form. */
export function parseDeviations(rule: WrittenRule): readonly DeviationNote[] {
  const notes = parseRule(rule).notes.filter((note) => /\bDeviation/.test(note))
  return notes.map((note) => {
    const [prose, fields] = splitNote(note)
    const [, text = '', evidence = ''] =
      /^Deviation: (?:\([a-z, ]+\) )?(.+\.) \(([^()]+)\)$/.exec(prose) ?? []
    const [, observed, read, issues] = evidencePattern.exec(evidence) ?? []
    if (observed === undefined && read === undefined)
      throw new Error(
        `${rule.id}: expected "Deviation: SENTENCES (Observed in RELEASES)" or another form of spec/README.md#notes-on-deviations, found "${note}"`,
      )
    return {
      rule: rule.id,
      text,
      observed: split(observed),
      read: split(read),
      issues: split(issues),
      ...parseFields(rule.id, fields, text === 'Details withheld.'),
    }
  })
}

function parseFields(id: string, line: string, isWithheld: boolean): NoteFields {
  const mismatch = (expected: string) =>
    new Error(`${id}: expected ${expected} (spec/README.md#notes-on-deviations), found "${line}"`)
  const [, harm = 'withheld', code, bug, fixed, animation, advice] = fieldsPattern.exec(line) ?? []
  if (isWithheld) {
    if (line !== '') throw mismatch('no second line in a withheld note')
  } else if (code === undefined) throw mismatch('a second line "Harm: HARM. Code: `Class.method`."')
  else if (harm === 'detail') {
    if (bug !== undefined) throw mismatch('no Bug in a detail')
  } else if (bug === undefined || advice === undefined) throw mismatch('Bug and Advice in a harmful note')
  return {
    harm: harm as Harm,
    code: split(code?.replaceAll('`', '')),
    bug,
    fixed: split(fixed),
    animation,
    advice,
  }
}

export const parseRepairs = (rule: WrittenRule): readonly RepairNote[] =>
  parseRule(rule)
    .notes.flatMap((note) => /^Repair: (.+)/.exec(note)?.[1] ?? [])
    .map((text) => ({ rule: rule.id, text }))

const split = (list: string | undefined): readonly string[] => list?.split(', ') ?? []
