/** Three real servers on the simulation's clock, network and disks, and a record of the steps that their machines take. */
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks'
import type { Link, LinkListener, PeerNetwork } from '../../base/platform/peer-network.js'
import { Random } from '../../base/random/random.js'
import { stepWatch } from '../../core/machine/compile.js'
import type { Transaction } from '../../core/tree/txn.js'
import { readConfig } from '../../server/config/read-config.js'
import { configFile } from '../../simulate/ensemble/config-file.js'
import { EventQueue } from '../../simulate/ensemble/event-queue.js'
import { SimulatedNetwork } from '../../simulate/ensemble/network.js'
import { SimulatedMember } from '../../simulate/ensemble/simulated-member.js'
import { ProcessHost } from '../../simulate/recipes/process-host.js'
import { isEventful, listActions, type ServerStep } from './format-steps.js'

export const serverIds = [1, 2, 3]

/**
 * The server whose code is running. A machine doesn't know its server, so each server starts in an async context of its own,
 * which its promises, timers and connections keep.
 */
const runningServer = new AsyncLocalStorage<number>()

class ContextKeepingQueue extends EventQueue {
  override at(time: number, action: () => void): void {
    super.at(time, AsyncResource.bind(action))
  }
}

/** Gives every message and disk write the same short delay, so that equal commands print equal lines. */
class NoChance extends Random {
  override word(): number {
    return 2 ** 29
  }
}

/** A server has logged or committed a transaction. `action` names the machine's action that can have caused that. */
interface Handled {
  readonly server: number
  readonly action: 'propose' | 'commitOldest'
  readonly transaction: Transaction
}

const ignore = (): void => {}

export class WatchedServers {
  private readonly queue = new ContextKeepingQueue()
  private readonly random = new NoChance(0)
  private readonly network = new SimulatedNetwork(this.queue, this.random)
  private readonly members: ReadonlyMap<number, SimulatedMember>
  private readonly log: (ServerStep | Handled)[] = []

  constructor() {
    // As by default in ZooKeeper, a container is only deleted after it has had a child.
    const text = configFile(serverIds, serverIds.length, { 'znode.container.maxNeverUsedIntervalMs': 0 })
    const { config, ensemble } = readConfig(text, 'zoo.cfg')
    const build = (sid: number) =>
      new SimulatedMember({
        sid: BigInt(sid),
        host: `server${sid}`,
        network: this.network,
        random: this.random,
        config,
        ensemble: ensemble!,
        steering: { network: (own) => keepContext(sid, own), elect: () => undefined, holdsSync: () => false },
        appended: (_, transaction) => this.log.push({ server: sid, action: 'propose', transaction }),
        committed: (_, transaction) => this.log.push({ server: sid, action: 'commitOldest', transaction }),
        established: ignore,
        stepped: ignore,
        tracesClients: false,
        failed: (_, error) => {
          throw error
        },
      })
    this.members = new Map(serverIds.map((sid) => [sid, build(sid)]))
    stepWatch.listener = (step) => {
      const server = runningServer.getStore()
      if (server !== undefined) this.log.push({ server, step })
    }
  }

  /** `leading`, `following`, `looking` or `stopped`. */
  roleOf(sid: number): string {
    const { server } = this.members.get(sid)!
    return server === undefined ? 'stopped' : (server.serving ?? 'looking')
  }

  start(sid: number): void {
    runningServer.run(sid, () => this.members.get(sid)!.start())
  }

  /** Kills the server's process. Its disk stays intact. */
  stop(sid: number): void {
    runningServer.run(sid, () => this.members.get(sid)!.crash('kill'))
  }

  /** A machine for a client, which tries the servers in turn from `first` on. */
  addClientHost(name: string, first: number): ProcessHost {
    const { network, queue, random } = this
    const hosts = serverIds.map((_, at) => `server${serverIds[(first - 1 + at) % serverIds.length]}`)
    return new ProcessHost({
      network: network.of(name),
      queue,
      random,
      hosts,
      opened: ignore,
      sent: ignore,
      received: ignore,
    })
  }

  /** Lets simulated time pass until a promise is settled. At all other times it stands still. */
  async finish<Value>(work: Promise<Value>): Promise<Value> {
    let isSettled = false
    void Promise.allSettled([work]).then(() => (isSettled = true))
    await this.queue.runUntil(Infinity, () => isSettled)
    return work
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.queue.after(ms, resolve))
  }

  /** Waits until the machines have done nothing but ping for `quietMs`, or for ten times as long at most. */
  async settle(quietMs: number): Promise<void> {
    for (let round = 0; round < 10; round++) {
      const seen = this.log.length
      await this.sleep(quietMs)
      if (!this.log.slice(seen).some((entry) => 'step' in entry && isEventful(entry.step))) return
    }
  }

  /** Returns the steps since the last call. Those that propose or commit get their transactions. */
  takeSteps(): ServerStep[] {
    const steps: ServerStep[] = []
    for (const entry of this.log.splice(0)) {
      if ('step' in entry) {
        steps.push(entry)
        continue
      }
      const { server, action, transaction } = entry
      const at = steps.findLastIndex(
        (each) =>
          each.server === server && each.transaction === undefined && listActions(each.step).includes(action),
      )
      if (at === -1) continue
      steps[at] = { ...steps[at]!, transaction }
      // The leader checks a write within the step that proposes it, but before the proposal exists.
      if (action === 'propose') steps.push(...steps.splice(at, 1))
    }
    return steps
  }

  close(): void {
    stepWatch.listener = undefined
  }
}

/** The sender schedules a message's arrival, so the receiver's listeners must switch to their own context. */
function keepContext(sid: number, network: PeerNetwork): PeerNetwork {
  const inContext =
    (listen: (link: Link) => LinkListener) =>
    (link: Link): LinkListener => {
      const listener = runningServer.run(sid, listen, link)
      return {
        received: (bytes) => runningServer.run(sid, () => listener.received(bytes)),
        drained: () => runningServer.run(sid, () => listener.drained()),
        ended: (why) => runningServer.run(sid, () => listener.ended(why)),
      }
    }
  return {
    listen: (at, accept) => network.listen(at, inContext(accept)),
    connect: (to, timeout, listen) => network.connect(to, timeout, inContext(listen)),
  }
}
