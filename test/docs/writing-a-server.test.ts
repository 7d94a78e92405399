/** `docs/writing-a-server.md` lists the server's four-letter words and keys. */
import { readFileSync } from 'node:fs'
import test from 'ava'
import { offeredKeys } from '../../src/server/config/config.js'
import { service } from '../../spec/service/standard-service.js'
import { casesOfLevel, type PeerLevel, peerLevels } from '../../src/conform/peer/cases/index.js'
import { validateTrace } from '../../src/compare/traces/validate-trace.js'
import { processInfo } from '../../src/server/io/process-info.js'
import { modes } from '../../src/server/ensemble/member-clients.js'
import { notAllowed, words } from '../../src/server/four-letter/commands.js'

const page = readFileSync('docs/writing-a-server.md', 'utf8')

/** The rows of the table in a section: the cells of each. */
function rowsOf(title: string): string[][] {
  const [, section = ''] = new RegExp(`^## ${title}$([^]*?)(?=^## |$(?![^]))`, 'm').exec(page) ?? []
  const rows = [...section.matchAll(/^\| (`.*) \|$/gm)].map(([, row = '']) => row.split(' | '))
  if (rows.length === 0) throw new Error(`no table in the section ${title}`)
  return rows
}

/** The names in backquotes in a cell. */
const namesIn = (cell: string): string[] => [...cell.matchAll(/`([^`]+)`/g)].map(([, name = '']) => name)

test('WIRE-17: the page has every four-letter word, and no other', (t) => {
  const named = rowsOf('Four-letter words').flatMap(([word = '']) => namesIn(word))
  t.deepEqual([...named].sort(), [...Object.keys(words), 'stmk'].sort())
  t.true(page.includes(notAllowed('ruok')))
})

test('The page has every mode that srvr tells, and every key of envi', (t) => {
  const [, told = ''] = /^`Mode` is ([^;]*);/m.exec(page) ?? []
  t.deepEqual(namesIn(told).sort(), [...Object.values(modes), 'standalone'].sort())
  const [, keys = ''] = /^`envi` has ([^]*?)\n\n/m.exec(page) ?? []
  for (const [key] of processInfo.environment()) t.true(namesIn(keys).includes(key), key)
})

test('The page says what to test a server with, before it answers clients and after', (t) => {
  for (const command of ['npx zoospec traces --model', 'npx zoospec conform HOST:PORT', 'npx zoospec trace check'])
    t.true(page.includes(`| \`${command}`), command)
})

test('Each step of a member has cases of its own', (t) => {
  const steps = [...page.matchAll(/\| `--level (\w+) --only (\S+)` \|$/gm)]
  t.deepEqual([...new Set(steps.map(([, level]) => level))], [...peerLevels])
  for (const [flags, level, only] of steps)
    t.true(
      casesOfLevel(level as PeerLevel).some(({ name }) => name.includes(only!)),
      flags,
    )
})

test('The page names keys that the server offers', (t) => {
  const offered = offeredKeys.map(({ key }) => key)
  for (const [names = ''] of rowsOf('Configuration that changes behaviour'))
    for (const name of namesIn(names)) t.true(offered.includes(name), name)
})

test('ELECTION-23: the trace on the page is accepted, and rejected where a voter is not told', async (t) => {
  const [, trace = ''] = /^```json\n([^]*?)^```$/m.exec(page) ?? []
  const lines = trace.split('\n').filter((line) => line !== '')
  t.is(lines.length, 2)
  const { rejection, coverage } = await validateTrace(service, lines)
  t.is(rejection, undefined)
  t.true(coverage.rules.has('ELECTION-23'), [...coverage.rules.keys()].join())
  const silent = lines.map((line) => line.replace(/,\{"to":3,.*\}\]/, ']'))
  t.regex((await validateTrace(service, silent)).rejection?.why ?? '', /^election of server 2: sent/)
})
