/** `npm run bench`: compares one server of Apache and of zoospec by their loads, their memory and their start. */
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { digestOf } from '../../spec/acl/identities.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { type Contender, type ContenderName, type Servers, startContender, startEcho } from './contenders.js'
import { type RoundFigures, megabytes, perSecond, type Round } from './figures.js'
import { Generators, sendWrites, whileIdle } from './run-generators.js'
import { dataSize, type Load, root, startup } from './loads.js'
import { credentials, protectedTarget, target } from './traffic.js'
import { measureWarm, type Schedule } from './warm-rounds.js'

export interface BenchOptions extends Schedule {
  readonly contenders: readonly ContenderName[]
  readonly loads: readonly Load[]
  /** How long a load runs before each measurement, so that its queues are full. */
  readonly leadInMs: number
  /** Number of generator processes; null: as many as the load needs. */
  readonly processes: number | null
  /** 1, or the share of idle sessions, watches and znodes for a quick run. */
  readonly scale: number
  readonly measures: { readonly memory: boolean; readonly startup: boolean }
}

/** All measurements: per server and load, one value for each round. */
export interface Results {
  readonly loads: Map<string, Map<ContenderName, Round[]>>
  /** The growth of resident memory by idle sessions and watches, and the total; bytes. */
  readonly memory: Map<ContenderName, { growth: number; total: number }[]>
  /** Milliseconds. */
  readonly startup: Map<ContenderName, number[]>
  /** The generator's own limit by load, measured with the echo server. */
  readonly ceiling: Map<string, RoundFigures>
}

const open = [{ perms: 31, id: { scheme: 'world', id: 'anyone' } }]

export async function runRounds(plan: BenchOptions): Promise<Results> {
  const results: Results = { loads: new Map(), memory: new Map(), startup: new Map(), ceiling: new Map() }
  const folder = mkdtempSync(join(tmpdir(), 'zoospec-bench-'))
  try {
    await ceilings(plan, results)
    await loadRounds(plan, results, join(folder, 'loads'))
    if (plan.measures.memory) {
      for (let round = 0; round < Math.min(3, plan.rounds); round++) {
        for (const name of plan.contenders)
          await memoryRound(plan, results, name, join(folder, `memory-${round}-${name}`))
      }
    }
    if (plan.measures.startup) await startups(plan, results, folder)
    return results
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/** With one outstanding request, a generator works as hard as the server, so a single process would be the limit. */
function processesFor({ processes }: BenchOptions, { outstanding }: Load): number {
  return processes ?? (outstanding === 1 ? 2 : 1)
}

/** Measures the generator's own limit. */
async function ceilings(plan: BenchOptions, results: Results): Promise<void> {
  const echo = await startEcho()
  try {
    const shapes = new Map(plan.loads.map((load) => [`${load.connections}x${load.outstanding}`, load]))
    for (const [shape, load] of shapes) {
      const figures = await Generators.during(processesFor(plan, load), (generators) =>
        generators
          .trial('echo', { ports: [echo.port], pids: [] }, { ...load, request: 'exists' }, 500)
          .measure(plan.measureMs),
      )
      results.ceiling.set(shape, figures)
      plan.progress(`generator against an echo, ${shape}: ${perSecond(figures.throughput)}`)
    }
  } finally {
    await echo.stop()
  }
}

async function withContender<T>(
  name: ContenderName,
  folder: string,
  use: (contender: Contender) => Promise<T>,
): Promise<T> {
  const contender = await startContender(name, folder)
  try {
    return await use(contender)
  } finally {
    await contender.stop()
    rmSync(folder, { recursive: true, force: true })
  }
}

/** Creates the znodes that loads use. */
export async function prepare(port: number): Promise<void> {
  const client = await connectClient({ port })
  const data = Buffer.alloc(dataSize, 'x')
  for (const path of [root, target]) {
    await client.request({ op: 'create', path, data, acl: open, flags: 0 })
  }
  const acl = [{ perms: 31, id: { scheme: 'digest', id: digestOf(credentials) } }]
  await client.request({ op: 'create', path: protectedTarget, data, acl, flags: 0 })
  await client.close()
}

function entries<K, V>(map: Map<K, V[]>, key: K): V[] {
  const found = map.get(key) ?? []
  map.set(key, found)
  return found
}

/** Warms each contender up under a load, and measures them in alternating rounds. */
export async function compareLoad(
  plan: BenchOptions,
  load: Load,
  contenders: ReadonlyMap<ContenderName, Servers>,
): Promise<Map<ContenderName, Round[]>> {
  const rounds = await Generators.during(processesFor(plan, load), (generators) => {
    const trials = [...contenders].map(([name, servers]) =>
      generators.trial(`${load.name}, ${name}`, servers, load, plan.leadInMs),
    )
    return measureWarm(trials, plan)
  })
  return new Map([...contenders.keys()].map((name, at) => [name, rounds[at]!]))
}

async function loadRounds(plan: BenchOptions, results: Results, folder: string): Promise<void> {
  const running = new Map<ContenderName, Contender>()
  try {
    for (const name of plan.contenders) running.set(name, await startContender(name, join(folder, name)))
    for (const { port } of running.values()) await prepare(port)
    for (const load of plan.loads) results.loads.set(load.name, await compareLoad(plan, load, running))
  } finally {
    await Promise.all([...running.values()].map((contender) => contender.stop()))
    rmSync(folder, { recursive: true, force: true })
  }
}

async function memoryRound(
  plan: BenchOptions,
  results: Results,
  name: ContenderName,
  folder: string,
): Promise<void> {
  await withContender(name, folder, async (contender) => {
    await prepare(contender.port)
    const before = await contender.memory()
    const total = await whileIdle(contender.port, plan.scale, () => contender.memory())
    entries(results.memory, name).push({ growth: total - before, total })
    plan.progress(`memory  ${name.padEnd(8)} +${megabytes(total - before)} to ${megabytes(total)}`)
  })
}

/** One data directory, written by the first server; each opens a copy of it. */
async function startups(plan: BenchOptions, results: Results, folder: string): Promise<void> {
  const written = join(folder, 'written')
  const znodes = Math.round(startup.znodes * plan.scale)
  const writer = await startContender(plan.contenders[0]!, written)
  try {
    await prepare(writer.port)
    await sendWrites(writer.port, 'create', znodes)
  } finally {
    await writer.stop()
  }
  for (let round = 0; round < plan.rounds; round++) {
    for (const name of plan.contenders) {
      const copy = join(folder, `start-${round}-${name}`)
      cpSync(join(written, 'data'), join(copy, 'data'), { recursive: true })
      await withContender(name, copy, async ({ startMs, port }) => {
        await expectNodes(port, znodes)
        entries(results.startup, name).push(startMs)
        plan.progress(`start   ${name.padEnd(8)} ${startMs.toFixed(0)} ms to the first answer`)
      })
    }
  }
}

/** A start that lost the data would be fast, so the data is checked. */
export async function expectNodes(port: number, min: number): Promise<void> {
  const client = await connectClient({ port })
  const { result } = await client.request({ op: 'getAllChildrenNumber', path: root })
  await client.close()
  const found = result?.op === 'getAllChildrenNumber' ? result.totalNumber : 0
  if (found < min) throw new Error(`a server started with ${found} of ${min} znodes`)
}
