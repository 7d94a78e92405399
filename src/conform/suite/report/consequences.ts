/** The known effects of failures on applications. An effect follows from the failure by necessity, or was observed with a library. */
import { classOf, clauseOf, levelOf, rankOfClass } from '../oracle/clauses.js'
import { someExpireLate } from '../oracle/ended-sessions.js'
import type { Result } from '../result.js'

interface Consequence {
  readonly clause: string
  /** Set if only some failures of the clause have this effect. */
  readonly code?: RegExp
  readonly text: string
}

/** The gravest come first. */
const consequences: readonly Consequence[] = [
  { clause: 'SERVICE-61a', code: /^child-reaped/, text: "Curator's lock can have two holders" },
  { clause: 'TREE-86a', code: /^znode-missing$/, text: 'znodes vanish that no client has deleted' },
  { clause: 'SERVICE-56', code: /^expired-early/, text: 'clients lose their locks early' },
  { clause: 'SESSION-25a', code: /^not-renewed ping/, text: 'idle clients lose their locks' },
  { clause: 'SESSION-31d', code: /^expired-in-pause/, text: 'live clients lose their locks' },
  { clause: 'SERVICE-56', code: /^never-expires/, text: 'dead clients keep their locks' },
  { clause: 'SESSION-33a', code: /^ephemeral-left/, text: 'their locks are not released' },
  { clause: 'TREE-22a', text: 'CuratorCache misses changes after a reconnect' },
  { clause: 'TREE-73b', code: /data null ""$/, text: "kazoo's Counter and Party fail" },
]

export const findConsequence = (result: Result): string | undefined => consequences[placeOf(result)]?.text

/** The order of failures in every report: by class, a MUST before a SHOULD, and then by their consequences. */
export const byHarm = (a: Result, b: Result): number =>
  rankOfClass(classOf(a)) - rankOfClass(classOf(b)) ||
  Number(levelOf(a) === 'should') - Number(levelOf(b) === 'should') ||
  placeOf(a) - placeOf(b)

/** Failures without a known consequence come last. */
function placeOf(result: Result): number {
  const found = result.withheld ?? result.deviation!
  if (found.cause === someExpireLate) return consequences.length
  const id = clauseOf(result)?.id
  const at = consequences.findIndex(
    ({ clause, code }) => clause === id && (code?.test(found.code ?? '') ?? true),
  )
  return at === -1 ? consequences.length : at
}
