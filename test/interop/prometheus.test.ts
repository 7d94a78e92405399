/** A real Prometheus scrapes an ensemble: published dashboards and alert rules find their series. */
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { openAcl } from '../../spec/vocabulary/index.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { freePort, freePorts } from '../../src/base/io/free-ports.js'
import { ScratchFolder } from '../../src/base/io/scratch-folder.js'
import { execCommand, ServerProcess } from '../../src/base/io/server-process.js'
import { MixedEnsemble } from './mixed-ensemble.js'
import { absentMetrics } from './absent-metrics.js'
import { alertExpressions, dashboardNames } from './prometheus-names.js'
import { skipMissing } from '../support/skips.js'

const program = '/usr/bin/prometheus'
const replyTimeout = 60_000

class Prometheus {
  private readonly folder = new ScratchFolder('prometheus')
  private readonly process: ServerProcess

  constructor(
    private readonly port: number,
    targets: readonly number[],
  ) {
    const config = join(this.folder.path, 'prometheus.yml')
    const addresses = targets.map((target) => `'127.0.0.1:${target}'`).join(', ')
    writeFileSync(
      config,
      `global: { scrape_interval: 1s }\nscrape_configs: [{ job_name: zookeeper, static_configs: [{ targets: [${addresses}] }] }]\n`,
    )
    const flags = {
      'config.file': config,
      'web.listen-address': `127.0.0.1:${port}`,
      'storage.tsdb.path': join(this.folder.path, 'series'),
    }
    const words = Object.entries(flags).map(([name, value]) => `--${name}=${value}`)
    this.process = new ServerProcess({
      command: execCommand(program, ...words),
      folder: this.folder.path,
      settings: [],
      clientPort: port,
    })
    this.process.start()
  }

  /** The names of all series. */
  names(): Promise<readonly string[]> {
    return this.ask('label/__name__/values')
  }

  /** How many values an expression has. */
  async valuesOf(expression: string): Promise<number> {
    const { result } = await this.ask<{ result: readonly unknown[] }>(
      `query?query=${encodeURIComponent(expression)}`,
    )
    return result.length
  }

  async stop(): Promise<void> {
    await this.process.kill()
    this.folder.remove()
  }

  private async ask<Data>(path: string): Promise<Data> {
    const response = await fetch(`http://127.0.0.1:${this.port}/api/v1/${path}`)
    return ((await response.json()) as { data: Data }).data
  }
}

const name = 'published dashboards and alert rules for Prometheus find data in an ensemble'
if (!existsSync(program)) skipMissing(name, 'prometheus')
else
  test(name, async (t) => {
    t.timeout(2 * replyTimeout)
    const ports = await freePorts(3)
    const ensemble = await MixedEnsemble.of(['zoospec', 'zoospec', 'zoospec'], (sid) => [
      'metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider',
      'metricsProvider.httpHost=127.0.0.1',
      `metricsProvider.httpPort=${ports[sid - 1]}`,
    ])
    ensemble.startAll()
    const prometheus = new Prometheus(await freePort(), ports)
    try {
      await ensemble.untilServing(...ensemble.sids)
      const client = await connectClient({ port: ensemble.clientPort(1), timeOut: 10_000 })
      await client.request({ op: 'create', path: '/app', data: Buffer.alloc(9), acl: openAcl, flags: 0 })
      await client.request({ op: 'getData', path: '/app', watch: false })
      const missing = async () => {
        const names = new Set(await prometheus.names().catch(() => []))
        return dashboardNames.filter(
          (each) => names.has(each) === absentMetrics.includes(each.replace(/_sum$/, '')),
        )
      }
      const silent = async () => {
        const counts = await Promise.all(
          alertExpressions.map((each) => prometheus.valuesOf(each).catch(() => 0)),
        )
        return alertExpressions.filter((_, at) => counts[at] === 0)
      }
      for (const end = Date.now() + replyTimeout; Date.now() < end; await sleep(500)) {
        // A leader has samples of acknowledgements once a second, of writes.
        await client.request({ op: 'setData', path: '/app', data: Buffer.alloc(9), version: -1 })
        if ((await missing()).length + (await silent()).length === 0) break
      }
      t.deepEqual(await missing(), [])
      t.deepEqual(await silent(), [])
      t.is(await prometheus.valuesOf('quorum_size == 3'), 3)
      t.is(await prometheus.valuesOf('synced_followers == 2'), 1)
      await client.close()
    } finally {
      await prometheus.stop()
      await ensemble.stop()
    }
  })
