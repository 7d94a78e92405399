/** Simulated members with limits of a few kilobytes. It records the most bytes that each of their queues has held. */
import { Random } from '../../../src/base/random/random.js'
import type { Client, Hello } from '../../../src/client/recording-client.js'
import { readConfig } from '../../../src/server/config/read-config.js'
import type { HeldBytes } from '../../../src/server/ensemble/held-bytes.js'
import { deriveLimits, type Scale } from '../../../src/server/limits.js'
import { figuresOf } from '../../../src/server/metrics/figures.js'
import { configFile } from '../../../src/simulate/ensemble/config-file.js'
import { logMessagesTo } from '../loggers.js'
import { SimulatedMachines } from './simulated-machines.js'

const scale: Scale = { unit: 4096, clientSliceMs: 0 }
const keys = { 'jute.maxbuffer': 4096, syncLimit: 20, initLimit: 20, maxClientCnxns: 0 }
/** Server 4 is an observer. */
const configure = (more = {}) => readConfig(configFile([1, 2, 3, 4], 3, { ...keys, ...more }), 'zoo.cfg')
export const { config } = configure()
export const limits = deriveLimits(config, scale)

export class SmallEnsemble extends SimulatedMachines {
  /** The milliseconds that an fsync takes, by sid; 1 by default. */
  readonly fsyncMs: Record<number, number> = {}
  readonly max: Partial<Record<keyof HeldBytes, number>> = {}
  private readonly log: string[] = []

  constructor() {
    super(new Random(1, 1))
  }

  /** Starts servers 2 and 3, of which 3 leads, and then the others. */
  static async start(...others: number[]): Promise<SmallEnsemble> {
    const started = new SmallEnsemble()
    for (const sids of [[2, 3], others]) {
      for (const sid of sids) started.add(sid)
      await started.pass(2000)
    }
    return started
  }

  add(sid: number, unit = scale.unit, moreKeys: Readonly<Record<string, string>> = {}): void {
    const { config, ensemble } = configure(moreKeys)
    const logger = logMessagesTo(this.log, 'info', 'warn', 'error')
    const holdsSync = (finish: () => void) => {
      this.queue.after(this.fsyncMs[sid] ?? 1, finish)
      return true
    }
    this.install(sid, { config, ensemble: ensemble!, scale: { ...scale, unit }, logger, holdsSync }).start()
  }

  /** The value of a member's counter. */
  counted(sid: number, name: string): number {
    return Number(new Map(figuresOf(this.server(sid).metricFamilies())).get(name))
  }

  logged(pattern: RegExp): string[] {
    return this.log.filter((message) => pattern.test(message))
  }

  override pass(ms: number, isOver = () => false): Promise<void> {
    return super.pass(ms, () => {
      if (this.failures.length > 0) throw this.failures[0]!
      for (const { server } of this.members.values())
        for (const [name, bytes] of Object.entries(server!.heldBytes) as [keyof HeldBytes, number][])
          this.max[name] = Math.max(this.max[name] ?? 0, bytes)
      return isOver()
    })
  }

  /** A client with a session, which pings. */
  override async client(sid: number, { timeOut = 10_000 }: Hello = {}): Promise<Client> {
    const client = await super.client(sid, { timeOut })
    const ping = () => {
      if (client.isClosed) return
      client.ping().catch(() => {})
      this.queue.after(timeOut / 3, ping)
    }
    ping()
    return client
  }
}
