/** Finds the clause of the spec that a failed case violates. Its level and its class come from the spec's text. */
import { rules } from '../../../base/io/read-rules.js'
import { type Clause, parseRule, ruleOfClause } from '../../../base/rules/rule-clauses.js'
import type { Result } from '../result.js'
import type { Deviation } from './deviation.js'

/** @param named the rules of the failed case */
type IsViolated = (deviation: Deviation, named: readonly string[]) => boolean

/** Failures of a rule whose code begins with one of these words. */
const byCode =
  (id: string, ...kinds: readonly string[]): IsViolated =>
  ({ rule, code = '' }) =>
    rule === id && kinds.some((kind) => `${code} `.startsWith(`${kind} `))

const isWithoutZxid = byCode('SERVICE-20', 'zxid-reused error')
const writes = ['create', 'create2', 'createContainer', 'createTTL', 'delete', 'setData', 'setACL', 'multi']
const isHarmful = byCode(
  'WIRE-45',
  'wrong-error getEphemerals',
  ...writes.map((op) => `wrong-error ${op} Ok`),
)

/** The failures that violate another clause than the first MUST of their rule. The first match counts. */
export const testedClauses: Readonly<Record<string, IsViolated>> = {
  'BROADCAST-38b': byCode('BROADCAST-38', 'not-closed-next', 'not-refused'),
  'BROADCAST-41c': byCode('BROADCAST-41', 'exits'),
  'BROADCAST-47b': byCode('BROADCAST-47', 'not-refused', 'acknowledged'),
  'BROADCAST-55b': byCode('BROADCAST-55', 'not-refused', 'acknowledged'),
  'BROADCAST-67a': byCode('BROADCAST-67', 'not-refused', 'exits'),
  'BROADCAST-68b': ({ rule, code }) => rule === 'BROADCAST-68' && code === 'stays-open',
  'SERVICE-39b': (failure, named) => named.includes('SERVICE-39') && isWithoutZxid(failure, named),
  'SERVICE-20c': isWithoutZxid,
  'SERVICE-60b': byCode('SERVICE-60', 'not-reaped'),
  'WIRE-45a': isHarmful,
  'WIRE-45b': byCode('WIRE-45', 'wrong-zxid-steps', 'wrong-error'),
  // A failure of the whole server belongs to WIRE-44.
  'WIRE-54a': ({ rule, why, cause = why }, named) =>
    [rule, ...named].includes('WIRE-54') &&
    !cause.startsWith('the server ') &&
    cause.split(/\W/).includes('check'),
  'WIRE-56b': byCode('WIRE-56', 'wrong-zxid-steps'),
}

/** Undefined if the case hasn't failed, or its rule is not the spec's. */
export function clauseOf(result: Result): Clause | undefined {
  const deviation = result.withheld ?? result.deviation
  if (deviation === undefined) return undefined
  const tested = Object.keys(testedClauses).find((id) => testedClauses[id]!(deviation, result.case.rules))
  const rule = rules().get(ruleOfClause(tested ?? deviation.rule))
  const all = rule ? parseRule(rule).clauses : []
  if (tested !== undefined) return all.find(({ id }) => id === tested)
  const own = all.filter((each) => (each.class === 'Client') === (result.suite === 'client'))
  const clauses = own.length > 0 ? own : all
  return clauses.find(({ level }) => level === 'MUST') ?? clauses[0]
}

/** A MAY can't be violated, only its limits, which are binding. */
export const levelOf = (result: Result): 'must' | 'should' =>
  result.level ?? (clauseOf(result)?.level === 'SHOULD' ? 'should' : 'must')
