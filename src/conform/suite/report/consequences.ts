/** Maps a failure of the conformance class Essential to its impact on applications, for `scorecard.ts` and `json-report.ts`. */
import { ruleOfClause } from '../../../base/rules/rule-clauses.js'
import { clauseOf } from '../oracle/clauses.js'
import type { Result } from '../result.js'

/** Patterns for a failure's rule, a space and its code. The first match counts, and the gravest come first. */
const consequences: readonly (readonly [RegExp, string])[] = [
  [/^WIRE-44 /, 'all clients lose the service'],
  [/^SERVICE-(26|70) /, 'a crash loses data or the service'],
  [/ (unimplemented|request-fails|truncated|unreadable)/, 'these calls always fail'],
  [/ (unanswered|closed-without-reply)/, 'calls hang or lose their connection'],
  [
    / (never-expires|ephemeral-left)|^(SESSION-(33|57|61)|SERVICE-59|TREE-85) /,
    'dead clients keep their locks',
  ],
  [/ expired-|^SESSION-(25|26|3[01]|7.|8[34]) |^SERVICE-14 /, 'live clients lose their locks'],
  [/^(SESSION-(4[36])|SERVICE-51) /, 'a reconnection loses locks'],
  [
    /^(SESSION-(4[12])|SERVICE-52) (?!wrong-field refused passwd)/,
    'clients may miss that their session is gone',
  ],
  [/^(SESSION-(44|51|80)|SERVICE-(5[35])) /, 'an old connection can still act'],
  [/^(SESSION-(3.|6.)|SERVICE-(5[678])|WIRE-70) /, 'an ended session can still act'],
  [/ stat a?version|^TREE-(24|49|58|64|69) /, 'conditional writes are unreliable'],
  [/^(WATCHER-(39|67)|ACL-51) /, 'protected information leaks'],
  [/^(ACL-(4.)|TREE-(34|61)) /, 'znodes get unintended ACLs'],
  [/^(ACL|AUTHENTICATION)-|^TREE-(36|47|57|63|68|72) |^SERVICE-(13|37) /, 'access control is unreliable'],
  [/ notification-missing/, 'caches stay stale, waiters hang'],
  [/ notification-unexpected/, 'clients react to false events'],
  [/^WATCHER-|^SERVICE-(4.)/, 'caches disagree with the tree'],
  [/^(SERVICE-(2[457]|3[03]|54)|SESSION-47|WIRE-33) /, 'clients may read outdated data'],
  [/^(TREE-(8[01])|SERVICE-21|WIRE-(6.)) /, "a transaction's outcome is unreliable"],
  [/^TREE-42 /, 'locks and queues lose their order'],
  [/^TREE-38 /, 'two clients may own one name'],
  [/^TREE-(35|39|51) /, 'znodes may be orphaned'],
  [/^(TREE-86|SERVICE-60) /, 'containers vanish or pile up'],
  [/^SERVICE-(11|20|23|28) /, 'writes have no reliable order'],
  [/ wrong-(time|field stat )/, 'decisions by a Stat go wrong'],
  [/ (wrong-error |pending-close)/, 'calls succeed or fail wrongly'],
  [/^TREE-|^SERVICE-(15|22) /, "reads don't match what was written"],
  [/^SESSION-|^SERVICE-(10|50) /, "clients can't rely on their session"],
  [/^/, 'client libraries may misread the server'],
]

export const findConsequence = (result: Result): string => consequences[rankByHarm(result)]![1]

export function rankByHarm(result: Result): number {
  const { rule, code = '' } = result.deviation!
  const failure = `${ruleOfClause(clauseOf(result)?.id ?? rule)} ${code}`
  return consequences.findIndex(([pattern]) => pattern.test(failure))
}
