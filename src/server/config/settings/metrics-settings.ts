/** The settings for metrics, a part of `server-settings.ts`. */
import { address, flag, int, parsed } from './setting.js'

const javaPackage = 'org.apache.zookeeper.metrics.'
/** Apache's providers by their Java class: whether they answer Prometheus. `mntr` has all figures with each. */
const providers: Readonly<Record<string, boolean>> = {
  [`${javaPackage}prometheus.PrometheusMetricsProvider`]: true,
  [`${javaPackage}impl.DefaultMetricsProvider`]: false,
  [`${javaPackage}impl.NullMetricsProvider`]: false,
}

/** In the order of the documentation. */
export const metricsSettings = {
  prometheus: parsed('metricsProvider.className', false, {
    default: `${javaPackage}impl.DefaultMetricsProvider`,
    expects: Object.keys(providers).join(' or '),
    about:
      'Whether [Prometheus](metrics.md) can read the metrics by HTTP: `org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider` allows it. The word `mntr` always has them.',
    read: (value) => providers[value],
  }),
  metricsPort: int('metricsProvider.httpPort', 7000, {
    max: 65_535,
    about: 'The port for Prometheus; 0 picks a free one.',
  }),
  metricsHost: address('metricsProvider.httpHost', null, {
    about: 'The address to listen on for Prometheus.',
  }),
  exportProcessInfo: flag('metricsProvider.exportJvmInfo', true, {
    about: 'Whether Prometheus gets figures of the process too: memory, CPU, garbage collections.',
  }),
  pauseMonitor: flag('jvm.pause.monitor', false, {
    about: 'Whether pauses of the event loop are measured (`jvm_pause_time_ms`) and logged.',
  }),
  pauseIntervalMs: int('jvm.pause.sleep.time.ms', 500, {
    min: 1,
    about: 'Milliseconds between two of these measurements.',
  }),
  pauseInfoMs: int('jvm.pause.info-threshold.ms', 1000, { about: 'Milliseconds of a pause that is logged.' }),
  pauseWarningMs: int('jvm.pause.warn-threshold.ms', 10_000, {
    about: 'Milliseconds of a pause that is logged as a warning.',
  }),
}
