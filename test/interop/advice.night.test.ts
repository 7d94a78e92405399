/**
 * Carries out the advice for bugs that lose data on Apache's servers. After each change, every acknowledged write must survive a restart of all servers.
 * `test/docs/advice.test.ts` compares the quoted advice with the notes of the rules.
 */
import { execFileSync } from 'node:child_process'
import {
  accessSync,
  constants,
  copyFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { basename, join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { freePort } from '../../src/base/io/free-ports.js'
import { statusOf } from '../../src/base/io/four-letter-words.js'
import { silent } from '../../src/base/platform/logger.js'
import { main as backup } from '../../src/cli/backup/backup-command.js'
import { main as restore } from '../../src/cli/backup/restore-command.js'
import { connectWhenReady } from '../../src/conform/suite/suite-sessions.js'
import { backUpStopped } from '../../src/server/io/disk/stopped-data.js'
import { currentRelease } from '../../tools/install/apache-releases.js'
import { temporaryFolder } from '../support/folders.js'
import { create } from '../support/requests.js'
import { ifInstalled } from '../support/skips.js'
import { until } from '../support/until.js'
import { ApacheRefuses, apacheRelease, canRun, logsToFile, startApache, wholeTree } from './apache.js'
import { type Change, ChangingEnsemble } from './changing-ensemble.js'
import {
  createEnsemble,
  connect,
  start,
  write,
  listNames,
  demandDurable,
  readMetric,
  filesFolder,
  hasLogged,
} from './advised-ensembles.js'

const run = (title: string, body: (t: ExecutionContext) => Promise<void>): void =>
  ifInstalled(
    canRun(currentRelease, apacheRelease),
    'zookeeper',
    test.serial,
  )(title, (t) => {
    t.timeout(600_000)
    return body(t)
  })

/** Servers with a `dataLogDir`, whose admin servers are at the returned addresses. */
async function createRestorable(t: ExecutionContext, size: number) {
  const logs = temporaryFolder(t)
  const ports: number[] = []
  while (ports.length < size) ports.push(await freePort())
  const logDir = (sid: number) => join(logs, String(sid))
  const ensemble = await createEnsemble(t, size, (sid) => [
    ...[`dataLogDir=${logDir(sid)}`, 'admin.rateLimiterIntervalInMS=1'],
    ...['admin.enableServer=true', 'admin.serverAddress=127.0.0.1', `admin.serverPort=${ports[sid - 1]}`],
  ])
  const address = (sid: number) => `http://127.0.0.1:${ports[sid - 1]}`
  return {
    ensemble,
    logDir,
    address,
    async backUp(): Promise<string> {
      const file = join(temporaryFolder(t), 'saved.bak')
      t.is(await backup([address(1), '--out', file], { write() {} }), 0)
      return file
    },
    async restoreInFolders(file: string, ...flags: readonly string[]): Promise<void> {
      await ensemble.kill(...ensemble.sids)
      const printed = new Set<string>()
      for (const sid of ensemble.sids)
        await restore([file, ensemble.dataDir(sid), '--log-dir', logDir(sid), ...flags], {
          write: (text) => void printed.add(text),
        })
      t.is(printed.size, 1, [...printed].join(''))
      await start(ensemble)
    },
  }
}

/** Starts an ensemble in epoch 5, and saves its tree, which has `/saved`. */
async function backUpLaterEpoch(t: ExecutionContext) {
  const source = await createRestorable(t, 3)
  for (const sid of source.ensemble.sids) {
    mkdirSync(filesFolder(source.ensemble, sid), { recursive: true })
    for (const name of ['acceptedEpoch', 'currentEpoch'])
      writeFileSync(join(filesFolder(source.ensemble, sid), name), '4')
  }
  await start(source.ensemble)
  await write(t, source.ensemble, 1, '/saved')
  t.true((await statusOf(source.ensemble.clientPort(1), undefined, 30_000))!.zxid >> 32n >= 5n)
  return { source, file: await source.backUp() }
}

// Advice: Don't use Apache's `restore`. Stop all servers, and run `zoospec restore FILE DATADIR` for each, with `--log-dir` if it has a `dataLogDir`. Start them when all have printed the same zxid.
// Advice: Stop all servers, and run `zoospec restore FILE DATADIR` for each, with `--log-dir` if it has a `dataLogDir`. That moves the earlier logs away. Start the servers when all have printed the same zxid.
run(
  'a backup is restored in its own ensemble, and in new ones of an earlier epoch (SERVICE-73, RESTORATION-22)',
  async (t) => {
    const { source, file } = await backUpLaterEpoch(t)
    for (const target of [source, await createRestorable(t, 3), await createRestorable(t, 1)]) {
      const { ensemble } = target
      if (target !== source) await start(ensemble)
      await write(t, ensemble, 1, '/mistake')
      await target.restoreInFolders(file)
      for (const sid of ensemble.sids)
        for (const name of readdirSync(join(target.logDir(sid), 'version-2')).filter((each) =>
          each.startsWith('log.'),
        ))
          t.false(readFileSync(join(target.logDir(sid), 'version-2', name)).includes('/mistake'), name)
      await demandDurable(t, ensemble, 'saved')
      await ensemble.kill(...ensemble.sids)
    }
  },
)

// The changelog of 0.3.0 has this step.
run(
  'a new backup saves the data after Apache’s restore of a later epoch, with moved logs (SERVICE-73)',
  async (t) => {
    const { source, file } = await backUpLaterEpoch(t)
    await source.ensemble.kill(1, 2, 3)
    const target = await createRestorable(t, 3)
    const { ensemble } = target
    const foldersOf = (sid: number) => [filesFolder(ensemble, sid), join(target.logDir(sid), 'version-2')]
    await start(ensemble)
    await write(t, ensemble, 1, '/mistake')
    const moved = temporaryFolder(t)
    for (const sid of ensemble.sids) await listNames(ensemble, sid)
    for (const sid of ensemble.sids) {
      for (const folder of foldersOf(sid))
        for (const name of readdirSync(folder).filter((each) => /^(log|snapshot)\./.test(each)))
          renameSync(join(folder, name), join(moved, `${sid}-${name}`))
      const commands = `${target.address(sid)}/commands`
      const headers = { authorization: 'ip', 'content-type': 'application/octet-stream' }
      t.true((await fetch(`${commands}/restore`, { method: 'POST', body: readFileSync(file), headers })).ok)
      t.true((await fetch(`${commands}/snapshot?streaming=false`, { headers })).ok)
    }
    await write(t, ensemble, 1, '/later')
    t.true(readdirSync(moved).some((name) => readFileSync(join(moved, name)).includes('/later')))

    const rescued = await target.backUp()
    await ensemble.kill(1, 2, 3)
    for (const folder of ensemble.sids.flatMap(foldersOf))
      renameSync(folder, join(temporaryFolder(t), 'moved'))
    await target.restoreInFolders(rescued, '--new')
    await demandDurable(t, ensemble, 'saved', 'later')
  },
)

// Advice: After a kill, run the operating system's `sync` before you start the server.
// Advice: Stop a server that has failed to write its log. While the others have a leader, move this server's `version-2` folders away, and start it.
run(
  'a killed follower starts after sync, fails to write its log, and is emptied (BROADCAST-13, BROADCAST-63)',
  async (t) => {
    const ensemble = await createEnsemble(t, 3, [], logsToFile)
    await start(ensemble)
    const leader = await ensemble.untilServing(1, 2, 3)
    const sid = leader === 1 ? 2 : 1
    const client = await connect(ensemble, leader)
    t.is((await client.request(create('/before'))).err, 0)
    await until('the follower has logged the write', () => hasLogged(ensemble, sid, '/before'))
    await ensemble.kill(sid)
    execFileSync('sync')
    ensemble.start(sid)
    await ensemble.untilServing(1, 2, 3)

    // A restarted server begins a new log. A folder of that name makes the write fail, also for root.
    const { zxid } = (await statusOf(ensemble.clientPort(leader), undefined, 30_000))!
    mkdirSync(join(filesFolder(ensemble, sid), `log.${(zxid + 1n).toString(16)}`))
    await write(t, ensemble, leader, '/during')
    const messages = join(ensemble.folder, String(sid), 'zookeeper.log')
    await until('the log thread fails', () =>
      /Severe unrecoverable error.*SyncThread/.test(readFileSync(messages, 'utf8')),
    )
    client.destroy()

    await ensemble.kill(sid)
    await ensemble.untilServing(...ensemble.sids.filter((other) => other !== sid))
    renameSync(filesFolder(ensemble, sid), join(ensemble.folder, 'moved'))
    ensemble.start(sid)
    await ensemble.untilServing(1, 2, 3)
    await demandDurable(t, ensemble, 'before', 'during')
  },
)

// Advice: Set `snapshotSizeFactor=-1` on all servers. The leader then sends SNAP instead of reading its log.
for (const [settings, snaps] of [
  [[], 0],
  [['snapshotSizeFactor=-1'], 1],
] as const)
  run(
    `with ${settings[0] ?? 'the defaults'}, a follower far behind gets ${snaps ? 'SNAP' : 'DIFF'} (BROADCAST-34)`,
    async (t) => {
      const ensemble = await createEnsemble(t, 3, ['snapCount=100', 'preAllocSize=8', ...settings])
      await start(ensemble)
      const leader = await ensemble.untilServing(1, 2, 3)
      const sid = leader === 1 ? 2 : 1
      const client = await connect(ensemble, leader)
      const update = async (times: number) => {
        for (let left = times; left > 0; left--)
          await client.request({ op: 'setData', path: '/', data: null, version: -1 })
      }
      // A leader reads its logs only if they are small beside its snapshot.
      const large = ['large-1', 'large-2']
      for (const name of large) await client.request({ ...create(`/${name}`), data: Buffer.alloc(900_000) })
      await update(300)
      await listNames(ensemble, sid)
      await ensemble.kill(sid)
      // The leader keeps 500 transactions in memory.
      await update(520)
      await client.close()
      const before = await readMetric(ensemble, leader, 'zk_snap_count')
      ensemble.start(sid)
      await ensemble.untilServing(1, 2, 3)
      t.is((await readMetric(ensemble, leader, 'zk_snap_count')) - before, snaps)
      await demandDurable(t, ensemble, ...large)
    },
  )

// Advice: We know of no workaround. Alert on `zk_digest_mismatches_count` in `mntr`.
run('the metric rises on a server whose snapshot has an uncommitted write (BROADCAST-58)', async (t) => {
  const ensemble = await ChangingEnsemble.of(['apache', 'apache', 'apache'])
  t.teardown(() => ensemble.stop())
  const all = [1, 2, 3]
  for (const sid of all) ensemble.start(sid, all)
  const leader = await ensemble.untilServing(...all)
  const others = all.filter((sid) => sid !== leader)
  const client = await connect(ensemble, leader)
  await client.request(create('/before'))
  for (const sid of others) await until('the write is logged', () => hasLogged(ensemble, sid, '/before'))
  ensemble.pause(...others)
  client.request(create('/uncommitted')).catch(() => {}) // its server is killed first
  await until('the leader has logged the write', () => hasLogged(ensemble, leader, '/uncommitted'))
  await ensemble.kill(...all)
  client.destroy()
  // Apache takes this snapshot itself, if the server is elected again and finds no followers.
  const data = { dataDir: join(ensemble.folder, String(leader), 'data'), dataLogDir: null, logger: silent }
  const snapshot = await backUpStopped(data, temporaryFolder(t))
  copyFileSync(snapshot, join(filesFolder(ensemble, leader), basename(snapshot)))

  for (const sid of others) ensemble.start(sid)
  await ensemble.untilServing(...others)
  ensemble.start(leader)
  await ensemble.untilServing(...all)
  await write(t, ensemble, leader, '/later')
  t.deepEqual(await listNames(ensemble, leader), ['before', 'later', 'uncommitted'])
  t.true((await readMetric(ensemble, leader, 'zk_digest_mismatches_count')) > 0)
  for (const sid of others) t.is(await readMetric(ensemble, sid, 'zk_digest_mismatches_count'), 0)
})

// Advice: Set `reconfigEnabled=true` on all servers before the first `reconfig`.
// Advice: Before a `reconfig`, verify that each server can write to the folder of its `zoo.cfg`.
// Advice: Wait until a new member follows before you give it a vote. Let only one voter join or leave in each `reconfig`, so that old and new majorities overlap.
// Advice: Wait until all running servers show a change before you send the next `reconfig`.
// Advice: To lower the risk, restart no server during a `reconfig`, until all of them show the new list.
// Advice: Keep the default `syncEnabled=true`, above all on an observer that a `reconfig` may promote.
// Advice: To lower the risk, promote an observer by `reconfig` only while it serves and is up to date.
// Advice: If you use `reconfig`, keep `zoo.cfg` and its dynamic files across restarts. Don't generate them again.
run(
  'a voter joins, an observer is promoted, and a voter leaves, with all precautions (RECONFIGURATION-40)',
  async (t) => {
    const ensemble = await ChangingEnsemble.of(['apache', 'apache', 'apache', 'apache'])
    t.teardown(() => ensemble.stop())
    const running = [1, 2]
    const written: string[] = []
    const untilShown = async (isChanged: (lines: readonly string[]) => boolean) => {
      await ensemble.untilServing(...running)
      for (const sid of running)
        await until(`server ${sid} shows the change`, () =>
          ensemble.configurationOf(sid).then(isChanged, () => false),
        )
      await ensemble.untilServing(...running)
      written.push(`write-${written.length}`)
      await write(t, ensemble, 2, `/${written.at(-1)}`)
    }
    const change = async (request: Change, isChanged: (lines: readonly string[]) => boolean) => {
      for (const sid of running) accessSync(join(ensemble.folder, String(sid)), constants.W_OK)
      await ensemble.reconfig(2, request)
      await untilShown(isChanged)
    }
    const add = async (sid: number) => {
      running.push(sid)
      ensemble.start(sid, running)
      await ensemble.untilServing(...running)
    }
    for (const sid of running) ensemble.start(sid, running)
    await untilShown(() => true)
    await add(3)
    await change({ vote: [3] }, (lines) => lines.includes(ensemble.line(3)))
    await add(4)
    await change({ observe: [4] }, (lines) => lines.includes(ensemble.line(4, 'observer')))
    t.is(await ensemble.mode(4), 'observer')
    t.deepEqual(await listNames(ensemble, 4), written)
    await until('the observer logs', () => hasLogged(ensemble, 4, `/${written.at(-1)}`))
    await change({ vote: [4] }, (lines) => lines.includes(ensemble.line(4)))
    running.shift()
    await ensemble.reconfig(2, { leave: [1] })
    await ensemble.kill(1)
    await untilShown((lines) => !lines.includes(ensemble.line(1)))

    // Neither of these two was in the first list, so only the kept files make them a quorum.
    await ensemble.kill(...running)
    for (const sid of [3, 4]) ensemble.start(sid)
    await ensemble.untilServing(3, 4)
    ensemble.start(2)
    await ensemble.untilServing(...running)
    for (const sid of running) {
      t.deepEqual(await listNames(ensemble, sid), written, `server ${sid}`)
      t.deepEqual(
        (await ensemble.configurationOf(sid)).slice(0, -1),
        running.map((each) => ensemble.line(each)),
      )
    }
  },
)

// docs/data/log-messages.md and docs/backup.md recommend these keys to a server that doesn't start.
for (const [key, settings, hasSnapshot] of [
  ['snapshot.trust.empty=true', [], false],
  ['serializeLastProcessedZxid.enabled=false', ['digest.enabled=false'], true],
] as const)
  run(`a server starts with its data only if zoo.cfg has ${key}`, async (t) => {
    const dataDir = temporaryFolder(t)
    const startWith = (...lines: readonly string[]) => startApache(dataDir, lines, [], currentRelease)
    const first = await startWith()
    const client = await connectWhenReady({ host: '127.0.0.1', port: first.port })
    await client.request(create('/old'))
    await client.close()
    await first.stop()
    // A start saves a snapshot with the logged write and its digest.
    if (hasSnapshot) await (await startWith()).stop()
    rmSync(join(dataDir, 'version-2/snapshot.0'))
    await t.throwsAsync(startWith(...settings), { instanceOf: ApacheRefuses })
    const second = await startWith(...settings, key)
    t.teardown(() => second.stop())
    t.true('/old' in (await wholeTree(second.port)))
  })
