/** Each requirement of the spec can be quoted alone: it has one level and one class, and Apache's deviations stand beside it. */
// runner: computes
import test from 'ava'
import { rules, specPage } from '../../../src/base/io/read-rules.js'
import { classes, levelsIn, parseRule, ruleOfClause } from '../../../src/base/rules/rule-clauses.js'
import { readSpecPage } from '../../../src/base/rules/spec-page.js'
import { observable } from '../../../tools/traceability/reasons/without-case.js'

const parsed = [...rules().values()].map((rule) => ({ id: rule.id, ...parseRule(rule) }))
const clauses = parsed.flatMap((rule) => rule.clauses)
const idsWhere = <Each extends { id: string }>(all: readonly Each[], isWrong: (each: Each) => unknown) =>
  all.filter(isWrong).map(({ id }) => id)

test('a clause has its own class, or that of its rule, section or chapter', (t) => {
  const page = [
    '# Lamps',
    '**LAMP-1** It hums.',
    '*Class: Essential.*',
    '## Bulbs',
    '*Class: Exact.*',
    '**LAMP-2** (a) It shines.',
    '(b) *Hardening.* It SHOULD NOT blind.',
    '> Eyes are\n> weak.\n>\n> Deviation: Apache blinds.',
    '**LAMP-3** *Peer.* (a) It MAY blink.',
    '(b) *Exakt.* It MUST stop.',
    '## Switches',
    '**LAMP-4** It clicks.',
  ]
  const lamps = readSpecPage(page.join('\n\n')).rules.map(parseRule)
  t.deepEqual(
    lamps.flatMap((rule) => rule.clauses.map((each) => `${each.id} ${each.level} ${each.class}`)),
    [
      'LAMP-1 MUST undefined',
      'LAMP-2a MUST Exact',
      'LAMP-2b SHOULD Hardening',
      'LAMP-3a MAY Peer',
      'LAMP-3b MUST undefined',
      'LAMP-4 MUST Essential',
    ],
  )
  t.deepEqual([lamps[1]!.notes[0], lamps[1]!.deviations], ['Eyes are weak.', ['Apache blinds.']])
})

test('each requirement has a class, and the first page lists the classes', (t) => {
  t.deepEqual(
    idsWhere(clauses, (clause) => clause.class === undefined),
    [],
  )
  const listed = readSpecPage(specPage('spec/README.md')).rows.filter(({ cells }) => 'class' in cells)
  t.deepEqual(Object.fromEntries(listed.map(({ cells }) => [cells['class'], cells['for']])), classes)
})

test('each clause has one level, and no keyword hides in a note or in parentheses', (t) => {
  t.deepEqual(
    idsWhere(clauses, ({ text }) => levelsIn(text).length > 1),
    [],
  )
  t.deepEqual(
    idsWhere(parsed, ({ notes }) => levelsIn(notes.join(' ')).length),
    [],
  )
  t.deepEqual(
    idsWhere(clauses, ({ text }) => /\([^)]*\b(MUST|SHOULD|MAY)\b/.test(text)),
    [],
  )
})

test('the clauses of a rule are lettered in order', (t) => {
  const isMisnumbered = ({ id, clauses: own }: (typeof parsed)[number]) =>
    own.some((each, at) => each.id !== id + (own.length === 1 ? '' : String.fromCodePoint(97 + at)))
  t.deepEqual(idsWhere(parsed, isMisnumbered), [])
})

test('no Essential requirement that a case could observe is excused from having one', (t) => {
  const excused = observable.flatMap((reason) => reason.rules)
  t.deepEqual(
    idsWhere(clauses, (each) => each.class === 'Essential' && excused.includes(ruleOfClause(each.id))),
    [],
  )
})
