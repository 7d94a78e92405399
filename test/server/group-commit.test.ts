/** Group commit in simulated time: the real window of proposals, in front of a log that syncs one batch at a time. */
// runner: computes
import test from 'ava'
import { Random } from '../../src/base/random/random.js'
import { defaultConfig } from '../../src/server/config/config.js'
import { deriveLimits } from '../../src/server/limits.js'
import { GroupCommit, FsyncTime } from '../../src/server/replication/group-commit.js'
import { ProposalWindow } from '../../src/server/replication/proposal-window.js'
import { EventQueue } from '../../src/simulate/ensemble/event-queue.js'
import { MachineClock } from '../../src/simulate/ensemble/machine-clock.js'
import { seed } from '../support/runs.js'
import { inGate } from '../support/skips.js'

interface World {
  readonly syncMs: number
  /** From the end of a sync to the commit. */
  readonly networkMs?: number
  readonly size?: number
  /** The length of the run, in syncs. */
  readonly syncs?: number
  readonly seed?: number
}

class Rig {
  readonly queue = new EventQueue()
  readonly random: Random
  readonly latencies: number[] = []
  /** The longest time that a write has waited for its zxid. */
  maxHold = 0
  held = 0
  private readonly syncTime = new FsyncTime()
  private readonly clock = new MachineClock(this.queue, { rate: 1, ahead: 0, skipped: 0 })
  readonly window = new ProposalWindow({
    limits: deriveLimits(defaultConfig()),
    clock: this.clock,
    batching: new GroupCommit(this.clock, this.syncTime),
    congestion: () => undefined,
    run: (work) => work(),
  })
  private readonly unsynced: (() => void)[] = []
  private uncommitted = 0
  private isSyncing = false

  /** @param adapts if not, the window never learns that the disk is slow */
  constructor(
    private readonly world: World,
    private readonly adapts: boolean,
  ) {
    this.random = new Random(world.seed ?? seed)
  }

  get p99(): number {
    return this.latencies.toSorted((a, b) => a - b)[Math.floor(this.latencies.length * 0.99)]!
  }

  write(client: number, answered = () => {}): void {
    const { queue } = this
    const sent = queue.now
    const take = () => {
      this.maxHold = Math.max(this.maxHold, queue.now - sent)
      if (queue.now > sent) this.held++
      this.uncommitted++
      this.unsynced.push(() => {
        this.latencies.push(queue.now - sent)
        answered()
      })
      queue.after(0, () => this.sync())
      return 1
    }
    this.window.offer({
      kind: 'write',
      sessionId: BigInt(client),
      size: this.world.size ?? 100,
      from: undefined,
      take,
    })
  }

  private sync(): void {
    if (this.isSyncing || this.unsynced.length === 0) return
    const { syncMs, networkMs = 0 } = this.world
    const batch = this.unsynced.splice(0)
    this.isSyncing = true
    this.queue.after(syncMs, () => {
      if (this.adapts) this.syncTime.add(syncMs)
      this.isSyncing = false
      this.sync()
    })
    this.queue.after(syncMs + networkMs, () => {
      this.window.shrinkTo((this.uncommitted -= batch.length))
      for (const answer of batch) answer()
    })
  }
}

type Load = (rig: Rig) => void

/** Each client writes again some time after its reply; never, if that time is infinite. */
const waiting =
  (clients: number, thinkMs: (rig: Rig, client: number) => number): Load =>
  (rig) => {
    const next = (client: number): void =>
      rig.queue.after(thinkMs(rig, client), () => rig.write(client, () => next(client)))
    for (let client = 0; client < clients; client++) next(client)
  }

const within =
  (ms: number) =>
  ({ random }: Rig) =>
    random.part() * ms

const paced =
  (clients: number, gapMs: number, isRandom: boolean): Load =>
  (rig) => {
    const { queue, random } = rig
    const next = (count: number): void => {
      rig.write(isRandom ? random.below(clients) : count % clients)
      queue.after(isRandom ? -Math.log(1 - random.part()) * gapMs : gapMs, () => next(count + 1))
    }
    next(0)
  }

async function run(world: World, load: Load, adapts = true): Promise<Rig> {
  const rig = new Rig(world, adapts)
  load(rig)
  await rig.queue.runUntil((world.syncs ?? 1500) * world.syncMs, () => false)
  return rig
}

/** The ratios to a server that never gathers. */
async function compare(world: World, load: Load) {
  const [gathering, plain] = [await run(world, load), await run(world, load, false)]
  return { writes: gathering.latencies.length / plain.latencies.length, p99: gathering.p99 / plain.p99 }
}

test('clients that wait for each reply share one sync', async (t) => {
  for (const [clients, syncMs] of [
    [2, 1.5],
    [8, 2],
    [32, 10],
  ] as const) {
    const { writes } = await compare({ syncMs }, waiting(clients, within(syncMs / 10)))
    t.true(writes > 1.6, `${clients} clients, ${syncMs} ms: ${writes}`)
  }
})

for (const example of [278_707_149, 11, 23, 27, 75, 89, 106])
  test(`batching goes on although its first group took more than three fsyncs, with seed ${example}`, async (t) => {
    const { writes } = await compare({ syncMs: 10, seed: example }, waiting(32, within(1)))
    t.true(writes > 1.6, `${writes}`)
  })

const neverHeld: Record<string, [World, Load]> = {
  'a lone client': [{ syncMs: 2 }, waiting(1, within(0.2))],
  'a lone client that sometimes pipelines': [
    { syncMs: 2 },
    (rig) => {
      waiting(1, within(0.2))(rig)
      paced(1, 101, false)(rig)
    },
  ],
  'a fast disk': [{ syncMs: 0.5 }, waiting(8, within(0.03))],
  'a disk as fast as the timer': [{ syncMs: 1 }, waiting(8, within(0.03))],
  'clients that think for longer than a sync': [{ syncMs: 2 }, waiting(8, within(10))],
  'distant followers': [{ syncMs: 2, networkMs: 10 }, waiting(8, within(0.2))],
  'long requests': [{ syncMs: 2, size: 100_000 }, waiting(8, within(0.2))],
  'independent clients': [{ syncMs: 2 }, paced(8, 0.5, true)],
}

for (const [name, [world, load]] of Object.entries(neverHeld))
  test(`group commit delays no write with ${name}`, async (t) => {
    const { maxHold, latencies } = await run(world, load)
    t.true(latencies.length > 1000)
    t.is(maxHold, 0)
  })

test('group commit keeps the p99 of writes at even intervals, whatever their rate', async (t) => {
  for (const clients of [2, 8])
    for (let periodMs = 2.03; periodMs < 7; periodMs += 0.2) {
      const { p99 } = await compare({ syncMs: 2 }, paced(clients, periodMs / clients, false))
      t.true(p99 <= 1.1, `${clients} clients, each every ${periodMs} ms: ${p99}`)
    }
})

test('a group waits one sync for a client that has left, to the next millisecond', async (t) => {
  const leaving = waiting(8, (rig, client) =>
    rig.queue.now > 500 + 100 * client ? Infinity : within(0.2)(rig),
  )
  const { maxHold, window } = await run({ syncMs: 2 }, leaving)
  t.is(window.waiting, 0)
  t.true(maxHold > 1.5 && maxHold <= 3 + 2, `${maxHold}`)
})

test('gathering pauses if the expected clients often stay away', async (t) => {
  const erratic = waiting(32, (rig) => within(rig.random.below(10) === 0 ? 40 : 0.2)(rig))
  const { held, latencies } = await run({ syncMs: 1.5 }, erratic)
  t.true(held > 0 && held < latencies.length / 2, `${held} of ${latencies.length}`)
})

inGate(test)('where groups don’t pay, trying them costs less than 1 % of the writes', async (t) => {
  // A quarter of the clients return just too late for their group. The draws don't depend on the seed.
  const mixed: Load = (rig) => {
    const random = new Random(1)
    waiting(16, (_, client) => (client % 4 === 1 ? 9 + 5 * random.part() : random.part()))(rig)
  }
  const { writes } = await compare({ syncMs: 10, networkMs: 8, syncs: 10_000 }, mixed)
  t.true(writes > 0.99, `${writes}`)
})

test('one stalled sync hardly changes the time for which groups wait', (t) => {
  const time = new FsyncTime()
  for (let count = 0; count < 30; count++) time.add(2)
  t.is(time.ms, 2)
  time.add(5000)
  t.true(time.ms < 2.5)
})
