/** The digests of a learner whose leader sends a fuzzy snapshot, as Apache's does. */
// runner: computes
import test from 'ava'
import { digestVersion } from '../../../src/core/tree/digest/znode-digest.js'
import { makeZxid } from '../../../src/core/tree/zxid.js'
import { ScriptedPeer, sids, transactionAt } from '../../support/simulation/scripted-peer.js'

function withOtherDigest(counter: number) {
  const zxid = makeZxid(1, counter)
  const transaction = { ...transactionAt(zxid), digest: { version: digestVersion, high: 1, low: 1 } }
  return [
    { type: 'PROPOSAL', transaction },
    { type: 'COMMIT', zxid },
  ] as const
}

async function joined(type: 'SNAP' | 'DIFF', ...later: number[]): Promise<ScriptedPeer> {
  const peer = await ScriptedPeer.start(sids.voter)
  await peer.lead([
    { type: 'LEADERINFO', epoch: 1, protocolVersion: 0x10000 },
    { type, zxid: 0n },
    { type: 'NEWLEADER', epoch: 1, config: null },
    ...withOtherDigest(1),
    { type: 'UPTODATE', zxid: -1n },
    ...later.flatMap(withOtherDigest),
  ])
  await peer.pass(200)
  return peer
}

const mismatches = ({ subject }: ScriptedPeer) => subject.tree.digest!.mismatches

test('FILES-46: digests between SNAP and UPTODATE raise no alarm, nor after a restart', async (t) => {
  const peer = await joined('SNAP')
  t.is(mismatches(peer), 0)
  peer.member(sids.voter).crash('kill')
  peer.member(sids.voter).start()
  await peer.endRole()
  t.deepEqual([peer.subject.tree.lastProcessedZxid, mismatches(peer)], [makeZxid(1, 1), 0])
})

test('FILES-46: other digests after UPTODATE, or after DIFF, do', async (t) => {
  t.is(mismatches(await joined('SNAP', 2)), 1)
  t.is(mismatches(await joined('DIFF')), 1)
})
