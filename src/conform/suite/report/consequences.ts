/** The known effects of failures on applications. An effect follows from the failure by necessity, or was observed with a library. */
import { clauseOf } from '../oracle/clauses.js'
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

export const findConsequence = (result: Result): string | undefined => consequences[rankByHarm(result)]?.text

/** Failures without a known consequence come last. */
export function rankByHarm(result: Result): number {
  if (result.deviation!.cause === someExpireLate) return consequences.length
  const id = clauseOf(result)?.id
  const found = result.deviation!.code ?? ''
  const at = consequences.findIndex(({ clause, code }) => clause === id && (code?.test(found) ?? true))
  return at === -1 ? consequences.length : at
}
