/** Parses a rule's notes on Apache's deviations and on our repairs. `spec/README.md` has their notation. */
import { parseRule } from '../../src/base/rules/rule-clauses.js'

export interface DeviationNote {
  readonly rule: string
  readonly text: string
  /** The releases on which a run showed it. */
  readonly observed: readonly string[]
  /** The releases whose source shows it. */
  readonly read: readonly string[]
  readonly issues: readonly string[]
  /** The anchor of its details in `docs/findings.md`. */
  readonly section: string | undefined
}

export interface RepairNote {
  readonly rule: string
  readonly text: string
}

type WrittenRule = Parameters<typeof parseRule>[0]

const listPattern = ({ source }: RegExp): string => `((?:${source})(?:, (?:${source}))*)`
const releases = listPattern(/\d+\.\d+\.\d+/)
const evidenceParts = [
  `Observed in ${releases}`,
  `[Rr]ead in ${releases}`,
  listPattern(/ZOOKEEPER-\d+|CVE-\d+-\d+/),
  /docs\/findings\.md#([a-z-]+)/.source,
]
const evidencePattern = new RegExp(`^${evidenceParts.map((part) => `(?:${part}(?:; |$))?`).join('')}$`)

/** Throws an Error if a note lacks its evidence, or has it in another form. */
export function parseDeviations(rule: WrittenRule): readonly DeviationNote[] {
  const notes = parseRule(rule).notes.filter((note) => /\bDeviation/.test(note))
  return notes.map((note) => {
    const [, text = '', evidence = ''] = /^Deviation: (.+\.) \(([^()]+)\)$/.exec(note) ?? []
    const [, observed, read, issues, section] = evidencePattern.exec(evidence) ?? []
    if (observed === undefined && read === undefined)
      throw new Error(
        `${rule.id}: expected "Deviation: SENTENCES (Observed in RELEASES)" or another form of spec/README.md#notation, found "${note}"`,
      )
    return {
      rule: rule.id,
      text,
      observed: split(observed),
      read: split(read),
      issues: split(issues),
      section,
    }
  })
}

export const parseRepairs = (rule: WrittenRule): readonly RepairNote[] =>
  parseRule(rule)
    .notes.flatMap((note) => /^Repair: (.+)/.exec(note)?.[1] ?? [])
    .map((text) => ({ rule: rule.id, text }))

const split = (list: string | undefined): readonly string[] => list?.split(', ') ?? []
