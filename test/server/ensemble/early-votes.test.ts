/** A vote that came too early. */
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { silent } from '../../../src/base/platform/logger.js'
import { freePorts } from '../../../src/base/io/free-ports.js'
import { SocketPeerNetwork } from '../../../src/server/io/peers/socket-peer-network.js'
import { SystemClock } from '../../../src/base/io/system-clock.js'
import { defaultConfig } from '../../../src/server/config/config.js'
import { readConfigText } from '../../../src/server/config/dynamic-config.js'
import { openElection } from '../../../src/server/ensemble/election-service.js'
import { fixedConfiguration } from '../../support/members.js'
import { until } from '../../support/until.js'

/** While it stands, nothing is repeated, and no wait ends by itself. */
class StandingClock extends SystemClock {
  stoodAt: number | undefined

  override elapsed(): number {
    return this.stoodAt ?? super.elapsed()
  }
}

test('ELECTION-38: a vote that came too early is sent again at once', async (t) => {
  const ports = await freePorts(3)
  const lines = ports.map((port, at) => `server.${at + 1}=127.0.0.1:1${at}:${port}:participant`)
  const ensemble = readConfigText(lines.join('\n'), 'test')
  const decided: string[] = []
  const clock = new StandingClock()
  const start = (sid: number) =>
    openElection(
      {
        sid: BigInt(sid),
        config: { ...defaultConfig(), syncLimit: 5 },
        logger: silent,
        configuration: fixedConfiguration(ensemble),
        network: new SocketPeerNetwork(),
        clock,
      },
      (leader) => void decided.push(`${sid} elects ${leader}`),
    )
  const [one, two] = [await start(1), await start(2)]
  t.teardown(() => Promise.all([one.close(), two.close()]))
  const vote = { zxid: 0n, epoch: 0 }
  const both = () => until('both have decided', () => decided.length === 2)
  one.look(vote)
  two.look(vote)
  await both()
  decided.length = 0
  await sleep(100) // a notification is not repeated within 20 ms
  clock.stoodAt = clock.elapsed()
  two.look(vote)
  await sleep(50) // 1 still follows, and answers that
  one.look(vote)
  await both()
  t.deepEqual(decided.sort(), ['1 elects 2', '2 elects 2'])
})
