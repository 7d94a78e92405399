/** `npm run bench -- ensemble`: compares ensembles of three servers of Apache and of zoospec under the same loads, alternately. */
import { join } from 'node:path'
import { ScratchFolder } from '../../src/base/io/scratch-folder.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import type { ContenderName, Servers } from './contenders.js'
import { EnsembleContender, pause } from './ensemble-contender.js'
import { megabytes } from './figures.js'
import { sendWrites } from './run-generators.js'
import { median } from './histogram.js'
import { behind, ensembleTargets, ensembleZnodes, type Load } from './loads.js'
import { loadRows, type Row, row } from './report.js'
import { type BenchOptions, compareLoad, prepare } from './rounds.js'
import { target } from './traffic.js'

/** A measurement other than a load. */
interface Probe extends Pick<Row, 'name' | 'unit' | 'target'> {
  measure(servers: EnsembleContender): Promise<number>
}

/** Measures the rows that `isAsked` selects by name. All loads run before a probe, as its warm-up. */
export async function benchEnsembles(plan: BenchOptions, isAsked: (name: string) => boolean): Promise<Row[]> {
  const probes = listProbes(plan).filter(({ name }) => isAsked(name))
  const loads = plan.loads.filter(({ name }) => probes.length > 0 || isAsked(name))
  const folder = new ScratchFolder('bench')
  const ensembles: EnsembleContender[] = []
  try {
    for (const name of plan.contenders)
      ensembles.push(await EnsembleContender.start(name, join(folder.path, name)))
    for (const { ports } of ensembles) await prepare(ports[0]!)
    const rows: Row[] = []
    for (const load of loads) rows.push(...(await measureLoad(load, ensembles, plan)))
    if (probes.length > 0)
      for (const { ports } of ensembles)
        await sendWrites(ports[0]!, 'create', Math.round(ensembleZnodes * plan.scale))
    for (const probe of probes) rows.push(await measureProbe(probe, ensembles, plan))
    return rows.filter(({ name }) => isAsked(name))
  } finally {
    await Promise.all(ensembles.map((ensemble) => ensemble.stop()))
    folder.remove()
  }
}

/** The probes that restart servers come last, because a restarted server is cold. */
function listProbes(plan: BenchOptions): readonly Probe[] {
  const scaled = (count: number) => Math.round(count * plan.scale).toLocaleString('en-US')
  return [
    {
      name: `memory of a server, ${scaled(ensembleZnodes)} znodes`,
      unit: 'bytes',
      target: ensembleTargets.memory,
      measure: async (servers) => median(await servers.memory()),
    },
    {
      name: `follower ${scaled(behind)} behind caught up`,
      unit: 'ms',
      target: ensembleTargets.catchUp,
      measure: (servers) => catchUp(servers, plan),
    },
    { name: 'leader killed to first write', unit: 'ms', target: ensembleTargets.failover, measure: failover },
  ]
}

async function measureLoad(
  load: Load,
  ensembles: readonly EnsembleContender[],
  plan: BenchOptions,
): Promise<Row[]> {
  const contenders = new Map<ContenderName, Servers>()
  for (const ensemble of ensembles) contenders.set(ensemble.name, await ensemble.followersFirst())
  return loadRows(load, await compareLoad(plan, load, contenders))
}

async function measureProbe(
  probe: Probe,
  ensembles: readonly EnsembleContender[],
  plan: BenchOptions,
): Promise<Row> {
  const values: Partial<Record<ContenderName, number[]>> = {}
  for (let round = 1; round <= plan.rounds; round++)
    for (const ensemble of ensembles) {
      const value = await probe.measure(ensemble)
      values[ensemble.name] = [...(values[ensemble.name] ?? []), value]
      const figure = probe.unit === 'bytes' ? megabytes(value) : `${value.toFixed(0)} ms`
      plan.progress(`round ${round}/${plan.rounds}  ${probe.name}, ${ensemble.name}: ${figure}`)
      await ensemble.startMissing()
    }
  return row(probe.name, probe.unit, values.apache, values.zoospec, probe.target)
}

/** A follower misses this many writes and returns. */
async function catchUp(servers: EnsembleContender, { scale }: BenchOptions): Promise<number> {
  const requests = Math.round(behind * scale)
  const leader = await servers.leader()
  const follower = servers.sids.find((sid) => sid !== leader)!
  await servers.endServer(follower, false)
  await sendWrites(servers.portOf(leader), 'setData', requests)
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
