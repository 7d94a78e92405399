/** Settings from environment variables alone: those of container images, and Java's options. */
import { demandedSchemes } from '../check-access.js'
import { ConfigError } from '../config-error.js'
import { bareKey, type PlacedLine } from '../counting-lines.js'
import { type ReadConfig, readConfig } from '../read-config.js'
import {
  imageDefaults,
  isOfConfluent,
  isOn,
  keyOfConfluent,
  namesOfConfluent,
  ownNumber,
  variables as keys,
  variables,
} from './container-variables.js'
import { type Environment, linesOfJavaOptions } from './java-options.js'

export { type Environment, linesOfJavaOptions } from './java-options.js'

/** A line of `zoo.cfg`, and the variable that it comes from. */
interface EnvironmentLine {
  readonly text: string
  readonly from: string
}

/** The names of the images' variables that are set. Kubernetes and Docker add some for a service or a link named `zoo`. */
function namesOf(environment: Environment): readonly string[] {
  const ofService = /^ZOO_(SERVICE_|PORT(_\d|$)|NAME$|ENV_)/
  return Object.entries(environment).flatMap(([name, value = '']) => {
    // A blank list of servers counts as set, so that it is rejected: its entries were probably lost.
    const isSet = name === 'ZOO_SERVERS' ? value !== '' : value.trim() !== ''
    return name.startsWith('ZOO_') && isSet && !ofService.test(name) ? name : []
  })
}

/** Whether variables of an image configure a server. */
export function isConfigured(environment: Environment): boolean {
  const isSetting = (name: string) => name in keys || /^ZOO_(CFG_\w+|MY_ID|SERVERS|SERVER_ID)$/.test(name)
  return namesOf(environment).some(isSetting) || isOfConfluent(environment) || forbidsAnonymous(environment)
}

/** Whether Bitnami's ALLOW_ANONYMOUS_LOGIN is off. That image then starts only if clients must authenticate. */
export function forbidsAnonymous({ ALLOW_ANONYMOUS_LOGIN: allowed }: Environment): boolean {
  return allowed !== undefined && allowed.trim() !== '' && !isOn(allowed)
}

/** The lines of `zoo.cfg` that the images write for their variables, without the members. A later line overrides an earlier one. */
export function linesOfVariables(environment: Environment): readonly EnvironmentLine[] {
  const names = namesOf(environment)
  const defaults = imageDefaults(environment).map((text) => ({ text, from: 'the image’s defaults' }))
  const single = Object.entries(keys).flatMap(([from, { key, switched }]) => {
    if (!names.includes(from)) return []
    const value = environment[from]!
    return [{ text: `${key}=${switched === undefined ? value : switched[isOn(value) ? 'on' : 'off']}`, from }]
  })
  const ofConfluent = namesOfConfluent(environment).flatMap((from) => {
    const [key, value] = [keyOfConfluent(from), environment[from]?.trim() ?? '']
    // The image replaces an empty limit by its default.
    const isDefault = value === '' && (key === 'initLimit' || key === 'syncLimit')
    return key === undefined || isDefault ? [] : [{ text: `${key}=${value}`, from }]
  })
  const quorums = Object.entries({ ZOOKEEPER_GROUPS: 'group', ZOOKEEPER_WEIGHTS: 'weight' }).flatMap(
    ([from, key]) => numberedLines(key, environment[from] ?? '').map((text) => ({ text, from })),
  )
  // Bitnami's variables for any key: ZOO_CFG_ssl_clientAuth.
  const named = names.flatMap((from) => {
    const [, key] = /^ZOO_CFG_(?!EXTRA$)(\w+)$/.exec(from) ?? []
    return key === undefined ? [] : [{ text: `${key.replaceAll('_', '.')}=${environment[from]}`, from }]
  })
  const texts = (environment['ZOO_CFG_EXTRA'] ?? '').split(/\s+/).filter((text) => text !== '')
  const extra = texts.map((text) => ({ text, from: 'ZOO_CFG_EXTRA' }))
  const lines = [...defaults, ...single, ...ofConfluent, ...quorums, ...named, ...extra]
  const isOverridden = ({ text, from }: EnvironmentLine, at: number) =>
    lines.slice(at + 1).some((other) => other.from !== from && keyOf(other) === keyOf({ text }))
  return lines.filter((line, at) => !isOverridden(line, at))
}

const keyOf = ({ text }: Pick<EnvironmentLine, 'text'>) => /^[^=:]*/.exec(text)![0]

function linesOfMembers(
  environment: Environment,
  others: readonly EnvironmentLine[],
): readonly EnvironmentLine[] {
  const port = others.findLast((line) => keyOf(line) === 'clientPort')?.text.replace(/^[^=:]*[=:]/, '')
  // Bitnami's image adds the client port to each server, and Confluent's doesn't.
  const added = isOfConfluent(environment) ? undefined : (port ?? '2181')
  for (const from of isOfConfluent(environment) ? ['ZOO_SERVERS', 'ZOOKEEPER_SERVERS'] : ['ZOO_SERVERS']) {
    const list = environment[from] ?? ''
    if (list !== '') return memberLines(list, from, added).map((text) => ({ text, from }))
  }
  if (isOfConfluent(environment) || others.some((line) => /^(server\.|dynamicConfigFile$)/.test(keyOf(line))))
    return []
  // The official image's default, whose client port stays open beside one for TLS.
  return [{ text: `server.1=localhost:2888:3888${port === undefined ? ';2181' : ''}`, from: byDefault }]
}

const defaultDataDir = 'dataDir=./zoospec-data'
const byDefault = 'ZOO_SERVERS by default'

/** The result of reading variables. */
export interface ReadEnvironment extends ReadConfig {
  /** The same settings as a `zoo.cfg`. */
  readonly text: string
}

/**
 * Reads the images' variables. Messages name the variable. Throws {@link ConfigError}. @param options lines for Java's options,
 * which the variables override
 */
export function readEnvironment(
  environment: Environment,
  readOther: (file: string) => string,
  options: readonly PlacedLine[] = linesOfJavaOptions(environment),
): ReadEnvironment {
  const settings = linesOfVariables(environment)
  const hasDataDir = [...settings.map(keyOf), ...options.map(({ key }) => bareKey(key))].includes('dataDir')
  // The text may be stored as a `zoo.cfg`, which needs this key.
  const dataDir = hasDataDir ? [] : [{ text: defaultDataDir, from: 'the defaults' }]
  const lines = [...dataDir, ...settings, ...linesOfMembers(environment, settings)]
  // The parser reports line numbers of the generated text. This replaces each by the line's variable.
  const named = (message: string) =>
    message.replace(/\bthe environment:(\d+)/g, (_, line: string) => lines[Number(line) - 1]!.from)
  try {
    const text = lines.map((line) => `${line.text}\n`).join('')
    const read = readConfig(text, 'the environment', readOther, options)
    if (forbidsAnonymous(environment) && demandedSchemes(read.config) === undefined)
      throw new ConfigError(
        'ALLOW_ANONYMOUS_LOGIN forbids clients that don’t authenticate, and no key demands it; expected enforce.auth.enabled=true and enforce.auth.schemes in ZOO_CFG_EXTRA, or no such variable',
      )
    const places = new Map([...read.places].map(([key, place]) => [key, named(place)]))
    const warnings = read.warnings.map(named).filter((warning) => !warning.startsWith(byDefault))
    return {
      ...read,
      text,
      places,
      warnings: [
        ...warnings,
        ...(hasDataDir
          ? []
          : [`the environment: ZOO_DATA_DIR is not set; data goes to ${read.config.dataDir}`]),
        ...rejectUnknown(environment, namesOf(environment)),
        ...(read.ensemble === undefined ? notesOnNumber(environment, lines) : []),
      ],
    }
  } catch (error) {
    if (error instanceof ConfigError) throw new ConfigError(named(error.message))
    throw error
  }
}

/** Warns a standalone server with the number of another one: the others may be missing in the list. */
function notesOnNumber(environment: Environment, lines: readonly EnvironmentLine[]): readonly string[] {
  const own = ownNumber(environment)
  const servers = lines.map(keyOf).filter((key) => key.startsWith('server.'))
  const listed = servers.length === 0 ? ['server.1'] : servers
  if (own === undefined || listed.includes(`server.${own.number}`)) return []
  return [
    `${own.from} is ${own.number}, but ZOO_SERVERS has no such server: this one is standalone, with data of its own`,
  ]
}

/** Warns about lists of servers that don't count, because the server has a `zoo.cfg` without any, as in the official image. */
export function notesOnUnusedServers(environment: Environment, { ensemble }: ReadConfig, file: string) {
  const from = ['ZOO_SERVERS', 'ZOOKEEPER_SERVERS'].find((name) => /:\d+:\d+/.test(environment[name] ?? ''))
  if (from === undefined || ensemble !== undefined) return []
  return [
    `${from} is ignored, because ${file} has the settings, and the server is standalone; expected server.N lines there`,
  ]
}

/** The settings without a file and variables: the loopback address, and Java's options. Throws {@link ConfigError}. */
export function readDefaults(options: readonly PlacedLine[]): ReadConfig {
  const read = readConfig(defaultDataDir, 'the defaults', undefined, options)
  for (const key of ['clientPortAddress', 'secureClientPortAddress'] as const)
    if (!read.places.has(key)) read.config[key] = '127.0.0.1'
  return read
}

// Lists of servers in container variables: those of the official image, of Bitnami's and of Confluent's.

const member = String.raw`[^;,\s=]+:\d+:\d+`
/** A semicolon also precedes a client port, so it only separates servers. */
const separator = new RegExp(String.raw`[\s,]+|;+(?=["']?(?:server\.|${member})|[\s,]|$)`, 'i')
/** `HOST:PORT:PORT[:ROLE][::N]` */
const unnamed = new RegExp(String.raw`^(${member}(?::[a-z]+)?)(?:::(\d+))?$`, 'i')

/**
 * The lines `server.N=…` of a list. Servers without a number are numbered from 1 in their order. Throws {@link ConfigError} for
 * anything else. @param from the variable @param clientPort added to servers that aren't lines already
 */
function memberLines(list: string, from: string, clientPort: string | undefined): readonly string[] {
  const entries = list.split(separator).flatMap((entry) => entry.replace(/^["']+|["']+$/g, '') || [])
  const isOfMembers = (entry: string) => /^dynamicConfigFile|^[^#].*:\d+/.test(entry)
  if (!entries.some(isOfMembers)) throw wrong(from, list)
  // The official image takes any line of zoo.cfg.
  if (entries.every((entry) => /=|^server\.\d+:/i.test(entry))) return entries
  const servers = entries.map((entry) => {
    const [, address, number] = unnamed.exec(entry) ?? []
    if (address === undefined) throw wrong(from, entry)
    return { address, number }
  })
  const hasNumbers = servers.some(({ number }) => number !== undefined)
  const without = servers.find(({ number }) => number === undefined)
  if (hasNumbers && without !== undefined) throw wrong(from, without.address)
  const client = clientPort === undefined ? '' : `;${clientPort}`
  return servers.map(({ address, number }, at) => `server.${number ?? at + 1}=${address}${client}`)
}

/** The lines `KEY.1=…`, `KEY.2=…` for Confluent's lists of groups and weights, whose entries semicolons separate. */
function numberedLines(key: string, list: string): readonly string[] {
  const plain = list.replace(/^[\s"']+|[\s"';]+$/g, '')
  return plain === '' ? [] : plain.split(';').map((entry, at) => `${key}.${at + 1}=${entry.trim()}`)
}

function wrong(from: string, found: string): ConfigError {
  return new ConfigError(
    `${from} has "${found}"; expected servers such as server.1=zk1:2888:3888;2181 or zk1:2888:3888::1, separated by spaces`,
  )
}

/** Variables that mean something elsewhere: the folder of `zoo.cfg`, the file `myid`, and Apache's log. */
const others =
  /^ZOO_(CFG_\w+|SERVERS|CONF_DIR|MY_ID|SERVER_ID|LOG_\w+|LOG4J_PROP|USER|DATADIR_AUTOCREATE_DISABLE)$/
const othersOfConfluent = /^ZOOKEEPER_(SERVERS|SERVER_ID|GROUPS|WEIGHTS)$/
/** Variables that may restrict access, and the values with which they don't. */
const restricting = /AUTH|TLS|SSL|SASL|USER|PASSWORD|ACL/
const harmless = ['', '0', 'no', 'false', 'none']

/**
 * Variables of container images that zoospec doesn't know.
 * Warnings for variables without an effect. Throws {@link ConfigError} for one that may restrict access or lists servers.
 */
function rejectUnknown(environment: Environment, names: readonly string[]): readonly string[] {
  const unknown = names.filter((name) => !(name in variables) && !others.test(name))
  const ofConfluent = namesOfConfluent(environment).filter(
    (name) => !othersOfConfluent.test(name) && keyOfConfluent(name) === undefined,
  )
  // Other programs have variables ZOOKEEPER_… too, such as the servers of a client.
  for (const name of [...unknown, ...ofConfluent.filter((each) => restricting.test(each))]) {
    const value = environment[name]!.trim()
    if (/SERVERS/.test(name) || /:\d{3,5}:\d{3,5}/.test(value))
      throw new ConfigError(
        `the variable ${name} is unknown, and may list the servers of an ensemble; expected them in ZOO_SERVERS`,
      )
    if (restricting.test(name) && !harmless.includes(value.toLowerCase()))
      throw new ConfigError(
        `the variable ${name} is unknown, and may restrict access; expected the keys of zoo.cfg in ZOO_CFG_EXTRA, or no such variable`,
      )
  }
  const ignored = [...unknown, ...ofConfluent]
  return ignored.map((name) => `the variable ${name} is unknown, and ignored`)
}
