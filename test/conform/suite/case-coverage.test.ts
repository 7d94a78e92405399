/**
 * The written cases of `conform --quick` send each request that a server must refuse, and each that must see the one before it.
 * `clauses-without-case.ts` has the exceptions.
 */
import test, { type ExecutionContext } from 'ava'
import { checkOrder, type CheckName, checksOf, type Must } from '../../../spec/tree/check-order.js'
import * as checks from '../../../spec/tree/checks.js'
import { ErrorCode, operationOf, operationsWith } from '../../../spec/vocabulary/index.js'
import { rules } from '../../../src/base/io/read-rules.js'
import { classOfCase, clausesOf } from '../../../src/conform/suite/case-class.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { isQuick } from '../../../src/conform/suite/quick-cases.js'
import { isBelow, isConventional } from '../../../src/conform/suite/write-guard.js'
import { type Exceptions, unsentClauses, unsentRefusals } from './clauses-without-case.js'
import { conditions, findConditions } from './refusal-conditions.js'
import { type Answer, answerBySpec, caseRoot, formsOf, suiteRoot, type Verdict } from './spec-answers.js'

const quick = readCases().filter(isQuick)
const written = quick
  .filter(({ kind }) => kind === 'steps')
  .map((each) => ({ each, answers: answerBySpec(each) }))

/** Each operation that the tree checks, alone and as a part. A server may refuse any `check` outside a multi (WIRE-54). */
const forms = operationsWith({ on: 'tree' }).flatMap((op) => {
  const kind = checksOf(op)
  const { partOf } = operationOf(op)!
  const names = [...(op === 'check' ? [] : [op]), ...(partOf === undefined ? [] : [`${partOf} ${op}`])]
  return kind === undefined
    ? []
    : names.map((form) => ({ form, musts: Object.values<Must>(checkOrder[kind]) }))
})

/** Everything required is found or excepted, and each exception is needed. */
function assertCovers(
  t: ExecutionContext,
  required: string[],
  found: string[],
  exceptions: Exceptions = [],
): void {
  const sent = new Set(found)
  const missing = required.filter((each) => !sent.has(each))
  const patterns = exceptions.flatMap(({ of }) => of)
  t.deepEqual(
    missing.filter((each) => !patterns.some((pattern) => pattern.test(each))),
    [],
    'without a case',
  )
  t.deepEqual(
    patterns.filter((pattern) => !missing.some((each) => pattern.test(each))),
    [],
    'with an exception, and not in need of one',
  )
}

/** Without `--destructive`, the suite skips a whole case for one such request. */
function isGuarded({ request }: Answer): boolean {
  if (request === undefined || operationOf(request.op)?.kind !== 'write') return false
  const parts = 'ops' in request ? request.ops : [request]
  return (
    !isConventional(request) ||
    parts.some((part) => part.op !== 'check' && 'path' in part && !isBelow(part.path, suiteRoot))
  )
}

/** A request that every run may send counts only in a case that every run may send. Quotas need guarded requests. */
const dependable = written.flatMap(({ each, answers }) => {
  if (each.destructive !== undefined) return []
  const isQuota = ({ verdicts }: Answer) => verdicts.some(({ rule }) => rule === 'TREE-40')
  return answers.some(isGuarded) ? answers.filter((one) => isGuarded(one) || isQuota(one)) : answers
})

/** The check that refuses a request. If the later ones can pass, they must: another error would be just a detail. */
function findFailedCheck({ kind, asked, rule }: Verdict): Must | undefined {
  const all = Object.values<Must>(checkOrder[kind])
  const at = all.findIndex((each) => each.rule === rule)
  const failed = all[at]
  if (failed === undefined || failed.err === 'NoNode' || failed.err === 'BadArguments') return failed
  const later = all.slice(at + 1)
  return later.every(({ check }) => checks[check](asked)) ? failed : undefined
}

test('each check of the tree refuses each operation in a case, in each of its ways', (t) => {
  const describe = (form: string, { check, rule }: Must, names: readonly string[]) =>
    conditions[check] === undefined ? [`${rule}: ${form}`] : names.map((name) => `${rule}: ${form}, ${name}`)
  const required = forms.flatMap(({ form, musts }) =>
    musts.flatMap((must) => describe(form, must, Object.keys(conditions[must.check] ?? {}))),
  )
  const found = dependable
    .flatMap(({ verdicts }) => verdicts)
    .flatMap((verdict) => {
      const must = findFailedCheck(verdict)
      return must ? describe(verdict.form, must, findConditions(must.check, verdict.asked)) : []
    })
  assertCovers(t, required, found, unsentRefusals)
})

test('each Essential refusal ends a short case in which nothing else is refused, so that no known bug hides it', (t) => {
  const isOrdinary = (form: string) =>
    /^(multi )?(create|delete|setData|setACL|check|getData|getChildren2?)$/.test(form)
  const isEssential = ({ rule, err }: Must) =>
    clausesOf(rule)[0]!.class === 'Essential' && err !== 'BadArguments'
  const required = forms
    .filter(({ form }) => isOrdinary(form))
    .flatMap(({ form, musts }) => musts.filter(isEssential).map(({ rule }) => `${rule}: ${form}`))
  const found = written.flatMap(({ each, answers }) => {
    const verdicts = answers.flatMap((answer) => answer.verdicts)
    const isMinimal = verdicts.length <= 3 && verdicts.slice(0, -1).every(({ rule }) => rule === undefined)
    const { rule, form } = verdicts.at(-1) ?? {}
    return isMinimal && classOfCase(each) === 'Essential' ? `${rule}: ${form}` : []
  })
  assertCovers(t, required, found)
})

/** The requests that can change the result of a check. */
const permission = ['auth', 'create', 'setACL']
const changedBy: Partial<Record<CheckName, readonly string[]>> = {
  aclIsValid: ['auth'],
  parentExists: ['create', 'delete'],
  nodeExists: ['create', 'delete'],
  isNew: ['create', 'delete'],
  hasNoChildren: ['create', 'delete'],
  parentIsNoEphemeral: ['create'],
  versionMatches: ['setData'],
  aversionMatches: ['setACL'],
  ...Object.fromEntries(
    Object.keys(checks).flatMap((name) => (/^may[A-Z]/.test(name) ? [[name, permission]] : [])),
  ),
}

test('each check of the tree follows each request that changes its result, without waiting', (t) => {
  const required = forms.flatMap(({ form, musts }) =>
    musts.flatMap(({ check, rule }) => (changedBy[check] ?? []).map((op) => `${rule}: ${form} after ${op}`)),
  )
  const found = dependable.flatMap(({ seen, verdicts }) =>
    verdicts.flatMap(({ form, rule }, at) => {
      const without = seen?.verdictsWithout[at]
      if (seen === undefined || without === undefined || without.rule === rule) return []
      return [rule, without.rule].map((each) => `${each}: ${form} after ${seen.request.op}`)
    }),
  )
  assertCovers(t, required, found)
})

const writes = forms
  .map(({ form }) => form)
  .filter((form) => operationOf(form.split(' ').at(-1)!)?.kind === 'write' && form !== 'multi check')
const restorers = ['setWatches', 'setWatches2']
const removers = ['checkWatches', 'removeWatches']
const watchers = ['exists', 'getData', 'getChildren', 'getChildren2', 'addWatch', ...restorers]

/** The other requests whose reply or notifications depend on an earlier one. */
const followers: Readonly<Record<string, readonly string[]>> = {
  ...Object.fromEntries(writes.map((form) => [form, ['exists', 'setData']])),
  ...Object.fromEntries(watchers.map((op) => [op, ['delete']])),
  getData: ['delete', ...removers],
  addWatch: ['delete', ...removers],
  setWatches: ['delete', ...removers],
  removeWatches: ['delete', ...removers],
  auth: ['whoAmI', ...restorers],
  create: ['exists', 'setData', 'getEphemerals', ...restorers],
  delete: ['exists', 'setData', 'getEphemerals', ...restorers],
  setData: ['exists', 'setData', 'getData', ...restorers, ...removers],
}

test('each request with an effect is followed by those that must see it, without waiting', (t) => {
  const required = Object.entries(followers).flatMap(([first, ops]) =>
    ops.map((op) => `${op} after ${first}`),
  )
  const found = dependable.flatMap(({ request, seen }) =>
    seen === undefined ? [] : formsOf(seen.request).map((first) => `${request!.op} after ${first}`),
  )
  assertCovers(t, required, found)
})

const errors = Object.entries(ErrorCode).filter(
  ([, code]) => typeof code === 'number' && code !== ErrorCode.Ok,
)
const nameOf = (err: number): string[] => errors.filter(([, code]) => code === err).map(([name]) => name)

/** A refusal by its error's name, or `closes` for the end of a connection. */
const findRefusals = ({ outputs }: Answer): string[] =>
  outputs.flatMap((output) => {
    if (output.type !== 'reply') return output.type === 'closed' ? ['closes'] : []
    const { err, result } = output.reply
    const parts = result !== undefined && 'results' in result ? result.results : []
    return [err, ...parts.flatMap((part) => (part.op === 'error' ? [part.err] : []))].flatMap(nameOf)
  })

test('each error or closed connection that a clause demands is expected in a case of its rule', (t) => {
  const chapters = /^(TREE|ACL|AUTHENTICATION|SESSION|WATCHER|SERVICE|WIRE)-|^RECONFIGURATION-(1\d)$/
  const clauses = [...rules().keys()]
    .filter((id) => chapters.test(id))
    .flatMap((id) => clausesOf(id).map((clause) => ({ ...clause, rule: id })))
    .filter((clause) => clause.level !== 'MAY' && ['Essential', 'Exact'].includes(clause.class!))
  const required = clauses.flatMap(({ rule, text }) => {
    const named = errors.map(([name]) => name).filter((name) => new RegExp(`\\b${name}\\b`).test(text))
    const closes = /\bcloses? (the|its|a) connection|connection (is )?closed|MUST refuse/.test(text)
    // The rules of valid lists leave their error to TREE-34 and RECONFIGURATION-11.
    const ofSection = /^ACL-(4\d)$/.test(rule)
      ? ['InvalidACL']
      : /^RECONFIGURATION-(1[2-4])$/.test(rule)
        ? ['BadArguments']
        : []
    return [...named, ...ofSection, ...(closes ? ['closes'] : [])].map((each) => `${rule}: ${each}`)
  })
  const pair = (ids: readonly (string | undefined)[], refusals: readonly string[]) =>
    ids.flatMap((id) => refusals.map((each) => `${id}: ${each}`))
  const ofSteps = written.flatMap(({ each, answers }) =>
    answers.flatMap((answer) =>
      pair(
        [...each.rules, ...answer.rules, ...answer.verdicts.map(({ rule }) => rule)],
        findRefusals(answer),
      ),
    ),
  )
  const ofBytes = quick.flatMap((each) => {
    if (each.kind !== 'bytes') return []
    const exchange = each.exchange(caseRoot)
    return [exchange, ...(exchange.otherwise ?? [])].flatMap(({ replies = [], closes }) =>
      pair(each.rules, [
        ...replies.flatMap(({ err }) => nameOf(err)),
        ...(closes === true ? ['closes'] : []),
      ]),
    )
  })
  assertCovers(t, [...new Set(required)], [...ofSteps, ...ofBytes], unsentClauses)
})
