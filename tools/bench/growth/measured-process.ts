/** The process of the measured servers. It starts one after the other, so that each finds its code compiled. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { freePorts } from '../../../src/base/io/free-ports.js'
import { ScratchFolder } from '../../../src/base/io/scratch-folder.js'
import { silent as logger } from '../../../src/base/platform/logger.js'
import { History } from '../../../src/server/admin/history.js'
import type { ServerConfig } from '../../../src/server/config/config.js'
import { readConfig } from '../../../src/server/config/read-config.js'
import type { ServerCore } from '../../../src/server/core.js'
import { openAdmin } from '../../../src/server/io/admin/open-admin.js'
import type { OwnServer } from '../../../src/server/io/admin/own-server.js'
import { startMember } from '../../../src/server/io/member.js'
import { outsideOf, startServer } from '../../../src/server/io/server.js'
import { boundYoungGeneration } from '../../../src/server/io/young-generation.js'
import { foldersOf } from '../../../src/server/storage/folders.js'
import { purge } from '../../../src/server/storage/purge.js'
import { type Cost, startMeter } from './cost-meter.js'

export interface Ports {
  readonly client: number
  readonly admin: number
  readonly metrics: number
}

interface StartedServer {
  readonly server: OwnServer & { stop(): Promise<void> }
  readonly config: ServerConfig
}

const hour = 3_600_000

/** No periodic job of weight runs unless a row calls it. */
const settings = `
clientPortAddress=127.0.0.1
admin.serverAddress=127.0.0.1
admin.serverPort=0
admin.rateLimiterIntervalInMS=0
metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
metricsProvider.httpHost=127.0.0.1
metricsProvider.exportJvmInfo=false
4lw.commands.whitelist=*
maxClientCnxns=0
minSessionTimeout=${hour}
maxSessionTimeout=${hour}
znode.container.checkIntervalMs=${hour}
snapCount=100000000
preAllocSize=1024
forceSync=no
extendedTypesEnabled=true
enforceQuota=true`

/** The methods that the benchmark calls by messages. */
export class MeasuredProcess {
  private folder!: ScratchFolder
  /** The first one has the clients: a follower, if there are several. */
  private started: StartedServer[] = []
  private admin: Awaited<ReturnType<typeof openAdmin>> | undefined
  private skippedMs = 0
  private endMeter!: () => Cost

  async start(count: number): Promise<Ports> {
    this.folder = new ScratchFolder('growth')
    const ports = await freePorts(4 * count)
    const sids = Array.from({ length: count }, (_, at) => at + 1)
    const members = sids.map((sid) => `server.${sid}=127.0.0.1:${ports.pop()}:${ports.pop()}`)
    const common =
      count === 1
        ? []
        : [...members, 'tickTime=200', 'initLimit=500', 'syncLimit=500', 'reconfigEnabled=true']
    for (const sid of sids)
      this.started.push(
        await this.startOne(sid, [
          ...common,
          `clientPort=${ports.pop()}`,
          `metricsProvider.httpPort=${ports.pop()}`,
        ]),
      )
    while (this.started.some(({ server }) => server.core === undefined)) await sleep(20)
    if (this.core.context.parts.replication.leads) this.started.reverse()
    const { server, config } = this.started[0]!
    this.admin = await openAdmin(server, config, logger, settings)
    return { client: config.clientPort!, admin: this.admin.port, metrics: config.metricsPort }
  }

  async stop(): Promise<void> {
    await this.admin?.close()
    await Promise.all(this.started.splice(0).map(({ server }) => server.stop()))
    this.folder.remove()
  }

  collectGarbage(): void {
    gc!()
  }

  beginMeasuring(): void {
    this.endMeter = startMeter()
  }

  endMeasuring(): Cost {
    return this.endMeter()
  }

  async awaitNoConnections(): Promise<void> {
    while (this.core.connections.size > 0) await sleep(2)
  }

  /** Adds the names of old logs, which nothing reads. */
  addFiles(count: number): void {
    const { logs } = foldersOf(this.started[0]!.config.dataDir, null)
    for (let zxid = 2; zxid < 2 + count; zxid++) writeFileSync(join(logs, `log.${zxid.toString(16)}`), '')
  }

  tick(): void {
    this.core.tick()
    this.core.flush()
  }

  async expire(): Promise<void> {
    while (this.core.context.parts.sessions.count > 0) {
      this.skippedMs += 2 * hour
      this.tick()
      await this.awaitIdle()
    }
  }

  async reap(): Promise<void> {
    this.core.reap((this.skippedMs += 1000) + Date.now())
    this.core.flush()
    await this.awaitIdle()
  }

  async snapshot(): Promise<void> {
    await this.started[0]!.server.backup.snapshot()
  }

  async purge(): Promise<void> {
    const { config } = this.started[0]!
    await purge({ ...outsideOf(config), folders: foldersOf(config.dataDir, null), keep: 1 })
  }

  sample(): void {
    new History().take(this.core, Date.now())
  }

  private get core(): ServerCore {
    return this.started[0]!.server.core!
  }

  private async awaitIdle(): Promise<void> {
    do await sleep(2)
    while (!this.core.isIdle)
  }

  private async startOne(sid: number, lines: readonly string[]): Promise<StartedServer> {
    const dataDir = join(this.folder.path, String(sid))
    const jaas = `${dataDir}.conf`
    mkdirSync(dataDir)
    writeFileSync(jaas, 'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_a="b"; };')
    const own = [`dataDir=${dataDir}`, `java.security.auth.login.config=${jaas}`]
    const { config, ensemble } = readConfig([settings, ...own, ...lines].join('\n'), 'zoo.cfg')
    const server = await (ensemble === undefined
      ? startServer({ config, dataDir, now: () => Date.now() + this.skippedMs })
      : startMember({ config, ensemble, logger, sid: BigInt(sid) }))
    return { server, config }
  }
}

const measured = new MeasuredProcess()
boundYoungGeneration()
process.on('disconnect', () => process.exit())
process.on('message', ([method, argument]: [keyof MeasuredProcess, number]) => {
  // A rejection ends the process, which the benchmark reports.
  void Promise.resolve(measured[method](argument)).then((result) => process.send!({ result }))
})
