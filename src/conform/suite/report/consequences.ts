/** The known effects of failures on applications. An effect follows from the failure by necessity, or was observed with a library. */
import { classOf, clauseOf, levelOf, rankOfClass } from '../oracle/clauses.js'
import { type Deviation, isCrash, isWronglyAccepted } from '../oracle/deviation.js'
import { someExpireLate } from '../oracle/ended-sessions.js'
import type { Result } from '../result.js'

interface Harm {
  /** @param clause the id of the violated clause */
  readonly matches: (found: Deviation, clause: string | undefined) => boolean
  /** The effect on applications, if the failure's own description doesn't say it. */
  readonly text?: string
}

/** @param code set if only some failures of the clause have this effect */
const ofClause =
  (id: string, code = /^/): Harm['matches'] =>
  (found, clause) =>
    clause === id && code.test(found.code ?? '')

const neverExpires = ofClause('SERVICE-56', /^never-expires/)

/** The worst come first. */
const harms: readonly Harm[] = [
  { matches: isCrash },
  { matches: ofClause('SERVICE-61a', /^child-reaped/), text: "Curator's lock can have two holders" },
  { matches: ofClause('SERVICE-61a', /^replacement-reaped/), text: 'acknowledged znodes vanish' },
  { matches: ofClause('TREE-86a', /^znode-missing$/), text: 'znodes vanish that no client has deleted' },
  { matches: ({ code = '' }) => code.startsWith('not-refused Ok') },
  { matches: ofClause('SERVICE-56', /^expired-early/), text: 'clients lose their locks early' },
  { matches: ofClause('SESSION-25a', /^not-renewed ping/), text: 'idle clients lose their locks' },
  { matches: ofClause('SESSION-31d', /^expired-in-pause/), text: 'live clients lose their locks' },
  {
    matches: (found, clause) => neverExpires(found, clause) && found.cause !== someExpireLate,
    text: 'dead clients keep their locks',
  },
  { matches: neverExpires },
  { matches: ofClause('SESSION-33a', /^ephemeral-left/), text: 'their locks are not released' },
  // An operation is missing, or its replies can't be read.
  { matches: ({ rule }) => ['WIRE-30', 'WIRE-32', 'WIRE-50', 'WIRE-51', 'WIRE-61'].includes(rule) },
  { matches: isWronglyAccepted },
  { matches: ({ code = '' }) => code.startsWith('notification-missing') },
  { matches: ofClause('TREE-22a'), text: 'CuratorCache misses changes after a reconnect' },
  { matches: ofClause('TREE-73b', /data null ""$/), text: "kazoo's Counter and Party fail" },
]

export const findConsequence = (result: Result): string | undefined => harms[placeOf(result)]?.text

/** The order of failures in every report: by class, a MUST before a SHOULD, and then by their consequences. */
export const byHarm = (a: Result, b: Result): number =>
  rankOfClass(classOf(a)) - rankOfClass(classOf(b)) ||
  Number(levelOf(a) === 'should') - Number(levelOf(b) === 'should') ||
  placeOf(a) - placeOf(b)

/** Failures without a known consequence come last. */
function placeOf(result: Result): number {
  const found = result.withheld ?? result.deviation!
  const clause = clauseOf(result)?.id
  const at = harms.findIndex(({ matches }) => matches(found, clause))
  return at === -1 ? harms.length : at
}
