/** Groups the harmful deviations into bugs, since one bug can break several rules, and sorts them worst first. */
import { type DeviationNote, harms } from './deviation-notes.js'

/** The note that has the bug's advice, with the rules and issues of its other notes. */
export interface ApacheBug extends DeviationNote {
  readonly name: string
  readonly advice: string
  readonly rules: readonly string[]
}

/** Throws an Error if the notes of a bug disagree. */
export function groupBugs(notes: readonly DeviationNote[]): readonly ApacheBug[] {
  const names = new Set(notes.flatMap(({ bug }) => bug ?? []))
  return [...names].map((name) => mergeNotes(name, notes)).toSorted(worstFirst)
}

export const isOpen = ({ fixed }: ApacheBug): boolean => fixed.length === 0

export const concernsReconfig = ({ rule, advice }: ApacheBug): boolean =>
  rule.startsWith('RECONFIGURATION-') || advice.includes('`reconfig`')

function mergeNotes(name: string, notes: readonly DeviationNote[]): ApacheBug {
  const own = notes.filter(({ bug }) => bug === name)
  const main = own.find(({ advice }) => !advice?.startsWith('See '))
  const others = own.filter((note) => note !== main)
  if (
    main?.advice === undefined ||
    others.some(({ harm, advice }) => harm !== main.harm || advice !== `See ${main.rule}.`)
  )
    throw new Error(
      `"${name}": expected one note with advice, and in each other note the same harm and "Advice: See RULE."`,
    )
  const all = [main, ...others]
  return {
    ...main,
    name,
    advice: main.advice,
    rules: [...new Set(all.map(({ rule }) => rule))],
    issues: [...new Set(all.flatMap(({ issues }) => issues))],
  }
}

/** Within a harm, a bug comes earlier if it is open, was observed, needs no `reconfig`, has an animation, and is unreported. */
const rank = (bug: ApacheBug): string =>
  [
    harms.indexOf(bug.harm),
    !isOpen(bug),
    bug.observed.length === 0,
    concernsReconfig(bug),
    bug.animation === undefined,
    bug.issues.length > 0,
  ]
    .map(Number)
    .join('') + bug.rule

const worstFirst = (one: ApacheBug, other: ApacheBug): number => rank(one).localeCompare(rank(other), 'en')
