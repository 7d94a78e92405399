/**
 * The environment variables of container images, as keys of `zoo.cfg`. `ZOO_…` are those of the official image and of Bitnami's,
 * `ZOOKEEPER_…` those of Confluent's.
 */
import { memberKeys, offeredKeys } from '../config.js'
import { lettersOf } from '../counting-lines.js'
import { knownKeys } from '../known-keys.js'
import { refusedKeys } from '../refused-keys.js'

export type Environment = Readonly<Record<string, string | undefined>>

interface Variable {
  readonly key: string
  /** The key's values for a switch of Bitnami, which is `yes` or `no`. */
  readonly switched?: { readonly on: string; readonly off: string }
}

const asBoolean = { on: 'true', off: 'false' }
const asProvider = {
  on: 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider',
  off: 'org.apache.zookeeper.metrics.impl.DefaultMetricsProvider',
}

const ofOfficial: Readonly<Record<string, Variable>> = {
  ZOO_DATA_DIR: { key: 'dataDir' },
  ZOO_DATA_LOG_DIR: { key: 'dataLogDir' },
  ZOO_TICK_TIME: { key: 'tickTime' },
  ZOO_INIT_LIMIT: { key: 'initLimit' },
  ZOO_SYNC_LIMIT: { key: 'syncLimit' },
  ZOO_AUTOPURGE_SNAPRETAINCOUNT: { key: 'autopurge.snapRetainCount' },
  ZOO_AUTOPURGE_PURGEINTERVAL: { key: 'autopurge.purgeInterval' },
  ZOO_MAX_CLIENT_CNXNS: { key: 'maxClientCnxns' },
  ZOO_STANDALONE_ENABLED: { key: 'standaloneEnabled' },
  ZOO_ADMINSERVER_ENABLED: { key: 'admin.enableServer' },
  ZOO_4LW_COMMANDS_WHITELIST: { key: '4lw.commands.whitelist' },
}

/** Only Bitnami's image has these. */
const ofBitnami: Readonly<Record<string, Variable>> = {
  ZOO_PORT_NUMBER: { key: 'clientPort' },
  ZOO_MAX_CNXNS: { key: 'maxCnxns' },
  ZOO_MAX_SESSION_TIMEOUT: { key: 'maxSessionTimeout' },
  ZOO_AUTOPURGE_INTERVAL: { key: 'autopurge.purgeInterval' },
  ZOO_AUTOPURGE_RETAIN_COUNT: { key: 'autopurge.snapRetainCount' },
  ZOO_PRE_ALLOC_SIZE: { key: 'preAllocSize' },
  ZOO_SNAPCOUNT: { key: 'snapCount' },
  ZOO_LISTEN_ALLIPS_ENABLED: { key: 'quorumListenOnAllIPs', switched: asBoolean },
  ZOO_RECONFIG_ENABLED: { key: 'reconfigEnabled', switched: asBoolean },
  ZOO_ENABLE_ADMIN_SERVER: { key: 'admin.enableServer', switched: asBoolean },
  ZOO_ADMIN_SERVER_PORT_NUMBER: { key: 'admin.serverPort' },
  ZOO_ENABLE_PROMETHEUS_METRICS: { key: 'metricsProvider.className', switched: asProvider },
  ZOO_PROMETHEUS_METRICS_PORT_NUMBER: { key: 'metricsProvider.httpPort' },
  ZOO_FIPS_MODE: { key: 'fips-mode', switched: asBoolean },
}

/** The variables that set one key. */
export const variables = { ...ofOfficial, ...ofBitnami }

/** Bitnami's words for a switch that is on. */
export const isOn = (value: string): boolean => /^(1|true|yes)$/i.test(value.trim())

const keyOfLetters = new Map([
  ...[...knownKeys.filter(({ prefix }) => !prefix), ...refusedKeys, ...offeredKeys, ...memberKeys].map(
    ({ key }) => [lettersOf(key), key] as const,
  ),
  ...['authProvider.sasl', 'authProvider.x509'].map((key) => [lettersOf(key), key] as const),
  // The image misspells these two.
  ['sslocps', 'ssl.ocsp'],
  ['sslquorumocps', 'ssl.quorum.ocsp'],
])

const confluent = 'ZOOKEEPER_'

/** Whether variables are meant for Confluent's image. Kubernetes sets the same names to addresses of services. */
export function isOfConfluent(environment: Environment): boolean {
  const has = (name: string, value: RegExp) => value.test(environment[confluent + name] ?? '')
  const port = /^[\s"']*\d+[\s"']*$/
  return has('CLIENT_PORT', port) || has('SECURE_CLIENT_PORT', port) || has('SERVERS', /:\d+:\d+/)
}

/** The names of the variables for Confluent's image, without those that Kubernetes adds for services. */
export function namesOfConfluent(environment: Environment): readonly string[] {
  if (!isOfConfluent(environment)) return []
  const isOfService = (name: string) =>
    /_SERVICE_(HOST$|PORT)|_PORT_\d+_(TCP|UDP)/.test(name) || /^(tcp|udp):\/\//.test(environment[name] ?? '')
  return Object.keys(environment).filter((name) => name.startsWith(confluent) && !isOfService(name))
}

/** Whether variables are meant for Bitnami's image, which shares most of them with the official one. */
function isOfBitnami(environment: Environment): boolean {
  const { ZOO_MY_ID, ZOO_SERVERS = '' } = environment
  if (ZOO_MY_ID?.trim()) return false
  const own = /^(ALLOW_ANONYMOUS_LOGIN|ZOO_(SERVER_ID|HEAP_SIZE|ENABLE_\w+|TLS_\w+|CFG_(?!EXTRA$)\w+))$/
  const isOwn = (name: string) => (name in ofBitnami || own.test(name)) && environment[name]?.trim()
  return Object.keys(environment).some(isOwn) || (ZOO_SERVERS !== '' && !/server\./i.test(ZOO_SERVERS))
}

/** The lines that an image writes where no variable sets them. Confluent's leaves `tickTime` to the server. */
export function imageDefaults(environment: Environment): readonly string[] {
  if (isOfConfluent(environment)) return ['initLimit=10', 'syncLimit=5']
  if (!isOfBitnami(environment)) return ['tickTime=2000', 'initLimit=5', 'syncLimit=2']
  const times = ['tickTime=2000', 'initLimit=10', 'syncLimit=5', 'maxSessionTimeout=40000']
  return [...times, '4lw.commands.whitelist=srvr, mntr']
}

/** This server's number, and the variable that has it. */
export function ownNumber(
  environment: Environment,
): { readonly from: string; readonly number: string } | undefined {
  const from = ['ZOO_MY_ID', 'ZOO_SERVER_ID', 'ZOOKEEPER_SERVER_ID'].find((name) => environment[name]?.trim())
  return from === undefined ? undefined : { from, number: environment[from]!.trim() }
}

/** The key that a variable of Confluent's image sets. */
export function keyOfConfluent(name: string): string | undefined {
  return keyOfLetters.get(lettersOf(name.slice(confluent.length)))
}
