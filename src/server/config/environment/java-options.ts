/**
 * Settings from the options that Apache's scripts pass to Java: `SERVER_JVMFLAGS` and `JVMFLAGS`, which `zookeeper-env.sh` and
 * `java.env` may change. Debian's service and Kafka's script, which Confluent's image uses too, have variables of their own.
 */
import { ConfigError } from '../config-error.js'
import { type Environment, isOfConfluent } from './container-variables.js'
import { bareKey, type PlacedLine } from '../counting-lines.js'
import { findOptions, type ReadOptionFile } from './split-options.js'
import { restrictsAccess } from '../strict-keys.js'

export type { Environment } from './container-variables.js'

/** The variables of Kafka's start script, in its order. It passes them to a broker as well. */
const kafkaVariables = ({ KAFKA_DEBUG }: Environment): readonly string[] => [
  ...[
    'KAFKA_HEAP_OPTS',
    'KAFKA_JVM_PERFORMANCE_OPTS',
    'KAFKA_GC_LOG_OPTS',
    'KAFKA_JMX_OPTS',
    'KAFKA_LOG4J_OPTS',
  ],
  ...(KAFKA_DEBUG ? ['JAVA_DEBUG_OPTS'] : []),
  ...['KAFKA_OPTS', 'EXTRA_ARGS'],
]

/** Whether Kafka's variables are meant for this server. @param file its settings, which Kafka calls `zookeeper.properties` */
export const isOfKafka = (environment: Environment, file?: string): boolean =>
  isOfConfluent(environment) || /\.properties$/i.test(file ?? '')

/** System properties that matter to the server, though not all begin with `zookeeper.`. */
const option =
  /^-D(zookeeper\.[^=]+|jute\.maxbuffer|java\.security\.auth\.login\.config|readonlymode\.enabled|fsync\.warningthresholdms|znode\.container\.[^=]+)(?:=([^]*))?$/

/**
 * The lines of `zoo.cfg` that Java's options stand for.
 * @param places where the variables were assigned @param file the server's settings, if they are in a file
 */
export function linesOfJavaOptions(
  environment: Environment,
  places: ReadonlyMap<string, string> = new Map(),
  file?: string,
  read: ReadOptionFile = withoutFiles,
): readonly PlacedLine[] {
  const lines = readOptions(environment, variablesOf(environment, places, file), places, read)
  // zkServer.sh passes this option for the variable.
  if (!environment['ZOO_DATADIR_AUTOCREATE_DISABLE']) return lines
  const place = 'ZOO_DATADIR_AUTOCREATE_DISABLE'
  return [{ key: 'datadir.autocreate', value: 'false', place, line: 0 }, ...lines]
}

export const linesOfKafkaOptions = (environment: Environment, read: ReadOptionFile): readonly PlacedLine[] =>
  readOptions(environment, kafkaVariables(environment), new Map(), read)

function withoutFiles(file: string, variable: string): never {
  throw new ConfigError(
    `${variable} refers to ${file}, but no files are read here; expected the options themselves`,
  )
}

function readOptions(
  environment: Environment,
  names: readonly string[],
  places: ReadonlyMap<string, string>,
  read: ReadOptionFile,
): readonly PlacedLine[] {
  return names.flatMap((name) => {
    const place = places.has(name) ? `${name} (${places.get(name)})` : name
    return findOptions(name, environment[name] ?? '', read).flatMap((word) => {
      const [, key, value = ''] = option.exec(word) ?? []
      if (key === undefined || /["']/.test(key)) {
        rejectHidden(word, place)
        return []
      }
      return [{ key, value, place, line: 0 }]
    })
  })
}

/** Refuses a word that Java wouldn't take for a key about access, although its author probably meant one. */
function rejectHidden(word: string, place: string): void {
  const [, key] = option.exec(word.replace(/["']/g, '')) ?? []
  if (key !== undefined && restrictsAccess(bareKey(key)))
    throw new ConfigError(
      `${place}: the option for ${key} contains quotes, which would reach Java as part of its name; expected -D${key}=VALUE without quotes`,
    )
}

/** The variables in the order in which Java gets them. The last one of equal options counts. */
function variablesOf(
  environment: Environment,
  places: ReadonlyMap<string, string>,
  file?: string,
): readonly string[] {
  return [
    ...['JAVA_TOOL_OPTIONS', 'JDK_JAVA_OPTIONS'],
    // JAVA_OPTS is meant for other programs, unless Debian's scripts assign it.
    ...(places.has('JAVA_OPTS') ? ['JAVA_OPTS'] : []),
    ...['SERVER_JVMFLAGS', 'JVMFLAGS'],
    ...(isOfKafka(environment, file) ? kafkaVariables(environment) : []),
    '_JAVA_OPTIONS',
  ]
}

/** Java's system properties: every `-DNAME=VALUE`. */
export function propertiesOfJavaOptions(
  environment: Environment,
  places: ReadonlyMap<string, string>,
  file: string | undefined,
  read: ReadOptionFile,
): Readonly<Record<string, string>> {
  return readProperties(environment, variablesOf(environment, places, file), read)
}

export const propertiesOfKafkaOptions = (environment: Environment, read: ReadOptionFile) =>
  readProperties(environment, kafkaVariables(environment), read)

function readProperties(
  environment: Environment,
  names: readonly string[],
  read: ReadOptionFile,
): Readonly<Record<string, string>> {
  const words = names.flatMap((name) => findOptions(name, environment[name] ?? '', read))
  const pairs = words.flatMap((word) => {
    const [, key, value = ''] = /^-D([^=]+)(?:=([^]*))?$/.exec(word) ?? []
    return key === undefined ? [] : [[key, value] as const]
  })
  return Object.fromEntries(pairs)
}
