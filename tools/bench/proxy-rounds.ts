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
import { generate, type Measured } from './run-generators.js'
import { median } from './histogram.js'
import { perSecond, type BenchOptions, prepare } from './rounds.js'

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
  const ways = { directly: server.port, 'through the proxy': port }
  const all = new Map<string, Measured[]>()
  try {
    await prepare(server.port)
    for (let round = 0; round < plan.rounds; round++)
      for (const [name, load] of Object.entries(loads))
        for (const [way, to] of Object.entries(ways)) {
          const measured = await generate(to, load, { ...plan, processes: 1, name: `${name}-${round}` })
          all.set(`${name} ${way}`, [...(all.get(`${name} ${way}`) ?? []), measured])
          plan.progress(
            `round ${round + 1}/${plan.rounds}  ${name} ${way}: ${perSecond(measured.throughput)}, p50 ${measured.p50.toFixed(3)} ms`,
          )
        }
  } finally {
    await end(proxy)
    await server.stop()
    rmSync(folder, { recursive: true, force: true })
  }
  const of = (name: string, value: keyof Measured) =>
    median(all.get(name)!.map((each) => each[value] as number))
  const [direct, through] = [of('alone directly', 'p50'), of('alone through the proxy', 'p50')]
  const [most, passed] = [of('busy directly', 'throughput'), of('busy through the proxy', 'throughput')]
  const verdict = (isMet: boolean) => (isMet ? 'met' : 'MISSED')
  return [
    `in front of ${server.name}, medians of ${plan.rounds} rounds`,
    `one request at a time: ${direct.toFixed(3)} ms directly, ${through.toFixed(3)} ms through the proxy; it adds ${(through - direct).toFixed(3)} ms (under ${targets.added} ms: ${verdict(through - direct < targets.added)})`,
    `16 connections, 32 outstanding: ${perSecond(most)} directly, ${perSecond(passed)} through the proxy (${perSecond(targets.throughput)}: ${verdict(passed >= targets.throughput)})`,
    '',
  ].join('\n')
}
