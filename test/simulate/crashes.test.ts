/**
 * A standalone server on a simulated disk that crashes at random: every acknowledged write survives, and of the others a prefix
 * (SERVICE-70). `SIMULATED_CRASHES=1000` (npm run crash) tries more seeds; `SIMULATED_SEED=17` one.
 */
// runner: computes, large
import test from 'ava'
import { openAcl } from '../../spec/vocabulary/index.js'
import type { Client } from '../../src/client/recording-client.js'
import { Random } from '../../src/base/random/random.js'
import type { CrashKind } from '../../src/simulate/simulated-file.js'
import { firstSeed, runs } from '../support/runs.js'
import type { Server } from '../../src/server/server.js'
import { StorageError } from '../../src/server/storage/errors.js'
import { defaultConfig, type ServerConfig } from '../../src/server/config/config.js'
import { clientPort } from '../../src/simulate/ensemble/config-file.js'
import { SimulatedDisk } from '../../src/simulate/simulated-disk.js'
import { SimulatedMachines } from '../support/simulation/simulated-machines.js'

const only = process.env['SIMULATED_SEED']
const count = Number(process.env['SIMULATED_CRASHES'] ?? runs(60))
const seeds =
  only === undefined ? Array.from({ length: count }, (_, at) => firstSeed(count) + at) : [Number(only)]
const timeout = 60_000 + 2000 * seeds.length
const config = { snapCount: 20, preAllocSizeInKb: 4, purgeInterval: 1, containerCheckIntervalMs: 1e9 }

/** The writes of one run: the n-th one creates `/<run>-<n>`. */
interface Run {
  readonly name: string
  sent: number
  acknowledged: number
}

class CrashTest {
  readonly runs: Run[] = []
  crashes = 0
  private readonly random: Random
  private readonly machines: SimulatedMachines
  private readonly config: ServerConfig
  private disk = new SimulatedDisk()
  private kill = (): void => {}

  constructor(
    seed: number,
    private readonly kind: CrashKind,
    private readonly isDiskFailing = false,
  ) {
    this.random = new Random(seed)
    const more = this.random.part() < 0.5 ? { txnLogSizeLimitInKb: 2 } : {}
    this.config = { ...defaultConfig(), dataDir: '/data', clientPort, ...config, ...more }
    this.machines = new SimulatedMachines(new Random(seed, 1))
  }

  /** Crashes a server repeatedly. @returns the errors in its recovered data */
  async run(): Promise<string[]> {
    for (let round = 0; round < 5; round++) {
      const server = await this.startOrCrash()
      if (server === undefined) continue
      const wrong = this.lost(server)
      if (wrong.length > 0) return wrong
      await this.write(round)
      this.crash()
    }
    return this.lost(await this.machines.finish(this.start()))
  }

  private async start(): Promise<Server> {
    const fsyncMs = () => 5 * this.random.part()
    const { server, clock, kill } = this.machines.installStandalone(1, this.disk, this.config, { fsyncMs })
    // An iteration of the event loop takes time, so requests arrive before the work at its end.
    clock.onWork = () => (clock.pausedUntil = this.machines.queue.now + 5 * this.random.part())
    this.kill = kill
    await server.start()
    return server
  }

  /** Counts events instead of time, so that a crash can fall between any two of them. */
  private step(events: number): Promise<void> {
    return this.machines.pass(20, () => events-- === 0)
  }

  /** The machine loses power. */
  private crash(): void {
    this.kill()
    this.disk = this.disk.afterCrash(this.random, this.kind)
    this.crashes++
  }

  /** A start may be cut short by a crash too. */
  private async startOrCrash(): Promise<Server | undefined> {
    if (this.random.part() < 0.8) return this.machines.finish(this.start())
    this.start().catch(() => {})
    await this.step(this.random.below(5))
    this.crash()
    return undefined
  }

  /** Makes one of the next disk operations fail, and all after it, as on a full or broken disk. */
  private failOnce(): void {
    let left = Math.floor(this.random.part() * 150)
    this.disk.fault = (operation, path) => {
      if (--left < 0) throw new Error(`EIO: ${operation} ${path}`)
    }
  }

  private async write(round: number): Promise<void> {
    const client = await this.machines.finish(this.machines.connect(1))
    if (this.isDiskFailing) this.failOnce()
    const run = { name: `r${round}`, sent: 0, acknowledged: 0 }
    this.runs.push(run)
    client.greet({ timeOut: 40_000 }).catch(() => {})
    await this.sendFor(20 + this.random.below(400), client, run)
    if (this.random.part() < 0.5) return
    // A random moment would rarely be the first of a new log, when the old one must be durable already.
    const newestLog = () => [...this.disk.paths].findLast((path) => path.includes('/log.'))
    const old = newestLog()
    await this.sendFor(100, client, run, () => newestLog() !== old)
  }

  private async sendFor(steps: number, client: Client, run: Run, isOver = () => false): Promise<void> {
    for (let step = 0; step < steps && !isOver(); step++) {
      if (this.random.part() < 0.3) this.send(client, run)
      await this.step(1)
    }
  }

  private send(client: Client, run: Run): void {
    const number = run.sent++
    const data = Buffer.alloc(Math.floor(this.random.part() * 900), 1)
    const request = { op: 'create', path: `/${run.name}-${number}`, data, acl: openAcl, flags: 0 } as const
    void client.request(request).then(
      ({ err }) => {
        if (err === 0) run.acknowledged = number + 1
      },
      () => {},
    )
  }

  private lost(server: Server): string[] {
    const { tree } = server.core.state
    return this.runs.flatMap(({ name, sent, acknowledged }) => {
      const isThere = Array.from(
        { length: sent },
        (_, number) => tree.get(`/${name}-${number}`) !== undefined,
      )
      const first = isThere.indexOf(false)
      const found = first === -1 ? sent : first
      if (found < acknowledged) return [`${name}: ${acknowledged} acknowledged, ${found} found`]
      // From now on these are shown to everyone.
      const run = this.runs.find((each) => each.name === name)!
      run.acknowledged = found
      return isThere.slice(found).includes(true) ? [`${name}: no prefix`] : []
    })
  }
}

test('SERVICE-70: whatever a crash leaves of unsynced writes, a server starts with every acknowledged one', async (t) => {
  t.timeout(timeout)
  let acknowledged = 0
  let crashes = 0
  for (const seed of seeds) {
    const crashing = new CrashTest(seed, 'ordered')
    t.deepEqual(await crashing.run(), [], `seed ${seed}`)
    for (const run of crashing.runs) acknowledged += run.acknowledged
    crashes += crashing.crashes
  }
  t.log(`${seeds.length} seeds, ${crashes} crashes, ${acknowledged} writes acknowledged`)
  t.true(acknowledged > seeds.length * 10)
})

test('SERVICE-70: a disk that writes back in any order may have a server refuse to start, never lose a write in silence', async (t) => {
  t.timeout(timeout)
  let refused = 0
  for (const seed of seeds) {
    const crashing = new CrashTest(seed, 'scattered')
    const wrong = await crashing.run().catch((error: unknown) => {
      if (!(error instanceof StorageError)) throw error
      refused++
      return []
    })
    t.deepEqual(wrong, [], `seed ${seed}`)
  }
  t.log(`${seeds.length} seeds, ${refused} of them refused`)
  t.true(refused < seeds.length)
})

test('SERVICE-26, SERVICE-70: a failing disk stops the server, which has every acknowledged write afterwards', async (t) => {
  t.timeout(timeout)
  for (const seed of seeds) {
    const crashing = new CrashTest(seed, 'ordered', true)
    t.deepEqual(await crashing.run(), [], `seed ${seed}`)
  }
})
