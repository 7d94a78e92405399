import { basename } from 'node:path'

/** The files that take the most time, the longest first: so none of them runs alone at the end while a processor idles. */
const longest = [
  'corners.long',
  'communicating-long-',
  'careless-clients.long',
  'drawn-incidents.long',
  'no-false-alarm.long',
  'broken-peer.long',
  'silent-servers.long',
  'pages-in-projects.long',
  'recipes-under-faults.long',
  'checker-pages.long',
  'replay-in-project.long',
  'secured-ensembles.long',
  'zoospec-peer.long',
  'several-machines-page.long',
  'recipes.night',
  'compare-explorers.night',
  'raised-bounds.night',
  'ensembles.night',
  'typedoc.long',
]

const nameOf = (file) => basename(file, '.test.js')
const place = (file) => {
  const at = longest.findIndex((name) => nameOf(file).startsWith(name))
  return at === -1 ? longest.length : at
}

export default {
  // `npm test` writes modules that import several test files each. ava alone runs each file by itself.
  files: [
    'dist/test/**/*.test.js',
    ...(process.env['ZOOSPEC_TEST_TIMES'] ? ['dist/test/together/*.js'] : []),
  ],
  require: [
    './dist/test/support/file-time.js',
    './dist/test/support/yield-processor.js',
    './dist/test/support/seed-properties.js',
  ],
  timeout: '120s',
  concurrency: 4,
  workerThreads: false,
  // By name, not by folder: tests of one folder need the same, such as several Java servers each.
  sortTestFiles: (one, other) => place(one) - place(other) || nameOf(one).localeCompare(nameOf(other), 'en'),
}
