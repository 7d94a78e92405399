/** Keys for metrics. */
import type { ExecutionContext } from 'ava'
import { ConfigError } from '../../../src/server/config/config-error.js'
import { freePort } from '../../../src/base/io/free-ports.js'
import { configOf, type Effects, run, type StartedServer } from './keyed-server.js'
import { outsideOf } from '../../../src/server/io/server.js'
import { Server } from '../../../src/server/server.js'
import { temporaryFolder } from '../../support/folders.js'
import { type LogLine, logLinesTo } from '../../support/loggers.js'
import { ManualClock } from '../../support/manual-clock.js'

const provider = 'metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider'
const local = 'metricsProvider.httpHost=127.0.0.1'
const anyPort = 'metricsProvider.httpPort=0'
const monitor = 'jvm.pause.monitor=true'

const portOf = ({ lines }: StartedServer) =>
  lines.find(({ message }) => message === 'metrics for Prometheus')?.fields['port'] as number | undefined

const scraped = async (port: number | undefined, host = '127.0.0.1') =>
  (await fetch(`http://${host}:${port}/metrics`)).text()

/** Runs a server for a second, and then stalls its event loop. */
async function paused(t: ExecutionContext, ms: number, ...lines: string[]) {
  const config = configOf([
    `dataDir=${temporaryFolder(t)}`,
    'clientPort=0',
    'clientPortAddress=127.0.0.1',
    'jvm.pause.sleep.time.ms=20',
    ...lines,
  ])
  const clock = new ManualClock()
  const logged: LogLine[] = []
  const server = new Server({ ...outsideOf(config), clock }, { config, logger: logLinesTo(logged) })
  await server.start()
  t.teardown(() => server.kill())
  clock.advance(1000)
  clock.stall(ms)
  return {
    levels: logged.filter(({ message }) => message === 'the event loop paused').map(({ level }) => level),
    measurements: new Map(server.core.context.parts.inspection.metrics()).get('cnt_jvm_pause_time_ms'),
  }
}

export const metricsKeys: Effects = {
  'metricsProvider.className': async (t) => {
    const server = await run(t, [provider, local, anyPort])
    t.regex(await scraped(portOf(server)), /^znode_count 5$/m)
    t.is(portOf(await run(t, [local, anyPort])), undefined)
    t.false(configOf(['metricsProvider.className=com.example.Own']).prometheus)
  },
  'metricsProvider.httpPort': async (t) => {
    const port = await freePort()
    await run(t, [provider, local, `metricsProvider.httpPort=${port}`])
    t.regex(await scraped(port), /^znode_count 5$/m)
    const error = await t.throwsAsync(run(t, [provider, local, `metricsProvider.httpPort=${port}`]), {
      instanceOf: ConfigError,
    })
    t.regex(error.message, /metricsProvider.httpPort/)
  },
  'metricsProvider.httpHost': async (t) => {
    const port = await freePort()
    await run(t, [provider, `metricsProvider.httpPort=${port}`, 'metricsProvider.httpHost=127.0.0.2'])
    t.regex(await scraped(port, '127.0.0.2'), /^znode_count/m)
    await t.throwsAsync(scraped(port))
  },
  'metricsProvider.exportJvmInfo': async (t) => {
    const all = await scraped(portOf(await run(t, [provider, local, anyPort])))
    t.regex(all, /^jvm_memory_bytes_used\{area="heap"\} \d+$/m)
    const without = await run(t, [provider, local, anyPort, 'metricsProvider.exportJvmInfo=false'])
    t.notRegex(await scraped(portOf(without)), /jvm_memory_bytes_used/)
  },
  'jvm.pause.monitor': async (t) => {
    t.is((await paused(t, 0, monitor)).measurements, 50)
    t.is((await paused(t, 0)).measurements, 0)
  },
  'jvm.pause.sleep.time.ms': async (t) => {
    t.is((await paused(t, 0, monitor, 'jvm.pause.sleep.time.ms=600000')).measurements, 0)
  },
  'jvm.pause.info-threshold.ms': async (t) => {
    t.deepEqual((await paused(t, 150, monitor, 'jvm.pause.info-threshold.ms=50')).levels, ['info'])
    t.deepEqual((await paused(t, 150, monitor, 'jvm.pause.info-threshold.ms=60000')).levels, [])
  },
  'jvm.pause.warn-threshold.ms': async (t) => {
    const thresholds = ['jvm.pause.info-threshold.ms=10', 'jvm.pause.warn-threshold.ms=50']
    t.deepEqual((await paused(t, 150, monitor, ...thresholds)).levels, ['warn'])
  },
}
