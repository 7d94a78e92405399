/** Finds the scripts that Apache's and Debian's start scripts load, and reads their variables. It runs nothing. */
import { readFileSync, statSync } from 'node:fs'
import { delimiter, dirname, join, resolve } from 'node:path'
import { shellWord } from '../../base/text/shell-word.js'
import { ConfigError } from '../../server/config/config-error.js'
import type { Environment } from '../../server/config/environment/container-variables.js'
import { readAssignments } from '../../server/config/environment/shell-assignments.js'
import { withOwner } from '../../server/io/disk/file-owners.js'
import { reasonOf } from '../../server/storage/errors.js'

/** Lists the scripts that a shell has loaded already. It has their paths, so that a script which is added later still counts. */
const skipVariable = 'ZOOSPEC_SKIP_SCRIPTS'

/** The environment after the scripts. */
interface SourcedEnvironment {
  readonly environment: Environment
  /** Where the variables were assigned. */
  readonly places: ReadonlyMap<string, string>
}

/** The scripts of one directory, in the order in which they are loaded. */
interface Scripts {
  readonly folder: string
  readonly files: readonly string[]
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
  const skipped = (given[skipVariable] ?? '').split(delimiter).map((path) => resolve(path))
  const environment = { ...given }
  const places = new Map<string, string>()
  const load = (scripts: Scripts | undefined) => {
    if (scripts === undefined) return
    // Debian's script names Debian's directory, even in a copy.
    environment['ZOOCFGDIR'] = scripts.folder
    for (const script of scripts.files.filter((each) => !skipped.includes(each))) {
      const read = readAssignments(readScript(script), environment)
      if ('unknownLine' in read)
        throw new ConfigError(
          `${script}:${read.unknownLine}: only a shell can evaluate this line, and it may restrict access; expected a comment or NAME="VALUE". To keep it, let a shell load the script: ${formatCommand(debian, apache, given['ZOOCFGDIR'] ?? '')}`,
        )
      for (const { name, value, line } of read.assignments) {
        environment[name] = value
        places.set(name, `${script}:${line}`)
      }
    }
  }
  load(debian)
  // Only Debian's service passes JAVA_OPTS to Java.
  const { JAVA_OPTS } = environment
  const ofDebian = places.get('JAVA_OPTS') ?? debian?.files.find((each) => skipped.includes(each))
  load(apache)
  if (ofDebian === undefined) places.delete('JAVA_OPTS')
  else places.set('JAVA_OPTS', ofDebian)
  return { environment: { ...environment, JAVA_OPTS }, places }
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

/**
 * The running command, behind a shell that loads the scripts as Apache's would. It passes the variables on by name, because scripts
 * needn't export them. It has no double quotes, which a log in JSON would escape; an empty IFS keeps the values whole instead.
 */
function formatCommand(
  debian: Scripts | undefined,
  apache: Scripts | undefined,
  givenFolder: string,
): string {
  const load = ({ folder, files }: Scripts) => [
    `ZOOCFGDIR=${shellWord(folder)}`,
    ...files.map((file) => `. ${shellWord(file)}`),
  ]
  const files = [debian, apache].flatMap((scripts) => scripts?.files ?? [])
  const prefix = apache && shellWord(dirname(apache.folder))
  const passed = [
    // The server must find the same scripts again.
    `ZOOCFGDIR=${givenFolder && shellWord(givenFolder)}`,
    ...['ZOOCFG', 'SERVER_JVMFLAGS', 'JVMFLAGS'].map((name) => `${name}=$${name}`),
    ...(debian ? ['JAVA_OPTS=$debian_opts'] : []),
    `${skipVariable}=${shellWord(files.join(delimiter))}`,
  ]
  const steps = [
    'set -a',
    ...(debian ? [...load(debian), 'debian_opts=$JAVA_OPTS'] : []),
    ...(apache ? [`ZOOKEEPER_PREFIX=${prefix} ZOOBINDIR=${prefix}/bin`, ...load(apache)] : []),
    'set +u; IFS=',
    ['exec env', ...passed, ...process.argv.map(shellWord)].join(' '),
  ]
  return `bash -c ${shellWord(steps.join('; '))}`
}
