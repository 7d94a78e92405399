/** Elections behind a firewall that drops connections without telling either end. */
// runner: computes
import test from 'ava'
import { silent } from '../../../src/base/platform/logger.js'
import type { Link, LinkListener, PeerNetwork } from '../../../src/base/platform/peer-network.js'
import { Random } from '../../../src/base/random/random.js'
import { readConfig } from '../../../src/server/config/read-config.js'
import { openElection } from '../../../src/server/ensemble/election-service.js'
import { configFile } from '../../../src/simulate/ensemble/config-file.js'
import { EventQueue } from '../../../src/simulate/ensemble/event-queue.js'
import { MachineClock } from '../../../src/simulate/ensemble/machine-clock.js'
import { SimulatedNetwork } from '../../../src/simulate/ensemble/network.js'
import { fixedConfiguration } from '../../support/members.js'

const { config, ensemble } = readConfig(configFile([1, 2, 3], 3, {}), 'zoo.cfg')

class Firewall {
  readonly open = new Set<Link>()

  guard(network: PeerNetwork): PeerNetwork {
    return {
      listen: (at, accept) => network.listen(at, (link) => this.filter(link, accept(link))),
      connect: (to, timeout, listen) =>
        network.connect(to, timeout, (link) => this.filter(link, listen(link))),
    }
  }

  private filter(link: Link, listener: LinkListener): LinkListener {
    this.open.add(link)
    return {
      received: (bytes) => this.open.has(link) && listener.received(bytes),
      drained: () => listener.drained(),
      ended: () => this.open.has(link) && listener.ended(),
    }
  }
}

/** Three servers that have elected server 3 a minute ago. */
async function settledElections() {
  const queue = new EventQueue()
  const network = new SimulatedNetwork(queue, new Random(1, 1))
  const firewall = new Firewall()
  const decisions: string[] = []
  const open = (sid: number) =>
    openElection(
      {
        sid: BigInt(sid),
        config,
        configuration: fixedConfiguration(ensemble!),
        network: firewall.guard(network.of(`server${sid}`)),
        clock: new MachineClock(queue, { rate: 1, ahead: 0, skipped: 0 }),
        logger: silent,
      },
      (leader) => void decisions.push(`${sid} elects ${leader}`),
    )
  const elections = await Promise.all([1, 2, 3].map(open))
  const look = async (sids: readonly number[], ms: number) => {
    for (const sid of sids) elections[sid - 1]!.look({ zxid: 0n, epoch: 0 })
    await queue.runUntil(queue.now + ms, () => false)
    return decisions.splice(0).sort()
  }
  await look([1, 2, 3], 60_000)
  return { elections, firewall, look }
}

test('ELECTION-39: the survivors of a crash replace their dropped connection', async (t) => {
  const { elections, firewall, look } = await settledElections()
  firewall.open.clear()
  await elections[2]!.close()
  t.deepEqual(await look([1, 2], 3000), ['1 elects 2', '2 elects 2'])
})

test('ELECTION-39: the smallest sid finds its leader again', async (t) => {
  const { firewall, look } = await settledElections()
  firewall.open.clear()
  t.deepEqual(await look([1], 3000), ['1 elects 3'])
})

test('ELECTION-39: idle connections that still work are kept', async (t) => {
  const { firewall, look } = await settledElections()
  const before = firewall.open.size
  t.deepEqual(await look([1], 60_000), ['1 elects 3'])
  t.is(firewall.open.size, before)
})
