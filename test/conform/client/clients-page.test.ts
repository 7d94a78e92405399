/** The page that compares client libraries. */
import { readFileSync } from 'node:fs'
import test from 'ava'
import { allClientCases } from '../../../src/conform/client/cases/index.js'
import { type ClientReport, clientsPage, testedOn } from '../../../tools/clients/clients-page.js'

const reportOf = (outcome: 'kept' | 'broken', choices: ClientReport['choices']): ClientReport => ({
  results: [
    { name: 'CLIENT-10: one', outcome: 'kept' },
    { name: 'CLIENT-11: two', outcome, ...(outcome === 'broken' ? { rule: 'CLIENT-12' } : {}) },
  ],
  choices,
})

test('a cell names the broken rule, and choices have a table of their own', (t) => {
  const page = clientsPage([
    { name: 'good', version: '', report: reportOf('kept', []) },
    { name: 'bad', version: '1.2', report: reportOf('broken', [{ rule: 'CLIENT-80', text: 'it ends' }]) },
  ])
  t.deepEqual(
    page.split('\n').filter((line) => line.startsWith('|')),
    [
      '| case | good | bad 1.2 |',
      '| --- | --- | --- |',
      '| CLIENT-10: one |  |  |',
      '| CLIENT-11: two |  | **CLIENT-12** |',
      '| failed cases | 0 | 1 |',
      '| choice | good | bad 1.2 |',
      '| --- | --- | --- |',
      '| CLIENT-80: it ends |  | yes |',
    ],
  )
})

test('a library that cannot be tested keeps its column', (t) => {
  const page = readFileSync('docs/client-libraries.md', 'utf8')
  const [, ...names] = /^\| case \| (.*) \|$/m.exec(page)![0].slice(2, -2).split(' | ')
  const known = names.map((name) => testedOn(page, name.replace(/ \d\S*$/, ''))!)
  t.is(clientsPage(known), page)
  t.is(testedOn(page, 'another'), undefined)
})

test('docs/client-libraries.md has every case: `npm run clients-page` renews it', (t) => {
  const page = readFileSync('docs/client-libraries.md', 'utf8')
  const cases = [...page.matchAll(/^\| ([A-Z]+-\d+.*?: .*?) \|/gm)].map(([, name]) => name!)
  const names = allClientCases.filter(({ rules }) => rules.length > 0).map(({ name }) => name)
  t.deepEqual(cases.slice(0, names.length), names)
})
