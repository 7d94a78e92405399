/** The log of a member: its ports, unreachable servers, and how learners are synchronized. */
import { connect, createServer } from 'node:net'
import test, { type ExecutionContext } from 'ava'
import type { Logger } from '../../../src/base/platform/logger.js'
import type { PeerNetwork } from '../../../src/base/platform/peer-network.js'
import { freePorts } from '../../../src/base/io/free-ports.js'
import { startMember } from '../../../src/server/io/member.js'
import { SystemClock } from '../../../src/base/io/system-clock.js'
import { ConfigError } from '../../../src/server/config/config-error.js'
import type { EnsembleConfig } from '../../../src/server/config/ensemble-config.js'
import { SocketPeerNetwork } from '../../../src/server/io/peers/socket-peer-network.js'
import { readConfig } from '../../../src/server/config/read-config.js'
import { LimitedLogger } from '../../../src/server/repeat-limit.js'
import { StallNotice } from '../../../src/server/maintenance.js'
import { temporaryFolder } from '../../support/folders.js'
import { Members } from '../../support/members.js'
import { until } from '../../support/until.js'
import { withSlashes } from '../../support/with-slashes.js'
import { ManualClock } from '../../support/manual-clock.js'

class Lines implements Logger {
  readonly all: string[] = []
  private readonly line = (level: string) => (_: unknown, message: string) =>
    void this.all.push(`${level}: ${message}`)
  readonly debug = () => {}
  readonly info = this.line('info')
  readonly warn = this.line('warn')
  readonly error = this.line('error')

  until(pattern: RegExp): Promise<void> {
    return until(String(pattern), () => this.all.some((line) => pattern.test(line)))
  }
}

async function started(t: ExecutionContext): Promise<{ members: Members; lines: Lines }> {
  const lines = new Lines()
  return { members: await Members.started(t, 3, { logger: lines, steered: true }), lines }
}

test('leader and learner log how a learner is synchronized, and closed connections', async (t) => {
  const { members, lines } = await started(t)
  // Without server 2 the leader waits for server 1. A latecomer would get a snapshot.
  members.elect(3, 1)
  await members.untilServing(1, 3)
  await lines.until(/^info: synchronizing follower 1 by DIFF from 0x0 to 0x0$/)
  await lines.until(/^info: synchronizing with leader 3 by DIFF from 0x0 to 0x0$/)
  connect(members.quorumPort(3), '127.0.0.1').end('GET / HTTP/1.1\r\n\r\n')
  await lines.until(/^info: connection closed: it speaks HTTP, and this port takes other servers$/)
  await members.kill(1)
  await lines.until(/^info: connection of server 1 ended: /)
  t.pass()
})

test('a quorum port in use is an error with the server’s line and the port', async (t) => {
  const { members, lines } = await started(t)
  const port = members.quorumPort(3)
  const other = createServer().listen(port, '127.0.0.1')
  t.teardown(() => void other.close())
  await new Promise((resolve) => other.once('listening', resolve))
  members.elect(3)
  await lines.until(
    new RegExp(
      `^error: server\\.3=\\S+: can't open the quorum port 127\\.0\\.0\\.1:${port}: another process listens there; expected`,
    ),
  )
  t.pass()
})

test('a leader that can’t be reached is named with its address and the reason', async (t) => {
  const { members, lines } = await started(t)
  await members.kill(3)
  members.elect(3, 1)
  await lines.until(
    /^info: role ended: can't connect to the quorum port of the elected leader, server 3, for 2 ticks: 127\.0\.0\.1:\d+ \(nobody listens there\)$/,
  )
  t.pass()
})

/** Gives server 3 a first address that never answers. */
function withSilentAddress(usual: EnsembleConfig): EnsembleConfig {
  const leader = usual.members.get(3n)!
  const quorum = [{ host: 'silent', port: 3 }, ...leader.quorum]
  const election = [{ host: 'silent', port: 4 }, ...leader.election]
  return { ...usual, members: new Map(usual.members).set(3n, { ...leader, quorum, election }) }
}

test('BROADCAST-20: a leader is reached although its first address is silent, and its second does not listen yet', async (t) => {
  const network: PeerNetwork = new SocketPeerNetwork()
  const dial = network.connect.bind(network)
  network.connect = (to, ...rest) => (to.host === 'silent' ? new Promise(() => {}) : dial(to, ...rest))
  const members = await Members.make(t, 3, { steered: { network } })
  await members.start(1, { list: withSilentAddress })
  await members.start(3)
  members.elect(3, 1)
  await until('server 1 follows', () => members.servers.get(1)?.core !== undefined)
  t.false(members.looking.has(1), 'at its first try')
})

test('an address that is not this machine’s is an error with its line, and an unreachable server is logged once', async (t) => {
  const dataDir = temporaryFolder(t)
  const [client, quorum, election, other, nobody] = await freePorts(5)
  const start = (host: string) => {
    const text = [
      `dataDir=${withSlashes(dataDir)}\nclientPort=${client}\nclientPortAddress=127.0.0.1\ninitLimit=5\nsyncLimit=5`,
      `server.1=${host}:${quorum}:${election}\nserver.2=127.0.0.1:${other}:${nobody}`,
    ].join('\n')
    const { config, ensemble } = readConfig(text, 'zoo.cfg')
    return startMember({ config, ensemble: ensemble!, sid: 1n, logger: lines })
  }
  const lines = new Lines()
  const { message } = (await t.throwsAsync(start('203.0.113.1'), { instanceOf: ConfigError }))!
  t.is(
    message,
    `server.1=203.0.113.1:${quorum}:${election}:participant: can't open the election port 203.0.113.1:${election}: ` +
      'this machine has no such address; expected a free port, and an address of this machine or quorumListenOnAllIPs=true',
  )
  const member = await start('127.0.0.1')
  t.teardown(() => member.stop())
  const lost = `warn: can't connect to the election port of server 2: 127.0.0.1:${nobody} (nobody listens there)`
  await lines.until(/^warn: no leader for \d+ s: no message from 2$/)
  t.is(lines.all.filter((line) => line === lost).length, 1)
})

test('lines that repeat themselves are held back for a minute, and counted', (t) => {
  const lines = new Lines()
  const clock = new ManualClock()
  const limited = new LimitedLogger(lines, clock)
  for (const line of ['a', 'a', 'b', 'a']) limited.warn({}, line)
  t.deepEqual(lines.all, ['warn: a', 'warn: b'])
  clock.advance(60_000)
  limited.tick()
  t.deepEqual(lines.all.slice(2), ['warn: 2 more of these in 60 s'])
})

test('the limit on repeats holds back no change of a server’s state', (t) => {
  const lines = new Lines()
  const limited = new LimitedLogger(lines, new ManualClock())
  for (let times = 0; times < 2; times++) {
    for (const server of ['2', '3', '2']) limited.warn({ server }, `${server} is down`)
    limited.info({ server: '2' }, '2 is up')
  }
  t.deepEqual(
    lines.all.map((line) => line.slice(6)),
    ['2 is down', '3 is down', '2 is up', '1 more of these in 60 s', '2 is down', '2 is up'],
  )
})

test('a paused process logs that it was paused', (t) => {
  const lines = new Lines()
  const clock = new SystemClock()
  let still = 500
  clock.stoodStill = () => still
  clock.workedInStalls = () => 0
  const notice = new StallNotice(clock, lines)
  for (still of [1400, 16_400, 16_400]) notice.tick()
  t.is(lines.all.length, 1)
  t.regex(lines.all[0]!, /^warn: this process did not run for 15\.0 s: it was stopped, /)
})
