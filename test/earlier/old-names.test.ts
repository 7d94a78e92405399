/** Old names of the spec's modules: variants can import them, new modules can't take them, and their stubs aren't the spec. */
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { compileChanged } from '../../tools/build/compile-changed.js'
import { sessionMachine } from '../../spec/session/session-machine.js'
import { loadVersion } from '../../src/check/io/load-version.js'
import { digestOfFolders } from '../../src/check/io/source-digest.js'
import { importFile } from '../../src/check/io/source-file.js'

const table = 'tools/build/old-names.json'
const readJson = (path: string) => JSON.parse(readFileSync(path, 'utf8')) as Record<string, object>

function emptyFolder(t: ExecutionContext, parent = tmpdir()): string {
  const folder = mkdtempSync(join(parent, 'zoospec-names-'))
  t.teardown(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}

test('the build refuses a new module with an old name', (t) => {
  const cwd = emptyFolder(t)
  cpSync(table, join(cwd, table))
  mkdirSync(join(cwd, 'spec/session'), { recursive: true })
  writeFileSync(join(cwd, 'spec/session/machine.ts'), '')
  t.throws(() => compileChanged(cwd), {
    message: /^spec\/session\/machine\.ts: .* old name of spec\/session\/session-machine\.ts/,
  })
})

test('package.json has only the aliases that hide a module, and importing.md lists them', (t) => {
  const aliases = Object.keys(readJson('package.json')['exports']!).filter((name) =>
    /^\.\/spec\/\w/.test(name),
  )
  const [, rows = ''] =
    /^\| `zoospec\/spec\/…`.*([^]*?)^$/m.exec(
      readFileSync('docs/importing.md', 'utf8').replaceAll('\r', ''),
    ) ?? []
  const listed = [...rows.matchAll(/`(?!zoospec)(\w+\/[\w-]+)`/g)].map(([, name]) => `./spec/${name}`)
  t.deepEqual(aliases.toSorted(), listed.toSorted())
  t.deepEqual(
    aliases.filter((name) => !existsSync(`${name}.ts`)),
    [],
  )
})

test('a variant outside the checkout gets the same machine by its old name', async (t) => {
  const file = join(emptyFolder(t), 'old.ts')
  writeFileSync(file, "export { sessionMachine } from 'zoospec/spec/session/machine'\n")
  t.is((await importFile(file, 'variant'))['sessionMachine'], sessionMachine)
})

test('a diff of two versions has no stubs', async (t) => {
  const { files } = await loadVersion('spec')
  t.deepEqual(
    [...files.keys()].filter((file) => !existsSync(file.replace(/js$/, 'ts'))),
    [],
  )
  t.true(files.size > 100)
})

test('a stub does not change the digest that checkpoints need', (t) => {
  // Digests name their folders from `dist/`, and Windows has no relative path to another drive.
  const folder = emptyFolder(t, 'dist')
  const digest = () => digestOfFolders([relative('dist', folder)])
  const empty = digest()
  cpSync('dist/spec/session/machine.js', join(folder, 'machine.js'))
  t.is(digest(), empty)
  cpSync('dist/spec/session/session-machine.js', join(folder, 'machine.js'))
  t.not(digest(), empty)
})
