/** A case is validated by the clause that it tests, whatever else its rule says. */
import test from 'ava'
import { rules } from '../../../src/base/io/read-rules.js'
import { parseRule } from '../../../src/base/rules/rule-clauses.js'
import { allPeerCases } from '../../../src/conform/peer/cases/index.js'
import { clauseOf, levelOf, testedClauses } from '../../../src/conform/suite/oracle/clauses.js'
import { DeviationError } from '../../../src/conform/suite/oracle/deviation.js'
import { untilReaped } from '../../../src/conform/suite/oracle/reaping.js'
import type { Stat } from '../../../spec/vocabulary/index.js'
import { fails, report } from './runs.js'

test('each clause that a failure can name exists', (t) => {
  const ids = [...rules().values()].flatMap((rule) => parseRule(rule).clauses.map(({ id }) => id))
  t.deepEqual(
    Object.keys(testedClauses).filter((id) => !ids.includes(id)),
    [],
  )
})

test("a failure has the level and the class of its clause, and a server's is no client's", (t) => {
  t.like(clauseOf(fails('WIRE-53: a case')), { id: 'WIRE-53a', level: 'SHOULD', class: 'Exact' })
  t.like(clauseOf({ ...fails('WIRE-53: a case'), suite: 'client' }), { level: 'MUST', class: 'Client' })
  const classWith = (code: string) => clauseOf(fails('SERVICE-20: a case', 'x', { code }))?.class
  t.deepEqual(['zxid-reused write', 'zxid-reused error'].map(classWith), ['Essential', 'Exact'])
})

test("BROADCAST-41, BROADCAST-43: a defence against what Apache's servers send is binding", (t) => {
  t.is(report([fails('BROADCAST-41: a case', 'x', { code: 'exits' })]).code, 1)
  t.is(report([fails('BROADCAST-43: a case', 'x', { code: 'acknowledged' })]).code, 1)
})

test('BROADCAST-36: a proposal that is left out fails the run, though the rule has a SHOULD', (t) => {
  t.is(report([fails('BROADCAST-36: a learner gets an outstanding write')]).code, 1)
  t.is(report([fails('ELECTION-35: votes are repeated')]).code, 0)
})

test('the limits of a MAY are binding', (t) => {
  for (const rule of ['CLIENT-83', 'SERVICE-45', 'TREE-92']) t.is(levelOf(fails(`${rule}: a case`)), 'must')
})

test('SERVICE-60: only a late deletion is a deviation from its SHOULD', async (t) => {
  const never = untilReaped('/x', {
    statOf: () => Promise.resolve({} as Stat),
    checkInterval: -5000, // overdue at once
    catchUp: () => Promise.resolve(),
  })
  const { rule, code, message } = await t.throwsAsync(never, { instanceOf: DeviationError })
  t.is(levelOf(fails('TREE-86: a case', message, { rule, code })), 'should')
  t.is(levelOf(fails('TREE-86: a case', 'the deletion has an old zxid', { rule })), 'must')
})

test('WIRE-54: only the answer to its check is recommended, under whichever rule it is reported', (t) => {
  const levelWith = (name: string, cause: string) => levelOf(fails(name, 'x', { rule: 'SERVICE-12', cause }))
  t.is(levelWith('WIRE-54: a case', 'check is not answered'), 'should')
  t.is(levelWith('WIRE-54: a case', 'create is not answered'), 'must')
  t.is(levelWith('WIRE-54: a case', 'the server ends at check'), 'must')
  t.is(levelWith('TREE-69: a case', 'check is not answered'), 'must')
})

test('a defence against what no correct peer or client sends is recommended, and the rest of its rule is binding', (t) => {
  const levels = (name: string, codes: readonly string[], more = {}) =>
    codes.map((code) => levelOf(fails(name, 'x', { code, ...more }))).join()
  for (const id of [38, 47, 55, 67])
    t.is(levels(`BROADCAST-${id}: a case`, ['not-refused COMMIT', 'closed']), 'should,must')
  const named = (text: string) => allPeerCases.find(({ name }) => name.includes(text))!.name
  t.is(levels(named('own sid is refused'), ['stays-open']), 'should')
  t.is(levels(named('no participant is accepted'), ['closed']), 'must')
  const ofNullPath = [
    'wrong-error create BadArguments MarshallingError',
    'wrong-error create Ok MarshallingError',
    'unanswered create',
  ]
  t.is(levels('WIRE-45: a case', ofNullPath), 'should,must,must')
  const [reused, rule] = [['zxid-reused error', 'zxid-reused write'], 'SERVICE-20']
  t.is(levels('SERVICE-39: a case', reused, { rule }), 'should,must')
  t.is(levels('SERVICE-20: a case', reused), 'must,must')
})

test("a renewal's password is Essential, and a refusal's Exact", (t) => {
  const classWith = (record: string) =>
    clauseOf(fails('SESSION-14: a case', 'x', { code: `wrong-field ${record} passwd value value` }))?.class
  t.deepEqual(['connected', 'refused'].map(classWith), ['Essential', 'Exact'])
})
