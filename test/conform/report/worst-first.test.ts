/** Every format shows the worst failure first, and in words. */
import { readFileSync } from 'node:fs'
import test from 'ava'
import { wrongField } from '../../../src/conform/suite/oracle/wrong-output.js'
import { describeMistake } from '../../../src/conform/suite/report/describe-mistake.js'
import { joinFindings } from '../../../src/conform/suite/result.js'
import { temporaryFile } from '../../support/folders.js'
import { fails, report, waive } from './runs.js'

const inServer = { suite: 'server' } as const
const failing = (name: string, rule: string, code: string, cause: string) =>
  fails(`TREE-41: ${name}`, cause, { rule, code, cause })

const exact = (name: string) => failing(name, 'TREE-20', 'wrong-field stat pzxid value value', 'a detail')
const essential = (name: string) => failing(name, 'TREE-49', 'unanswered delete', 'a hang')
const harmful = (name: string) => failing(name, 'SERVICE-56', 'never-expires', 'a kept lock')

test('the first line, the transcripts, the table and JSON rank problems by harm, not by their cases', (t) => {
  const results = [...['a', 'b', 'c'].map(exact), ...['d', 'e'].map(essential), harmful('f')]
  const order = ['a kept lock', 'a hang', 'a detail']
  const { text } = report(results, [], inServer)
  const all = (pattern: RegExp) => Array.from(text.matchAll(pattern), ([, found]) => found)
  t.regex(text, /^not conformant: a kept lock /)
  t.deepEqual(all(/^ {2}found +(.*)/gm), order)
  t.deepEqual(all(/^\w+ +[A-Z]+-\w+ +([^:\n]*)/gm).slice(-3), order)
  const { problems } = JSON.parse(report(results, ['--json'], inServer).text) as {
    problems: { cause: string }[]
  }
  t.deepEqual(
    problems.map(({ cause }) => cause),
    order,
  )
})

test('the worst failure of a case stands for it in JSON and JUnit, unless it is waived', (t) => {
  const result = joinFindings([exact, harmful, essential].map((each) => each('one')))
  const shown = (...args: string[]) => {
    const file = temporaryFile(t, 'junit.xml', '')
    const { text } = report([result], ['--json', '--junit', file, ...args], inServer)
    const { results } = JSON.parse(text) as { results: { why: string }[] }
    return [results[0]!.why, /message="(.*?)"/.exec(readFileSync(file, 'utf8'))![1]]
  }
  const [lock, hang] = ['SERVICE-56 as "never-expires": known', 'TREE-49 as "unanswered": known']
  t.deepEqual(shown(), ['a kept lock', 'a kept lock'])
  t.deepEqual(shown(...waive(t, lock)), ['a hang', 'a hang'])
  t.deepEqual(shown(...waive(t, lock), ...waive(t, hang)), ['a detail', 'a detail'])
})

for (const [op, path, found, due, words] of [
  ['delete', 'err', 'Ok', 'BadVersion', 'delete succeeds instead of failing with BadVersion'],
  ['delete', 'err', 'NoNode', 'Ok', 'delete fails with NoNode instead of succeeding'],
  [
    'multi',
    'results.1.err',
    'nothing',
    '-103',
    'a part of a multi succeeds instead of failing with BadVersion',
  ],
  ['multi', 'results.0.path', '"/a"', '"/b"', 'the reply to multi has, in its results, a wrong path'],
  [
    'getChildren',
    'children.2',
    'nothing',
    '"a"',
    'the reply to getChildren lacks an entry of its list of children',
  ],
  ['getACL', 'acl.0.id.scheme', '"ip"', '"world"', 'the reply to getACL has, in its ACL, a wrong scheme'],
] as const)
  test(`a wrong ${path} is told in words: ${words}`, (t) => {
    const mistake = wrongField('reply', op, [{ path, found, due }], 'TREE-49')
    const why = `${path} is ${found}, not ${due}`
    t.is(describeMistake({ ...mistake, why, allowed: [], line: undefined }), words)
  })
