/** What shows that a change of members is committed. The packets are given, since real servers choose their own. */
import test from 'ava'
import { MemberChanges } from '../../../src/conform/real/member-changes.js'
import { PacketType } from '../../../src/core/wire/peer/quorum-packet.js'

const zxid = 0x1_0000_0005n

/** Server 1 replaces {1 2 3} by {3 4 5}, and has sent no commit. @param acks the servers whose ACK it has got */
async function validated(write: 'pending' | 'acknowledged', acks: readonly number[]) {
  const passed = (from: number, to: number) =>
    to === 1 && acks.includes(from) ? [{ type: PacketType.ACK, zxid }] : []
  const ensemble = {
    names: [1, 2, 3, 4, 5],
    quorum: { passed, waiting: () => [] },
    linesFor: () => [],
    server: () => ({}),
  }
  const packets = { untilProposed: () => {}, zxidOf: () => zxid }
  const writers = { reconfigure: () => true, stateOf: () => write }
  const changes = new MemberChanges(ensemble as never, packets as never, writers as never)
  const step = {
    before: { locals: [{ peer: { ensemble: { participants: [1, 2, 3] } } }] },
    after: { world: { requests: 1, proposed: [] } },
  }
  await changes.request(1, { participants: [3, 4, 5] } as never, step as never)
  return changes.validatePackets()
}

test('RECONFIGURATION-21: a change that its client was told of needs both quorums, also without a commit’s packet', async (t) => {
  t.is(await validated('pending', [2]), undefined)
  t.is(await validated('acknowledged', [2, 4, 5]), undefined)
  const broken = await validated('acknowledged', [2])
  t.is(broken?.rule, 'RECONFIGURATION-21')
  t.regex(broken!.found, /no quorum of \{3 4 5\}/)
})
