/** What the terminal report says first. */
import test from 'ava'
import { fails, passes, report, waive } from './runs.js'

const server = { suite: 'server' } as const

test('a pass fits in 10 lines, and is not called conformant while Essential cases are left', (t) => {
  const unselected = { classes: ['Essential', 'Essential'], remedy: 'omit --quick' } as const
  const results = [fails('TREE-49: one'), passes('TREE-58: two'), passes('TREE-69: three')]
  const { code, text } = report(results, waive(t, 'TREE-49: ours'), { ...server, unselected })
  t.is(code, 0)
  t.true(text.trimEnd().split('\n').length <= 10, text)
  t.notRegex(text, /conformant/)
  t.regex(
    text,
    /^2 of 5 Essential cases passed; to run 2 more: npx zoospec conform --launch .* --servers 3$/m,
  )
})

test('a report lists all problems with a crash and an ignored ACL first, and three transcripts', (t) => {
  const failing = (rule: string, code: string, more = {}) =>
    fails(`${rule}: ${code}`, code, { code, cause: code, ...more })
  const results = [
    failing('TREE-22', 'wrong-field stat cversion', { isStalled: true }),
    failing('SERVICE-56', 'never-expires'),
    failing('ACL-50', 'not-refused Ok getData'),
    failing('WIRE-44', 'down'),
  ]
  const { text } = report(results, [], server)
  t.deepEqual(text.match(/(?<=^Essential +)[A-Z]+-\d+/gm), ['WIRE-44', 'ACL-50', 'SERVICE-56', 'TREE-22'])
  t.is(text.match(/^MUST/gm)!.length, 3)
  t.is(report(results, ['--details'], server).text.match(/^MUST/gm)!.length, 4)
})

test('the table, the heading and the waiver of a problem name one rule, and the counts agree', (t) => {
  const failure = fails('TREE-49: a case', 'wrong', {
    code: 'wrong-error delete NoNode BadVersion',
    isOfLaterCheck: true,
  })
  const results = [failure, passes('TREE-58: two'), fails('TREE-11: exact', 'x', { rule: 'TREE-49' })]
  const { text } = report(results, [], server)
  for (const place of [/^Exact +TREE-14 /m, /^MUST TREE-14: /m, /to waive TREE-14 /]) t.regex(text, place)
  t.is(report([failure], waive(t, /to waive (TREE-14 .*)/.exec(text)![1]!), server).code, 0)
  const failed = [...text.matchAll(/not conformant +\d+ +(\d+)/g)].map(([, count]) => Number(count))
  t.deepEqual(failed, [1, 1])
  t.regex(text, /1 case passed, 2 failed/)
})
