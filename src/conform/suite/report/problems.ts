/** Merges the failure groups of `causes.ts` into a report's "problems", if they are the same wrong answer: alone, in a multi, or in several replies. */
import type { ConformanceClass } from '../../../base/rules/rule-clauses.js'
import { type Cause, causesOf } from '../causes.js'
import { classOf } from '../oracle/clauses.js'
import { type Deviation, errorsOf, statFieldOf } from '../oracle/deviation.js'
import { type Result, type Suite, suites } from '../result.js'
import { failsRun, type Waivers } from '../verdict.js'
import { byHarm } from './consequences.js'
import { outlineOf } from '../oracle/failure-code.js'

/** Only the first fails a run. `tolerated` is a deviation from a SHOULD. */
const standings = ['failing', 'tolerated', 'known', 'waived'] as const
export type Standing = (typeof standings)[number]

export interface Problem {
  readonly standing: Standing
  readonly class: ConformanceClass
  /** The cause that names the problem and has its example. */
  readonly main: Cause
  readonly related: readonly Cause[]
  /** The failed cases of all its causes. */
  readonly results: readonly Result[]
  /** The number of failed and prevented cases. */
  readonly cost: number
  readonly suites: readonly Suite[]
}

/** By standing, by harm, and then by the number of affected cases. */
export function findProblems(results: readonly Result[], waivers: Waivers): readonly Problem[] {
  const byStanding = Map.groupBy(causesOf(results, waivers), (cause) => standingOf(cause, waivers))
  return standings.flatMap((standing) =>
    [...Map.groupBy(byStanding.get(standing) ?? [], ({ waived }) => waived).values()]
      .flatMap((causes) => [...Map.groupBy(causes, (each) => identify(each, causes)).values()])
      .map((causes) => buildProblem(standing, causes))
      .sort((a, b) => byHarm(a.main.example, b.main.example) || b.cost - a.cost),
  )
}

/** A case can show one problem in several ways. */
export const countCases = (results: readonly Result[]): number =>
  new Set(results.map(({ suite = '', case: { name } }) => `${suite} ${name}`)).size

export const suitesOf = (results: readonly Result[]): readonly Suite[] =>
  suites.filter((suite) => results.some((each) => each.suite === suite))

function standingOf({ waived, isExcused, results }: Cause, waivers: Waivers): Standing {
  if (isExcused) return waived === undefined ? 'known' : 'waived'
  return results.some((each) => failsRun(each, waivers)) ? 'failing' : 'tolerated'
}

function buildProblem(standing: Standing, causes: readonly Cause[]): Problem {
  // The main cause is the most harmful one. Among equals, a single request goes before a multi.
  const [main, ...related] = causes.toSorted(
    (a, b) => byHarm(a.example, b.example) || Number(isOfMulti(a)) - Number(isOfMulti(b)) || b.cost - a.cost,
  )
  const results = [main!, ...related].flatMap((cause) => cause.results)
  const cost = countCases([...results, ...causes.flatMap(({ unreached }) => unreached)])
  return {
    standing,
    class: classOf(main!.example),
    main: main!,
    related,
    results,
    cost,
    suites: suitesOf(results),
  }
}

const isOfMulti = ({ example }: Cause): boolean =>
  example.deviation!.code?.startsWith('wrong-field multi') === true

/** One record, or one way of sending notifications, is one problem, whichever fields and events show it. */
function identifyOutput({ rule, code = '', cause }: Deviation): string | undefined {
  if (code.startsWith('notification-') && ['WATCHER-61', 'WATCHER-62', 'WATCHER-63'].includes(rule))
    return 'missed changes'
  if (code.startsWith('notification-unexpected')) return cause?.replace(/\bNode\w+/, '')
  return /^(overtakes(?! ping)|wrong-field (refused|getACL|whoAmI)) /.exec(code)?.[0]
}

/** A grouping key that is equal for the causes of one problem. A cause that stands alone is its own key. */
function identify(cause: Cause, all: readonly Cause[]): string | Cause {
  const deviation = cause.example.deviation!
  if (/data (null ""|"" null)$/.test(deviation.code ?? '')) return 'null data'
  if (deviation.code?.startsWith('cannot-start') === true) return outlineOf(deviation.why)
  const errors = errorsOf(deviation)
  if (errors === undefined) return statFieldOf(deviation) ?? identifyOutput(deviation) ?? cause
  const wrong = `${errors.found} ${errors.due}`
  // All operations validate an ACL, a path or a record in the same way.
  if (['InvalidACL', 'BadArguments', 'MarshallingError'].includes(errors.due)) return errors.due
  // Forms of one operation share a key: getChildren2 counts as getChildren, and each kind of create as create.
  if (!isOfMulti(cause)) return `${errors.op?.replace(/2$|(?<=^create|^multi)\w+/, '') ?? ''} ${wrong}`
  // The reply to a multi doesn't name a failed part's operation, but the spec has used that operation's rule.
  const explains = ({ rule, example }: Cause) => {
    const alone = errorsOf(example.deviation!)
    return cause.results.every((each) => {
      const own = errorsOf(each.deviation!)
      const isUsed = each.case.rules.includes(rule) || each.decided.includes(rule)
      return isUsed && own?.found === alone?.found && own?.due === alone?.due
    })
  }
  const origin = all.find((each) => !isOfMulti(each) && explains(each))
  return origin === undefined ? cause : identify(origin, all)
}
