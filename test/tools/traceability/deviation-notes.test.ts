/** The notes of the rules are the one source of Apache's deviations, and agree with the recorded runs. */
// runner: computes
import { existsSync, readFileSync } from 'node:fs'
import test from 'ava'
import { rules, specPage } from '../../../src/base/io/read-rules.js'
import { knownBugs } from '../../../src/postmortem/causes/known-bugs.js'
import { buildBugLists } from '../../../tools/generate/bug-lists.js'
import { groupBugs } from '../../../tools/traceability/apache-bugs.js'
import { apacheReleases } from '../../../tools/install/apache-releases.js'
import { parseDeviations, parseRepairs } from '../../../tools/traceability/deviation-notes.js'
import { findings } from '../../interop/findings/known-findings.js'
import { findingsPage, readReleases } from '../../interop/findings/release-table.js'

const deviationsOf = (id: string) => parseDeviations(rules().get(id)!)
const parse = (note: string) => parseDeviations({ id: 'LAMP-1', text: `It shines.\n\n> ${note}` })
const parseFields = (fields: string) => parse(`Deviation: It blinks. (Read in 3.9.5)\n> ${fields}`)
const parseBug = (harm: string, name: string, rest = 'Advice: Wait.') =>
  parseFields(`Harm: ${harm}. Code: \`Lamp.run\`. Bug: ${name}. ${rest}`)
const listBugs = () => groupBugs([...rules().values()].flatMap(parseDeviations))

test('a deviation note has its evidence and its fields', (t) => {
  const evidence = 'Observed in 3.8.0, 3.8.7; read in 3.9.5; ZOOKEEPER-1, CVE-2-3'
  const fields =
    'Harm: unavailable. Code: `Lamp.run`, `Lamp.Bulb.glow`. Bug: Flicker. Fixed: 3.9.6. Animation: docs/bugs/lamp.txt. Advice: Wait. Retry.'
  t.deepEqual(parse(`Deviation: (a, b) It blinks (often). (${evidence})\n> ${fields}`), [
    {
      rule: 'LAMP-1',
      text: 'It blinks (often).',
      observed: ['3.8.0', '3.8.7'],
      read: ['3.9.5'],
      issues: ['ZOOKEEPER-1', 'CVE-2-3'],
      harm: 'unavailable',
      code: ['Lamp.run', 'Lamp.Bulb.glow'],
      bug: 'Flicker',
      fixed: ['3.9.6'],
      animation: 'bugs/lamp.txt',
      advice: 'Wait. Retry.',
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
    t.throws(() => parse(note), { message: /^LAMP-1: expected "Deviation: / }, note)
})

test('a deviation note without its harm, method or advice is refused', (t) => {
  t.throws(() => parse('Deviation: It blinks. (Read in 3.9.5)'), { message: /expected a second line/ })
  for (const fields of [
    'Code: `Lamp.run`.',
    'Harm: detail.',
    'Harm: detail. Code: `Lamp`.',
    'Harm: annoys. Code: `Lamp.run`.',
    'Harm: detail. Code: `Lamp.run`. Bug: Flicker.',
    'Harm: loses data. Code: `Lamp.run`. Bug: Flicker.',
    'Harm: loses data. Code: `Lamp.run`. Advice: Wait.',
    'Harm: loses data. Code: `Lamp.run`. Bug: Flicker. Advice: Wait. Fixed: 3.9.6.',
  ])
    t.throws(() => parseFields(fields), { message: /^LAMP-1: expected / }, fields)
})

test('a withheld note names neither its harm nor its code', (t) => {
  const note = 'Deviation: Details withheld. (Read in 3.9.5)'
  t.like(parse(note), [{ harm: 'withheld' }])
  t.throws(() => parse(`${note}\n> Harm: detail. Code: \`Lamp.run\`.`), { message: /no second line/ })
})

test('each bug is listed once, the worst first', (t) => {
  const notes = [
    parseBug('unavailable', 'Dark'),
    parseBug('grants access', 'Glare'),
    parseBug('loses data', 'Smoke', 'Fixed: 3.9.6. Advice: Upgrade.'),
    parseBug('loses data', 'Fire', 'Advice: See LAMP-1.'),
    parseBug('loses data', 'Fire'),
  ]
  t.deepEqual(
    groupBugs(notes.flat()).map(({ name }) => name),
    ['Fire', 'Smoke', 'Glare', 'Dark'],
  )
})

test('the notes of one bug must agree', (t) => {
  for (const other of [
    parseBug('loses data', 'Fire', 'Advice: Run.'),
    parseBug('loses data', 'Fire', 'Advice: See LAMP-2.'),
    parseBug('loses data', 'Fyre', 'Advice: See LAMP-1.'),
    parseBug('unavailable', 'Fire', 'Advice: See LAMP-1.'),
  ])
    t.throws(() => groupBugs([...parseBug('loses data', 'Fire'), ...other]), { message: /expected one note/ })
})

test('the lists of Apache’s bugs are fresh (npm run generate deviations)', async (t) => {
  for (const [path, page] of await buildBugLists()) t.is(readFileSync(path, 'utf8'), page, path)
})

test('the guides for operators have the losses by reconfig that runs have shown', (t) => {
  const names = [
    'A promoted observer leads without acknowledged writes',
    'A connecting follower skips a configuration',
    'A joining server activates an uncommitted configuration',
    'A second start forgets a pending configuration',
  ]
  const bugs = listBugs()
  for (const name of names) {
    const { advice } = bugs.find((bug) => bug.name === name)!
    for (const guide of ['deviations', 'changing-members'])
      t.true(specPage(`docs/${guide}.md`).includes(advice), `${guide}: ${name}`)
  }
})

test('a bug’s animation exists, and the post-mortem knows the same fixes', (t) => {
  for (const { name, animation, issues, fixed } of listBugs()) {
    t.true(animation === undefined || existsSync(`docs/${animation}`), name)
    for (const { id, fixedIn } of Object.values(knownBugs))
      if (issues.includes(id)) t.deepEqual(fixedIn, fixed, id)
  }
})

test('each finding has a note with exactly the releases that showed it, and the name of its bug', (t) => {
  for (const finding of findings) {
    const { rule, title } = finding
    const shown = readReleases(specPage(findingsPage), finding).join()
    const notes = deviationsOf(rule).filter(({ observed }) => observed.join() === shown)
    t.true(
      notes.some(({ bug, advice }) => bug === undefined || bug === title || advice!.startsWith('See ')),
      `${rule}: ${title}`,
    )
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
        // A race may not show in our runs of a release whose code still has it.
        notes.some(({ observed, read }) =>
          [...observed, ...(files[1]!.includes(waiver) ? read : [])].includes(release),
        ),
        `${release}: ${waiver}`,
      )
    }
  }
})

test('each repair stands beside a deviation, or cites a rule with one', (t) => {
  for (const { rule, text } of [...rules().values()].flatMap(parseRepairs))
    t.not([rule, ...(text.match(/[A-Z]+-\d+/g) ?? [])].flatMap(deviationsOf).length, 0, rule)
})
