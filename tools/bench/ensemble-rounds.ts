/** `npm run bench -- ensemble`: compares ensembles of three servers of Apache and of zoospec under the same loads, alternately. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connectClient } from '../../src/client/io/client-socket.js'
import type { ContenderName } from './contenders.js'
import { EnsembleContender, pause } from './ensemble-contender.js'
import { generate, type Measured } from './run-generators.js'
import { median } from './histogram.js'
import { behind, ensembleTargets, ensembleZnodes, type Load } from './loads.js'
import { loadRows, type Row, row } from './report.js'
import { megabytes, perSecond, type BenchOptions, prepare } from './rounds.js'
import { target } from './traffic.js'

/** A contender's values, one a round. */
interface Values {
  /** Bytes of a server, the median of three. */
  readonly memory: number[]
  /** Milliseconds from a follower's start until it has everything that it missed. */
  readonly catchUp: number[]
  /** Milliseconds from the leader's end to the next successful write. */
  readonly failover: number[]
}

type Measure = keyof Values

/** Measurements after the loads that don't change the tree's size, in this order. */
const measures: readonly Measure[] = ['memory', 'catchUp', 'failover']

/** Measures the rows that `isAsked` selects by name. Loads also run if only a later measurement is selected. */
export async function benchEnsembles(
  whole: BenchOptions,
  isAsked: (name: string) => boolean,
): Promise<Row[]> {
  const scaled = (count: number) => Math.round(count * whole.scale).toLocaleString('en-US')
  const names: Record<Measure, string> = {
    memory: `memory of a server, ${scaled(ensembleZnodes)} znodes`,
    catchUp: `follower ${scaled(behind)} behind caught up`,
    failover: 'leader killed to first write',
  }
  const asked = measures.filter((measure) => isAsked(names[measure]))
  const askedLoads = whole.loads.filter(({ name }) => isAsked(name))
  const plan = asked.length > 0 ? whole : { ...whole, loads: askedLoads }
  const loads = new Map<string, Map<ContenderName, Measured[]>>()
  const others = new Map<ContenderName, Values>(
    plan.contenders.map((name) => [name, { memory: [], catchUp: [], failover: [] }]),
  )
  const folder = mkdtempSync(join(tmpdir(), 'zoospec-bench-'))
  try {
    for (let round = 0; round < plan.rounds; round++)
      for (const name of plan.contenders)
        await oneRound(
          { plan, asked, name, loads, values: others.get(name)! },
          round,
          join(folder, `${round}-${name}`),
        )
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
  return [
    ...askedLoads.flatMap((load) => loadRows(load, { loads })),
    ...asked.map((measure) =>
      row(
        names[measure],
        measure === 'memory' ? 'bytes' : 'ms',
        others.get('apache')?.[measure],
        others.get('zoospec')?.[measure],
        ensembleTargets[measure],
      ),
    ),
  ]
}

interface Round {
  readonly plan: BenchOptions
  readonly asked: readonly Measure[]
  readonly name: ContenderName
  readonly loads: Map<string, Map<ContenderName, Measured[]>>
  readonly values: Values
}

async function oneRound(
  { plan, asked, name, loads, values }: Round,
  round: number,
  folder: string,
): Promise<void> {
  const servers = await EnsembleContender.start(name, folder)
  const say = (what: string, figure: string) =>
    plan.progress(`round ${round + 1}/${plan.rounds}  ${what.padEnd(22)} ${name.padEnd(8)} ${figure}`)
  try {
    await prepare(servers.portOf(await servers.leader()))
    await pause(500)
    const run = async (load: Load) => {
      const result = await generate(servers.ports, load, {
        ...plan,
        processes: plan.processes ?? 1,
        name: `${load.request}-${round}`,
      })
      const byName = loads.get(load.name) ?? new Map<ContenderName, Measured[]>()
      loads.set(load.name, byName.set(name, [...(byName.get(name) ?? []), result]))
      const { throughput, p50, p99 } = result
      say(load.name, `${perSecond(throughput)}  p50 ${p50.toFixed(2)} ms  p99 ${p99.toFixed(2)} ms`)
    }
    for (const load of plan.loads) if (load.request !== 'create') await run(load)
    if (asked.length > 0) await fill(servers, plan)
    for (const measure of asked) {
      const value = await measured[measure](servers, plan, round)
      values[measure].push(value)
      say(measure, measure === 'memory' ? megabytes(value) : `${value.toFixed(0)} ms`)
    }
    await servers.startMissing()
    // Last, because a server that creates faster would be measured with more znodes.
    for (const load of plan.loads) if (load.request === 'create') await run(load)
  } finally {
    await servers.stop()
    rmSync(folder, { recursive: true, force: true })
  }
}

/** The same tree for every contender. */
async function fill(servers: EnsembleContender, { scale }: BenchOptions): Promise<void> {
  await generate(
    servers.ports,
    { request: 'create', connections: 18, outstanding: 32 },
    {
      processes: 1,
      warmUpMs: 0,
      measureMs: 0,
      requests: Math.round(ensembleZnodes * scale),
      name: 'fill',
    },
  )
}

const measured: Record<
  Measure,
  (servers: EnsembleContender, plan: BenchOptions, round: number) => Promise<number>
> = {
  memory: async (servers) => median(await servers.memory()),
  catchUp,
  failover,
}

/** A follower misses this many writes and returns. */
async function catchUp(servers: EnsembleContender, { scale }: BenchOptions, round: number): Promise<number> {
  const requests = Math.round(behind * scale)
  const leader = await servers.leader()
  const follower = servers.sids.find((sid) => sid !== leader)!
  await servers.endServer(follower, false)
  await generate(
    servers.portOf(leader),
    { request: 'setData', connections: 16, outstanding: 32 },
    { processes: 1, warmUpMs: 0, measureMs: 0, requests, name: `behind-${round}` },
  )
  const began = performance.now()
  servers.startServer(follower)
  await servers.caughtUp(follower, leader)
  return performance.now() - began
}

/** The leader is killed; a client with every address writes as soon as it can. */
async function failover(servers: EnsembleContender): Promise<number> {
  const leader = await servers.leader()
  const others = servers.sids.filter((sid) => sid !== leader).map((sid) => servers.portOf(sid))
  const first = await connectClient({ port: others[0]!, timeOut: 20_000 })
  const { sessionId, passwd } = first
  const session = { sessionId, passwd, timeOut: 20_000 }
  await pause(1000)
  await servers.endServer(leader, true)
  const began = performance.now()
  for (let turn = 0; performance.now() - began < 60_000; turn++) {
    const client = await connectClient({ port: others[turn % others.length]!, ...session }).catch(
      () => undefined,
    )
    const reply = await client
      ?.request({ op: 'setData', path: target, data: Buffer.from('again'), version: -1 })
      .catch(() => undefined)
    client?.destroy()
    if (reply?.err === 0) return performance.now() - began
    await pause(10)
  }
  throw new Error(`${servers.name}: no write was served in a minute after its leader was killed`)
}
