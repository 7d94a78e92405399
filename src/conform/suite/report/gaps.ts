/** Explains for `class-scores.ts` why cases of a class were not judged (its "gaps"), and which flags would run them. */
import { numbered } from '../../../base/text/format-numbers.js'
import { serverActionsOf, serversOf } from '../case.js'
import { lackedFeatures, type Result } from '../result.js'
import { needsReaping } from '../target/configured.js'
import type { Gap, Report } from './report.js'

const useLaunch = "use --launch 'COMMAND {config}'"
export const useAll = `${useLaunch} --all`

export const ofInterruption: Gap = { what: 'the rest of the run' }

export function findGaps(unjudged: readonly Result[], { args = [], without = [] }: Report): readonly Gap[] {
  const features = [...new Set(unjudged.flatMap(lackedFeatures))]
  const gaps = unjudged.map((each): Gap => {
    const lacked = lackedFeatures(each)
    if (lacked.length === 0) return explain(each, args)
    const isDeclared = lacked.every((name) => without.includes(name))
    const what = features.filter((name) => without.includes(name) === isDeclared).join(', ')
    return isDeclared ? { what, remedy: 'omit --without' } : { what: `${what}, which the server lacks` }
  })
  return [...Map.groupBy(gaps, formatGap).values()]
    .map((own) => ({ ...own[0]!, cases: own.length }))
    .sort((a, b) => b.cases - a.cases)
}

/** A skip names only the first thing that its case lacks. The remedy has to provide all that the case needs. */
function explain({ case: of, skip, suite }: Result, args: readonly string[]): Gap {
  if (skip === undefined || skip.kind === 'prevented') return { what: 'what a problem has prevented' }
  if (skip.kind === 'interrupted') return ofInterruption
  const { kind, text, remedy } = skip
  const actions = serverActionsOf(of)
  if (suite === 'ensemble' && of.kind === 'files') return { what: 'a single server', remedy: useAll }
  if (remedy === undefined) return { what: `a part, since ${text}` }
  if ((kind === 'unconfigured' || kind === 'unsuitable') && !needsReaping(of))
    return { what: 'a setting', remedy }
  if (serversOf(of) > 1)
    return { what: suite === 'server' ? 'an ensemble' : 'restarts', remedy: `${useLaunch} --servers 3` }
  if (needsReaping(of)) {
    // The suite sets the interval only if the user hasn't.
    const isStated = args.some((each) => each.includes('checkIntervalMs='))
    return { what: 'reaping', remedy: useLaunch + (isStated ? ', and omit checkIntervalMs' : '') }
  }
  if (actions.length > 0)
    return { what: actions.includes('pause') ? 'pauses' : 'restarts', remedy: useLaunch }
  return { what: kind === 'destructive' ? 'destructive requests' : text, remedy }
}

/** One line for the gaps of each remedy. */
export const formatGaps = (gaps: readonly Gap[]): readonly string[] =>
  [...Map.groupBy(gaps, ({ what, remedy }) => remedy ?? what).values()].map((own) =>
    formatGap({
      ...own[0]!,
      what: own.map(({ what }) => what).join(', '),
      cases: own.reduce((sum, { cases = 0 }) => sum + cases, 0),
    }),
  )

function formatGap({ what, cases = 0, remedy }: Gap): string {
  const count = cases === 0 ? '' : ` (${numbered(cases, 'case')})`
  return `missing ${what}${count}${remedy === undefined ? '' : `: ${remedy}`}`
}
