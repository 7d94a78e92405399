/** `docs/backup.md`, followed from servers that disagree to an ensemble that agrees. */
// runner: alone
import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import test from 'ava'
import { connect } from '../../src/client/io/connect.js'
import { MixedEnsemble } from '../interop/mixed-ensemble.js'
import { runCli } from '../support/cli.js'
import { temporaryFolder } from '../support/folders.js'
import { archiveOf } from './known-incidents.js'

const page = readFileSync('docs/backup.md', 'utf8')
const examples = [...page.matchAll(/^```console\n\$ npx zoospec (.*)\n([^]*?)^```$/gm)]

test('each command prints what the page shows, and its advice repairs the ensemble', async (t) => {
  t.timeout(300_000)
  const folder = temporaryFolder(t)
  execFileSync('tar', ['-xf', resolve(archiveOf('rolled-back-to-apache'))], { cwd: folder })
  renameSync(join(folder, 'rolled-back-to-apache'), join(folder, 'incident'))
  const ensemble = await MixedEnsemble.of(['zoospec', 'zoospec', 'zoospec'], [], [], [], 'untraced')
  t.teardown(() => ensemble.stop())
  const addresses = ensemble.sids.map((sid) => `127.0.0.1:${ensemble.clientPort(sid)}`).join()
  const play = (at: number, code: number, cwd = folder): string => {
    const [, command = '', shown = ''] = examples[at]!
    const args = command.replace(/zk1:\S+/, addresses).split(' ')
    const { status, stdout, stderr } = runCli(args, { cwd })
    t.is(status, code, stdout + stderr)
    for (const line of shown.trimEnd().split('\n')) t.true(stdout.includes(line), `${line}\n${stdout}`)
    return stdout
  }
  t.is(examples.length, 5)
  const machines = join(folder, 'machines')
  mkdirSync(join(machines, 'incident'), { recursive: true })
  for (const sid of ensemble.sids) {
    cpSync(join(folder, `incident/server-${sid}/data`), ensemble.dataDir(sid), { recursive: true })
    symlinkSync(join(ensemble.folder, String(sid)), join(machines, `incident/server-${sid}`))
  }
  ensemble.startAll()
  await ensemble.untilServing(1, 2, 3)
  // Servers keep a digest after every 128th transaction.
  {
    await using client = await connect(addresses)
    await Promise.all(Array.from({ length: 130 }, () => client.setData('/', '')))
  }
  play(0, 1)
  play(1, 1)
  const advice = play(2, 1)
  play(3, 1)

  for (const sid of ensemble.sids) await ensemble.kill(sid)
  for (const [move] of advice.matchAll(/mv \S+ \S+/g)) execFileSync('sh', ['-c', move], { cwd: machines })
  t.regex(advice, /initialize in the dataDir of servers 1 and 2/)
  for (const sid of [1, 2]) writeFileSync(join(ensemble.dataDir(sid), 'initialize'), '')
  for (const sid of [3, 1]) ensemble.start(sid)
  await ensemble.untilServing(3, 1)
  ensemble.start(2)
  await ensemble.untilServing(1, 2, 3)
  t.regex(play(4, 3), /not compared: (?!.*--reads).*znodes? with an ACL that forbids reading/)
  await using client = await connect(`127.0.0.1:${ensemble.clientPort(1)}`)
  t.is(await client.exists('/w/watcher-683'), null)
  t.not(await client.exists('/w'), null)
})
