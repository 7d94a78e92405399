/** `npm run bench -- tls`: compares zoospec's port for TLS with its plain one. The same load goes to both, alternately. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freePort } from '../../src/base/io/free-ports.js'
import { Authority } from '../../test/support/certificates.js'
import { startContender } from './contenders.js'
import { median } from './histogram.js'
import { perSecond, type BenchOptions, prepare } from './rounds.js'
import { generate } from './run-generators.js'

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
  const all = loads.map((request) => ({ request, plain: [] as number[], secure: [] as number[] }))
  try {
    await prepare(server.port)
    for (let round = 0; round < plan.rounds; round++)
      for (const { request, plain, secure } of all)
        for (const [port, values] of [
          [server.port, plain],
          [securePort, secure],
        ] as const) {
          const load = { request, connections: 16, outstanding: 32, isSecure: port === securePort }
          const { throughput } = await generate(port, load, { ...plan, processes: 1, name: `tls-${round}` })
          values.push(throughput)
          const way = load.isSecure ? 'by TLS' : 'plain'
          plan.progress(`round ${round + 1}/${plan.rounds}  ${request} ${way}: ${perSecond(throughput)}`)
        }
  } finally {
    await server.stop()
    rmSync(folder, { recursive: true, force: true })
  }
  const lines = all.map(({ request, plain, secure }) => {
    const share = median(secure) / median(plain)
    const verdict = share >= target ? 'met' : 'MISSED'
    return `${request} 16x32: ${perSecond(median(plain))} plain, ${perSecond(median(secure))} by TLS, ${share.toFixed(2)} of it (${target}: ${verdict})\n`
  })
  return lines.join('')
}
