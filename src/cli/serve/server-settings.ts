/** The settings of a server as `zoospec serve` finds them: in a `zoo.cfg`, in a container's variables, or the defaults. */
import {
  isConfigured,
  notesOnUnusedServers,
  readDefaults,
  type ReadEnvironment,
  readEnvironment,
} from '../../server/config/environment/environment.js'
import {
  type Environment,
  linesOfJavaOptions,
  propertiesOfJavaOptions,
} from '../../server/config/environment/java-options.js'
import { type ReadConfig, readConfig } from '../../server/config/read-config.js'
import { readText, withScripts } from './container-files.js'

interface ServerSettings extends ReadConfig {
  /** The same settings as a `zoo.cfg`, if they come from variables. */
  readonly text?: ReadEnvironment['text']
}

/** @param file `zoo.cfg`, if there is one. Throws {@link ConfigError}. */
export function serverSettings(file: string | undefined, given: Environment): ServerSettings {
  const { environment, places, warnings } = withScripts(withFileValues(given), file)
  const options = linesOfJavaOptions(environment, places)
  const read: ServerSettings =
    file !== undefined
      ? readConfig(readText(file), file, membersOf(file), options)
      : isConfigured(environment)
        ? readEnvironment(environment, readText, options)
        : readDefaults(options)
  read.config.javaProperties = propertiesOfJavaOptions(environment, places)
  const unused = file === undefined ? [] : notesOnUnusedServers(given, read, file)
  return { ...read, warnings: [...warnings, ...read.warnings, ...unused] }
}

/** Bitnami's image takes these values from files too. Both can restrict access. */
function withFileValues(given: Environment): Environment {
  const values = ['ALLOW_ANONYMOUS_LOGIN', 'JVMFLAGS'].flatMap((name) => {
    const file = given[`${name}_FILE`]
    return file ? [[name, readText(file, `the variable ${name}_FILE names it`).trim()] as const] : []
  })
  return { ...given, ...Object.fromEntries(values) }
}

/** Reads the file that `dynamicConfigFile` names. */
const membersOf = (zooCfg: string) => (file: string) =>
  readText(
    file,
    `${zooCfg} names it as dynamicConfigFile: restore it, or replace that line by the lines server.N`,
  )
