/** Files that were copied from a web page or a word processor are read alike, or refused with the cause. */
import { readFileSync } from 'node:fs'
import test from 'ava'
import { readScenario } from '../../../src/check/files/counterexample-scenario.js'
import { tellScenario } from '../../../src/check/scenario/told-scenario.js'
import { waiversOf } from '../../../src/cli/conform/waivers-argument.js'
import { parseCases, parseProgram } from '../../../src/conform/suite/case-file.js'
import { baseline, fails, passes, report } from '../../conform/report/runs.js'
import { temporaryFile } from '../../support/folders.js'

const cases = `# TREE-38, TREE-41: KIND works
kinds: create | create2
source: a report
> a: connect server=2
a: KIND /x frame=max
  getData /x
expire a`

test('other spaces are read as ordinary ones', (t) => {
  const files: [string, (text: string, file: string) => unknown][] = [
    [cases, parseProgram],
    ['TREE-38 in "a case" as "a code": known', (text) => waiversOf(temporaryFile(t, 'waivers.txt', text))],
    [readFileSync('test/stored-data/files/985c210/session-session-10.txt', 'utf8'), readScenario],
    [readFileSync('test/stored-data/files/985c210/scenario.txt', 'utf8'), tellScenario],
  ]
  for (const [text, parse] of files)
    for (const space of '\u00a0\u202f\u3000') {
      const pasted = text.replaceAll(/\{.*\}| /g, (found) => (found === ' ' ? space : found))
      t.deepEqual(parse(pasted, 'own.txt'), parse(text, 'own.txt'))
    }
})

test('a heading may have a byte order mark and further spaces, and quoted data keeps its own', (t) => {
  const [own] = parseCases('\uFEFF#\t TREE-38,  TREE-41\u00a0: a case\na: create "/a\u00a0b"', 'own.txt')
  t.is(own!.name, 'TREE-38, TREE-41: a case')
  t.like(own!.steps[0]!.commands[0], { request: { path: '/a\u00a0b' } })
})

test('a baseline with a no-break space in a title finds its case', (t) => {
  t.is(report([fails('TREE-38: a case')], baseline(t, [passes('TREE-38: a\u00a0case')])).code, 1)
})

test('a refusal names a character that looks like another, or is invisible', (t) => {
  for (const [heading, message] of [
    ['# TREE\u201138: a case', /column 7 has a typographic dash, U\+2011/],
    ['# \u200bTREE-38: a case', /column 3 has an invisible character, U\+200B/],
    ['# TREE-38\uff1a a case', /column 10 has a full-width character, U\+FF1A/],
    ['# no rule', /what it tests"$/],
  ] as const)
    t.throws(() => parseCases(heading, 'own.txt'), { message })
  t.throws(() => waiversOf(temporaryFile(t, 'waivers.txt', 'TREE-38 in “a case”: known')), {
    message: /typographic quote/,
  })
  t.throws(() => readScenario('model\u200b tree', 'own.txt'), { message: /invisible character/ })
})
