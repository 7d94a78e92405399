/** Pages name only flags and npm scripts that exist. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import test from 'ava'
import { wholeHelpOf } from '../support/help.js'
import { commandsFile, commandsPage } from '../../tools/generate/commands-page.js'
import { generators, tasks } from '../../tools/tasks.js'

const checkerCommands = ['check', 'replay', 'diff', 'mutate']

/** A page, its commands, and the flags of other programs that it names. */
const pages = [
  { page: 'docs/check', commands: [...checkerCommands, 'simulate'], others: [] },
  { page: 'spec/variants/README', commands: checkerCommands, others: [] },
  { page: 'docs/changing-the-protocol', commands: [...checkerCommands, 'conform peer'], others: ['--init', '--no'] },
  { page: 'docs/more-changes', commands: [...checkerCommands, 'traces'], others: [] },
  { page: 'docs/writing-a-server', commands: ['traces', 'conform', 'conform peer', 'proxy'], others: [] as string[] },
  { page: 'docs/testing-a-server', commands: ['conform'], others: ['--port'] },
  {
    page: 'docs/conform',
    commands: ['conform', 'conform peer', 'proxy', 'check'],
    others: ['--port', '--config', '--dir', '--tick', '--id', '--peers'],
  },
  { page: 'docs/testing-a-client', commands: ['conform client'], others: [] },
]

for (const { page, commands, others } of pages)
  test(`every flag that ${page}.md names exists`, async (t) => {
    const helps = (await Promise.all(commands.map(wholeHelpOf))).join('')
    const text = readFileSync(`${page}.md`, 'utf8')
    const flags = new Set([...text.matchAll(/(?<=[`\s])--[a-z][a-z-]+/g)].map(([flag]) => flag))
    t.true(flags.size > 2)
    for (const flag of flags) t.true(others.includes(flag) || helps.includes(`${flag} `), flag)
  })

test('the reference of the commands shows their current help', async (t) => {
  t.is(readFileSync(commandsFile, 'utf8'), await commandsPage(), 'run npm run generate commands')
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
  const named = [...texts, ...readmes, contributing].flatMap((text) => [...text.matchAll(/npm run ([\w:-]+)(?: ([a-z][\w:-]*))?/g)])
  t.true(named.length > 20)
  for (const [command, script = '', name] of named) {
    t.true(script in scripts!, command)
    const names = { task: tasks, generate: generators }[script]
    if (names && name) t.true(name in names, command)
  }
  for (const name of Object.keys({ ...dependencies, ...devDependencies }))
    if (!name.startsWith('@types/')) t.true(contributing.includes(`\`${name}\``), name)
})
