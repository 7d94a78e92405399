/** Findings that no conformance case shows in each run. Each function returns whether the release has its finding. */
import { truncateSync } from 'node:fs'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { ask } from '../../../src/base/io/four-letter-words.js'
import { joinLeader } from '../../../src/conform/peer/electing.js'
import { Stage } from '../../../src/conform/peer/stage.js'
import {
  acceptEpoch,
  acknowledgeNewLeader,
  joinEpoch,
  sendDiff,
} from '../../../src/conform/peer/synchronizing.js'
import { writes } from '../../../src/conform/peer/transactions.js'
import { makeZxid } from '../../../src/core/tree/zxid.js'
import type { ApacheRelease } from '../../../tools/install/apache-releases.js'
import { filesOf, fill } from '../../support/data-directory.js'
import { newFolder, removeFolder } from '../../support/folders.js'
import { until } from '../../support/until.js'
import { ApacheRefuses, releaseCommand, startApache } from '../apache.js'
import { headerOf, hello, talk } from '../bytes.js'
import { MixedEnsemble } from '../mixed-ensemble.js'

/** BROADCAST-46 */
export async function observesWithoutDiff(release: ApacheRelease): Promise<boolean> {
  const options = { command: releaseCommand(release), tickTime: 200, replyTimeout: 30_000 }
  const stage = await Stage.set({ servers: 4, isObserver: true }, options)
  let isSeen = false
  await stage.run(async () => {
    const learner = await joinEpoch(stage, 2)
    sendDiff(learner, writes(1, 1, 3), 0n)
    await acknowledgeNewLeader(learner, 2)
    await stage.kill()
    await stage.start()
    const { currentEpoch, lastZxid } = await acceptEpoch(await joinLeader(stage), 3)
    isSeen = currentEpoch === 2 && lastZxid < makeZxid(1, 3)
  })
  return isSeen
}

/** BROADCAST-80 */
export async function refusesEmptyLog(release: ApacheRelease): Promise<boolean> {
  const dataDir = newFolder()
  try {
    await fill(dataDir, [['a'], ['b']])
    truncateSync(filesOf('log', dataDir).at(-1)!, 0)
    await (await startApache(dataDir, [], [], release)).stop()
    return false
  } catch (error) {
    if (error instanceof ApacheRefuses) return true
    throw error
  } finally {
    removeFolder(dataDir)
  }
}

/** SERVICE-83 */
export async function refusesReader(release: ApacheRelease): Promise<boolean> {
  const ensemble = await MixedEnsemble.of(
    [release, release, release],
    [],
    [],
    ['-Dreadonlymode.enabled=true'],
  )
  try {
    ensemble.start(1)
    await until('the server is read-only', async () =>
      (await ask(ensemble.clientPort(1), 'srvr')).includes('Mode: read-only'),
    )
    const readOnlyHello = Buffer.concat([hello().subarray(0, -1), Buffer.from([1])])
    const { frames } = await talk(ensemble.clientPort(1), [readOnlyHello], 1)
    return headerOf(frames[0]!).err === ErrorCode.NotReadOnly
  } finally {
    await ensemble.stop()
  }
}
