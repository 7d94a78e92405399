/** The notes of the rules are the one source of Apache's deviations, and agree with the recorded runs. */
// runner: computes
import { readFileSync } from 'node:fs'
import test from 'ava'
import { rules, specPage } from '../../../src/base/io/read-rules.js'
import { readSpecPage } from '../../../src/base/rules/spec-page.js'
import { deviationsPage } from '../../../tools/generate/deviations-page.js'
import { apacheReleases } from '../../../tools/install/apache-releases.js'
import { parseDeviations, parseRepairs } from '../../../tools/traceability/deviation-notes.js'

const deviationsOf = (id: string) => parseDeviations(rules().get(id)!)
const parse = (note: string) => parseDeviations({ id: 'LAMP-1', text: `It shines.\n\n> ${note}` })

test('a deviation note has its releases, issues and details', (t) => {
  const evidence = 'Observed in 3.8.0, 3.8.7; read in 3.9.5; ZOOKEEPER-1, CVE-2-3; docs/findings.md#lamps'
  t.deepEqual(parse(`Deviation: It blinks (often). (${evidence})`), [
    {
      rule: 'LAMP-1',
      text: 'It blinks (often).',
      observed: ['3.8.0', '3.8.7'],
      read: ['3.9.5'],
      issues: ['ZOOKEEPER-1', 'CVE-2-3'],
      section: 'lamps',
    },
  ])
})

test('a deviation note without evidence in the notation is refused', (t) => {
  for (const note of [
    'Deviation: It blinks.',
    'Deviation: It blinks. (ZOOKEEPER-1)',
    'Deviation: It blinks. (Observed in 3.8)',
    'Deviation: It blinks. (Read in 3.9.5; 4712)',
    'It is old. Deviation: It blinks. (Read in 3.9.5)',
  ])
    t.throws(() => parse(note), { message: /^LAMP-1: expected / }, note)
})

test('docs/deviations.md is fresh (npm run generate deviations)', (t) => {
  t.is(specPage('docs/deviations.md'), deviationsPage())
})

test('each finding has a note with exactly the releases that showed it', (t) => {
  const findings = readSpecPage(specPage('docs/findings.md')).rows.filter(({ cells }) => 'finding' in cells)
  for (const { cells } of findings) {
    const shown = apacheReleases.filter((release) => cells[release] === '**yes**').join()
    const noted = deviationsOf(cells['rule']!).map(({ observed }) => observed.join())
    t.true(noted.includes(shown), `${cells['rule']}: ${cells['finding']}`)
  }
})

test('each waiver for Apache has a note with its release, which withholds what the waiver withholds', (t) => {
  for (const release of apacheReleases) {
    const files = ['', '-timing'].map((kind) =>
      readFileSync(`docs/waivers/apache-${release}${kind}.txt`, 'utf8'),
    )
    for (const [waiver, id = ''] of files.join('\n').matchAll(/^([A-Z]+-\d+).*/gm)) {
      const isWithheld = waiver.endsWith('details withheld')
      const notes = deviationsOf(id).filter(({ text }) => (text === 'Details withheld.') === isWithheld)
      t.true(
        notes.some(({ observed }) => observed.includes(release)),
        `${release}: ${waiver}`,
      )
    }
  }
})

test('each repair stands beside a deviation, or cites a rule with one', (t) => {
  for (const { rule, text } of [...rules().values()].flatMap(parseRepairs))
    t.not([rule, ...(text.match(/[A-Z]+-\d+/g) ?? [])].flatMap(deviationsOf).length, 0, rule)
})
