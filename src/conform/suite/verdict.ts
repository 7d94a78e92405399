/** Whether a target is conformant: violations of MUST rules count, deviations from SHOULD rules don't. */
import type { Level } from '../../base/rules/spec-page.js'
import { rules } from '../../base/io/read-rules.js'
import type { Result } from './result.js'

/** `incomplete`: nothing is broken, and nothing was tried either. */
export type Verdict = 'conformant' | 'conformant with deviations' | 'not conformant' | 'incomplete'

/** How binding a rule is for a server. */
export const levelOf = (rule: string): Level => rules().get(rule)?.level ?? 'must'

/** Rules that are broken on purpose, with the reasons. */
export type Waivers = ReadonlyMap<string, string>

/** Why a broken case does not count; undefined when it does. */
export function waiverOf(
  { case: { rules: shown }, deviation }: Result,
  waivers: Waivers,
): string | undefined {
  return [deviation?.rule ?? '', ...shown].map((id) => waivers.get(id)).find((reason) => reason !== undefined)
}

/** Waivers of rules that the target follows: cases that name them were played, and none needed the waiver. */
export function unusedWaivers(results: readonly Result[], waivers: Waivers): readonly string[] {
  const played = results.filter(({ outcome }) => outcome !== 'skipped')
  return [...waivers.keys()].filter((rule) => {
    const own = played.filter(
      ({ case: of, deviation }) => of.rules.includes(rule) || deviation?.rule === rule,
    )
    return own.length > 0 && own.every(({ outcome }) => outcome === 'kept')
  })
}

export function verdictOf(results: readonly Result[], waivers: Waivers = new Map()): Verdict {
  const broken = results.filter(({ outcome }) => outcome === 'broken')
  const counting = broken.filter((result) => waiverOf(result, waivers) === undefined)
  if (counting.some(({ deviation }) => levelOf(deviation!.rule) === 'must')) return 'not conformant'
  if (broken.length > 0) return 'conformant with deviations'
  return results.some(({ outcome }) => outcome === 'kept') ? 'conformant' : 'incomplete'
}
