/** The client's own package in an empty project: what is installed, and what works there. */
// runner: alone
import { execFileSync, spawnSync } from 'node:child_process'
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import test from 'ava'
import { build } from 'esbuild'
import ts from 'typescript'
import { runPrograms } from '../../docs/client-programs.js'

const folder = mkdtempSync(join(tmpdir(), 'zoospec-client-project-'))
test.after.always(() => rmSync(folder, { recursive: true, force: true }))
const installed = join(folder, 'node_modules/zoospec-client')
const textOf = (name: string) => readFileSync(join(installed, name), 'utf8')

test.before(() => {
  const pack = ['dist/tools/build/pack-client.js', '--pack-destination', folder]
  const packed = execFileSync(process.execPath, pack, { encoding: 'utf8', stdio: 'pipe' }).trim()
  mkdirSync(join(installed, '../@types'), { recursive: true })
  mkdirSync(installed)
  execFileSync('tar', ['-xzf', join(folder, packed), '-C', installed, '--strip-components=1'])
  for (const name of ['xstate', '@types/node'])
    symlinkSync(resolve('node_modules', name), join(folder, 'node_modules', name))
})

test('the client’s package needs only xstate, and runs nothing when it is installed', (t) => {
  const manifest = JSON.parse(textOf('package.json')) as Record<string, unknown>
  t.deepEqual(Object.keys(manifest['dependencies'] as object), ['xstate'])
  t.deepEqual(manifest['peerDependenciesMeta'], { koffi: { optional: true } })
  t.false('scripts' in manifest || 'optionalDependencies' in manifest)
  const files = [
    'CHANGELOG.md',
    'LICENSE',
    'README.md',
    'index.cjs',
    'index.d.cts',
    'index.d.ts',
    'index.js',
    'package.json',
  ]
  t.deepEqual(readdirSync(installed).toSorted(), files)
  t.regex(textOf('CHANGELOG.md'), new RegExp(`^## ${manifest['version'] as string}$`, 'm'))
})

test('the programs of its README print what they say', (t) => runPrograms(t, textOf('README.md'), folder))

test('all its examples compile, as ES modules and from CommonJS, with the strictest checks of libraries', (t) => {
  const examples = [...textOf('README.md').matchAll(/^```js.*\n([^]*?)^```$/gm)]
  const files = examples.map(([, text = ''], at) => [`example-${at}.mts`, text] as const)
  const common = `import { connect, ZooKeeperError, type Client } from 'zoospec-client'
    export const failed = (error: unknown) => error instanceof ZooKeeperError && error.code === 'NoNode'
    export const open = (): Promise<Client> => connect('a:2181', { sessionTimeout: 5000 })`
  const paths = [...files, ['common.cts', common] as const].map(([name, text]) => {
    writeFileSync(join(folder, name), text)
    return join(folder, name)
  })
  const { ModuleKind, ScriptTarget } = ts
  const program = ts.createProgram(paths, {
    module: ModuleKind.Node16,
    target: ScriptTarget.ES2022,
    noEmit: true,
    strict: true,
    exactOptionalPropertyTypes: true,
    skipLibCheck: false,
    types: [],
    typeRoots: [],
  })
  const faults = ts.getPreEmitDiagnostics(program)
  t.true(files.length >= 3)
  t.is(ts.formatDiagnostics(faults, { ...ts.sys, getCanonicalFileName: String, getNewLine: () => '\n' }), '')
})

const askForKerberos = (load: string) =>
  `${load}.connect('127.0.0.1:1', { sasl: { serverPrincipal: 'zookeeper/HOST' } }).catch((error) => console.log(error.message))`

for (const [name, bundled] of [['required', false] as const, ['bundled', true] as const])
  test(`${name}, it names the package that Kerberos needs`, async (t) => {
    const [source, out] = [join(folder, `${name}.cjs`), join(folder, `${name}-bundle.cjs`)]
    writeFileSync(source, askForKerberos("require('zoospec-client')"))
    if (bundled)
      await build({ entryPoints: [source], outfile: out, bundle: true, platform: 'node', logLevel: 'error' })
    const { stdout } = spawnSync(process.execPath, [bundled ? out : source], {
      encoding: 'utf8',
      cwd: folder,
    })
    t.is(stdout, 'Kerberos needs the package koffi; install it with npm install koffi\n')
  })

test('Jest loads it with its defaults', (t) => {
  const loads =
    "test('loads', () => expect(require('zoospec-client').connect('')).rejects.toThrow(TypeError))"
  writeFileSync(join(folder, 'loads.test.js'), loads)
  const jest = [resolve('node_modules/jest/bin/jest.js'), '--config', '{}', 'loads']
  const { status, stderr } = spawnSync(process.execPath, jest, { encoding: 'utf8', cwd: folder })
  t.is(status, 0, stderr)
})
