/** A case is validated by the clause that it tests, whatever else its rule says. */
import { readdirSync, readFileSync } from 'node:fs'
import test from 'ava'
import { rules } from '../../../src/base/io/read-rules.js'
import { allPeerCases } from '../../../src/conform/peer/cases/index.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { levelOf, testedClauses } from '../../../src/conform/suite/oracle/clauses.js'
import { DeviationError } from '../../../src/conform/suite/oracle/deviation.js'
import { untilReaped } from '../../../src/conform/suite/oracle/reaping.js'
import type { Stat } from '../../../spec/vocabulary/index.js'
import { fails, report } from './runs.js'

test('each rule with a SHOULD that a suite names has its tested clause in clauses.ts', (t) => {
  const files = readdirSync('src/conform', { recursive: true, encoding: 'utf8' })
  const code = files
    .filter((file) => file.endsWith('.ts') && !file.endsWith('clauses.ts'))
    .map((file) => readFileSync(`src/conform/${file}`, 'utf8').replaceAll(/\/\*[^]*?\*\/|\/\/ .*/g, ''))
  const named = new Set([
    ...code.join().match(/\b[A-Z]+-\d+/g)!,
    ...readCases().flatMap((each) => each.rules),
  ])
  const recommending = [...named].filter((id) => rules().get(id)?.text.includes('SHOULD'))
  t.deepEqual(Object.keys(testedClauses).sort(), recommending.sort())
})

test('the rules still have the words of their tested clauses', (t) => {
  for (const [id, { words }] of Object.entries(testedClauses))
    t.true(rules().get(id)!.text.includes(words), id)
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
  const { rule, message } = await t.throwsAsync(never, { instanceOf: DeviationError })
  t.is(levelOf(fails('TREE-86: a case', message, { rule })), 'should')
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
  for (const id of [38, 43, 47, 55, 67])
    t.is(levels(`BROADCAST-${id}: a case`, ['not-refused COMMIT', 'closed']), 'should,must')
  const named = (text: string) => allPeerCases.find(({ name }) => name.includes(text))!.name
  t.is(levels(named('own sid is refused'), ['stays-open']), 'should')
  t.is(levels(named('no participant is accepted'), ['stays-open']), 'must')
  t.is(levels(named('does not stop the server'), ['exits']), 'should')
  t.is(levels('BROADCAST-41: a case', ['exits']), 'must')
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
