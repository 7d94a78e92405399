/** Root has touched a data directory, and the service runs as another user. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, chownSync, lstatSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { statusOf } from '../../src/base/io/four-letter-words.js'
import { freePorts } from '../../src/base/io/free-ports.js'
import { connect } from '../../src/client/io/connect.js'
import { LocalEnsemble } from '../../src/cli/ensemble/local-ensemble.js'
import { cliPath, runCli, runNode } from '../support/cli.js'
import { temporaryFolder } from '../support/folders.js'
import { skipUnless } from '../support/skips.js'
import { until } from '../support/until.js'

const owner = 65_534
/** Node changes its user after its start, since its program may lie in root's home. */
const service = [
  '--import',
  `data:text/javascript,if(!process.getuid())process.setgroups([]),process.setgid(${owner}),process.setuid(${owner})`,
]
const runAsService = (...args: string[]) => runNode([...service, cliPath, ...args], { cwd: '/' })
const canSwitchUser = process.getuid?.() === 0 && runAsService('--version').status === 0
const asRoot = skipUnless(canSwitchUser, 'needs root, and a checkout that other users can read', test)

/** The folder of a lone member, which belongs to the service. */
async function prepare(t: ExecutionContext) {
  t.timeout(120_000)
  const top = temporaryFolder(t)
  const [dataDir, file] = [join(top, 'data'), join(top, 'zoo.cfg')]
  const [port, quorum, election] = await freePorts(3)
  const lines = [
    ...[`dataDir=${dataDir}`, 'initLimit=20', 'syncLimit=20', 'preAllocSize=64', 'snapCount=4'],
    ...['admin.enableServer=false', 'standaloneEnabled=false', 'reconfigEnabled=true'],
    `server.1=127.0.0.1:${quorum}:${election};127.0.0.1:${port}`,
  ]
  writeFileSync(file, lines.join('\n'), { mode: 0o600 })
  for (const path of [top, file]) chownSync(path, owner, owner)

  /** Starts the server. If it serves, it gets some writes and is killed. @returns its last line if it doesn't serve */
  async function serve(user: readonly string[] = []): Promise<string | undefined> {
    const env = { ...process.env, ZOO_MY_ID: '1' }
    const server = spawn(process.execPath, [...user, cliPath, 'serve', file], { env, cwd: top })
    t.teardown(() => void server.kill('SIGKILL'))
    let [log, hasEnded] = ['', false]
    server.stdout.on('data', (bytes) => (log += bytes))
    const ended = once(server, 'close').then(() => (hasEnded = true))
    await until('it leads or exits', async () => hasEnded || (await statusOf(port!))?.mode === 'leader')
    if (hasEnded) return JSON.parse(log.trim().split('\n').at(-1)!).msg
    await using client = await connect(`127.0.0.1:${port}`)
    for (let count = 0; count < 8; count++) await client.create('/n-', '', { sequential: true })
    await client.close()
    server.kill('SIGKILL')
    await ended
    return undefined
  }
  /** A kill can fall between the creation of a file and the change of its owner, which leaves it empty. */
  const ofRoot = () =>
    readdirSync(top, { recursive: true, encoding: 'utf8' }).filter((name) => {
      const stats = lstatSync(join(top, name))
      return stats.uid === 0 && !(stats.isFile() && stats.size === 0 && name.includes('tmp'))
    })
  return { top, dataDir, folder: join(dataDir, 'version-2'), serve, ofRoot }
}

asRoot('what root writes into a data directory belongs to its owner, also if root is killed', async (t) => {
  const { top, dataDir, folder, serve, ofRoot } = await prepare(t)
  t.is(await serve(), undefined)
  t.deepEqual(ofRoot(), [])

  const backup = join(top, 'backup')
  const log = readdirSync(folder).find((name) => name.startsWith('log.'))!
  for (const args of [
    ['log', 'recover', join(folder, log)],
    ['backup', dataDir, '--out', backup],
    ['postmortem', dataDir, '--recover', join(top, 'saved', 'here')],
    ['restore', backup, dataDir],
  ])
    t.is(runCli(args).status, 0, args[0])
  t.deepEqual(ofRoot(), [])
})

asRoot('the folders of a local ensemble belong to the owner of --data-dir', async (t) => {
  const { top, ofRoot } = await prepare(t)
  await LocalEnsemble.make({ size: 2, clientPort: 1, tickTime: 100, folder: join(top, 'new') })
  t.deepEqual(readdirSync(join(top, 'new', '2')).sort(), ['myid', 'zoo.cfg'])
  t.deepEqual(ofRoot(), [])
})

asRoot('the lock of root’s killed server keeps no other user out', async (t) => {
  const { serve } = await prepare(t)
  t.is(await serve(), undefined)
  t.is(await serve(service), undefined)
})

asRoot('the temporary files of root’s killed server keep no other user out', async (t) => {
  const { folder, serve } = await prepare(t)
  t.is(await serve(), undefined)
  const names = readdirSync(folder).filter((name) => !name.includes('.'))
  for (const name of names) writeFileSync(join(folder, `${name}.tmp`), '', { mode: 0o600 })
  t.true(names.includes('committed'))
  t.is(await serve(service), undefined)
})

asRoot('a missing permission names the file, its owner and this user, and discards nothing', async (t) => {
  const { dataDir, folder, serve } = await prepare(t)
  await serve(service)
  const newest = (kind: string) =>
    readdirSync(folder)
      .filter((name) => name.startsWith(`${kind}.`))
      .sort((a, b) => a.length - b.length || a.localeCompare(b))
      .at(-1)!
  const files = [newest('snapshot'), newest('log'), 'currentEpoch', 'sessionIds'].map((name) =>
    join(folder, name),
  )
  for (const [path, mode] of [
    ...[folder, dataDir].map((each) => [each, 0o700] as const),
    [folder, 0o755],
    ...[...files, join(dataDir, 'myid'), join(dataDir, 'ensemble.active')].map(
      (each) => [each, 0o600] as const,
    ),
  ] as const) {
    chownSync(path, 0, 0)
    chmodSync(path, mode)
    const message = String(await serve(service))
    t.true(message.includes(`${path} belongs to root (uid 0) with mode ${mode.toString(8)}`), message)
    t.regex(message, /this process runs as .*65534/)
    t.notRegex(message, /repair|empty|backup|delete|remove/i)
    chownSync(path, owner, owner)
  }
  t.is(await serve(service), undefined)

  chownSync(files[0]!, 0, 0)
  const verified = runAsService('snapshot', 'verify', files[0]!)
  t.like(verified, { status: 2, stdout: '' })
  t.regex(verified.stderr, /belongs to root/)
})
