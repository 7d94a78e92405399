/** Finds the scripts that Apache's and Debian's start scripts load, and reads their variables. It runs nothing. */
import { readFileSync, statSync } from 'node:fs'
import { delimiter, dirname, join, resolve } from 'node:path'
import { ConfigError } from '../../server/config/config-error.js'
import type { Environment } from '../../server/config/environment/container-variables.js'
import { readAssignments } from '../../server/config/environment/shell-assignments.js'
import { readByJava } from '../../server/config/environment/split-options.js'
import { withOwner } from '../../server/io/disk/file-owners.js'
import { reasonOf } from '../../server/storage/errors.js'
import { formatLoadingCommand, loaded, passedOptions, type Scripts, spliced } from './loading-command.js'

/** The environment after the scripts. */
interface SourcedEnvironment {
  readonly environment: Environment
  /** Where the variables were assigned. */
  readonly places: ReadonlyMap<string, string>
}

/**
 * Reads Debian's scripts, and then `zookeeper-env.sh` and `java.env`. Throws {@link ConfigError} unless it understands all of them.
 * @param file `zoo.cfg`, if there is one
 */
export function withScripts(given: Environment, file: string | undefined): SourcedEnvironment {
  const folders = [given['ZOOCFGDIR'], file && dirname(file), given['ZOO_CONF_DIR']].flatMap((each) =>
    each ? resolve(each) : [],
  )
  const debian = findScripts(folders, debianScripts)
  const apache = findScripts(folders, (folder) =>
    ['zookeeper-env.sh', 'java.env'].map((name) => join(folder, name)),
  )
  const skipped = (given[loaded.scripts] ?? '').split(delimiter).map((path) => resolve(path))
  const environment = { ...given }
  const places = new Map<string, string>()
  const exported = new Set(Object.keys(given))
  const load = (script: string) => {
    if (skipped.includes(script)) return
    const text = readScript(script)
    const read = readAssignments(text, environment)
    if ('unknownLine' in read) {
      const command = `To keep it, let a shell load the script: ${formatLoadingCommand(debian, apache, given)}`
      throw new ConfigError(
        `${script}:${read.unknownLine}: ${findHiddenFault(text) ?? `only a shell can evaluate this line, and it may restrict access; expected a comment or NAME="VALUE". ${command}`}`,
      )
    }
    for (const { name, value, line } of read.assignments) {
      environment[name] = value
      places.set(name, `${script}:${line}`)
    }
    for (const name of read.exported) exported.add(name)
  }
  if (debian !== undefined) environment['ZOOCFGDIR'] = debian.folder
  debian?.files.forEach(load)
  // Only Debian's service passes JAVA_OPTS to Java, and only Debian's scripts may choose the file with the settings.
  const { JAVA_OPTS, ZOOCFG } = environment
  const ofDebian = places.get('JAVA_OPTS') ?? debian?.files.find((each) => skipped.includes(each))
  if (apache !== undefined) {
    const { folder, files } = apache
    const usual = resolve(folder, given['ZOOCFG'] || 'zoo.cfg')
    const check = (place: string, { ZOOCFGDIR = '', ZOOCFG: named = '' }: Environment) => {
      if (resolve(ZOOCFGDIR) !== folder) throw refuseSteering(place, 'ZOOCFGDIR', ZOOCFGDIR)
      if (![usual, file && resolve(file)].includes(resolve(folder, named || 'zoo.cfg')))
        throw refuseSteering(place, 'ZOOCFG', named)
    }
    // Debian's script names Debian's directory, even in a copy.
    Object.assign(environment, { ZOOCFGDIR: folder, ZOOCFG: given['ZOOCFG'] })
    for (const script of files) {
      // Between the two scripts, Apache turns the file's name into its path.
      if (script.endsWith('java.env'))
        environment['ZOOCFG'] = resolve(folder, environment['ZOOCFG'] || 'zoo.cfg')
      load(script)
      check(
        script,
        skipped.includes(script)
          ? { ZOOCFGDIR: given[loaded.folder], ZOOCFG: given[loaded.file] }
          : environment,
      )
    }
  }
  rejectUnpassed(environment, places, exported)
  if (ofDebian === undefined) places.delete('JAVA_OPTS')
  else places.set('JAVA_OPTS', ofDebian)
  rejectOtherStart(given)
  return { environment: { ...environment, JAVA_OPTS, ZOOCFG }, places }
}

function refuseSteering(script: string, name: string, value: string): ConfigError {
  return new ConfigError(
    `${script}: it changes ${name} to "${value}", so Apache's script would read other files, which may restrict access; expected no such assignment. Set ${name} in the server's environment instead`,
  )
}

/** Refuses options in variables that Java would never see, or would see only by accident. */
function rejectUnpassed(
  environment: Environment,
  places: ReadonlyMap<string, string>,
  exported: ReadonlySet<string>,
): void {
  for (const name of readByJava)
    if (environment[name] && !exported.has(name))
      throw new ConfigError(
        `${places.get(name)}: ${name} is not exported, so Java would never get its options; expected export ${name}, or no such line`,
      )
  for (const name of spliced)
    if (filterOptions(environment[name] ?? '').length > 0)
      throw new ConfigError(
        `${places.get(name) ?? 'the environment'}: ${name} contains options for Java, which may restrict access; expected them in SERVER_JVMFLAGS`,
      )
}

/** Nobody knows which of `start` and `start-foreground` has started Apache's server, so the scripts must treat them alike. */
function rejectOtherStart(given: Environment): void {
  const other = given[loaded.inForeground]
  if (other === undefined) return
  const own = [loaded.folder, loaded.file, ...passedOptions, ...readByJava].map((name) => given[name] ?? '')
  const effectOf = ([folder, file, ...options]: readonly string[]): string =>
    [folder, file, ...filterOptions(options.join(' '))].join('\n')
  if (effectOf(own) !== effectOf(other.split('\n')))
    throw new ConfigError(
      `${given[loaded.scripts]}: the settings for "zkServer.sh start" differ from those for "start-foreground", and either may restrict access; expected the same for both`,
    )
}

/** The words that can set a property. Others, such as the name of a log of the garbage collector, may change with each run. */
const filterOptions = (text: string): readonly string[] =>
  text.split(/\s+/).filter((word) => /^["']?(-D|@|-XX:VMOptionsFile=)/.test(word))

/** A fault that editors don't show, and that would garble the script for a shell too. */
function findHiddenFault(text: string): string | undefined {
  if (text.startsWith('\uFEFF'))
    return 'the script begins with a byte order mark, which a shell takes for part of the line; expected UTF-8 without one'
  return text.includes('\r\n')
    ? 'the script has Windows line ends (CRLF), which a shell takes for part of each line; expected LF, as dos2unix writes it'
    : undefined
}

/** Debian's service reads `/etc/zookeeper/conf/environment`, then `/etc/default/zookeeper`. */
function debianScripts(folder: string): readonly string[] {
  // /etc/environment is for all programs.
  if (folder === '/etc') return []
  const isPackaged = /\/etc\/zookeeper\/[^/]+$/.test(folder.replaceAll('\\', '/'))
  return [join(folder, 'environment'), ...(isPackaged ? [join(folder, '../../default/zookeeper')] : [])]
}

/** The scripts of the first directory that has any. Like Apache's scripts, it takes only regular files: a pipe would never end. */
function findScripts(
  folders: readonly string[],
  scriptsOf: (folder: string) => readonly string[],
): Scripts | undefined {
  const isFile = (path: string) => statSync(path, { throwIfNoEntry: false })?.isFile() === true
  return folders
    .map((folder) => ({ folder, files: scriptsOf(folder).filter(isFile) }))
    .find(({ files }) => files.length > 0)
}

/** A byte order mark stays, because it changes the first line for a shell too. */
function readScript(file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch (error) {
    throw new ConfigError(
      `${file} can't be read (${reasonOf(withOwner(error))}); it may restrict access, so let this user read it`,
    )
  }
}
