/** A known mistake stays known in generated programs and races, and excuses no other. */
import { readFileSync, writeFileSync } from 'node:fs'
import test from 'ava'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import type { Deviation } from '../../../src/conform/suite/oracle/deviation.js'
import { hashText } from '../../../src/conform/suite/report/way-of-failing.js'
import type { Result } from '../../../src/conform/suite/result.js'
import { baseline, fails, passes, report, waive } from './runs.js'

const name = 'SERVICE-22: a program'
const written = fails('TREE-49: a case', 'wrong', { code: 'known' })
const sequential = (more: Partial<Deviation> = {}) => fails(name, 'wrong', { ...written.deviation, ...more })
const generated = (of: Result): Result => ({ ...of, case: { ...of.case, isGenerated: true } })
const [race] = parseCases(`# ${name}\na: create /x\n  b: create /x\n`, 'own.txt')
const racing = (of: Result): Result => ({ ...of, case: race! })

test('a generated program or a race may fail like any case of the baseline', (t) => {
  const args = baseline(t, [written, passes(name)])
  const codes = (of: Result) => [of, generated(of), racing(of)].map((each) => report([each], args).code)
  t.deepEqual(codes(sequential()), [1, 0, 0])
  t.deepEqual(codes(sequential({ code: 'other' })), [1, 1, 1])
  t.deepEqual(codes(sequential({ rule: 'TREE-58' })), [1, 1, 1])
  t.deepEqual(codes(sequential({ code: 'other', symptoms: [written.deviation!] })), [1, 1, 0])
  t.is(report([generated(sequential())], baseline(t, [written])).code, 0)
})

test('a wrong field of a Stat is known, whichever request returns it', (t) => {
  const [before, now] = ['TREE-59', 'TREE-80'].map((rule) =>
    racing(sequential({ rule, code: 'wrong-field stat version' })),
  )
  t.is(report([now!], baseline(t, [before!])).code, 0)
})

test('a surplus notification is known for any client of a race, but not in a sequential case', (t) => {
  const [before, now] = ['SERVICE-47', 'WATCHER-39'].map((rule) =>
    sequential({ rule, code: 'notification-unexpected NodeDeleted' }),
  )
  t.deepEqual(
    [racing(now!), now!].map((each) => report([each], baseline(t, [before!])).code),
    [0, 1],
  )
})

test('a race that passes is no reason to renew the baseline', (t) => {
  t.notRegex(
    report([racing(passes(name))], baseline(t, [racing(sequential())])).text,
    /record the baseline again/,
  )
})

test('baselines and waivers that name the symptom of a failure still accept it', (t) => {
  const now = sequential({ rule: 'ACL-61', code: 'cause', symptoms: [written.deviation!] })
  for (const args of [baseline(t, [sequential()]), waive(t, 'TREE-49: known')])
    t.is(report([now], args).code, 0)
})

test('a waiver without a code covers generated programs that fail like its case', (t) => {
  const others = [generated(sequential()), generated(sequential({ code: 'other' })), sequential()]
  const codes = (line: string) => others.map((each) => report([written, each], waive(t, line)).code)
  t.deepEqual(codes('TREE-49 in "a case": known'), [0, 1, 1])
  t.deepEqual(codes('TREE-49 in "a case" as "known": known'), [1, 1, 1])
})

test('only a baseline of concurrent cases accepts a wrong zxid that they could hide in any case', (t) => {
  const [steps] = parseCases(`# ${name}\na: create /x\na: setData /x\na: delete /x\n`, 'own.txt')
  const at = (line: number, code: string) => ({ ...sequential({ line, code }), case: steps! })
  const other = (code: string) => fails(written.case.name, 'wrong', { code })
  const args = baseline(t, [at(3, 'zxid-reused write'), passes(written.case.name)])
  const accepted = [other('zxid-reused write'), at(2, 'zxid-reused write'), at(4, 'never reached')]
  const refused = [other('zxid-reused error'), other('new'), at(2, 'new')]
  const codes = () => [...accepted, ...refused].map((each) => report([each], args).code)
  t.deepEqual(codes(), [1, 1, 0, 1, 1, 1])
  writeFileSync(args[1]!, JSON.stringify({ ...JSON.parse(readFileSync(args[1]!, 'utf8')), edition: 7 }))
  t.deepEqual(codes(), [0, 0, 0, 1, 1, 1])
})

for (const code of ['notification-missing NodeDeleted', 'not-refused Ok', 'wrong-zxid'])
  test(`the code "${code}" of earlier baselines and waivers accepts its longer forms`, (t) => {
    const [earlier, one, other] = [code, `${code} one`, `${code} other`].map((each) =>
      sequential({ code: each }),
    )
    const accepting = [
      baseline(t, [earlier!]),
      waive(t, `TREE-49 as "${hashText(code)}": known`),
      baseline(t, [other!]),
    ]
    t.deepEqual(
      accepting.map((args) => report([one!], args).code),
      [0, 0, 1],
    )
  })
