/** Starts the load generators, sends them commands, and sums up their reports. */
import { type ChildProcess, fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import type { Contender, Servers } from './contenders.js'
import { type CpuTime, startCpuMeter } from './cpu-time.js'
import { cpuFigures, type RoundFigures, type WarmUp } from './figures.js'
import { Histogram } from './histogram.js'
import { idle, type Load } from './loads.js'
import type { Order, Report } from './messages.js'
import { type Schedule, type Trial, warmUp } from './warm-rounds.js'

const script = fileURLToPath(new URL('./load-generator.js', import.meta.url))

/** A step of a generator that takes this much longer than its load has stalled. */
const timeoutMs = 300_000

export interface LoadShape extends Pick<Load, 'request' | 'connections' | 'outstanding'> {
  readonly isSecure?: boolean
  readonly rate?: number
}

type Extent = Pick<Extract<Order, { type: 'load' }>, 'name' | 'leadInMs' | 'measureMs' | 'requests'>

class Generator {
  private readonly child: ChildProcess
  private readonly reports: Report[] = []
  private wake: (() => void) | undefined
  private isGone = false

  constructor() {
    this.child = fork(script, { serialization: 'advanced', stdio: ['ignore', 'inherit', 'inherit', 'ipc'] })
    this.child.on('message', (report: Report) => {
      this.reports.push(report)
      this.wake?.()
    })
    this.child.on('exit', () => {
      this.isGone = true
      this.wake?.()
    })
  }

  /** Sends an order, and returns its report. Throws if the generator fails or stalls. */
  async ask(order: Order, loadMs = 0): Promise<Report> {
    this.child.send(order, () => {})
    const timer = setTimeout(() => {
      this.reports.push({ type: 'failed', message: `the server has stalled for ${timeoutMs / 1000} s` })
      this.wake?.()
    }, loadMs + timeoutMs)
    return this.report().finally(() => clearTimeout(timer))
  }

  private async report(): Promise<Report> {
    while (this.reports.length === 0) {
      if (this.isGone) throw new Error('a load generator ended without a result')
      await new Promise<void>((resolve) => (this.wake = resolve))
    }
    const report = this.reports.shift()!
    if (report.type === 'failed') throw new Error(`load generator: ${report.message}`)
    return report
  }

  /** Waits until it ends, or ends it. */
  async end(): Promise<void> {
    if (this.isGone) return
    const gone = new Promise<void>((resolve) => this.child.once('exit', () => resolve()))
    this.child.kill('SIGKILL')
    await gone
  }
}

/** Processes that share a load's connections. They serve one measurement after the other, so they are warm too. */
export class Generators {
  private constructor(private readonly generators: readonly Generator[]) {}

  static async during<T>(processes: number, use: (generators: Generators) => Promise<T>): Promise<T> {
    const generators = Array.from({ length: processes }, () => new Generator())
    try {
      return await use(new Generators(generators))
    } finally {
      await Promise.all(generators.map((generator) => generator.end()))
    }
  }

  trial(title: string, servers: Servers, load: LoadShape, leadInMs: number): Trial {
    return { title, measure: (measureMs) => this.run(servers, load, { name: 'timed', leadInMs, measureMs }) }
  }

  async run({ ports, pids }: Servers, load: LoadShape, extent: Extent): Promise<RoundFigures> {
    const generators = this.generators.slice(0, load.connections)
    const share = (total: number, at: number): number => Math.floor((total + at) / generators.length)
    const askAll = (order: (at: number) => Order): Promise<Report[]> =>
      Promise.all(generators.map((each, at) => each.ask(order(at), extent.leadInMs + extent.measureMs)))
    await askAll((at) => ({
      ...load,
      ...extent,
      type: 'load',
      ports,
      name: `${extent.name}-${at}`,
      connections: share(load.connections, at),
      ...(load.rate === undefined ? {} : { rate: share(load.rate, at) }),
      ...(extent.requests === undefined ? {} : { requests: share(extent.requests, at) }),
    }))
    const readCpu = startCpuMeter(pids)
    const results = await askAll(() => ({ type: 'go' }))
    const cpu = readCpu()
    await askAll(() => ({ type: 'leave' }))
    return addUp(results, cpu)
  }
}

function addUp(results: readonly Report[], cpu: CpuTime): RoundFigures {
  const latencies = new Histogram()
  let [throughput, replies, generatorCpu] = [0, 0, 0]
  for (const result of results) {
    if (result.type !== 'result') throw new Error('a load generator sent an unexpected message')
    latencies.merge(result.latencies)
    throughput += result.replies / (result.ms / 1000)
    replies += result.allReplies
    generatorCpu = Math.max(generatorCpu, result.cpu)
  }
  const [p50, p99] = [latencies.percentile(0.5), latencies.percentile(0.99)]
  return { throughput, p50, p99, generatorCpu, ...cpuFigures(cpu, replies) }
}

/** Sends a number of writes as fast as possible. The created znodes stay. */
export async function sendWrites(
  port: number,
  request: 'create' | 'setData',
  requests: number,
): Promise<void> {
  const load = { request, connections: 16, outstanding: 32 }
  const extent = { name: 'kept', leadInMs: 0, measureMs: 0, requests }
  await Generators.during(1, (generators) => generators.run({ ports: [port], pids: [] }, load, extent))
}

/** Warms a server up for a benchmark that has clients of its own. */
export function warmUpServer(
  server: Contender,
  request: Load['request'],
  schedule: Schedule,
): Promise<WarmUp> {
  const load = { request, connections: 16, outstanding: 32 }
  return Generators.during(1, (generators) =>
    warmUp(generators.trial(server.name, server, load, 0), schedule),
  )
}

/** Keeps idle sessions with watches open while `during` measures the server. */
export async function whileIdle<T>(port: number, scale: number, during: () => Promise<T>): Promise<T> {
  const generator = new Generator()
  try {
    const sessions = Math.round(idle.sessions * scale)
    await generator.ask({ type: 'idle', port, sessions, watchesEach: idle.watches / idle.sessions })
    return await during()
  } finally {
    await generator.end()
  }
}
