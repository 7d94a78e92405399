/** Which client address a member has when its ensemble's configuration changes. */
// runner: computes
import test from 'ava'
import { silent } from '../../../src/base/platform/logger.js'
import { readConfigText } from '../../../src/server/config/dynamic-config.js'
import { ClientAddress } from '../../../src/server/ensemble/client-address.js'
import { Configuration } from '../../../src/server/ensemble/configuration.js'
import { logMessagesTo } from '../../support/loggers.js'

const text = (client: string, version: number) =>
  `server.1=a:1:2:participant${client}\nserver.2=b:1:2;2181\nversion=${version}`
const settled = () => new Promise((resolve) => setImmediate(resolve))

/** A member whose line has a client address, and the moves of its port. */
function member(client: string, clientPortAddress: string | null) {
  const log: string[] = []
  const taken = new Set<number>()
  const logger = logMessagesTo(log, 'error')
  const configuration = new Configuration(readConfigText(text(client, 1), 'test'), {
    isVersioned: true,
    logger: silent,
  })
  const address = new ClientAddress({
    sid: 1n,
    configuration,
    logger,
    kind: 'plain',
    config: { clientPortAddress, secureClientPortAddress: null },
    listener: {
      move: async (port, host) => {
        if (taken.has(port)) throw Object.assign(new Error(), { code: 'EADDRINUSE' })
        log.push(`${host}:${port}`)
        return port
      },
    },
    moved: (port) => void log.push(`moved to ${port}`),
  })
  let version = 1
  const change = async (next: string, now = 0) => {
    configuration.activate(text(next, ++version))
    address.follow(now)
    await settled()
    return log.splice(0)
  }
  return { change, taken, address, log }
}

test('the client port moves to the address of the new configuration, and only if that differs', async (t) => {
  const { change } = member(';2181', null)
  t.deepEqual(await change(';0.0.0.0:2181'), [])
  t.deepEqual(await change(';10.0.0.1:2182'), ['10.0.0.1:2182', 'moved to 2182'])
  t.deepEqual(await change(''), [], 'no address: clients stay')
  t.deepEqual(await change(';2183'), ['null:2183', 'moved to 2183'])
})

test('a port that was open on one address of the machine by zoo.cfg does not open on all of them', async (t) => {
  const { change } = member(';2181', '127.0.0.1')
  t.deepEqual(await change(';0.0.0.0:2182'), ['127.0.0.1:2182', 'moved to 2182'])
})

test('a port in use is an error that says what is expected, and is tried again later', async (t) => {
  const { change, taken, address, log } = member(';2181', null)
  taken.add(2182)
  const [error, ...others] = await change(';2182')
  t.deepEqual(others, [])
  t.is(
    error,
    "can't move the client port to port 2182 of every address: another process listens there; trying again every 30 s; expected a free port, and an address of this machine",
  )
  taken.clear()
  address.follow(29_000)
  await settled()
  t.deepEqual(log, [])
  address.follow(30_000)
  await settled()
  t.deepEqual(log, ['null:2182', 'moved to 2182'])
})
