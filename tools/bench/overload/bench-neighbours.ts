/** `npm run bench -- neighbours`: the latency of a quiet client beside each kind of abusive client (WIRE-85). */
import { setTimeout as sleep } from 'node:timers/promises'
import { ScratchFolder } from '../../../src/base/io/scratch-folder.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { type Contender, type ContenderName, startContender } from '../contenders.js'
import { startCpuMeter } from '../cpu-time.js'
import { cpuFigures, type RoundFigures, type Round } from '../figures.js'
import { figureRows, type Row } from '../report.js'
import { type BenchOptions, prepare } from '../rounds.js'
import { warmUpServer } from '../run-generators.js'
import { measureWarm } from '../warm-rounds.js'
import { abusiveKinds } from './abusive-clients.js'
import { AbusiveProcess } from './abusive-process.js'
import { paths, plantTree } from './abusive-tree.js'

/** Each load has to repeat within the few seconds of its measurement. */
const size = 0.1
const readEveryMs = 5
/** Sessions expire within a measurement. */
const settings = ['tickTime=500', '4lw.commands.whitelist=*']

/** The contenders run one after the other, because a flood's leftover work would delay the other server. */
export async function benchNeighbours(
  plan: BenchOptions,
  isAsked: (name: string) => boolean,
): Promise<Row[]> {
  const kinds = abusiveKinds.map(({ name }) => name).filter(isAsked)
  const found = new Map<ContenderName, readonly Round[][]>()
  for (const name of plan.contenders) found.set(name, await measureContender(name, kinds, plan))
  return kinds.flatMap((kind, at) => {
    const rounds = new Map([...found].map(([name, byKind]) => [name, byKind[at]!]))
    return figureRows(`beside ${kind}`, rounds, { p50: 1, p99: 1, cpuPerRequest: 0 })
  })
}

async function measureContender(
  name: ContenderName,
  kinds: readonly string[],
  plan: BenchOptions,
): Promise<Round[][]> {
  const folder = new ScratchFolder('bench')
  const server = await startContender(name, folder.path, settings)
  try {
    await prepare(server.port)
    await warmUpServer(server, 'mixed', plan)
    await plantTree(server.port, size)
    const byKind: Round[][] = []
    for (const kind of kinds) byKind.push(await measureBeside(kind, server, plan))
    return byKind
  } finally {
    await server.stop()
    folder.remove()
  }
}

/** The latencies are the quiet client's. The rate and the CPU time count the requests of all clients. */
async function measureBeside(
  kind: string,
  { name, port, pids }: Contender,
  plan: BenchOptions,
): Promise<Round[]> {
  // A new session is a write, so it also waits for the rest of the previous load.
  const quiet = await connectClient({ port, timeOut: 60_000 })
  const read = () => quiet.request({ op: 'getData', path: paths.small, watch: false })
  const abusive = new AbusiveProcess({ kinds: [kind], ports: [port], size, rests: false })
  const countDone = async (): Promise<number> => (await abusive.tallies())[kind]!.done
  const measure = async (ms: number): Promise<RoundFigures> => {
    const before = await countDone()
    const [began, readCpu] = [performance.now(), startCpuMeter(pids)]
    const sorted = (await timeReads(read, ms)).sort((a, b) => a - b)
    const requests = (await countDone()) - before + sorted.length
    const percentile = (share: number): number => sorted[Math.ceil(sorted.length * share) - 1]!
    const throughput = (1000 * requests) / (performance.now() - began)
    return { throughput, p50: percentile(0.5), p99: percentile(0.99), ...cpuFigures(readCpu(), requests) }
  }
  try {
    await timeReads(read, plan.leadInMs)
    return (await measureWarm([{ title: `${name} beside ${kind}`, measure }], plan))[0]!
  } finally {
    await abusive.stop()
    await quiet.close()
  }
}

/** Reads by the clock. A client that waited for each reply would count a long stall only once. */
async function timeReads(read: () => Promise<unknown>, ms: number): Promise<number[]> {
  const latencies: Promise<number>[] = []
  for (const until = performance.now() + ms; performance.now() < until; await sleep(readEveryMs)) {
    const began = performance.now()
    const latency = read().then(() => performance.now() - began)
    latency.catch(() => {}) // It is awaited below.
    latencies.push(latency)
  }
  return Promise.all(latencies)
}
