/** Elections of servers whose ensemble changes while they run, on loopback. Their traces are validated. */
import test, { type ExecutionContext } from 'ava'
import { MemberValidator } from '../../../src/compare/traces/member-validator.js'
import type { Clock } from '../../../src/base/platform/clock.js'
import { freePorts } from '../../../src/base/io/free-ports.js'
import { SocketPeerNetwork } from '../../../src/server/io/peers/socket-peer-network.js'
import { SystemClock } from '../../../src/base/io/system-clock.js'
import { defaultConfig } from '../../../src/server/config/config.js'
import { readConfigText } from '../../../src/server/config/dynamic-config.js'
import { Configuration } from '../../../src/server/ensemble/configuration.js'
import { openElection } from '../../../src/server/ensemble/election-service.js'
import { MemberTrace } from '../../../src/server/ensemble/member-trace.js'
import { logMessagesTo } from '../../support/loggers.js'
import { isReached } from '../../support/sockets.js'
import { until } from '../../support/until.js'
import { ManualClock } from '../../support/manual-clock.js'

type List = Readonly<Record<number, number>>

/** A configuration's text: election ports by sid. */
const text = (list: List, version: number) =>
  [
    ...Object.entries(list).map(([sid, port]) => `server.${sid}=127.0.0.1:1${sid}:${port}:participant`),
    `version=${version}`,
  ].join('\n')

async function start(
  t: ExecutionContext,
  sid: number,
  list: List,
  version = 1,
  { clock = new SystemClock() }: { clock?: Clock } = {},
) {
  const ensemble = readConfigText(text(list, version), 'test')
  const errors: string[] = []
  const logger = logMessagesTo(errors, 'error')
  const configuration = new Configuration(ensemble, { isVersioned: true, logger })
  const validator = new MemberValidator()
  const trace = new MemberTrace(
    (event) => t.is(validator.accept({ seq: 0, server: '', ...event }), undefined),
    () => 0,
    BigInt(sid),
  )
  const config = { ...defaultConfig(), syncLimit: 5 }
  const leaders: number[] = []
  const service = await openElection(
    {
      sid: BigInt(sid),
      configuration,
      config,
      trace,
      logger,
      network: new SocketPeerNetwork(),
      clock,
    },
    (leader) => void leaders.push(Number(leader)),
  )
  t.teardown(() => service.close())
  return {
    leaders,
    errors,
    configuration,
    look: () => service.look({ zxid: 0n, epoch: 0 }),
    propose(next: List, to: number) {
      configuration.propose(text(next, to))
      service.membersChanged()
    },
    activate(next: List, to: number) {
      configuration.activate(text(next, to))
      service.membersChanged()
    },
  }
}

test('ELECTION-31, ELECTION-77: a looking server begins a round with the voters that are added, and without those removed', async (t) => {
  const [first, second, absent] = (await freePorts(3)) as [number, number, number]
  const old = { 1: first, 3: absent }
  const one = await start(t, 1, old)
  one.look()
  const two = await start(t, 2, { 1: first, 2: second }, 2)
  two.look()
  await until('both elect server 2', () => [one, two].every(({ leaders }) => leaders.includes(2)))
  t.is(one.configuration.version, 2n, 'by the notification of server 2')
})

test('QUORUM-30, RECONFIGURATION-43: while a configuration is pending, a leader needs both quorums', async (t) => {
  const [first, second, third] = (await freePorts(3)) as [number, number, number]
  const clock = new ManualClock()
  const one = await start(t, 1, { 1: first }, 1, { clock })
  one.propose({ 1: first, 2: second, 3: third }, 2)
  one.look()
  await clock.pass(1000)
  t.deepEqual(one.leaders, [], 'its own vote was enough before')
  const two = await start(t, 2, { 2: second, 1: first }, 0)
  two.activate({ 1: first }, 1)
  two.propose({ 1: first, 2: second, 3: third }, 2)
  two.look()
  await clock.runDuring(until('a leader is elected', () => one.leaders.length + two.leaders.length === 2))
  t.deepEqual(one.leaders, two.leaders)
})

test('ELECTION-36: a leading server answers with the changed configuration, and its port moves', async (t) => {
  const [first, second, moved] = (await freePorts(3)) as [number, number, number]
  const one = await start(t, 1, { 1: first })
  one.look()
  await until('it leads', () => one.leaders.length === 1)
  one.activate({ 1: moved, 2: second }, 2)
  await until('its port has moved', () => isReached(moved))
  const two = await start(t, 2, { 1: moved, 2: second })
  two.look()
  await until('server 2 adopts the configuration', () => two.configuration.version === 2n)
  t.false(await isReached(first))
})
