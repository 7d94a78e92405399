/** Runs a scenario of two real clients and a server on the simulated network, and cuts the first client off at chosen frames. */
import assert from 'node:assert/strict'
import type { Link, LinkListener, PeerNetwork } from '../../../src/base/platform/peer-network.js'
import { Random } from '../../../src/base/random/random.js'
import type { Client } from '../../../src/client/recipes/client.js'
import { startClient } from '../../../src/client/start-client.js'
import { defaultConfig } from '../../../src/server/config/config.js'
import { ProcessHost } from '../../../src/simulate/recipes/process-host.js'
import { SimulatedDisk } from '../../../src/simulate/simulated-disk.js'
import { eachFrame, framed } from '../../support/relay.js'
import { hostOf, SimulatedMachines } from '../../support/simulation/simulated-machines.js'

export interface Cut {
  /** Frames count from 1, in both directions and over all connections. */
  readonly frame: number
  /** Whether that frame still arrives. */
  readonly when: 'before' | 'after'
  /** Whether the outage lasts until the session has expired. */
  readonly expires: boolean
}

export interface Plan {
  readonly cuts: readonly Cut[]
  /** Whether anybody acts during the first outage. That can reveal a stale view, but it can also end a hang. */
  readonly isBusy: boolean
}

interface Interference {
  /** The other client's changes during the outage. */
  readonly outage?: () => Promise<unknown>
  /** The client's own calls, when it has lost its connection, and again between two sessions. */
  readonly offline?: () => Promise<unknown>
}

export type Scenario = (stage: Stage) => Promise<void>

const sessionTimeout = 4000
const config = { ...defaultConfig(), dataDir: '/data', clientPort: 2181, preAllocSizeInKb: 4 }
const ignore = (): void => {}

export class Stage {
  /** The client whose connection is cut. */
  client!: Client
  other!: Client
  frames = 0
  /** Whether the plan ends a session. Only then may a call fail, or a loop report a gap. */
  readonly expires: boolean
  private readonly random = new Random(1)
  private readonly machines = new SimulatedMachines(this.random)
  private readonly hosts: ProcessHost[] = []
  private interference: Interference | undefined
  private isDown = false
  private hasInterfered = false
  private readonly background: Promise<unknown>[] = []
  private readonly loops: Promise<unknown>[] = []

  private constructor(private readonly plan: Plan) {
    this.expires = plan.cuts.some(({ expires }) => expires)
  }

  /** Rejects if an assertion fails, a call never settles, or a closed client leaves a timer. @returns the number of frames */
  static async play(scenario: Scenario, plan: Plan): Promise<number> {
    const stage = new Stage(plan)
    await stage.machines.finish(stage.run(scenario))
    return stage.frames
  }

  /** From now on, frames are counted and cut. */
  begin(interference: Interference = {}): void {
    this.interference = interference
    this.client.session.signal.addEventListener('abort', () => this.later(() => this.callOffline()))
  }

  /** Waits until the outages are over and the clients are idle. Nothing is cut afterwards. */
  async end(): Promise<void> {
    do {
      await Promise.all(this.background.splice(0))
      await this.sleep(200)
    } while (this.background.length > 0)
    this.interference = undefined
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.machines.queue.after(ms, resolve))
  }

  /** Runs a loop in the background. @returns the values that it has yielded so far */
  collect<Value>(loop: AsyncIterable<Value>): Value[] {
    const values: Value[] = []
    const run = async (): Promise<void> => {
      for await (const value of loop) values.push(value)
    }
    this.loops.push(held(run()))
    return values
  }

  private async run(scenario: Scenario): Promise<void> {
    const { network } = this.machines
    await this.machines.installStandalone(1, new SimulatedDisk(), config, {}).server.start()
    this.client = await this.connect(this.cutting(network.of('client')))
    this.other = await this.connect(network.of('other'))
    await scenario(this)
    await Promise.all([this.client.close(), this.other.close()])
    await Promise.all(this.loops)
    await this.sleep(2000)
    for (const { left } of this.hosts) assert.deepEqual(left, [])
  }

  private connect(network: PeerNetwork): Promise<Client> {
    const taps = { opened: ignore, sent: ignore, received: ignore }
    const { queue } = this.machines
    const host = new ProcessHost({ network, queue, random: this.random, hosts: [hostOf(1)], ...taps })
    this.hosts.push(host)
    return startClient(host, { servers: 1, chroot: '' }, { sessionTimeout })
  }

  private cutting(network: PeerNetwork): PeerNetwork {
    return {
      ...network,
      connect: (to, timeout, listen) =>
        this.isDown
          ? this.sleep(1).then(() => Promise.reject(new Error('the network is down')))
          : network.connect(to, timeout, (link) => this.tap(link, listen)),
    }
  }

  private tap(link: Link, listen: (link: Link) => LinkListener): LinkListener {
    let isCut = false
    const passFrames = (deliver: (frame: Buffer) => void) => {
      const pass = (frame: Buffer): void => {
        if (isCut) return
        const cut = this.countFrame()
        isCut = cut !== undefined
        if (cut?.when !== 'before') deliver(framed(frame))
        if (cut === undefined) return
        link.end()
        this.later(() => listener.ended())
        this.background.push(held(this.stayDown(cut)))
      }
      const split = eachFrame(pass, () => assert.fail('a frame has an invalid length'), 2 ** 24)
      return (bytes: Uint8Array) => split(Buffer.from(bytes))
    }
    const send = passFrames((frame) => link.send(frame))
    const listener = listen({ ...link, peer: link.peer, send, close: () => link.close() })
    return {
      received: passFrames((frame) => listener.received(frame)),
      drained: ignore,
      ended: () => isCut || listener.ended(),
    }
  }

  private countFrame(): Cut | undefined {
    if (this.interference === undefined) return undefined
    this.frames++
    return this.plan.cuts.find(({ frame }) => frame === this.frames)
  }

  private async stayDown({ expires }: Cut): Promise<void> {
    this.isDown = true
    await this.sleep(20)
    if (this.plan.isBusy && !this.hasInterfered) {
      this.hasInterfered = true
      this.callOffline()
      this.background.push(held(this.interference?.outage?.()))
    }
    await this.sleep(expires ? sessionTimeout + config.tickTime : 60)
    this.isDown = false
    while (this.client.state !== 'connected') await this.sleep(50)
  }

  private callOffline(): void {
    if (this.plan.isBusy) this.background.push(held(this.interference?.offline?.()))
  }

  private later(action: () => void): void {
    this.machines.queue.after(0, action)
  }
}

/** A promise that is awaited later, so its rejection isn't unhandled. */
export function held<Value>(promise: Promise<Value> | Value): Promise<Value> {
  const same = Promise.resolve(promise)
  same.catch(ignore)
  return same
}
