/**
 * Settings from the options that Apache's scripts pass to Java: `SERVER_JVMFLAGS` and `JVMFLAGS`, which `zookeeper-env.sh` and
 * `java.env` may change. Debian's service and Kafka's script, which Confluent's image uses too, have variables of their own.
 */
import { ConfigError } from '../config-error.js'
import { type Environment, isOfConfluent } from './container-variables.js'
import { bareKey, type PlacedLine } from '../counting-lines.js'
import { type OtherStatement, readAssignments, unknownText } from './shell-assignments.js'
import { grantsAccess, restrictsAccess } from '../strict-keys.js'

export type { Environment } from './container-variables.js'

/** A script beside `zoo.cfg`. */
interface ShellFile {
  readonly name: string
  readonly text: string
}

/** The environment after the scripts. */
export interface SourcedEnvironment {
  readonly environment: Environment
  readonly warnings: readonly string[]
  /** Where the variables were assigned. */
  readonly places: ReadonlyMap<string, string>
}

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
  /^["']?-D(zookeeper\.[^=]+|jute\.maxbuffer|java\.security\.auth\.login\.config|readonlymode\.enabled|fsync\.warningthresholdms|znode\.container\.[^=]+)(?:=([^]*))?$/

/**
 * The lines of `zoo.cfg` that Java's options stand for.
 * @param places where the variables were assigned @param file the server's settings, if they are in a file
 */
export function linesOfJavaOptions(
  environment: Environment,
  places: ReadonlyMap<string, string> = new Map(),
  file?: string,
): readonly PlacedLine[] {
  const lines = readOptions(environment, variablesOf(environment, places, file), places)
  // zkServer.sh passes this option for the variable.
  if (!environment['ZOO_DATADIR_AUTOCREATE_DISABLE']) return lines
  const place = 'ZOO_DATADIR_AUTOCREATE_DISABLE'
  return [{ key: 'datadir.autocreate', value: 'false', place, line: 0 }, ...lines]
}

export const linesOfKafkaOptions = (environment: Environment): readonly PlacedLine[] =>
  readOptions(environment, kafkaVariables(environment), new Map())

function readOptions(
  environment: Environment,
  names: readonly string[],
  places: ReadonlyMap<string, string>,
): readonly PlacedLine[] {
  return names.flatMap((name) => {
    const place = places.has(name) ? `${name} (${places.get(name)})` : name
    const words = (environment[name] ?? '').split(/\s+/)
    return words.flatMap((word) => {
      const [, key, value = ''] = option.exec(unquoted(word)) ?? []
      // `unknownText` marks text that only a shell can evaluate. It may expand to a space, so an option may begin after it.
      const [, joined] = option.exec(word.slice(word.lastIndexOf(unknownText) + 1)) ?? []
      if (key === undefined && joined !== undefined) rejectUnknown(joined, place)
      if (key === undefined) return []
      if (value.includes(unknownText)) rejectUnknown(key, place)
      return value.includes(unknownText) ? [] : [{ key, value, place, line: 0 }]
    })
  })
}

/** The variables in the order in which Java gets them. The last one of equal options counts. */
export function variablesOf(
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

/** Java's system properties: every `-DNAME=VALUE` whose value is known. */
export function propertiesOfJavaOptions(
  environment: Environment,
  places: ReadonlyMap<string, string>,
  file?: string,
): Readonly<Record<string, string>> {
  const words = variablesOf(environment, places, file).flatMap((name) =>
    (environment[name] ?? '').split(/\s+/),
  )
  const pairs = words.flatMap((word) => {
    const [, key, value = ''] = /^["']?-D([^=]+)(?:=([^]*))?$/.exec(unquoted(word)) ?? []
    return key === undefined || value.includes(unknownText) ? [] : [[key, value] as const]
  })
  return Object.fromEntries(pairs)
}

/** An option in quotes, as YAML files often have it. */
function unquoted(word: string): string {
  return /^(["'])(.*)\1$/.exec(word)?.[2] ?? word
}

function rejectUnknown(key: string, place: string): void {
  if (!restrictsAccess(bareKey(key)) && !grantsAccess(bareKey(key))) return
  throw new ConfigError(
    `${place}: the value of ${key} depends on a command or a variable of the shell; expected the value itself`,
  )
}

/** Reads the scripts in the order of Apache's `zkEnv.sh`. @param folder where they and `zoo.cfg` are @param find reads a script that they include */
export function sourceScripts(
  environment: Environment,
  folder: string,
  scripts: readonly ShellFile[],
  find: (name: string) => string | undefined = () => undefined,
): SourcedEnvironment {
  const values = new Map(Object.entries({ ZOOCFGDIR: folder, ...environment }) as [string, string][])
  const places = new Map<string, string>()
  const warnings: string[] = []
  const source = ({ name, text }: ShellFile, depth: number): void => {
    const others = readAssignments(text, values, {
      assigned: (variable, line) => places.set(variable, `${name}:${line}`),
      included: (file) => {
        const found = depth < 5 ? find(file) : undefined
        if (found !== undefined) source({ name: file, text: found }, depth + 1)
        return found !== undefined
      },
    })
    for (const other of others) warnings.push(...notesOn(other, name))
  }
  for (const script of scripts) source(script, 0)
  return { environment: Object.fromEntries(values), warnings, places }
}

/** Warns about a statement that may set options. Throws {@link ConfigError} if it restricts access. */
function notesOn(other: OtherStatement, name: string): readonly string[] {
  const place = `${name}:${other.line}`
  const restricting = keysIn(other.unread).find(restrictsAccess)
  if (restricting !== undefined)
    throw new ConfigError(
      `${place}: ${restricting} is set by a command or under a condition, which is not evaluated; expected export JVMFLAGS="…" alone, or the key in zoo.cfg`,
    )
  if (!/JVMFLAGS|JAVA_\w*OPT(ION)?S|^(\.|source)\s/.test(other.text)) return []
  const [line] = other.text.split('\n')
  return other.isPartlyRead
    ? [`${place}: read without the part that only a shell can evaluate: ${line}`]
    : [`${place}: ignored, because it is no plain assignment: ${line}`]
}

/** The keys that a text names: as options, with Apache's prefix, or before an equals sign. */
function keysIn(text: string): readonly string[] {
  const names = [...text.replaceAll('-D', ' -D').matchAll(/(?:-D|\bzookeeper\.)([\w.-]+)|([\w.-]+)=/g)]
  const keys = names.map(([, option, assigned]) => bareKey(option ?? assigned!))
  // Java's other settings, such as its source of random numbers, restrict nobody.
  return keys.filter((key) => !key.startsWith('java.') || key === 'java.security.auth.login.config')
}
