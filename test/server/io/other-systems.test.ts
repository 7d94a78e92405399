/** macOS and Windows, imitated on Linux: commands run with the limits that these systems have. */
// runner: large
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { cliPath, runNode } from '../../support/cli.js'
import { fill, refused } from '../../support/data-directory.js'
import { temporaryFolder } from '../../support/folders.js'
import { skipUnless } from '../../support/skips.js'

const imitating = skipUnless(process.platform === 'linux', 'imitates other systems on Linux', test.serial)

/** Named pipes need no imitation: their names become sockets in the working folder. */
const windows = `Object.defineProperty(process, 'platform', { value: 'win32' })
  const { openSync, fsyncSync } = fs
  const refuse = (syscall) => { throw Object.assign(new Error('EPERM: ' + syscall), { code: 'EPERM', syscall }) }
  const flagsOf = new Map()
  fs.openSync = (path, flags, ...rest) => {
    if (flags === 'r+' && /log\\.1$/.test(path)) refuse('open') // a file with the attribute read-only
    const fd = openSync(path, flags, ...rest)
    flagsOf.set(fd, flags)
    return fd
  }
  fs.fsyncSync = (fd) => (flagsOf.get(fd) === 'r' ? refuse('fsync') : fsyncSync(fd))
  const { listen } = net.Server.prototype
  net.Server.prototype.listen = function (path, ...rest) {
    if (typeof path === 'string' && !path.startsWith('\\\\\\\\.\\\\pipe\\\\')) refuse('listen')
    return listen.call(this, path, ...rest)
  }`

const macOS = `const { existsSync } = fs
  fs.existsSync = (path) => !String(path).startsWith('/proc') && existsSync(path)`

/** A container on macOS shares its host's folders through virtiofs, which can't change the mode of a socket. */
const virtiofs = `fs.chmodSync = () => { throw Object.assign(new Error('EINVAL: chmod'), { code: 'EINVAL' }) }`

function commandOn(system: string, ...args: readonly string[]): string[] {
  const preload = `import fs from 'node:fs'; import net from 'node:net'; ${system}
    process.getBuiltinModule('node:module').syncBuiltinESMExports()`
  return ['--import', `data:text/javascript,${encodeURIComponent(preload)}`, cliPath, ...args]
}

/** Starts `zoospec serve`, with `home` as its working and temporary folder. Resolves when it serves or has ended. */
async function serve(t: ExecutionContext, system: string, home: string, dataDir: string) {
  const args = commandOn(system, 'serve', '--client-port', '0', '--data-dir', dataDir)
  const child = spawn(process.execPath, args, { cwd: home, env: { ...process.env, TMPDIR: home } })
  const closed = once(child, 'close')
  const kill = async () => void (child.kill('SIGKILL'), await closed)
  t.teardown(kill)
  let log = ''
  const serving = new Promise((done) =>
    child.stdout.on('data', (bytes) => (log += String(bytes)).includes('"serving"') && done(log)),
  )
  await Promise.race([serving, closed])
  return { log, kill }
}

const serves = /"serving"/
const isTaken = /another server uses .*: process \d+/
const long = 'long'.repeat(30)

for (const [name, system] of Object.entries({ Windows: windows, macOS, virtiofs }))
  imitating(`${name}: a server has a folder with a long path to itself until it is killed`, async (t) => {
    const [home, dataDir] = [temporaryFolder(t), join(temporaryFolder(t), long)]
    await fill(dataDir, [['a']])
    const first = await serve(t, system, home, dataDir)
    t.regex(first.log, serves)
    t.notRegex(first.log, /can't lock/)
    t.regex((await serve(t, system, home, dataDir)).log, isTaken)
    await first.kill()
    t.regex((await serve(t, system, home, dataDir)).log, serves)
    t.is(readdirSync(join(dataDir, 'version-2')).filter((file) => file.endsWith('.lock')).length, 1)
  })

imitating(
  'macOS: the socket is in the locked folder, also if the temporary folder has a long path',
  async (t) => {
    for (const home of [temporaryFolder(t), join(temporaryFolder(t), long)]) {
      mkdirSync(home, { recursive: true })
      const dataDir = join(temporaryFolder(t), long)
      await serve(t, macOS, home, dataDir)
      t.regex(await refused(t, dataDir), isTaken)
      t.deepEqual(readdirSync(home), [])
    }
  },
)

imitating('Windows: the copy of a folder in use is free', async (t) => {
  const [home, dataDir, copy] = [temporaryFolder(t), temporaryFolder(t), temporaryFolder(t)]
  await serve(t, windows, home, dataDir)
  cpSync(dataDir, copy, { recursive: true })
  t.regex((await serve(t, windows, home, copy)).log, serves)
})

imitating('Windows: a temporary folder that can’t be deleted doesn’t fail the process at its end', (t) => {
  const program = `import fs from 'node:fs'
    await (await import('zoospec/server')).startServer()
    fs.rmSync = () => { throw new Error('ENOTEMPTY') }
    process.getBuiltinModule('node:module').syncBuiltinESMExports()
    process.exit(0)`
  const env = { ...process.env, TMPDIR: temporaryFolder(t) }
  t.like(runNode(['--input-type=module', '-e', program], { env }), {
    status: 0,
    stderr: '',
  })
})

imitating('Windows: verbs that need sh say so before they start anything', (t) => {
  const cwd = temporaryFolder(t)
  const touch = 'touch started; : {servers} {server}'
  for (const args of [
    ['ensemble', '1', '--data-dir', 'data'],
    ['conform', '--launch', touch],
    ['conform', '127.0.0.1:1', '--exec-kill', touch, '--exec-start', touch],
    ['conform', 'client', '--launch', touch],
    ['conform', 'peer', '--launch', touch],
    ['conform', 'peer', '--real', '3', '--launch', touch],
  ]) {
    const options = { cwd, encoding: 'utf8', timeout: 20_000 } as const
    const { status, stderr } = spawnSync(process.execPath, commandOn(windows, ...args), options)
    t.regex(stderr, /^[\w -]+ needs sh and process groups, which Windows lacks; run it in WSL\n$/)
    t.is(status, 2)
    t.deepEqual(readdirSync(cwd), [])
  }
})

test('npm’s scripts use no syntax that cmd lacks', (t) => {
  const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: Record<string, string> }
  const ofSh = /(^|[&|(] *)(\w+=|\.\/)|['$;`]/
  t.deepEqual(
    Object.values(scripts).filter((script) => ofSh.test(script.replaceAll(/"[^"]*"/g, ''))),
    [],
  )
})
