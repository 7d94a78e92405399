/** The command by which `bash` loads start scripts that only a shell can evaluate, and then runs the server. */
import { delimiter, dirname } from 'node:path'
import { shellWord } from '../../base/text/shell-word.js'
import type { Environment } from '../../server/config/environment/container-variables.js'
import { readByJava } from '../../server/config/environment/split-options.js'

/** The scripts of one directory, in the order in which they are loaded. */
export interface Scripts {
  readonly folder: string
  readonly files: readonly string[]
}

/** The variables in which the shell reports to the server, which then judges the result as it judges the scripts that it reads. */
export const loaded = {
  /** The scripts' paths, so that a script which is added later still counts. */
  scripts: 'ZOOSPEC_LOADED_SCRIPTS',
  folder: 'ZOOSPEC_LOADED_ZOOCFGDIR',
  file: 'ZOOSPEC_LOADED_ZOOCFG',
  /** The folder, the file and then all options, on separate lines, if the scripts get the argument `start-foreground`. */
  inForeground: 'ZOOSPEC_LOADED_FOREGROUND',
} as const

/** Apache's script passes these to Java, whether they are exported or not. */
export const passedOptions = ['SERVER_JVMFLAGS', 'JVMFLAGS']

/** These have other purposes, but Apache's script or Debian's service puts them on Java's command line without quotes. */
export const spliced = [
  ...['JAVA', 'ZOOMAIN', 'ZK_SERVER_HEAP', 'ZOO_DATADIR_AUTOCREATE'],
  ...['JMXLOCALONLY', 'JMXPORT', 'JMXAUTH', 'JMXSSL', 'JMXLOG4J', 'JMXHOSTNAME'],
]

/**
 * The running command, behind a shell that loads the scripts as `zkServer.sh start` would. It has no double quotes, which a log in
 * JSON would escape; an empty IFS keeps the values whole instead. It has no function, in which `declare` would be local.
 */
export function formatLoadingCommand(
  debian: Scripts | undefined,
  apache: Scripts | undefined,
  { ZOOCFGDIR: givenFolder = '', ZOOCFG: givenFile = '' }: Environment,
): string {
  const assign = (name: string, value: string) => `${name}=${value && shellWord(value)}`
  const source = (files: readonly string[]) => files.map((file) => `. ${shellWord(file)}`)
  const prefix = apache ? dirname(apache.folder) : '/usr/share/zookeeper'
  const [first, last] = ['zookeeper-env.sh', 'java.env'].map((name) =>
    source(apache?.files.filter((file) => file.endsWith(name)) ?? []),
  )
  const load = [
    ...(debian ? [assign('ZOOCFGDIR', debian.folder), ...source(debian.files)] : []),
    ...(debian ? ['debian_opts=${JAVA_OPTS-} debian_file=${ZOOCFG-}'] : []),
    ...(apache
      ? [
          `${assign('ZOOCFGDIR', apache.folder)} ${assign('ZOOCFG', givenFile)}`,
          ...first!,
          '[[ ${ZOOCFG-} = /* ]] || ZOOCFG=$ZOOCFGDIR/${ZOOCFG:-zoo.cfg}',
          ...last!,
        ]
      : []),
    'set +eu -f; IFS=',
  ].join('; ')
  const report = `echo $ZOOCFGDIR; echo $ZOOCFG; echo ${passedOptions.map((name) => `$${name}`).join(' ')}; printenv ${readByJava.join(' ')}`
  const passed = [
    `${loaded.folder}=$ZOOCFGDIR ${loaded.file}=$ZOOCFG ${loaded.inForeground}=$foreground`,
    assign(loaded.scripts, [debian, apache].flatMap((scripts) => scripts?.files ?? []).join(delimiter)),
    // The server must find the same files again.
    assign('ZOOCFGDIR', givenFolder),
    ...(debian ? ['ZOOCFG=$debian_file JAVA_OPTS=$debian_opts'] : [assign('ZOOCFG', givenFile)]),
    ...passedOptions.map((name) => `${name}=$${name}`),
  ]
  const steps = [
    `${assign('ZOOKEEPER_PREFIX', prefix)} ZOOBINDIR=$ZOOKEEPER_PREFIX/bin ZOOBIN=$ZOOBINDIR`,
    `foreground=$(set -- start-foreground; { ${load}; } >/dev/null 2>&1; ${report})`,
    load,
    `export ZOO_DATADIR_AUTOCREATE_DISABLE ${spliced.join(' ')}`,
    ['exec env', ...passed, ...process.argv.map(shellWord)].join(' '),
  ]
  return `bash -c ${shellWord(steps.join('; '))} ${shellWord(`${prefix}/bin/zkServer.sh`)} start`
}
