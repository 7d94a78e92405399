/** A schedule tells a leader that is slow from one that holds packets back (BROADCAST-36b). */
import test from 'ava'
import type { LeaderPacket } from '../../../spec/broadcast/broadcast-types.js'
import type { Server } from '../../../spec/ensemble/ensemble-server.js'
import { LeaderConnection } from '../../../src/conform/peer/leader-connection.js'
import { expectFromLeader } from '../../../src/conform/peer/schedules/expected-packets.js'
import { ScheduleRun } from '../../../src/conform/peer/schedules/schedule-run.js'

const learner = { peer: { database: { txns: [] } } } as unknown as Server
const [diff, newLeader, upToDate] = [
  { type: 'DIFF', zxid: 0 },
  { type: 'NEWLEADER', epoch: 1 },
  { type: 'UPTODATE' },
]
const proposal = (zxid: number) => ({
  type: 'PROPOSAL',
  txn: { zxid },
  transaction: { header: { zxid: BigInt(zxid) } },
})

function connect() {
  const link = new LeaderConnection(undefined as never, { replyTimeout: 10 } as never)
  const arrive = (...messages: object[]) => link.messages.push(...(messages as never[]))
  const expect = (...packets: object[]) =>
    expectFromLeader(link, 'BROADCAST-21', packets as LeaderPacket[], learner, 'effect')
  const run = new ScheduleRun({ pause: async () => {} } as never)
  run['links'].set(1, link)
  return { link, arrive, expect, endTurn: () => run['expectNothingMore'](undefined) }
}

/** A connection after NEWLEADER, on which a later proposal hasn't arrived in time. */
async function missProposal() {
  const connection = connect()
  connection.arrive(diff, newLeader)
  await connection.expect(diff, newLeader)
  await connection.expect(proposal(1))
  return connection
}

test('a schedule does not go on without a packet that comes before NEWLEADER', async (t) => {
  await t.throwsAsync(connect().expect({ type: 'LEADERINFO', epoch: 1 }), {
    code: 'packet-missing LEADERINFO none',
  })
})

for (const [when, messages] of [
  ['before', [proposal(1), upToDate]],
  ['after', [upToDate, proposal(1)]],
] as const)
  test(`a proposal that was due after NEWLEADER may arrive just ${when} UPTODATE`, async (t) => {
    const { link, arrive, expect } = await missProposal()
    arrive(...messages)
    await expect(upToDate)
    t.is(link.unread, undefined)
  })

test('a slow proposal is expected only once, and must be the right one', async (t) => {
  const { arrive, endTurn } = await missProposal()
  arrive(proposal(1))
  await t.notThrowsAsync(endTurn())
  arrive(proposal(1))
  await t.throwsAsync(endTurn(), { code: 'not-silent PROPOSAL' })

  const wrong = await missProposal()
  wrong.arrive(proposal(2))
  await t.throwsAsync(wrong.endTurn(), { code: 'wrong-packet PROPOSAL' })
})

test('a proposal that NEWLEADER has overtaken must wait for UPTODATE', async (t) => {
  const { arrive, expect } = connect()
  arrive(diff, newLeader, proposal(1), upToDate)
  await expect(diff, proposal(1), newLeader)
  await t.throwsAsync(expect(upToDate), { code: 'packet-missing UPTODATE PROPOSAL' })
})
