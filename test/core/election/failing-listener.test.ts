/** An error of the election itself is no fault of the connection that brought the notification. */
// runner: computes
import test from 'ava'
import { ElectionConnections } from '../../../src/core/election/election-connections.js'
import { silent } from '../../../src/base/platform/logger.js'
import { initialBytes, notificationBytes } from '../../model/election/port-commands.js'
import { MemoryNetwork } from '../../support/memory-network.js'

test('an error while a notification is handled reaches the caller, and closes no connection', async (t) => {
  const network = new MemoryNetwork(String)
  const address = { host: 'host', port: 1 }
  const failure = new Error('a bug in the election')
  const connections = new ElectionConnections({
    sid: 1n,
    addresses: [address],
    peers: new Map(),
    network,
    connectTimeout: 1,
    introductionTimeout: 1,
    logger: silent,
    heard: () => {
      throw failure
    },
    unreachable: () => {},
  })
  await connections.listen(async (accept) => [await network.listen(address, accept)])
  const link = network.dial()
  link.deliver(initialBytes(2, [2]))
  t.throws(() => link.deliver(notificationBytes(1)), { is: failure })
  t.true(link.isOpen)
})
