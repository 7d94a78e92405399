/** Adds to the advice on an upgrade what never ran in a mixed-version ensemble. Correct variants have such code too, so it is no violation. */
import { joinWords } from '../../base/text/join-words.js'
import { coveredByAll } from '../coverage/coverage.js'
import { type MixedRun, namesOrder, type UpgradeAdvice } from './upgrade-advice.js'

const rolloutsOfOneVersion: readonly unknown[] = ['old', 'new', 'offline', 'offline-purged']

/** The lines at which skipped code begins, as `mine.ts:17`. */
function findSkippedLines(runs: readonly MixedRun[]): readonly string[] {
  const mixed = runs.filter(({ request }) => !rolloutsOfOneVersion.includes(request.bounds['upgrade']))
  const { blocks = {} } = coveredByAll(mixed.map(({ result }) => result.covered))
  const lines = Object.keys(blocks)
    .filter((place) => !blocks[place])
    .map((place) => place.replace(/^.*[/\\]/, '').replace(/:\d+$/, ''))
  return [...new Set(lines)].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
}

/** @param transitions changed transitions that no run took, although their functions ran in other states */
export function withUntested(
  advice: UpgradeAdvice,
  transitions: readonly string[],
  runs: readonly MixedRun[],
): UpgradeAdvice {
  if (!namesOrder(advice) && advice.verdict !== 'old servers fail') return advice
  const lines = findSkippedLines(runs)
  const noun = transitions.length === 1 ? 'transition' : 'transitions'
  const skipped = [
    ...(lines.length > 0
      ? [`ran the ${lines.length === 1 ? 'branch' : 'branches'} at ${joinWords(lines)}`]
      : []),
    ...(transitions.length > 0 ? [`took the changed ${noun} ${transitions.join('; ')}`] : []),
  ]
  if (skipped.length === 0) return advice
  const caveat = `no mixed-version ensemble of this check ${skipped.join(', or ')}`
  return {
    ...advice,
    says: `${advice.says}; but ${caveat}`,
    sentence: `${advice.sentence} This assumes that some untested code is correct: ${caveat}.`,
  }
}
