/** The suite's own requests rely on almost nothing: a server with one deviation everywhere has one problem, and passes the unrelated cases. */
// runner: alone, large
import test from 'ava'
import { type Case, hasCommand, serverActionsOf, serversOf } from '../../../src/conform/suite/case.js'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { isOfSizes } from '../../../src/conform/suite/generated/generated-cases.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import { featuresOf } from '../../../src/conform/suite/target/features-of.js'
import type { Outage } from '../../../src/conform/suite/run/supervisor.js'
import type { Feature } from '../../../src/conform/suite/target/target.js'
import { sampleOf } from '../../support/runs.js'
import { report } from '../report/runs.js'
import { DeviatingServer, type Deviation, type Operation } from './deviating-server.js'

interface Generated {
  readonly name: string
  /** Only the cases that send it may fail. */
  readonly op: Operation & Feature
  readonly deviation: Deviation
}

const altering = (op: Generated['op'], what: string, change: (reply: Buffer) => unknown): Generated => ({
  name: `${op} with ${what}`,
  op,
  deviation: { alter: (reply, own) => void (own === op && change(reply)) },
})

/** The offsets in a Stat, which ends its reply. */
const statFields = {
  czxid: 0,
  mzxid: 8,
  version: 32,
  cversion: 36,
  ephemeralOwner: 44,
  numChildren: 56,
  pzxid: 60,
}
const statLength = 68

const withStat = ['exists', 'getData', 'setData', 'getChildren2'] as const
const operations = [...withStat, 'ping', 'sync', 'getChildren', 'delete'] as const

const zxidZero = (op: Generated['op']) => altering(op, 'the zxid 0', (reply) => reply.writeBigInt64BE(0n, 4))
const overtaking: Generated = {
  name: 'pings that overtake',
  op: 'ping',
  deviation: { hasOvertakingPings: true },
}

const others: readonly Generated[] = [
  ...[...operations.filter((op) => op !== 'ping'), 'create' as const].map(zxidZero),
  ...withStat.flatMap((op) =>
    Object.entries(statFields).map(([field, at]) =>
      altering(
        op,
        `a wrong ${field}`,
        (reply) => reply.length > 16 && (reply[reply.length - statLength + at]! ^= 1),
      ),
    ),
  ),
  ...operations.map((op) => ({ name: `no ${op}`, op, deviation: { missing: op } })),
]

const isQuick = (each: Case): boolean =>
  serverActionsOf(each).length === 0 &&
  !isOfSizes(each) &&
  !hasCommand(each, 'expire', 'wait', 'keeping', 'racing', 'reaping', 'readingSlowly')

const titles = [
  ...['a ping is answered', 'answered in their order', 'after a sync, a client sees', "a new znode's Stat"],
  ...['a deletion with a wrong version', 'a session that has ended owns no ephemerals', 'getChildren2'],
  ...['a truncated read fails', 'the reply to a multi without parts', 'no reader sees a multi partly done'],
]
const quick = readCases().filter(isQuick)
const cases = [
  ...quick.filter(({ name }) => titles.some((title) => name.includes(title))),
  ...quick.filter((each) => serversOf(each) > 1 && featuresOf(each).has('watches')),
]

for (const { name, op, deviation } of [zxidZero('ping'), overtaking, ...sampleOf(others, 15)])
  for (const members of [1, 3])
    test.serial(`${name}: one problem, on ${members === 1 ? 'one server' : 'an ensemble'}`, async (t) => {
      t.timeout(180_000)
      const { addresses } = await DeviatingServer.start(t, deviation, members)
      const chosen = cases.filter((each) => serversOf(each) <= members)
      const outages: Outage[] = []
      const onOutage = (outage: Outage) => void outages.push(outage)
      const { faults, results } = await runSuite(addresses, chosen, { replyTimeout: 60_000, onOutage })
      const { text } = report([...faults, ...results], ['--json'], { suite: 'server' })
      const { problems } = JSON.parse(text) as { problems: readonly { cause: string }[] }
      t.is(problems.length, 1, problems.map(({ cause }) => cause).join('\n'))
      t.deepEqual(outages, [])
      for (const { case: each, outcome, deviation: found, why } of results)
        if (!featuresOf(each).has(op)) t.is(outcome, 'passed', `${each.name}: ${found?.why ?? why ?? ''}`)
    })

test.serial('SERVICE-16: an election after the return of a member is no outage', async (t) => {
  const server = await DeviatingServer.start(t, {}, 3)
  const own = parseCases('# SERVICE-70: own\na: connect server=2\nserver 1: kill\nserver 1: start', 'own.txt')
  let hasStarted = false
  const control = { kill: async () => {}, start: async () => void (hasStarted = true) }
  // The first write of the clean-up meets the election.
  server.onRequest = (frame) => {
    if (!hasStarted || !frame.includes('/write-')) return
    hasStarted = false
    server.cut()
  }
  const outages: Outage[] = []
  const onOutage = (outage: Outage) => void outages.push(outage)
  const { results } = await runSuite(server.addresses, own, { replyTimeout: 60_000, control, onOutage })
  t.deepEqual([results[0]!.outcome, outages], ['passed', []])
})
