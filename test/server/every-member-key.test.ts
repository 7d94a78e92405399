/** Each key for members of an ensemble changes a member's behaviour. */
// runner: large
import { createConnection } from 'node:net'
import test, { type ExecutionContext } from 'ava'
import type { Client } from '../../src/client/recording-client.js'
import { silent } from '../../src/base/platform/logger.js'
import { ask } from '../../src/base/io/four-letter-words.js'
import { outsideOf } from '../../src/server/io/server.js'
import { DiskMetrics } from '../../src/server/metrics/disk-metrics.js'
import { memberKeys } from '../../src/server/config/config.js'
import { readConfig } from '../../src/server/config/read-config.js'
import { openElection } from '../../src/server/ensemble/election-service.js'
import { MemberData } from '../../src/server/ensemble/member-data.js'
import type { TraceEvent } from '../../src/server/trace/trace-event.js'
import { isKdcInstalled } from '../support/kdc.js'
import { fixedConfiguration, Members, leaderAndObserver } from '../support/members.js'
import { peerSecurityEffects } from './keys/peer-security-keys.js'
import { sslEffects } from './keys/ssl-keys.js'
import { electionKeys } from './keys/election-keys.js'
import { ifInstalled, withSecondAddress } from '../support/skips.js'
import { until } from '../support/until.js'
import { ManualClock } from '../support/manual-clock.js'

const configOf = (line: string) => readConfig(`dataDir=/d\n${line}`, 'zoo.cfg').config

/** Whether a port is open, and how long a silent connection lasts. */
function reach(port: number, host: string): Promise<{ isReached: boolean; ended: Promise<void> }> {
  return new Promise((resolve) => {
    const socket = createConnection({ port, host })
    const ended = new Promise<void>((end) => socket.once('close', () => end()))
    socket.once('connect', () => resolve({ isReached: true, ended }))
    socket.once('error', () => resolve({ isReached: false, ended }))
  })
}

/** Sets the root's data again and again. */
async function write(client: Client, count: number, size = 0): Promise<void> {
  const data = Buffer.alloc(size)
  const replies = await Promise.all(
    Array.from({ length: count }, () => client.request({ op: 'setData', path: '/', data, version: -1 })),
  )
  for (const { err } of replies) if (err !== 0) throw new Error(`setData gave ${err}`)
}

/** A member's data with this folder and these lines of `zoo.cfg`. */
function dataOf(line: string, dataDir: string): MemberData {
  const config = { ...configOf(line), dataDir }
  const outside = outsideOf(config)
  const data = new MemberData({
    outside,
    config,
    logger: silent,
    metrics: new DiskMetrics(),
    onFailure: () => {},
  })
  data.load()
  return data
}

/** The folder of a server that has logged this. */
async function folderWith(t: ExecutionContext, count: number, size: number): Promise<string> {
  const pair = await leaderAndObserver(t)
  await pair.serve(1)
  await write(await pair.client(1), count, size)
  await pair.stop(1)
  return pair.dataDir(1)
}

/** Milliseconds for which a learner tries to reach a dead leader. */
async function triesFor(t: ExecutionContext, line: string): Promise<number> {
  const { connectToLearnerMasterLimit } = configOf(line)
  const config = { tickTime: 100, initLimit: 5, connectToLearnerMasterLimit }
  const members = await Members.started(t, 3, { config, steered: true })
  await members.kill(3)
  const begun = performance.now()
  members.elect(3, 1)
  await until('it looks again', () => members.looking.has(1))
  return performance.now() - begun
}

/** Whether an observer logs. */
async function showsLog(t: ExecutionContext, key: string): Promise<void> {
  const logs = async (settings: readonly string[]) => {
    const pair = await leaderAndObserver(t, settings)
    await pair.serve(1, 2)
    const client = await pair.client(2)
    await write(client, 3)
    t.is(pair.server(2).tree.get('/')!.version, 3)
    // It keeps its data in memory when the leader stops, but not on disk.
    await pair.kill(1)
    const observer = pair.server(2)
    await until('it looks', () => observer.state.startsWith('withoutLeader.looking'))
    t.is(observer.tree.get('/')!.version, 3)
    return pair.fileNames(2).filter((name) => name.startsWith('log.')).length
  }
  t.is(await logs([]), 1)
  t.is(await logs([`${key}=false`]), 0)
}

const effects: Readonly<Record<string, (t: ExecutionContext) => Promise<void>>> = {
  ...electionKeys,
  async quorumListenOnAllIPs(t) {
    for (const line of ['quorumListenOnAllIPs=true', 'quorumListenOnAllIPs=false']) {
      const pair = await leaderAndObserver(t, [line])
      await pair.serve(1)
      for (const port of [pair.quorumPort(1), pair.electionPort(1)])
        t.is((await reach(port, '127.0.0.2')).isReached, line.endsWith('true'))
    }
  },
  async standaloneEnabled(t) {
    const of = (line: string) =>
      readConfig(`dataDir=/d\ninitLimit=5\nsyncLimit=5\nserver.1=a:1:2\n${line}`, 'zoo.cfg').ensemble
    t.is(of('standaloneEnabled=true'), undefined)
    t.is(of('standaloneEnabled=false')?.members.size, 1)
  },
  async connectToLearnerMasterLimit(t) {
    t.true((await triesFor(t, 'connectToLearnerMasterLimit=15')) >= 1500)
  },
  async cnxTimeout(t) {
    const { config, ensemble } = readConfig(
      'dataDir=/d\ninitLimit=5\nsyncLimit=5\nserver.1=a:1:2\nserver.2=b:1:2\ncnxTimeout=77',
      'zoo.cfg',
    )
    const timeouts: number[] = []
    const election = await openElection(
      {
        sid: 1n,
        configuration: fixedConfiguration(ensemble!),
        config,
        clock: outsideOf(config).clock,
        logger: silent,
        network: {
          listen: async () => ({ close: async () => {} }),
          connect: async (_to, timeout) => {
            timeouts.push(timeout)
            throw new Error('nobody listens')
          },
        },
      },
      () => {},
    )
    election.look({ zxid: 0n, epoch: 0 })
    await election.close()
    t.deepEqual(timeouts, [77])
  },
  async quorumCnxnTimeoutMs(t) {
    const pair = await leaderAndObserver(t, ['quorumCnxnTimeoutMs=50', 'syncLimit=100000'])
    await pair.serve(1)
    const { isReached, ended } = await reach(pair.electionPort(1), '127.0.0.1')
    t.true(isReached)
    await ended
  },
  async leaderServes(t) {
    const pair = await leaderAndObserver(t, ['leaderServes=no'])
    await pair.serve(1, 2)
    t.regex(await ask(pair.server(1).port, 'srvr'), /^This ZooKeeper instance is not currently serving/)
    await t.throwsAsync(pair.client(1))
    await write(await pair.client(2), 1)
  },
  async commitLogCount(t) {
    const folder = await folderWith(t, 700, 0)
    t.is(dataOf('commitLogCount=600', folder).committedLog.length, 600)
    t.is(dataOf('commitLogCount=1', folder).committedLog.length, 500)
  },
  async snapshotSizeFactor(t) {
    const folder = await folderWith(t, 1100, 1000)
    const fromDisk = (line: string) => {
      const data = dataOf(line, folder)
      return data.logFrom((1n << 32n) + 1n, data.tree.lastProcessedZxid).length
    }
    t.is(fromDisk('snapshotSizeFactor=0'), 1100)
    t.is(fromDisk('snapshotSizeFactor=0.33'), 0)
    t.is(fromDisk('snapshotSizeFactor=-1'), 0)
    const small = await folderWith(t, 3, 0)
    const few = (line: string) => dataOf(line, small).logFrom((1n << 32n) + 1n, (1n << 32n) + 4n).length
    t.is(few('snapshotSizeFactor=0.33'), 3)
    t.is(few('snapshotSizeFactor=-1'), 0)
  },
  async forceSnapshotSync(t) {
    const sent = async (settings: readonly string[]) => {
      const pair = await leaderAndObserver(t, settings)
      await pair.serve(1, 2)
      await write(await pair.client(1), 1)
      await pair.kill(2)
      const events: TraceEvent[] = []
      await pair.start(2, { tracer: (event) => events.push(event as TraceEvent) })
      const observer = pair.server(2)
      await until('the observer serves', () => observer.core !== undefined)
      return events.map(({ input }) => input.type).filter((type) => type === 'SNAP' || type === 'DIFF')
    }
    t.deepEqual(await sent([]), ['DIFF'])
    t.deepEqual(await sent(['forceSnapshotSync=true']), ['SNAP'])
  },
  syncEnabled: (t) => showsLog(t, 'syncEnabled'),
  'observer.syncEnabled': (t) => showsLog(t, 'observer.syncEnabled'),
  // ELECTION-64
  async 'observer.election.DelayMs'(t) {
    const clock = new ManualClock()
    const settings = ['observer.election.DelayMs=1000000000']
    const members = await Members.serving(t, 3, { observers: [3], settings, steered: { clock } })
    await members.kill(2)
    await clock.runDuring(until('the voter looks', () => members.looking.has(1)))
    await until('the observer has left', () => members.server(3).core === undefined)
    await clock.pass(1000)
    t.false(members.looking.has(3))
  },
}

// TLS-65: the effect of `ssl.quorum.handshakeDetectionTimeoutMillis`.
const all = { ...effects, ...peerSecurityEffects, ...sslEffects('ssl.quorum.') }
test('every key for members is tested here', (t) => {
  t.deepEqual(Object.keys(all).sort(), memberKeys.map(({ key }) => key).sort())
})
for (const [key, shows] of Object.entries(all))
  ifInstalled(
    isKdcInstalled || !key.includes('kerberos'),
    'krb5-kdc, krb5-user',
    key === 'quorumListenOnAllIPs' ? withSecondAddress(test) : test,
  )(`zoo.cfg: ${key} has its documented effect`, shows)
