/** Keys for metrics. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { ExecutionContext } from 'ava'
import { ConfigError } from '../../../src/server/config/config-error.js'
import { freePort } from '../../../src/base/io/free-ports.js'
import { eventually } from '../../support/until.js'
import { configOf, type Effects, run, type Running } from './keyed-server.js'

const provider = 'metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider'
const local = 'metricsProvider.httpHost=127.0.0.1'
const anyPort = 'metricsProvider.httpPort=0'

const portOf = ({ lines }: Running) =>
  lines.find(({ message }) => message === 'metrics for Prometheus')?.fields['port'] as number | undefined

const scraped = async (port: number | undefined, host = '127.0.0.1') =>
  (await fetch(`http://${host}:${port}/metrics`)).text()

/** A server whose event loop stands still for a while, and what it logs of that. */
async function paused(t: ExecutionContext, ms: number, ...lines: string[]) {
  const running = await run(t, ['jvm.pause.sleep.time.ms=20', ...lines])
  await sleep(30)
  const end = performance.now() + ms
  while (performance.now() < end);
  await sleep(50)
  const notices = () => running.lines.filter(({ message }) => message === 'the event loop paused')
  const measured = () =>
    running.server.core.context.parts.inspection
      .metrics()
      .find(([name]) => name === 'cnt_jvm_pause_time_ms')![1]
  return { notices, measured }
}

export const metricsKeys: Effects = {
  'metricsProvider.className': async (t) => {
    const running = await run(t, [provider, local, anyPort])
    t.regex(await scraped(portOf(running)), /^znode_count 5$/m)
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
    const on = await paused(t, 0, 'jvm.pause.monitor=true')
    t.true(await eventually(() => Number(on.measured()) > 0))
    t.is((await paused(t, 0)).measured(), 0)
  },
  'jvm.pause.sleep.time.ms': async (t) => {
    const slow = await run(t, ['jvm.pause.monitor=true', 'jvm.pause.sleep.time.ms=600000'])
    await sleep(60)
    t.regex(slow.server.core.context.parts.inspection.metrics().join('\n'), /^cnt_jvm_pause_time_ms,0$/m)
  },
  'jvm.pause.info-threshold.ms': async (t) => {
    const { notices } = await paused(t, 150, 'jvm.pause.monitor=true', 'jvm.pause.info-threshold.ms=50')
    t.true(await eventually(() => notices().some(({ level }) => level === 'info')))
    const patient = await paused(t, 150, 'jvm.pause.monitor=true', 'jvm.pause.info-threshold.ms=60000')
    t.deepEqual(patient.notices(), [])
  },
  'jvm.pause.warn-threshold.ms': async (t) => {
    const { notices } = await paused(
      t,
      150,
      ...['jvm.pause.monitor=true', 'jvm.pause.info-threshold.ms=10', 'jvm.pause.warn-threshold.ms=50'],
    )
    t.true(await eventually(() => notices().some(({ level }) => level === 'warn')))
  },
}
