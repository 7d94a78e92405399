/** The page that compares client libraries. */
// runner: large
import { readFileSync } from 'node:fs'
import test from 'ava'
import { allClientCases } from '../../../src/conform/client/cases/index.js'
import {
  carryOver,
  type ClientResults,
  clientsPage,
  resultsFile,
  summarize,
} from '../../../tools/clients/clients-page.js'

const cases = ['CLIENT-10: one', 'CLIENT-11: two', 'CLIENT-11: three'] as const
const good = summarize('good', '', { results: [{ name: cases[0], outcome: 'kept' }], choices: [] }, cases)
const bad = summarize(
  'bad',
  '1.2',
  {
    results: [
      { name: cases[0], outcome: 'kept' },
      { name: cases[1], outcome: 'broken', rule: 'CLIENT-12' },
      { name: cases[2], outcome: 'skipped' },
    ],
    choices: [{ rule: 'CLIENT-80', text: 'it ends' }],
  },
  cases,
)
const results = { cases, libraries: [good, bad] }

test('the page counts the cases of each library, and lists only failures and choices', (t) => {
  const [measured] = clientsPage(results).split('## What goes wrong')
  t.deepEqual(measured!.match(/^\| \w.*/gm), [
    '| library | passed | failed | skipped |',
    '| good | 1 | 0 | 2 |',
    '| bad 1.2 | 1 | 1 | 1 |',
    '| library | violated rules |',
    '| bad | CLIENT-12 |',
    '| choice | libraries |',
    '| CLIENT-80: it ends | bad |',
  ])
})

test('a library that cannot be tested keeps its results, and passes no new case', (t) => {
  t.deepEqual(carryOver(results, 'bad', cases), bad)
  t.deepEqual(carryOver(results, 'bad', [cases[0], 'new']), { ...bad, failed: {}, skipped: ['new'] })
  t.is(carryOver(results, 'another', cases), undefined)
})

test('docs/client-libraries.md has the results of every case: `npm run generate clients-page` renews it', (t) => {
  const kept = JSON.parse(readFileSync(resultsFile, 'utf8')) as ClientResults
  const names = allClientCases.filter(({ rules }) => rules.length > 0).map(({ name }) => name)
  t.deepEqual(kept.cases, names)
  t.is(readFileSync('docs/client-libraries.md', 'utf8'), clientsPage(kept))
})
