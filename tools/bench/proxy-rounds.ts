/**
 * `npm run bench -- proxy`: measures the cost of `zoospec proxy`. The same loads run directly on a server and through the
 * proxy, alternately.
 */
import { spawn } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { freePort } from '../../src/base/io/free-ports.js'
import { end, startContender } from './contenders.js'
import { formatSummary, perSecond, summarize, type Summary } from './figures.js'
import { type BenchOptions, prepare } from './rounds.js'
import { Generators } from './run-generators.js'
import { measureWarm } from './warm-rounds.js'

const cli = fileURLToPath(new URL('../../src/cli/main.js', import.meta.url))

/** The milliseconds that it may add at the median, and the replies a second that it must forward. */
const targets = { added: 0.2, throughput: 30_000 }

const loads = {
  alone: { request: 'getData', connections: 1, outstanding: 1 },
  busy: { request: 'getData', connections: 16, outstanding: 32 },
} as const

/** Measures, and returns the lines of the report. */
export async function benchProxy(plan: BenchOptions): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'zoospec-bench-'))
  const server = await startContender(plan.contenders[0]!, folder)
  const port = await freePort()
  const args = ['proxy', '--listen', `127.0.0.1:${port}`, '--target', `127.0.0.1:${server.port}`]
  const proxy = spawn(process.execPath, [cli, ...args], { stdio: ['ignore', 'pipe', 'inherit'] })
  await new Promise((resolve) => proxy.stdout.once('data', resolve))
  proxy.stdout.resume()
  const ways = {
    directly: server,
    'through the proxy': { ports: [port], pids: [...server.pids, proxy.pid!] },
  }
  const all = new Map<string, Summary>()
  try {
    await prepare(server.port)
    await Generators.during(1, async (generators) => {
      const trials = Object.entries(loads).flatMap(([name, load]) =>
        Object.entries(ways).map(([way, to]) => generators.trial(`${name} ${way}`, to, load, plan.leadInMs)),
      )
      for (const [at, rounds] of (await measureWarm(trials, plan)).entries())
        all.set(trials[at]!.title, summarize(rounds))
    })
  } finally {
    await end(proxy)
    await server.stop()
    rmSync(folder, { recursive: true, force: true })
  }
  const of = (name: string, figure: 'p50' | 'throughput') => all.get(name)![figure]
  const [direct, through] = [of('alone directly', 'p50'), of('alone through the proxy', 'p50')]
  const [max, passed] = [of('busy directly', 'throughput'), of('busy through the proxy', 'throughput')]
  const verdict = (isMet: boolean) => (isMet ? 'met' : 'MISSED')
  return [
    `in front of ${server.name}, medians of ${plan.rounds} rounds`,
    `one request at a time: ${direct.toFixed(3)} ms directly, ${through.toFixed(3)} ms through the proxy; it adds ${(through - direct).toFixed(3)} ms (under ${targets.added} ms: ${verdict(through - direct < targets.added)})`,
    `16 connections, 32 outstanding: ${perSecond(max)} directly, ${perSecond(passed)} through the proxy (${perSecond(targets.throughput)}: ${verdict(passed >= targets.throughput)})`,
    ...[...all].map(([title, summary]) => `  ${title}: ${formatSummary(summary)}`),
    '',
  ].join('\n')
}
