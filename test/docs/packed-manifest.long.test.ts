/** The package.json in npm's package runs nothing when it is installed. */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'

/** A small package that is packed as this one is; gives its folder and its package.json. */
function smallPackage(t: ExecutionContext, behindPrepack = '') {
  const folder = mkdtempSync(join(tmpdir(), 'zoospec-packed-'))
  t.teardown(() => rmSync(folder, { recursive: true, force: true }))
  const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: Record<string, string> }
  const own = (hook: string) =>
    scripts[hook]!.replace('npm run prepare && ', '').replace('dist/', `${resolve('dist')}/`)
  const manifest = JSON.stringify({
    name: 'packed',
    version: '1.0.0',
    exports: './index.js',
    scripts: { prepare: 'exit 1', prepack: own('prepack') + behindPrepack, postpack: own('postpack') },
    devDependencies: { none: '1' },
  })
  writeFileSync(join(folder, 'package.json'), manifest)
  const manifestNow = () => readFileSync(join(folder, 'package.json'), 'utf8')
  return { folder, manifest, manifestNow }
}

test('the packed package.json has no scripts, and the checkout keeps its own', (t) => {
  const { folder, manifest, manifestNow } = smallPackage(t)
  execFileSync('npm', ['pack'], { cwd: folder, stdio: 'pipe' })
  const text = execFileSync('tar', ['-xzOf', 'packed-1.0.0.tgz', 'package/package.json'], { cwd: folder })
  t.deepEqual(JSON.parse(text.toString()), { name: 'packed', version: '1.0.0', exports: './index.js' })
  t.is(manifestNow(), manifest)
  t.false(existsSync(join(folder, '.package.json.kept')))
})

test('npm that is killed while it packs leaves the checkout its own package.json', async (t) => {
  const { folder, manifest, manifestNow } = smallPackage(t, ' && kill -9 $PPID')
  t.throws(() => execFileSync('npm', ['pack'], { cwd: folder, stdio: 'pipe' }))
  for (let tries = 0; tries < 100 && manifestNow() !== manifest; tries++) await sleep(50)
  t.is(manifestNow(), manifest)
})
