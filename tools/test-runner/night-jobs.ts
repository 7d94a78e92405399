/** What the nightly run consists of. It leaves out each file that would run exactly as in the pre-merge checks. */
import { basename } from 'node:path'
import { listVaryingTests } from './varying-tests.js'
import { listTests, setOf } from './test-files.js'

export interface NightJob {
  readonly name: string
  readonly path: string
  /** Undefined for the release that zoospec follows. */
  readonly release?: string
}

const findings = 'test/interop/findings/release-table.test.ts'
const sharingWithApache = [
  'data-directory',
  'storage',
  'member-storage',
  'mixed-ensembles',
  'local-sessions',
  'growing',
  'secured-ensembles.long',
].map((name) => `test/interop/${name}.test.ts`)

/** The files that run again with an earlier release. 3.8.0 has the files and packets of 3.8.7, but bugs of its own. */
const earlierReleases = { '3.8.7': [findings, ...sharingWithApache], '3.8.0': [findings] }

const slowestFirst = ['night', 'long', 'quick']

export function listNightJobs(): readonly NightJob[] {
  const paths = new Set([...listTests().filter((path) => setOf(path) === 'night'), ...listVaryingTests()])
  const repeated = Object.entries(earlierReleases).flatMap(([release, files]) =>
    files.map((path) => ({ name: `${path} with APACHE=${release}`, path, release })),
  )
  const place = ({ path }: NightJob): number => slowestFirst.indexOf(setOf(path))
  // The files mix by name, not by folder, because tests of one folder need the same, such as several Java servers each.
  return [...Array.from(paths, (path) => ({ name: path, path })), ...repeated].sort(
    (one, other) => place(one) - place(other) || basename(one.path).localeCompare(basename(other.path), 'en'),
  )
}
