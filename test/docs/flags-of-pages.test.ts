/** Pages name only flags and npm scripts that exist. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import test from 'ava'
import { checkHelp } from '../../src/cli/check/check-help.js'
import { conformHelp } from '../../src/cli/conform/conform-help.js'
import { conformClientHelp } from '../../src/cli/conform-client/conform-client-help.js'
import { conformPeerHelp } from '../../src/cli/conform-peer/conform-peer-help.js'
import { diffHelp } from '../../src/cli/diff/diff-help.js'
import { mutateHelp } from '../../src/cli/mutate/mutate-help.js'
import { proxyHelp } from '../../src/cli/proxy/proxy-help.js'
import { replayHelp } from '../../src/cli/replay/replay-help.js'
import { tracesHelp } from '../../src/cli/traces/traces-help.js'

const checkerHelps = [checkHelp, replayHelp, diffHelp, mutateHelp].join('')

/** A page, the helps of its verbs, and the flags of other programs that it names. */
const pages = [
  { page: 'docs/check', helps: checkerHelps, others: [] },
  { page: 'spec/variants/README', helps: checkerHelps, others: [] },
  { page: 'docs/changing-the-protocol', helps: checkerHelps + conformPeerHelp, others: ['--init', '--no'] },
  { page: 'docs/spec-traces', helps: tracesHelp, others: [] as string[] },
  {
    page: 'docs/testing-a-server',
    helps: [conformHelp, conformPeerHelp, proxyHelp, checkHelp].join(''),
    others: ['--port', '--config'],
  },
  { page: 'docs/testing-a-client', helps: conformClientHelp, others: [] },
]

for (const { page, helps, others } of pages)
  test(`every flag that ${page}.md names exists`, (t) => {
    const text = readFileSync(`${page}.md`, 'utf8')
    const flags = new Set([...text.matchAll(/(?<=[`\s])--[a-z][a-z-]+/g)].map(([flag]) => flag))
    t.true(flags.size > 2)
    for (const flag of flags) t.true(others.includes(flag) || helps.includes(`${flag} `), flag)
  })

test('every npm script that a page names exists, and CONTRIBUTING.md gives a reason for every dependency', (t) => {
  const { scripts, dependencies, devDependencies } = JSON.parse(readFileSync('package.json', 'utf8')) as Readonly<
    Record<string, Record<string, string>>
  >
  const contributing = readFileSync('CONTRIBUTING.md', 'utf8')
  const texts = readdirSync('docs')
    .filter((name) => name.endsWith('.md'))
    .map((name) => readFileSync(`docs/${name}`, 'utf8'))
  const readmes = readdirSync('src')
    .filter((folder) => existsSync(`src/${folder}/README.md`))
    .map((folder) => readFileSync(`src/${folder}/README.md`, 'utf8'))
  const named = [...texts, ...readmes, contributing].flatMap((text) => [...text.matchAll(/npm run ([\w:-]+)/g)])
  t.true(named.length > 20)
  for (const [, script = ''] of named) t.true(script in scripts!, script)
  for (const name of Object.keys({ ...dependencies, ...devDependencies }))
    if (!name.startsWith('@types/')) t.true(contributing.includes(`\`${name}\``), name)
})
