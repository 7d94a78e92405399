/** `npm run bench -- tls`: compares zoospec's port for TLS with its plain one. The same load goes to both, alternately. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freePort } from '../../src/base/io/free-ports.js'
import { Authority } from '../../test/support/certificates.js'
import { startContender } from './contenders.js'
import { formatSummary, summarize } from './figures.js'
import { type BenchOptions, prepare } from './rounds.js'
import { Generators } from './run-generators.js'
import { measureWarm } from './warm-rounds.js'

/** The share of the plain port's replies that must be left. */
const target = 0.6

const loads = ['getData', 'setData'] as const

/** Measures, and returns the lines of the report. */
export async function benchTls(plan: BenchOptions): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'zoospec-bench-'))
  const authority = new Authority(join(folder, 'keys'))
  const securePort = await freePort()
  const server = await startContender('zoospec', join(folder, 'server'), [
    `secureClientPort=${securePort}`,
    `ssl.keyStore.location=${authority.issue('server')}`,
    `ssl.trustStore.location=${authority.trusted}`,
    'ssl.clientAuth=none',
  ])
  const lines: string[] = []
  try {
    await prepare(server.port)
    for (const request of loads) {
      const load = { request, connections: 16, outstanding: 32 }
      const secured = { ports: [securePort], pids: server.pids }
      const rounds = await Generators.during(1, (generators) => {
        const trials = [
          generators.trial(`${request} plain`, server, load, plan.leadInMs),
          generators.trial(`${request} by TLS`, secured, { ...load, isSecure: true }, plan.leadInMs),
        ]
        return measureWarm(trials, plan)
      })
      const [plain, secure] = [summarize(rounds[0]!), summarize(rounds[1]!)]
      const share = secure.throughput / plain.throughput
      lines.push(
        `${request} 16x32: TLS reaches ${share.toFixed(2)} of plain text (${target}: ${share >= target ? 'met' : 'MISSED'})`,
        `  plain: ${formatSummary(plain)}`,
        `  by TLS: ${formatSummary(secure)}`,
      )
    }
  } finally {
    await server.stop()
    rmSync(folder, { recursive: true, force: true })
  }
  return `${lines.join('\n')}\n`
}
