/** Servers and clients on the machines of `src/simulate`, without its workload and faults. Time passes only while a test waits. */
import { silent } from '../../../src/base/platform/logger.js'
import type { Random } from '../../../src/base/random/random.js'
import { Client, type Hello } from '../../../src/client/recording-client.js'
import type { ServerConfig } from '../../../src/server/config/config.js'
import type { EnsembleServer } from '../../../src/server/ensemble/ensemble-server.js'
import { nodeHash } from '../../../src/server/io/hash.js'
import { Server } from '../../../src/server/server.js'
import { ClientPort } from '../../../src/simulate/ensemble/client-port.js'
import { clientPort } from '../../../src/simulate/ensemble/config-file.js'
import { EventQueue } from '../../../src/simulate/ensemble/event-queue.js'
import { MachineClock } from '../../../src/simulate/ensemble/machine-clock.js'
import { SimulatedNetwork } from '../../../src/simulate/ensemble/network.js'
import type { MemberControl } from '../../../src/simulate/ensemble/options.js'
import {
  noCompression,
  SimulatedMember,
  simulatedProcess,
} from '../../../src/simulate/ensemble/simulated-member.js'
import type { SimulatedDisk } from '../../../src/simulate/simulated-disk.js'

type Options = SimulatedMember['options']
type MemberOptions = Pick<Options, 'config' | 'ensemble'> & Partial<Options & Omit<MemberControl, 'network'>>

export const hostOf = (sid: number): string => `server${sid}`
const ignore = (): void => {}

export class SimulatedMachines {
  readonly queue = new EventQueue()
  readonly network: SimulatedNetwork
  readonly members = new Map<number, SimulatedMember>()
  /** The errors of members that have stopped on their own. */
  readonly failures: Error[] = []

  constructor(
    private readonly chance: Random,
    Network = SimulatedNetwork,
  ) {
    this.network = new Network(this.queue, chance)
  }

  /** Sets up a machine with an empty disk, and doesn't start it. With `elect` and `holdsSync`, the test steers it. */
  install(
    sid: number,
    { elect = () => undefined, holdsSync = () => false, ...options }: MemberOptions,
  ): SimulatedMember {
    const member = new SimulatedMember({
      sid: BigInt(sid),
      host: hostOf(sid),
      network: this.network,
      random: this.chance,
      steering: { network: (own) => own, elect, holdsSync },
      appended: ignore,
      committed: ignore,
      established: ignore,
      stepped: ignore,
      tracesClients: false,
      failed: (_, error) => void this.failures.push(error),
      ...options,
    })
    this.members.set(sid, member)
    return member
  }

  /** Sets up a standalone server, and doesn't start it. `ahead` is the error of its wall clock. */
  installStandalone(
    sid: number,
    disk: SimulatedDisk,
    config: ServerConfig,
    { logger = silent, ahead = 0, random = this.chance, fsyncMs = (): number => 2 },
  ) {
    const clock = new MachineClock(this.queue, { rate: 1, ahead, skipped: 0 })
    let isUp = true
    disk.syncBegins = () => this.queue.after(fsyncMs(), () => isUp && disk.finishSync())
    const outside = {
      disk,
      clock,
      hash: nodeHash,
      compression: noCompression,
      random: () => random.part(),
      listener: new ClientPort(this.network.of(hostOf(sid))),
      process: simulatedProcess,
    }
    const kill = () => {
      isUp = false
      clock.stop()
      this.network.leave(hostOf(sid), false)
    }
    return { server: new Server(outside, { config, logger }), clock, kill, listener: outside.listener }
  }

  member(sid: number): SimulatedMember {
    return this.members.get(sid)!
  }

  server(sid: number): EnsembleServer {
    return this.member(sid).server!
  }

  /** How each member serves: `1 following, 2 leading`. */
  get modes(): string {
    return [...this.members].map(([sid, { server }]) => `${sid} ${server?.mode ?? 'down'}`).join(', ')
  }

  /** Lets some milliseconds pass, or fewer if `isOver` holds earlier. */
  pass(ms: number, isOver = () => false): Promise<void> {
    return this.queue.runUntil(this.queue.now + ms, isOver)
  }

  /** Lets time pass until a condition holds. Throws after the timeout. */
  async until(what: string, holds: () => boolean, timeout = 60_000): Promise<void> {
    await this.pass(timeout, holds)
    if (!holds()) throw new Error(`not within ${timeout} ms: ${what}; the servers are: ${this.modes}`)
  }

  /** Lets time pass until a promise is settled. */
  async finish<T>(work: Promise<T>, timeout?: number): Promise<T> {
    let isSettled = false
    void Promise.allSettled([work]).then(() => (isSettled = true))
    await this.until('the work is done', () => isSettled, timeout)
    return work
  }

  /** Opens a connection without a session, once the caller lets time pass. */
  async connect(sid: number, { port = clientPort, from = 'client', timeout = 5000 } = {}): Promise<Client> {
    let client!: Client
    await this.network.of(from).connect({ host: hostOf(sid), port }, timeout, (link) => {
      client = new Client(link)
      return { received: (bytes) => client.received(bytes), drained: ignore, ended: () => client.ended() }
    })
    return client
  }

  async client(sid: number, hello: Hello = {}, port = clientPort): Promise<Client> {
    const client = await this.finish(this.connect(sid, { port }))
    await this.finish(client.greet({ timeOut: 10_000, ...hello }))
    return client
  }
}
