/** The rules under which earlier releases reported a failure, so that their waivers still accept it. */
import type { Result } from './result.js'

/** Maps today's rule to the earlier ones, for a wrong notification while `setWatches` is pending. */
const duringSetWatches: Readonly<Record<string, readonly string[]>> = {
  'WATCHER-67': ['WATCHER-39'],
  'WATCHER-30': ['WATCHER-62'],
  'WATCHER-31': ['WATCHER-61', 'WATCHER-63'],
  'WATCHER-32': ['WATCHER-61', 'WATCHER-63'],
  'WATCHER-33': ['WATCHER-63'],
  'WATCHER-34': ['WATCHER-61', 'WATCHER-62', 'WATCHER-63'],
  'SERVICE-47': ['WATCHER-61', 'WATCHER-62', 'WATCHER-63'],
}

/** Empty if the case was written for the violated rule: a waiver (accepted failure) of another rule must not hide that. */
export function earlierRulesOf({
  case: of,
  deviation,
  withheld: found = deviation,
}: Result): readonly string[] {
  if (!found?.code?.startsWith('notification-') || of.rules.includes(found.rule)) return []
  const step = of.steps.findLast(({ line }) => line <= (found.line ?? 0))
  const setsWatches = step?.commands.some(
    (each) => each.type === 'request' && each.request.op.startsWith('setWatches'),
  )
  return setsWatches ? (duringSetWatches[found.rule] ?? []) : []
}
