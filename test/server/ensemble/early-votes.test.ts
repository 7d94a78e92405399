/** A vote that came too early. */
// runner: computes
import test from 'ava'
import { silent } from '../../../src/base/platform/logger.js'
import { defaultConfig } from '../../../src/server/config/config.js'
import { readConfigText } from '../../../src/server/config/dynamic-config.js'
import { openElection } from '../../../src/server/ensemble/election-service.js'
import { fixedConfiguration } from '../../support/members.js'
import { ManualClock } from '../../support/manual-clock.js'
import { MemoryNetwork } from '../../support/memory-network.js'

test('ELECTION-38: a vote that came too early is sent again at once', async (t) => {
  const lines = [1, 2, 3].map((sid) => `server.${sid}=server${sid}:1${sid}:2${sid}:participant`)
  const ensemble = readConfigText(lines.join('\n'), 'test')
  const decided: string[] = []
  const clock = new ManualClock()
  const network = new MemoryNetwork()
  const start = (sid: number) =>
    openElection(
      {
        sid: BigInt(sid),
        config: { ...defaultConfig(), syncLimit: 5 },
        logger: silent,
        configuration: fixedConfiguration(ensemble),
        network,
        clock,
      },
      (leader) => void decided.push(`${sid} elects ${leader}`),
    )
  const [one, two] = [await start(1), await start(2)]
  t.teardown(() => Promise.all([one.close(), two.close()]))
  const vote = { zxid: 0n, epoch: 0 }
  one.look(vote)
  two.look(vote)
  await clock.pass(1000)
  t.is(decided.splice(0).length, 2)
  // The clock stands from here on, so nothing is repeated, and no wait ends by itself.
  two.look(vote)
  await network.drain() // 1 still follows, and answers that
  one.look(vote)
  await network.drain()
  t.deepEqual(decided.sort(), ['1 elects 2', '2 elects 2'])
})
