/** Gives the server under test the initial disk of a schedule: scripted leaders of earlier epochs replicate it. */
import type { Disk, Txn } from '../../../../spec/broadcast/broadcast-types.js'
import { lastLogged } from '../../../../spec/broadcast/store.js'
import { epochOf } from '../../../../spec/broadcast/zxid.js'
import { dropLeader, joinLeader } from '../electing.js'
import { expectVote } from '../served.js'
import type { Stage } from '../stage.js'
import { acceptEpoch, acknowledgeNewLeader, joinEpoch, sendDiff } from '../synchronizing.js'
import { writeOf } from './sent-packets.js'

export async function installDisk(stage: Stage, disk: Disk): Promise<void> {
  const { acceptedEpoch, currentEpoch, snapshot, log } = disk
  if (acceptedEpoch === 0) return
  stage.transcript.note('leaders of earlier epochs write its disk')
  const epochs = [...new Set([...log.map(({ zxid }) => epochOf(zxid)), currentEpoch])]
  for (const [at, epoch] of epochs.entries())
    await replicate(stage, epoch, {
      snapshot: at === 0 ? snapshot : { zxid: 0, txns: [] },
      log: log.filter(({ zxid }) => epochOf(zxid) === epoch),
    })
  if (acceptedEpoch > currentEpoch) {
    const learner = await joinEpoch(stage, acceptedEpoch)
    dropLeader(stage, learner)
  }
  await stage.kill()
  await stage.start()
  await expectVote(stage, 'BROADCAST-12', currentEpoch, BigInt(lastLogged(disk)))
}

/** A leader sends a snapshot, if there is one, and proposals, which the server logs. Then the connection is lost. */
async function replicate(
  stage: Stage,
  epoch: number,
  { snapshot, log }: Pick<Disk, 'snapshot' | 'log'>,
): Promise<void> {
  const transactionsOf = (txns: readonly Txn[]) => txns.map(writeOf)
  const learner = await joinLeader(stage)
  const { lastZxid } = await acceptEpoch(learner, epoch)
  if (snapshot.txns.length === 0) sendDiff(learner, [], lastZxid)
  else learner.sendSnapshot(BigInt(snapshot.zxid), transactionsOf(snapshot.txns))
  await acknowledgeNewLeader(learner, epoch)
  learner.sendUpToDate()
  learner.propose(...transactionsOf(log))
  // A server with a variant may omit other ACKs.
  if (log.length > 0) await learner.expectAck('BROADCAST-52', BigInt(log.at(-1)!.zxid))
  dropLeader(stage, learner)
}
