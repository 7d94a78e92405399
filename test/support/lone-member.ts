/** A member of an ensemble whose other servers never run: it finds no leader, and serves reads. */
import type { Cancel } from '../../src/base/platform/clock.js'
import { silent } from '../../src/base/platform/logger.js'
import { outsideOf } from '../../src/server/io/server.js'
import { SocketPeerNetwork } from '../../src/server/io/peers/socket-peer-network.js'
import { SystemClock } from '../../src/base/io/system-clock.js'
import { defaultConfig, type ServerConfig } from '../../src/server/config/config.js'
import type { ServerCore } from '../../src/server/core.js'
import { EnsembleServer } from '../../src/server/ensemble/ensemble-server.js'
import { fixedConfiguration } from './members.js'
import { readConfigText } from '../../src/server/config/dynamic-config.js'
import { until } from './until.js'

/** Its search for a leader would take seconds, so tests shorten it. */
class FastClock extends SystemClock {
  override elapsed(): number {
    return super.elapsed() * 1000
  }

  override every(interval: number, action: () => void): Cancel {
    return super.every(interval / 50, action)
  }
}

/** Starts it on a data directory, and waits until it serves. */
export async function startWithoutQuorum(
  settings: Partial<ServerConfig>,
  now: () => number = Date.now,
): Promise<{ readonly port: number; readonly core: ServerCore; stop(): Promise<void> }> {
  const config = {
    ...defaultConfig(),
    clientPort: 0,
    initLimit: 10,
    syncLimit: 5,
    readOnlyMode: true,
    ...settings,
  }
  const lines = [1, 2, 3].map((sid) => `server.${sid}=127.0.0.1:${sid}1:${sid}2`)
  const server = new EnsembleServer(
    {
      ...outsideOf(config),
      clock: new FastClock(now),
      network: new SocketPeerNetwork(),
      elect: () =>
        Promise.resolve({
          look() {},
          named() {},
          established() {},
          membersChanged() {},
          close: () => Promise.resolve(),
        }),
    },
    {
      config,
      logger: silent,
      sid: 1n,
      configuration: fixedConfiguration(readConfigText(lines.join('\n'), 'test')),
    },
  )
  await server.start()
  await until('it serves reads', () => server.readOnly !== undefined)
  return { port: server.port, core: server.readOnly!, stop: () => server.stop() }
}
