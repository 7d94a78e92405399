/** `npm run bench -- neighbours`: the latency of a quiet client beside each kind of rude client (WIRE-85). */
import { setTimeout as sleep } from 'node:timers/promises'
import { ScratchFolder } from '../../../src/base/io/scratch-folder.js'
import { amount } from '../../../src/base/text/format-numbers.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { type ContenderName, startContender } from '../contenders.js'
import { type Row, row } from '../report.js'
import type { BenchOptions } from '../rounds.js'
import { rudeKinds } from './rude-clients.js'
import { RudeProcess } from './rude-process.js'
import { paths, plantTree } from './rude-tree.js'

/** Each load has to repeat within the few seconds of its measurement. */
const size = 0.1
const readEveryMs = 5
/** Sessions expire within a measurement. */
const settings = ['tickTime=500', '4lw.commands.whitelist=*']

/** Milliseconds. */
type Latency = Readonly<Record<'p50' | 'p99', number>>

/** Measures each kind once on each contender. */
export async function benchNeighbours(
  plan: BenchOptions,
  isAsked: (name: string) => boolean,
): Promise<Row[]> {
  const kinds = rudeKinds.map(({ name }) => name).filter(isAsked)
  const found = new Map<ContenderName, readonly Latency[]>()
  for (const name of plan.contenders) found.set(name, await measureContender(name, kinds, plan))
  return kinds.flatMap((kind, at) =>
    (['p50', 'p99'] as const).map((share) => {
      const valuesOf = (name: ContenderName) => (found.has(name) ? [found.get(name)![at]![share]] : undefined)
      return row(`beside ${kind} ${share}`, 'ms', valuesOf('apache'), valuesOf('zoospec'), 1)
    }),
  )
}

async function measureContender(
  name: ContenderName,
  kinds: readonly string[],
  plan: BenchOptions,
): Promise<Latency[]> {
  const folder = new ScratchFolder('bench')
  const server = await startContender(name, folder.path, settings)
  try {
    await plantTree(server.port, size)
    const latencies: Latency[] = []
    for (const kind of kinds) {
      const { done, ...latency } = await measureBeside(kind, server.port, plan)
      latencies.push(latency)
      plan.progress(
        `${name} beside ${kind}: p50 ${latency.p50.toFixed(2)} ms, p99 ${latency.p99.toFixed(2)} ms; ${amount(done)} rude requests done`,
      )
    }
    return latencies
  } finally {
    await server.stop()
    folder.remove()
  }
}

async function measureBeside(
  kind: string,
  port: number,
  { warmUpMs, measureMs }: BenchOptions,
): Promise<Latency & { readonly done: number }> {
  // A new session is a write, so it also waits for the rest of the previous load.
  const quiet = await connectClient({ port, timeOut: 60_000 })
  const read = () => quiet.request({ op: 'getData', path: paths.small, watch: false })
  const rude = new RudeProcess({ kinds: [kind], ports: [port], size, rests: false })
  try {
    await rude.tallies()
    await timeReads(read, warmUpMs)
    const sorted = (await timeReads(read, measureMs)).sort((a, b) => a - b)
    const percentile = (share: number): number => sorted[Math.ceil(sorted.length * share) - 1]!
    return { p50: percentile(0.5), p99: percentile(0.99), done: (await rude.tallies())[kind]!.done }
  } finally {
    await rude.stop()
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
