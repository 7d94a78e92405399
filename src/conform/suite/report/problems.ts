/**
 * Joins causes that one mistake probably explains: it shows under other rules in other operations, in a multi, and in later reads. This is
 * a guess from outside. So reports still name every cause, and no verdict depends on it.
 */
import { ErrorCode, errorName } from '../../../../spec/vocabulary/index.js'
import { type Cause, causesOf, isAbout } from '../causes.js'
import { groupBy } from '../../../base/collections/group-by.js'
import type { Deviation } from '../oracle/deviation.js'
import { type Result, type Suite, suites } from '../result.js'
import { failsRun, type Waivers } from '../verdict.js'

/** Only the first fails a run. `tolerated` is a deviation from a SHOULD. */
const standings = ['failing', 'tolerated', 'known', 'waived'] as const
export type Standing = (typeof standings)[number]

export interface Problem {
  readonly standing: Standing
  /** The cause that names the problem and has its example. */
  readonly main: Cause
  readonly related: readonly Cause[]
  /** The failed cases of all its causes. */
  readonly results: readonly Result[]
  /** The number of failed and prevented cases. */
  readonly cost: number
  readonly suites: readonly Suite[]
}

/** By standing, and then by the number of affected cases. */
export function findProblems(results: readonly Result[], waivers: Waivers): readonly Problem[] {
  const byStanding = groupBy(causesOf(results, waivers), (cause) => standingOf(cause, waivers))
  return standings.flatMap((standing) =>
    [...groupBy(byStanding.get(standing) ?? [], ({ waived }) => waived).values()]
      .flatMap((causes) => joinConsequences(joinByTraits(causes)))
      .map((causes) => buildProblem(standing, causes))
      .sort((a, b) => b.cost - a.cost),
  )
}

export const suitesOf = (results: readonly Result[]): readonly Suite[] =>
  suites.filter((suite) => results.some((each) => each.suite === suite))

function standingOf({ waived, isExcused, results }: Cause, waivers: Waivers): Standing {
  if (isExcused) return waived === undefined ? 'known' : 'waived'
  return results.some((each) => failsRun(each, waivers)) ? 'failing' : 'tolerated'
}

function buildProblem(standing: Standing, causes: readonly Cause[]): Problem {
  const isVague = (cause: Cause) => Number(isConsequence(cause)) + Number(indirectRules.has(cause.rule))
  const [main, ...related] = causes.toSorted((a, b) => isVague(a) - isVague(b) || b.cost - a.cost)
  const results = [main!, ...related].flatMap((cause) => cause.results)
  return { standing, main: main!, related, results, cost: sumCosts(causes), suites: suitesOf(results) }
}

/** Only examples are compared, because a cause with mixed cases would chain unrelated mistakes. */
function joinByTraits(causes: readonly Cause[]): Cause[][] {
  let groups: { readonly traits: ReadonlySet<string>; readonly causes: Cause[] }[] = []
  for (const cause of causes) {
    const own = findTraits(cause.example.deviation!)
    const alike = groups.filter(({ traits }) => own.some((each) => traits.has(each)))
    groups = groups.filter((each) => !alike.includes(each))
    groups.push({
      traits: new Set([...own, ...alike.flatMap(({ traits }) => [...traits])]),
      causes: [...alike.flatMap((each) => each.causes), cause],
    })
  }
  return groups.map((each) => each.causes)
}

/** A consequence joins a mistake whose rule each of its cases has used. */
function joinConsequences(groups: readonly Cause[][]): readonly Cause[][] {
  const byCost = groups.toSorted((a, b) => sumCosts(b) - sumCosts(a))
  const origins = byCost.filter((causes) => !causes.every(isConsequence))
  for (const causes of byCost.filter((each) => !origins.includes(each))) {
    const results = causes.flatMap((cause) => cause.results)
    const origin = origins.find((own) =>
      results.every(({ decided }) => own.some(({ rule }) => decided.includes(rule))),
    )
    if (origin === undefined) origins.push(causes)
    else origin.push(...causes)
  }
  return origins
}

const sumCosts = (causes: readonly Cause[]): number => causes.reduce((sum, { cost }) => sum + cost, 0)

/** A wrong state that no case was written to find. In a generated program, it may also show as a wrong error. */
function isConsequence({ rule, example, results }: Cause): boolean {
  const { code = '' } = example.deviation!
  if (results.every((each) => each.case.isGenerated === true)) return /^(wrong|znode)-/.test(code)
  return (
    /^(wrong-field|wrong-sequence-number|znode-)/.test(code) &&
    (indirectRules.has(rule) || !results.some(isAbout))
  )
}

/** A multi and a comparison of trees fail for a mistake in any write. */
const indirectRules = new Set(['TREE-80', 'TREE-81', 'SERVICE-22'])
/** Unrelated mistakes violate these rules. */
const broadRules = new Set([...indirectRules, 'TREE-20', 'SERVICE-12', 'SERVICE-70', 'WIRE-44', 'WIRE-50'])

/** What stays equal when a mistake shows in another operation, route or suite. */
function findTraits(deviation: Deviation): readonly string[] {
  const { rule, code = '' } = deviation
  const isOfWatches = /^(notification-(missing|unexpected)|wrong-error (check|remove)Watches)/.test(code)
  const field = findStatField(deviation)
  return [
    broadRules.has(rule) ? undefined : rule,
    isOfWatches ? 'watches' : findError(deviation),
    // Conditional writes compare these fields.
    field === 'version' || field === 'aversion' ? 'BadVersion' : field,
  ].filter((each) => each !== undefined)
}

/** The error that is missing, or else the one that is unexpected. */
function findError({ code = '', why }: Deviation): string | undefined {
  if (code.startsWith('not-refused ')) return 'NoAuth'
  const [, found, due] = /^wrong-error \S+ (\S+) (\S+)/.exec(code) ?? []
  if (due !== undefined) return due === 'Ok' ? found : due
  for (const [, is, not] of why.matchAll(/results\.\d+\.err is ([\w-]+), not ([\w-]+)/g)) {
    const err = [not, is].map(Number).find(isOwnError)
    if (err !== undefined) return errorName(err)
  }
  return undefined
}

/** The parts of a multi after a failed one have RuntimeInconsistency. */
const isOwnError = (err: number): boolean => err < 0 && err !== ErrorCode.RuntimeInconsistency

function findStatField({ code = '', why, allowed: [due = ''] }: Deviation): string | undefined {
  if (code !== 'znode-differs') return /^(?:wrong-field stat|znode-differs) (\w+)/.exec(code)?.[1]
  return [...due.matchAll(/"(\w+)":[^,{}]+[,}]/g)].find(([field]) => !why.includes(field))?.[1]
}
