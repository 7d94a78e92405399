/** A server in this process on its own simulated machine: a crash is a power failure, which loses everything that was not synced. */
import type { ServerControl } from '../../src/conform/suite/target/target.js'
import { silent } from '../../src/base/platform/logger.js'
import { Random } from '../../src/base/random/random.js'
import { outsideOf } from '../../src/server/io/server.js'
import { defaultConfig, type ServerConfig } from '../../src/server/config/config.js'
import { type RunningServer, Server } from '../../src/server/server.js'
import { SimulatedDisk } from '../../src/simulate/simulated-disk.js'

export class OwnMachine implements ServerControl {
  private disk = new SimulatedDisk()
  private readonly random = new Random(1)
  private server: RunningServer | undefined
  port = 0

  /** @param settings in addition to those of every test of the suite @param syncTime how long an fsync takes, in milliseconds */
  constructor(
    private readonly settings: Partial<ServerConfig> = {},
    private readonly syncTime = 2,
  ) {}

  start = async (): Promise<void> => {
    const { disk, settings, port } = this
    disk.syncBegins = () => void setTimeout(() => disk.finishSync(), this.syncTime)
    const own = { dataDir: '/data', clientPort: port, maxClientCnxns: 0, preAllocSizeInKb: 64 }
    const config = { ...defaultConfig(), ...own, ...settings }
    const server = new Server({ ...outsideOf(config), disk }, { config, logger: silent })
    await server.start()
    this.server = server
    this.port = server.port
  }

  kill = async (): Promise<void> => {
    await this.server!.kill()
    this.disk = this.disk.afterCrash(this.random, 'ordered')
  }

  renew = async (): Promise<void> => {
    await this.server!.kill()
    this.disk = new SimulatedDisk()
    await this.start()
  }
}
