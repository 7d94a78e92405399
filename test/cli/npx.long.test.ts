/** `npx zoospec` in a fresh clone starts without building again. After an edit, only `zoospec explore` rebuilds the site. */
// runner: alone
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, cpSync, readFileSync, statSync, symlinkSync } from 'node:fs'
import { join, resolve } from 'node:path'
import test from 'ava'
import { isTemporary } from '../../tools/checkout.js'
import { temporaryFolder } from '../support/folders.js'

test('npx zoospec in a fresh clone rebuilds nothing, and explore shows a later edit', async (t) => {
  t.timeout(400_000)
  const folder = temporaryFolder(t)
  const clone = join(folder, 'zoospec')
  execFileSync('git', ['clone', '--quiet', '--depth=1', `file://${resolve('.')}`, clone])
  // What npm ci brings, and what it builds at its end.
  symlinkSync(resolve('node_modules'), join(clone, 'node_modules'))
  cpSync('dist', join(clone, 'dist'), { recursive: true, filter: (path) => !isTemporary(path) })
  // Not what the npm or npx around this test says of its own call: its package is another one.
  const ours = Object.entries(process.env).filter(([name]) => !name.toLowerCase().startsWith('npm_'))
  const env = {
    ...Object.fromEntries(ours),
    npm_config_cache: join(folder, 'cache'),
    npm_config_update_notifier: 'false',
  }
  const npm = (...args: string[]) => spawnSync(args[0]!, args.slice(1), { cwd: clone, env, encoding: 'utf8' })
  t.is(npm('npm', 'run', 'prepare').status, 0)
  const built = (): number => statSync(join(clone, 'dist/.built')).mtimeMs
  const before = built()
  for (const call of ['first', 'second']) {
    const { status, stdout, stderr } = npm('npx', 'zoospec', '--help')
    t.is(status, 0, stderr)
    t.true(stdout.startsWith('usage: zoospec'), call)
    t.is(built(), before, `the ${call} call has built anew`)
  }

  appendFileSync(join(clone, 'spec/tree/README.md'), '\n> A later note.\n')
  t.is(npm('npm', 'run', 'build').status, 0)
  t.false(readFileSync(join(clone, 'dist/site/tree.html'), 'utf8').includes('A later note.'))
  const explore = spawn(process.execPath, ['dist/src/cli/main.js', 'explore', '--no-open'], {
    cwd: clone,
    env,
  })
  t.teardown(() => explore.kill())
  const [address] = await once(explore.stdout, 'data')
  const page = await fetch(new URL('tree.html', String(address).trim()))
  t.true((await page.text()).includes('A later note.'))
})
