import test from 'ava'
import { leadersOfOneEpoch } from '../../../src/conform/real/final-state.js'
import { PacketType } from '../../../src/core/wire/peer/quorum-packet.js'

type PassedMessages = Parameters<typeof leadersOfOneEpoch>[0]

/** Packets of leaders, by `leader learner`: the `epoch` of NEWLEADER, then UPTODATE. */
function said(packets: Readonly<Record<string, readonly number[]>>): PassedMessages {
  const passed = (from: number, to: number) =>
    (packets[`${from} ${to}`] ?? []).flatMap((epoch) => [
      { type: PacketType.NEWLEADER, zxid: BigInt(epoch) << 32n },
      { type: PacketType.UPTODATE, zxid: -1n },
    ])
  return { names: [1, 2, 3], quorum: { passed } }
}

test('BROADCAST-70: two established leaders of one epoch are reported', (t) => {
  t.is(leadersOfOneEpoch(said({ '1 2': [1, 2], '1 3': [2], '3 2': [3] })), undefined)
  t.deepEqual(leadersOfOneEpoch(said({ '1 2': [1, 2], '3 2': [2] })), {
    rule: 'BROADCAST-70',
    code: 'two-leaders',
    found: 'servers 1 and 3 both lead epoch 2',
  })
})
