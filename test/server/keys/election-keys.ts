/** Keys for elections, and for the leader's learners. */
import { Leader } from '../../../src/core/broadcast/hosted/hosted-leader.js'
import { CommittedLog } from '../../../src/core/broadcast/committed-log.js'
import type { LeaderHost } from '../../../src/core/broadcast/hosted/leader-host.js'
import { silent } from '../../../src/base/platform/logger.js'
import { readConfig } from '../../../src/server/config/read-config.js'
import { openElection } from '../../../src/server/ensemble/election-service.js'
import { majority } from '../../core/broadcast/majority.js'
import type { Effects } from './keyed-server.js'
import { fixedConfiguration } from '../../support/members.js'
import { withSlashes } from '../../support/with-slashes.js'
import { ManualClock } from '../../support/manual-clock.js'
import { MemoryNetwork } from '../../support/memory-network.js'

const read = (lines: readonly string[]) => {
  const usual = ['dataDir=/d', 'initLimit=5', 'syncLimit=5', 'server.1=a:1:2', 'server.2=b:1:2']
  return readConfig(withSlashes([...usual, ...lines].join('\n')), 'zoo.cfg')
}

/** When a server that hears nobody sends its vote again, in milliseconds. */
async function repetitions(...lines: readonly string[]): Promise<readonly number[]> {
  const { config, ensemble } = read(lines)
  const clock = new ManualClock()
  const times: number[] = []
  const network = new MemoryNetwork()
  network.onAttempt = () => times.push(clock.elapsed())
  const configuration = fixedConfiguration(ensemble!)
  const options = { sid: 1n, configuration, config, clock, logger: silent, network }
  const election = await openElection(options, () => {})
  election.look({ zxid: 0n, epoch: 0 })
  await clock.pass(1000)
  await election.close()
  return [...new Set(times)].slice(1)
}

/** How often a server tries to open its election port, whose address is never there. */
async function attempts(code: string, ...lines: readonly string[]): Promise<number> {
  const { config, ensemble } = read(lines)
  const clock = new ManualClock()
  let count = 0
  const network = new MemoryNetwork()
  network.listen = async () => {
    count++
    throw Object.assign(new Error(code), { code })
  }
  const configuration = fixedConfiguration(ensemble!)
  const options = { sid: 1n, configuration, config, clock, logger: silent, network }
  openElection(options, () => {}).catch(() => {})
  await clock.pass(10_000)
  return count
}

/** How many of these learners a leader sends a snapshot, of two at the same time. */
function snapshots(type: 'FOLLOWERINFO' | 'OBSERVERINFO', ...lines: readonly string[]): number {
  let sent = 0
  const ignore = () => {}
  const host: LeaderHost = {
    send: ignore,
    close: ignore,
    left: ignore,
    established: ignore,
    append: ignore,
    commit: ignore,
    sendSnapshot: () => void sent++,
    writeAcceptedEpoch: () => leader.acceptedEpochWritten(),
    writeCurrentEpoch: () => leader.currentEpochWritten(),
  }
  const leader = new Leader(host, {
    sid: 1n,
    quorums: majority([1]),
    tickTime: 1000,
    initLimit: 5,
    syncLimit: 5,
    forceSnapSync: true,
    acceptedEpoch: 0,
    currentEpoch: 0,
    lastZxid: 0n,
    committedLog: new CommittedLog(),
    maxSnapshots: read(lines).config.maxConcurrentSnapSyncs,
  })
  leader.lead()
  for (const id of [2, 3]) {
    leader.connected(id)
    const info = { acceptedEpoch: 0, sid: BigInt(id), protocolVersion: 0x10000, configVersion: 0n }
    leader.received(id, { type, ...info })
    leader.received(id, { type: 'ACKEPOCH', currentEpoch: 0, lastZxid: 0n })
  }
  return sent
}

export const electionKeys: Effects = {
  async electionPortBindRetry(t) {
    t.is(await attempts('EADDRNOTAVAIL'), 3)
    t.is(await attempts('ENOTFOUND', 'electionPortBindRetry=5'), 5)
    t.true((await attempts('ENOTFOUND', 'electionPortBindRetry=0')) >= 10)
    t.is(await attempts('EADDRINUSE'), 1, 'a port in use is reported at once')
  },
  async 'fastleader.minNotificationInterval'(t) {
    t.deepEqual(await repetitions(), [200, 600])
    t.deepEqual(await repetitions('fastleader.minNotificationInterval=100'), [100, 300, 700])
  },
  async 'fastleader.maxNotificationInterval'(t) {
    t.deepEqual(await repetitions('fastleader.maxNotificationInterval=200'), [200, 400, 600, 800, 1000])
  },
  async 'leader.maxConcurrentSnapSyncs'(t) {
    t.is(snapshots('OBSERVERINFO'), 2)
    t.is(snapshots('OBSERVERINFO', 'leader.maxConcurrentSnapSyncs=1'), 1)
    t.is(snapshots('FOLLOWERINFO', 'leader.maxConcurrentSnapSyncs=1'), 2)
  },
  async 'leader.maxConcurrentSnapshots'(t) {
    t.is(snapshots('OBSERVERINFO', 'leader.maxConcurrentSnapshots=1'), 1)
  },
}
