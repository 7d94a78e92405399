/** The lines about a baseline that the terminal and HTML reports share. */
import { numbered } from '../../../base/text/format-numbers.js'
import { cutTo } from '../../../base/text/wrap-lines.js'
import { findFurther, listIntermittent } from './changes.js'
import { limited } from './phrases.js'
import { countCases, type Problem } from './problems.js'
import { otherChanges, type Report } from './report.js'

const maxChanges = 5
const maxHiddenRules = 20
const maxCauseLength = 100

/** What has changed since the baseline. The table of problems lists the new ones. */
export function formatChanges(
  report: Report,
  problems: readonly Problem[],
  showsAll: boolean,
): readonly string[] {
  const { results, absent, gone = [] } = report
  if (absent === undefined) return []
  const count = (standing: string) => results.filter(({ baseline }) => baseline?.standing === standing).length
  const regressions =
    problems.filter(({ standing }) => standing === 'failing').length + otherChanges(results).size
  const [passing, further, added] = [count('better'), countCases(findFurther(report)), count('added')]
  const parts = [
    regressions > 0 && numbered(regressions, 'new problem'),
    gone.length > 0 && `${numbered(gone.length, 'problem')} gone`,
    passing > 0 && `${numbered(passing, 'more case')} passed`,
    further > 0 && `${numbered(further, 'case')} got further`,
    added > 0 && `${numbered(added, 'case')} added to the suite`,
    count('new') > 0 && `${numbered(count('new'), 'case')} without an earlier result`,
    absent > 0 && `${numbered(absent, 'case')} not in this run`,
  ].filter(Boolean)
  if (parts.length === 0) return []
  const revealed = problems.filter(({ main }) => main.example.baseline?.isFurther === true)
  const list = (lines: readonly string[]) =>
    limited(lines, showsAll ? Infinity : maxChanges).map((line) => `  ${cutTo(line, maxCauseLength)}`)
  const isOutdated = gone.length + passing + further + added > 0
  return [
    `since the baseline: ${parts.join(', ')}`,
    ...list(gone.map(({ rule, why, cause = why }) => `gone: ${cause} (${rule})`)),
    ...list(revealed.map(({ main }) => `hidden before: ${main.text} (${main.rule})`)),
    ...(isOutdated ? ['  record the baseline again, or these cases can regress without failing a run'] : []),
  ]
}

export function formatIntermittent(report: Report): readonly string[] {
  const causes = new Set(listIntermittent(report).map(({ rule, why, cause = why }) => `${cause} (${rule})`))
  const lines =
    causes.size === 0
      ? []
      : [`intermittent, and accepted by a baseline in any case: ${[...causes].join('; ')}`]
  return report.repeats === 1
    ? [...lines, '--repeat ended after the first run, because the server stayed down']
    : lines
}

export function formatHidden({ hidden = [] }: Report, showsAll: boolean): readonly string[] {
  if (hidden.length === 0) return []
  const shown = showsAll ? hidden : hidden.slice(0, maxHiddenRules)
  const rest =
    shown.length === hidden.length ? '' : ` and ${hidden.length - shown.length} more (--details lists all)`
  return [
    `hidden behind known failures or missing features, where a regression may go unnoticed: ${shown.join(', ')}${rest}`,
  ]
}
