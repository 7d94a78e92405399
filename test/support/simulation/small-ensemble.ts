/** Simulated members with limits of a few kilobytes. It records the most bytes that each of their queues has held. */
import { Random } from '../../../src/base/random/random.js'
import { Client } from '../../../src/client/recording-client.js'
import { readConfig } from '../../../src/server/config/read-config.js'
import { openElection } from '../../../src/server/ensemble/election-service.js'
import { EnsembleServer } from '../../../src/server/ensemble/ensemble-server.js'
import type { HeldBytes } from '../../../src/server/ensemble/held-bytes.js'
import { nodeHash } from '../../../src/server/io/hash.js'
import { deriveLimits, type Scale } from '../../../src/server/limits.js'
import { figuresOf } from '../../../src/server/metrics/figures.js'
import { ClientPort } from '../../../src/simulate/ensemble/client-port.js'
import { clientPort, configFile } from '../../../src/simulate/ensemble/config-file.js'
import { EventQueue } from '../../../src/simulate/ensemble/event-queue.js'
import { type ClockError, MachineClock } from '../../../src/simulate/ensemble/machine-clock.js'
import { SimulatedNetwork } from '../../../src/simulate/ensemble/network.js'
import { noCompression } from '../../../src/simulate/ensemble/simulated-member.js'
import { SimulatedDisk } from '../../../src/simulate/simulated-disk.js'
import { logMessagesTo } from '../loggers.js'
import { fixedConfiguration } from '../members.js'

const scale: Scale = { unit: 4096, clientSliceMs: 0 }
const keys = { 'jute.maxbuffer': 4096, syncLimit: 20, initLimit: 20, maxClientCnxns: 0 }
/** Server 4 is an observer. */
const configure = (more = {}) => readConfig(configFile([1, 2, 3, 4], 3, { ...keys, ...more }), 'zoo.cfg')
export const { config } = configure()
export const limits = deriveLimits(config, scale)

interface Member {
  readonly server: EnsembleServer
  readonly clockError: ClockError
  /** Milliseconds that a sync of its disk takes. */
  syncTime: number
  /** Holds all further syncs. @returns releases them */
  hangDisk(): () => void
}

export class SmallEnsemble {
  readonly queue = new EventQueue()
  private readonly random = new Random(1, 1)
  readonly network = new SimulatedNetwork(this.queue, this.random)
  readonly members: Record<number, Member> = {}
  readonly max: Partial<Record<keyof HeldBytes, number>> = {}
  private readonly log: string[] = []

  /** Starts servers 2 and 3, of which 3 leads, and then the others. */
  static async start(...others: number[]): Promise<SmallEnsemble> {
    const started = new SmallEnsemble()
    for (const sids of [[2, 3], others]) {
      for (const sid of sids) started.add(sid)
      await started.pass(2000)
    }
    return started
  }

  add(number: number, unit = scale.unit, moreKeys: Readonly<Record<string, string>> = {}): Member {
    const { config, ensemble } = configure(moreKeys)
    const sid = BigInt(number)
    const clockError = { rate: 1, ahead: 0, skipped: 0 }
    const clock = new MachineClock(this.queue, clockError)
    const network = this.network.of(`server${sid}`)
    const disk = new SimulatedDisk()
    const sync = () => this.queue.after(member.syncTime, () => disk.finishSync())
    disk.syncBegins = sync
    const hangDisk = () => {
      let held = 0
      disk.syncBegins = () => void held++
      return () => {
        disk.syncBegins = sync
        while (held-- > 0) sync()
      }
    }
    const logger = logMessagesTo(this.log, 'info', 'warn', 'error')
    const options = { sid, config, logger, configuration: fixedConfiguration(ensemble!) }
    const server = new EnsembleServer(
      {
        disk,
        clock,
        network,
        hash: nodeHash,
        compression: noCompression,
        scale: { ...scale, unit },
        listener: new ClientPort(network),
        random: () => this.random.part(),
        process: {
          id: 1,
          version: '',
          environment: () => [],
          fileDescriptors: () => ({ open: 0, max: 1e6 }),
        },
        elect: (decided, deserted) => openElection({ ...options, network, clock }, decided, deserted),
      },
      options,
    )
    const member = (this.members[number] = { server, clockError, syncTime: 1, hangDisk })
    void server.start()
    return member
  }

  /** The value of a member's counter. */
  counted(sid: number, name: string): number {
    return Number(new Map(figuresOf(this.members[sid]!.server.metricFamilies())).get(name))
  }

  logged(pattern: RegExp): string[] {
    return this.log.filter((message) => pattern.test(message))
  }

  pass(ms: number, isOver = () => false): Promise<void> {
    return this.queue.runUntil(this.queue.now + ms, () => {
      for (const { server } of Object.values(this.members))
        for (const [name, bytes] of Object.entries(server.heldBytes) as [keyof HeldBytes, number][])
          this.max[name] = Math.max(this.max[name] ?? 0, bytes)
      return isOver()
    })
  }

  /** Runs until a promise is settled. Rejects if that takes longer than so many simulated milliseconds. */
  async finish<T>(work: Promise<T>, ms = 60_000): Promise<T> {
    let isSettled = false
    void Promise.allSettled([work]).then(() => (isSettled = true))
    await this.pass(ms, () => isSettled)
    if (!isSettled) throw new Error(`not finished within ${ms} ms`)
    return work
  }

  /** A client with a session, which pings. */
  async connect(sid: number, timeOut = 10_000): Promise<Client> {
    let client!: Client
    await this.finish(
      this.network.of('client').connect({ host: `server${sid}`, port: clientPort }, 1000, (link) => {
        client = new Client(link)
        return { received: (bytes) => client.received(bytes), drained: () => {}, ended: () => client.ended() }
      }),
    )
    await this.finish(client.greet({ timeOut }))
    const ping = () => {
      if (client.isClosed) return
      client.ping().catch(() => {})
      this.queue.after(timeOut / 3, ping)
    }
    ping()
    return client
  }
}
