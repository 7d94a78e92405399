/** Maps a failed case to the clause of the rule that it violates. Reports take the level (MUST or SHOULD) and the conformance class from it. */
import { changingOperations } from '../../../../spec/vocabulary/index.js'
import {
  type Clause,
  classes,
  type ConformanceClass,
  ruleOfClause,
} from '../../../base/rules/rule-clauses.js'
import {
  clausesOf,
  exactClauseOf,
  findRuleOfExactOperation,
  hasEmptyAcl,
  isBeyondEssential,
  mainClause,
  rulesOfExactFeatures,
} from '../case-class.js'
import type { Result } from '../result.js'
import { type Deviation, generalRuleOf, statFieldOf } from './deviation.js'
import { wrongAuthZxid } from './wrong-output.js'

/** @param named the rules of the failed case */
type ViolationTest = (deviation: Deviation, named: readonly string[]) => boolean

/** Failures of a rule whose code begins with one of these words. */
const byCode =
  (id: string, ...kinds: readonly string[]): ViolationTest =>
  ({ rule, code = '' }) =>
    rule === id && kinds.some((kind) => `${code} `.startsWith(`${kind} `))

const hasCode =
  (pattern: RegExp): ViolationTest =>
  ({ code = '' }) =>
    pattern.test(code)

const isWithoutZxid = byCode('SERVICE-20', 'zxid-reused error')
const isHarmful = byCode(
  'WIRE-45',
  'wrong-error getEphemerals',
  ...changingOperations.map((op) => `wrong-error ${op} Ok`),
)

/** The failures that violate another clause than the first MUST of their rule. The first match counts. */
export const testedClauses: Readonly<Record<string, ViolationTest>> = {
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
  'TREE-14': ({ isOfLaterCheck }) => isOfLaterCheck === true,
  'TREE-20b': hasCode(/^(wrong-field stat pzxid|pzxid-not-updated)/),
  'TREE-22a': ({ isStalled }) => isStalled === true,
  'TREE-22b': hasCode(/^wrong-field stat cversion/),
  'TREE-59b': hasCode(/^wrong-field \S+ \S*data "" null$/),
  'TREE-73b': hasCode(/^wrong-field \S+ \S*data null ""$/),
  // The oracle accepts any first password, so a wrong one has changed. Its formula (SESSION-14) concerns only members.
  'SESSION-18': hasCode(/^wrong-field connected passwd/),
  // These two are Essential even in the cases of a handshake's Exact bytes.
  'SESSION-41': byCode('SESSION-41', 'wrong-field refused timeOut'),
  'WIRE-22a': byCode('WIRE-22', 'unanswered', 'closed-without-reply'),
  'SESSION-42b': hasCode(/^wrong-field refused (passwd|protocolVersion|readOnly)/),
  'WIRE-22b': hasCode(/^wrong-field connected readOnly none/),
  'SERVICE-30b': ({ cause }) => cause === wrongAuthZxid,
  'SESSION-31d': hasCode(/^expired-in-pause/),
  'ACL-61b': hasCode(/^pending-acl-ignored/),
  'SERVICE-22c': hasCode(/^pending-close-ignored/),
  'SERVICE-33c': ({ code, isDetail }) => isDetail === true && code === 'stale-after-sync',
  'SERVICE-33d': hasCode(/^wrong-field sync \S*path/),
  'WATCHER-52b': hasCode(/^wrong-error checkWatches \w+ NoWatcher/),
  'WATCHER-35b': ({ code = '', isDetail }) => isDetail === true && code.startsWith('notification-unexpected'),
  'SERVICE-20b': byCode('SERVICE-20', 'wrong-zxid-steps'),
  'WATCHER-37b': hasCode(/^wrong-field notification zxid/),
}

/** Undefined if the case hasn't failed, or its rule is not the spec's. */
export function clauseOf(result: Result): Clause | undefined {
  const deviation = result.withheld ?? result.deviation
  if (deviation === undefined) return undefined
  const tested = Object.keys(testedClauses).find((id) => testedClauses[id]!(deviation, result.case.rules))
  if (tested !== undefined) return findClause(tested)
  const isThroughClients = result.suite === 'server' || result.suite === 'ensemble'
  if (isThroughClients && ofRecovery.has(deviation.rule)) return findClause('SERVICE-70a')
  const main = mainClause(deviation.rule, result.suite)
  const written = findWrittenClause(result, deviation)
  if (written !== undefined && ruleOfClause(written) === deviation.rule) return findClause(written)
  const mayBeExact = main?.class === 'Essential' && main.level === 'MUST' && deviation.rule !== 'WIRE-44'
  return (mayBeExact ? findExactClause(result, deviation) : undefined) ?? main
}

/** Rules between servers. To clients, a violation is just a failed recovery, whichever protocol the members speak. */
const ofRecovery = new Set(['BROADCAST-74', 'BROADCAST-80', 'BROADCAST-85'])

const findClause = (id: string) => clausesOf(ruleOfClause(id)).find((each) => each.id === id)

/** The cases of races send ordinary requests, so any failure but the race's keeps its own class. */
const codesOfRaces: Readonly<Record<string, RegExp>> = {
  'ACL-61b': /^not-refused Ok|NoAuth Ok$/,
  'SERVICE-22c': /NotEmpty Ok$/,
  'SESSION-31d': /^expired-in-pause/,
}

/** The Exact clause that the failed case was written for. */
function findWrittenClause({ case: of }: Result, { code }: Deviation): string | undefined {
  const id = exactClauseOf(of)
  return id === undefined || code === undefined || codesOfRaces[id]?.test(code) !== false ? id : undefined
}

/** Reclassifies a failure from Essential (binds any server) to Exact (drop-in replacements) if its request is only Exact. */
function findExactClause(result: Result, deviation: Deviation): Clause | undefined {
  const { case: of } = result
  const { rule, code = '', line = 0 } = deviation
  const written = findWrittenClause(result, deviation)
  if (written !== undefined) return findClause(written)
  const step = of.steps.findLast((each) => each.line <= line)
  // In a step with several requests, the failed one is unknown, so the step is ignored.
  const failed = { ...of, steps: step?.commands.length === 1 ? [step] : [] }
  if (failed.steps.some(hasEmptyAcl)) return findClause('ACL-40a')
  const isOfBytes = of.kind === 'bytes' && mainClause(of.rules[0]!)?.class === 'Exact'
  if (!isOfBytes && !isBeyondEssential(failed)) {
    // The second word of a code is the failed operation, if one is known.
    const ofOperation = findRuleOfExactOperation(code.split(' ')[1] || undefined)
    return ofOperation === undefined ? undefined : mainClause(ofOperation)
  }
  return [...of.rules, ...rulesOfExactFeatures(failed), rule]
    .flatMap(clausesOf)
    .find((each) => each.class === 'Exact' && each.level === 'MUST')
}

/** The one rule that reports and suggested waivers name for a failure: that of its clause, or the general one of a Stat's field. */
export function reportedRule(result: Result): string {
  const found = (result.withheld ?? result.deviation)!
  return statFieldOf(found) === undefined ? quoteClause(result).rule : generalRuleOf(found)
}

/** A rule of the user's own counts as Essential. */
export const classOf = (result: Result): ConformanceClass => clauseOf(result)?.class ?? 'Essential'

/** Essential is first. */
export const rankOfClass = (name: ConformanceClass): number => Object.keys(classes).indexOf(name)

/** The rule of the violated clause, and the clause's words. */
export function quoteClause(result: Result): { readonly rule: string; readonly text: string } {
  const { id, text } = clauseOf(result) ?? { id: result.deviation!.rule, text: '' }
  const rule = ruleOfClause(id)
  return { rule, text: id === rule ? text : `(${id.slice(rule.length)}) ${text}` }
}

/** A MAY can't be violated, only its limits, which are binding. */
export const levelOf = (result: Result): 'must' | 'should' =>
  result.level ?? (clauseOf(result)?.level === 'SHOULD' ? 'should' : 'must')
