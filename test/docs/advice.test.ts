/** What the pages tell Apache's operators to do was carried out, and its settings are spelt as Apache reads them. */
import { readdirSync, readFileSync } from 'node:fs'
import test from 'ava'
import { rules } from '../../src/base/io/read-rules.js'
import { groupBugs } from '../../tools/traceability/apache-bugs.js'
import { parseDeviations } from '../../tools/traceability/deviation-notes.js'
import { readApacheClasses, withApacheClasses } from '../support/apache-classes.js'

const listFiles = (folder: string, ending: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith(ending))
    .map((name) => `${folder}/${name.replaceAll('\\', '/')}`)

test('each advice for a bug that loses data is quoted by the test that carries it out, or is marked as untried', (t) => {
  const toCarryOut = groupBugs([...rules().values()].flatMap(parseDeviations))
    .filter(({ harm }) => harm === 'loses data')
    .map(({ advice }) => advice)
    .filter((advice) => advice !== 'We know of no workaround.' && !advice.endsWith(' This advice is untried.'))
  const quoted = listFiles('test/interop', '.test.ts').flatMap(
    (file) => readFileSync(file, 'utf8').match(/(?<=^ *\/\/ Advice: ).*/gm) ?? [],
  )
  t.deepEqual([...new Set(quoted)].sort(), [...new Set(toCarryOut)].sort())
})

/** These pages address Apache's operators. In other pages, a line does so if it or its heading names Apache. */
const operatorPages = /^docs\/(data\/log-messages|deviations|changing-members)\.md$/

/** The pages name these keys beside Apache, but for zoospec's server. */
const ownKeys = ['release', 'requireClientAuthScheme']

/** Finds each `KEY=VALUE` and `-DNAME=VALUE` for Apache, and each name that a sentence says to set. */
function findSettings(page: string): string[] {
  let heading = ''
  return readFileSync(page, 'utf8')
    .split('\n')
    .flatMap((line) => {
      if (line.startsWith('#')) heading = line
      if (!operatorPages.test(page) && !/Apache|Advice:/.test(heading + line)) return []
      const assigned = line.match(/(?<=`)[a-z][\w.]*(?==[^`]+`)|-D[a-z][\w.-]*(?==)/g) ?? []
      const named = line.match(/(?<=\b(?:[Ss]et|[Rr]aise|[Ll]ower|higher|another|[Aa]dd .* to) `)[a-z\d][\w.]*(?=`)/g) ?? []
      return [...assigned, ...named].filter((name) => operatorPages.test(page) || !ownKeys.includes(name))
    })
}

withApacheClasses(test)('each setting that a page recommends for Apache is a key of zoo.cfg, or a Java property with -D', (t) => {
  const classes = readApacheClasses()
  const literals = new Set(classes.flatMap(({ strings }) => strings))
  const parsed = classes.find(({ name }) => name === 'QuorumPeerConfig')!.strings
  // Apache turns each key that it doesn't parse itself into the property `zookeeper.KEY`.
  const isKey = (key: string) => parsed.includes(key) || /^(server|group|weight)\.\w+$/.test(key) || literals.has(`zookeeper.${key}`)
  const isProperty = (name: string) => literals.has(name) || /^(java|file)\./.test(name)
  const found = ['README.md', ...listFiles('docs', '.md'), ...listFiles('spec', '.md')].flatMap((page) =>
    findSettings(page).map((setting) => ({ page, setting })),
  )
  for (const setting of ['db.autocreate', 'snapshot.trust.empty', '-Djute.maxbuffer', 'admin.serverPort'])
    t.true(found.some((each) => each.setting === setting), setting)
  t.deepEqual(found.filter(({ setting }) => !(setting.startsWith('-D') ? isProperty(setting.slice(2)) : isKey(setting))), [])
})
