/** The pages in npm's package: it has all files that they name, and their examples run in an empty project that has installed it. */
// runner: alone
import { spawn } from 'node:child_process'
import { copyFileSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, normalize, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import test, { type ExecutionContext } from 'ava'
import { commands } from '../../src/cli/commands.js'
import { helpOf } from '../support/help.js'
import { type Manifest, npmPackage, PackedProject } from './packed-project.js'

const { files } = npmPackage()
const packed = new Set(files.map(({ path }) => path))
const isPacked = (path: string) => packed.has(path) || files.some((file) => file.path.startsWith(`${path}/`))
const pages = [...packed].filter((path) => path.endsWith('.md'))

test('every relative link of a packed page leads to a packed file', (t) => {
  const broken = pages.flatMap((page) => {
    const text = readFileSync(page, 'utf8').replace(/`[^`\n]*`/g, '')
    return [...text.matchAll(/\]\(([^)\s#]+)[^)\s]*\)/g)].flatMap(([, link = '']) => {
      if (/^[a-z]+:/.test(link)) return []
      const target = normalize(join(dirname(page), link)).replace(/\/$/, '')
      return isPacked(target) ? [] : [`${page}: ${link}`]
    })
  })
  t.true(pages.length > 30)
  t.deepEqual(broken, [])
})

test('every file that a command on a packed page or in a help names is packed', async (t) => {
  const help = await Promise.all(commands.map(({ name }) => helpOf(name)))
  const texts = [...pages.map((page) => readFileSync(page, 'utf8')), ...help]
  const lines = texts.flatMap((text) => text.match(/zoospec [a-z][^`\n]*/g) ?? [])
  const named = lines.flatMap((command) => command.match(/\b(?:docs|spec)\/[\w./-]+\.\w+/g) ?? [])
  t.true(named.length > 5)
  t.deepEqual(
    named.filter((path) => !packed.has(path) && !path.includes('/NAME.')),
    [],
  )
})

test('pages install zoospec from a clone or from the current archive, and never by its name', (t) => {
  const commands = pages.flatMap((page) => readFileSync(page, 'utf8').match(/npm install [^`\n]*/g) ?? [])
  const sources = new Set(commands.flatMap((command) => command.match(/\S*zoospec\S*/g) ?? []))
  t.deepEqual([...sources].toSorted(), ['../zoospec', `./${basename(npmPackage().archive)}`])
})

/** An empty project with the files of a page. */
function projectOf(t: ExecutionContext, page: string): PackedProject {
  const project = new PackedProject(page)
  t.teardown(() => project.remove())
  project.install()
  return project
}

test('docs/importing.md: its examples pass, and a strict program finds the types', (t) => {
  const project = projectOf(t, readFileSync('docs/importing.md', 'utf8'))
  t.is(project.run('--test', 'server.test.mjs'), 'passed')
  copyFileSync(join(project.installed, 'docs/examples/ack-early.ts'), join(project.folder, 'ack-early.ts'))
  t.is(project.run('node_modules/ava/entrypoints/cli.js', 'check.test.mjs'), 'passed')
  writeFileSync(
    join(project.folder, 'typed.ts'),
    `import { check, type Verdict } from 'zoospec/check'
import { startServer, type EmbeddedServer } from 'zoospec/server'
export const verdict: Verdict = (await check({ model: 'lease', bounds: { clients: 1 } })).verdict
const server: EmbeddedServer = await startServer({ port: 0, config: { tickTime: 200 } })
const address: string = server.address
await server.stop()
export { address }
`,
  )
  const flags = '--noEmit --strict --module nodenext --moduleResolution nodenext --target es2025 --lib es2025,ESNext.Disposable --types node'
  t.is(project.run(resolve('node_modules/typescript-7/bin/tsc'), ...flags.split(' '), 'typed.ts'), 'passed')
})

/** A test that crashes and restarts a server while the fake clock stands in 1970. */
const underFakes = (fake: string) => `${fake}
const { connect } = require('zoospec/client')
const { startServer } = require('zoospec/server')
test('in real time', async () => {
  const server = await startServer({ config: { 'snapshot.compression.method': 'snappy' } })
  const client = await connect(server.address)
  await server.kill()
  await server.start()
  await client.create('/a', Buffer.from('a'))
  expect(Number((await client.exists('/a')).ctime)).toBeGreaterThan(1e12)
  await client.close()
  await server.stop()
}, 60_000)`

test('docs/importing.md: tests pass in Jest and Vitest, with timers that are faked before or after the import', (t) => {
  const project = projectOf(t, readFileSync('docs/importing.md', 'utf8'))
  const write = (name: string, text: string) => writeFileSync(join(project.folder, name), text)
  write('package.json', '{}')
  write('early-jest.test.js', underFakes('jest.useFakeTimers({ now: 0 })'))
  write('late-jest.test.js', underFakes('beforeEach(() => void jest.useFakeTimers({ now: 0 }))'))
  write('legacy-jest.test.js', underFakes('jest.useFakeTimers({ legacyFakeTimers: true })'))
  t.is(project.run(resolve('node_modules/jest/bin/jest.js'), '--runInBand', 'jest.test'), 'passed')
  const early = underFakes("import { expect, test, vi } from 'vitest'\nvi.useFakeTimers({ now: 0 })")
  write('early-vitest.test.mjs', early.replaceAll('require(', 'await import('))
  const late = underFakes("import { beforeEach, expect, test, vi } from 'vitest'\nbeforeEach(() => void vi.useFakeTimers({ now: 0 }))")
  write('late-vitest.test.mjs', late.replaceAll('require(', 'await import('))
  t.is(project.run(resolve('node_modules/vitest/vitest.mjs'), 'run', 'vitest.test'), 'passed')
})

test('docs/conform.md: its example passes', (t) => {
  const project = projectOf(t, readFileSync('docs/conform.md', 'utf8'))
  t.is(project.run('--test', 'conformance.test.mjs'), 'passed')
})

test('docs/writing-a-server.md: its example finds the mistake, and passes without it', (t) => {
  const page = readFileSync('docs/writing-a-server.md', 'utf8')
  const project = projectOf(t, page)
  const zoospec = join(project.installed, 'dist/src/cli/main.js')
  t.is(project.run(zoospec, 'traces', '--model', 'acl', '--count', '50', '--out', 'acl.ndjson'), 'passed')
  const said = /^AssertionError .*$/m.exec(page)![0]
  const printed = project.run('may.test.mjs')
  t.true(printed.includes(said), printed)
  const file = join(project.folder, 'may.mjs')
  const mistake = 'entry.perms === perms'
  t.true(page.includes(mistake))
  writeFileSync(file, readFileSync(file, 'utf8').replace(mistake, '(entry.perms & perms) !== 0'))
  t.is(project.run('may.test.mjs'), 'passed')
})

// Serial, because the other tests block the process for longer than an idle connection lives.
test.serial('an installed package serves each file of the built site', async (t) => {
  const main = join(projectOf(t, '').installed, 'dist/src/cli/main.js')
  const explore = spawn(process.execPath, [main, 'explore', '--no-open'], { stdio: ['ignore', 'pipe', 'inherit'] })
  t.teardown(() => explore.kill())
  const address = String((await createInterface(explore.stdout)[Symbol.asyncIterator]().next()).value)
  const paths = readdirSync('dist/site', { recursive: true, encoding: 'utf8' })
  t.true(paths.length > 1000)
  for (const path of paths) {
    const response = await fetch(address + path)
    const [served, built] = [Buffer.from(await response.arrayBuffer()), join('dist/site', path)]
    t.true(statSync(built).isFile() ? served.equals(readFileSync(built)) : response.status === 404, path)
  }
})

test('the command runs, and what is installed needs no script', (t) => {
  const project = projectOf(t, '')
  t.is(project.run(join(project.installed, 'dist/src/cli/main.js'), '--help'), 'passed')
  const { scripts } = JSON.parse(readFileSync(join(project.installed, 'package.json'), 'utf8')) as Manifest
  for (const hook of ['preinstall', 'install', 'postinstall']) t.is(scripts[hook], undefined, hook)
})
