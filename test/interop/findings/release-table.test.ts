/** The table of releases in docs/deviations.md says what runs show. The gate runs a sample of the rows on the release under test. */
import { readFileSync } from 'node:fs'
import test from 'ava'
import { allPeerCases } from '../../../src/conform/peer/cases/index.js'
import { readCases } from '../../../src/conform/suite/conform.js'
import { atNight, ifInstalled, rotate } from '../../support/skips.js'
import { apacheRelease, isApacheInstalled } from '../apache.js'
import { type Finding, findings } from './known-findings.js'
import { validateCases, killing } from './probes.js'
import { findingsPage, observeFinding, readReleases, withTable } from './release-table.js'

const page = readFileSync(findingsPage, 'utf8')

test('the table of releases has each finding, with a release that shows it', (t) => {
  const renewed = withTable(page, (finding) => {
    const releases = readReleases(page, finding)
    t.not(releases.length, 0, finding.title)
    return releases
  })
  t.is(page, renewed, 'run npm run generate findings')
})

test('each --only of the table of releases selects one case', (t) => {
  const names = [...readCases(), ...allPeerCases].map(({ name }) => name)
  for (const { only } of findings.map(({ probe }) => probe))
    if (only !== undefined) t.is(names.filter((name) => name.includes(only)).length, 1, only)
})

test('a case that was skipped, or that violates another rule, gives no verdict on a finding', (t) => {
  const validate = (outcome: 'kept' | 'broken' | 'skipped', rule = 'ACL-25') =>
    validateCases([{ name: 'a case', outcome, rule }], 'ACL-25')
  t.deepEqual([validate('broken'), validate('kept')], [true, false])
  for (const run of [
    () => validate('skipped'),
    () => validate('broken', 'ACL-61'),
    () => validateCases([], 'ACL-25'),
  ])
    t.throws(run, { message: /^no verdict on ACL-25/ })
})

test('a run in which the kill keeps 3.8 from starting is neither a hit nor a miss', async (t) => {
  const violating = (...rules: string[]) =>
    killing({
      shownBy: 'a case',
      observe: async () =>
        validateCases(
          [{ name: 'a case', outcome: 'broken', rule: rules.shift() ?? 'BROADCAST-80' }],
          'BROADCAST-47',
        ),
    })
  const noVerdict = { message: /^no verdict on BROADCAST-47/ }
  t.true(await violating('BROADCAST-80', 'BROADCAST-47').observe('3.8.7'))
  await t.throwsAsync(violating().observe('3.8.7'), noVerdict)
  await t.throwsAsync(violating('BROADCAST-80', 'BROADCAST-47').observe('3.9.6'), noVerdict)
  await t.throwsAsync(violating('ACL-25', 'BROADCAST-47').observe('3.8.7'), noVerdict)
})

/** A busy machine misses most races, so one that the page has seen gets more runs. */
const patientTries = 30

function compare(declare: typeof test.serial, finding: Finding): void {
  declare(
    `${finding.rule}: docs/deviations.md is right about ${apacheRelease}: ${finding.title}`,
    async (t) => {
      t.timeout(900_000)
      const isListed = readReleases(page, finding).includes(apacheRelease)
      const limit = finding.tries !== undefined && isListed ? patientTries : undefined
      t.is(await observeFinding(finding, apacheRelease, limit), isListed)
    },
  )
}

const withApache = ifInstalled(isApacheInstalled, 'zookeeper', test.serial)
const isBrief = ({ probe, tries }: Finding): boolean => probe.only !== undefined && tries === undefined
for (const [declare, finding] of rotate(withApache, findings.filter(isBrief), 10)) compare(declare, finding)
for (const finding of findings) if (!isBrief(finding)) compare(atNight(withApache), finding)
